// Benchmarks the CPU time of “Why?” explanations: for everything that can be asked about in random runs, and for recent
// events after ten busy minutes.

import { PageJournal } from '../../browser/page/page-journal.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { queryOf } from '../../lab/explain/why-context.ts';
import { recordsOf } from '../../projections/topics/journal/search.ts';
import type { WhySubject } from '../../projections/explanations/why/answer/subject.ts';
import { why } from '../../projections/explanations/why/why.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../harness/drivers/lab-of.ts';
import { subjectsOf, whyRun } from '../harness/drivers/why-runs.ts';
import { percentile, processorMs, type Measurement } from './measurements.ts';

/** Twenty writes a second, plus conflicting transfers. Once a minute, the leader is down for ten seconds. */
const TRANSFERS = ['c2: move 1 amy tom pessimistic', 'c3: move 1 tom amy', 'wait 2s'];
const SETUP = ['begin', 'put amy 500', 'put tom 500', 'commit', 'wait 5s', 'load hot 20/s'];
const minute = (victim: string): string[] =>
  Array.from({ length: 30 }, (_, i) => [
    ...(i === 22 ? [`kill ${victim}`] : i === 27 ? [`restart ${victim}`] : []),
    ...TRANSFERS,
  ]).flat();

type Times = Record<'console' | 'page', number[]>;

/** Times one “Why?” question, with and without grouping the stored records by type, which the page does for each question. */
function timeQuestion(
  lab: ClusterLab,
  kept: readonly JournalRecord[],
  subject: WhySubject,
  times: Times,
): void {
  const { world, journal, conductor } = lab;
  const began = processorMs();
  why(queryOf(world, journal, conductor.now), subject);
  const between = processorMs();
  why({ world, records: recordsOf(kept.slice()), now: conductor.now, violations: [] }, subject);
  times.console.push(between - began);
  times.page.push(processorMs() - between);
}

const percentileRows = (name: string, times: Times): Measurement[] =>
  Object.entries(times).flatMap(([asker, list]) =>
    [50, 95, 99].map((p) => ({
      name: `${name} (${list.length}), ${asker}, p${p}`,
      value: percentile(list, p),
      unit: 'ms',
    })),
  );

async function inRandomRuns(runs: number): Promise<Measurement[]> {
  const times: Times = { console: [], page: [] };
  for (let seed = 1; seed <= runs; seed++)
    for await (const { lab, records, isOver } of whyRun(seed))
      for (const [, subject] of isOver ? subjectsOf(lab, 0) : [])
        timeQuestion(lab, records, subject, times);
  return percentileRows('every subject of random runs', times);
}

async function afterBusyMinutes(): Promise<Measurement[]> {
  const journal = new PageJournal();
  const lab = await labOf(7, { clients: 3 }, (records) =>
    journal.append(records, records.at(-1)!.at),
  );
  await runAll(lab, SETUP);
  for (let i = 0; i < 10; i++) {
    const { value } = lab.evaluate("leader('r1')") as { value: unknown };
    await runAll(lab, minute(String(value)));
  }
  const recent: Times = { console: [], page: [] };
  const others: Times = { console: [], page: [] };
  for (const [, subject] of subjectsOf(lab, lab.conductor.now - 20_000_000))
    timeQuestion(lab, journal.kept, subject, subject.type === 'operation' ? recent : others);
  return [
    ...percentileRows('after ten busy minutes, operations of the last 20 s', recent),
    ...percentileRows('after ten busy minutes, other subjects', others),
  ];
}

export const measureWhy = async (rounds: number): Promise<Measurement[]> => [
  ...(await inRandomRuns(4 * rounds)),
  ...(await afterBusyMinutes()),
];
