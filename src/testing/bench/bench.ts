// `npm run bench`: runs the benchmarks on this machine, and reports the results as a table and as JSON.

import { writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { parseArgs } from 'node:util';
import { measureClass } from './bench-class.ts';
import { measureCluster, measurePast, measureRegions } from './bench-cluster.ts';
import { measureExperiments } from './bench-experiments.ts';
import { measureFigures } from './bench-figures.ts';
import { measureLaptop } from './bench-laptop.ts';
import { measureLoad, measureMemory } from './bench-load.ts';
import { measureFirstScreen } from './bench-first-screen.ts';
import { measureHistories, measureHistoriesInPage } from './bench-histories.ts';
import { measureMvcc } from './bench-mvcc.ts';
import { measureLargePage } from './bench-large-page.ts';
import { measureRequests, measureTrafficPage } from './bench-traffic.ts';
import { measureTxn } from './bench-txn.ts';
import { measurePage, measureReload, measureFrames } from './bench-page.ts';
import { measureOverload } from './bench-overload.ts';
import { measurePlayground } from './bench-playground.ts';
import { soakPlayground } from './bench-soak.ts';
import { compareRaft, measureRaft } from './bench-raft.ts';
import { measureRules } from './bench-rules.ts';
import { measureSchedules } from './bench-schedules.ts';
import { measureStepFrames, measureSteps } from './bench-steps.ts';
import { measureWhy } from './bench-why.ts';
import type { Measurement } from './measurements.ts';
import { runProgram, say, wholeNumber } from '../../cli/program.ts';
import { ExitError } from '../../cli/exit-error.ts';

const PARTS: Readonly<Record<string, (rounds: number) => Promise<Measurement[]>>> = {
  core: measureRaft,
  cluster: measureCluster,
  page: measurePage,
  raft: compareRaft,
  mvcc: measureMvcc,
  txn: measureTxn,
  'first-screen': measureFirstScreen,
  laptop: measureLaptop,
  load: measureLoad,
  memory: measureMemory,
  'large-page': measureLargePage,
  traffic: measureTrafficPage,
  requests: measureRequests,
  steps: measureSteps,
  table: measureStepFrames,
  schedules: measureSchedules,
  reload: measureReload,
  weave: measureFrames,
  figures: measureFigures,
  regions: measureRegions,
  past: measurePast,
  histories: measureHistories,
  forks: measureHistoriesInPage,
  rules: measureRules,
  why: measureWhy,
  experiments: measureExperiments,
  class: measureClass,
  playground: measurePlayground,
  overload: measureOverload,
  soak: soakPlayground,
};

const USAGE = `npm run bench [-- PART …] [--rounds N] [--json FILE]

  core       the Raft core: three peers, 64 proposals in flight
  cluster    a cluster in Node, idle and under load
  page       a cluster in Chromium on IndexedDB
             (without a PART: core, cluster and page)
  raft       the Raft core compared with another library, which is installed first
  mvcc       the transaction layer with more and more keys and versions
  txn        transfers between two accounts, committed in each way, beside what the protocol needs
  first-screen
             a first visit at 1.6 Mbit/s and 150 ms, in turns with the built page in LOOM_OLD_DIST if that is set
  laptop     the processor time of an idle and a paused page, in the same turns
  load       the speed of a page that draws a steady load, in the same turns
  memory     the heaps of a page and its workers during a virtual hour of LOOM_MEMORY_LOAD (requests transfers 5/s), in
             the same turns
  large-page an idle page with each of LOOM_REGIONS (8,64,512 and the limit): processor time, memory, also for
             LOOM_REGIONS_MINUTES (0) more, and clicks, in the same turns
  traffic    Traffic on six stores, once: speed and controls at 200 a second for LOOM_TRAFFIC_SECONDS (30); then memory, a reload
             and going back after LOOM_TRAFFIC_MINUTES (10) at LOOM_TRAFFIC_SPEED (1s), for each of LOOM_TRAFFIC_KEYS (all,growing,one)
  requests   the processor time of each choice of Requests at five a second, at real speed and at 1/4, in turns with
             Traffic at 100 a second, for LOOM_TRAFFIC_SECONDS (30)
  steps      the Transactions tab: from a press to the frame that draws its result
  table      one frame of that tab after 200 and after 2,000 transactions; once
  schedules  a warm run of a schedule in Node; then the examples' squares, a moved step and 1,680 orders in Chromium
  reload     a reload after a busy virtual hour, and after an idle day
  weave      one frame of the page with 300 Regions and 2,000 messages, without and with 50 transactions
  figures    how fast each lesson's figure follows a drag of its handle; once
  regions    idle Regions, asleep and awake
  past       one step back in a ten-minute session
  histories  acting in the past after ten busy minutes, and the memory of ten histories, in Node
  forks      the same actions in Chromium on IndexedDB
  rules      the referee of the rule exercises on right and wrong answers, in one round
  why        an answer of Why in random runs, and after ten busy minutes, as the console and as the page asks
  experiments
             short runs in turns with the checkout in LOOM_BASELINE; then each experiment and the odds in Chromium, once
  class      grading twelve tasks of 300 students, or of LOOM_STUDENTS, with faults planted; once
  playground TiKV's Go client: ten times the keys, and puts and transactions in turns with the checkout in LOOM_BASELINE
  overload   a playground under a transaction of 100,000 keys, suspended for 25 s, and filled up; once
  soak       a bank against a playground for LOOM_SOAK_MINUTES (30) at LOOM_SOAK_RATE transfers a second (1000): refusals and memory
             LOOM_SOAK_PROGRAM is a shell line to repeat instead, with PD's address in $PD

  --rounds N    measure N times and report the median (5)
  --json FILE   write the figures to FILE
`;

function printTable(figures: readonly Measurement[]): void {
  const width = Math.max(...figures.map(({ name }) => name.length));
  for (const { name, value, unit } of figures) {
    const short = value >= 100 ? Math.round(value) : Number(value.toPrecision(3));
    say(`${name.padEnd(width)}  ${short.toLocaleString('en').padStart(11)} ${unit}`);
  }
}

await runProgram(USAGE, async (args) => {
  const { values: options, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: { rounds: { type: 'string', default: '5' }, json: { type: 'string' } },
  });
  const rounds = wholeNumber('rounds', options.rounds, 1);
  const parts = positionals.length === 0 ? ['core', 'cluster', 'page'] : positionals;
  const unknown = parts.find((part) => !(part in PARTS));
  if (unknown !== undefined)
    throw new ExitError(
      2,
      `Unknown part \`${unknown}\`. Use one of: ${Object.keys(PARTS).join(', ')}.`,
    );
  const machine = `Node ${process.versions.node}, ${cpus().length} × ${cpus()[0]?.model.trim() ?? 'unknown'}`;
  say(`${machine}, medians of ${rounds} rounds`);
  const figures: Measurement[] = [];
  let missed = 0;
  for (const part of parts) {
    try {
      const measured = (await PARTS[part]?.(rounds)) ?? [];
      say(`\n${part}`);
      printTable(measured);
      figures.push(...measured);
    } catch (error) {
      missed += 1;
      process.stderr.write(`\nCould not measure ${part}: ${String(error)}\n`);
    }
  }
  const text = JSON.stringify({ machine, rounds, figures });
  if (options.json === undefined) say(`\n${text}`);
  else writeFileSync(options.json, `${text}\n`);
  return missed === 0 ? 0 : 1;
});
