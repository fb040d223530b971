// `loom storm`: runs storms, which inject seeded random faults into a cluster under load. Prints each mixed storm's
// configuration, any failures and the totals, and exits with 1 if a storm fails.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { writeRecording } from '../lab/recording/recording-format.ts';
import { plural } from '../projections/state/format.ts';
import { RULE_NAMES } from '../sim/broken-rules.ts';
import type { ReproductionSearch } from '../storm/shrink/find-reproduction.ts';
import type { Reproduction } from '../storm/shrink/harm.ts';
import { drawLoss, lossText } from '../storm/lost-majority/plan.ts';
import { BANK_PROFILES, PROFILES } from '../storm/profiles/profiles.ts';
import { profileFor, rulesToTry, whyHarmless } from '../storm/storm-rules.ts';
import { KNOWN_CAUSES, StormCounts } from '../storm/run/storm-run.ts';
import { reproductionText } from '../storm/shrink/reproduction-words.ts';
import { mixText } from '../storm/mixed/mix.ts';
import { CORRECTIONS } from '../tikv/node/all-rules.ts';
import { usageError } from './exit-error.ts';
import { say, wholeNumber } from './program.ts';
import { readRules } from './run.ts';
import { isMixed, mixOf, type StormJob } from './storm-jobs.ts';
import { runInOrder, jobCount } from './threads.ts';
import { writeOut } from './write-file.ts';

export const STORM_USAGE = `loom storm [--seeds N] [--from S] [--seconds V] [--stores N] [--clients N] [--profile NAME] [--break RULE] [--save FOLDER] [--save-all]
           [--jobs N] [--no-shrink]

  --seeds N      how many storms, one for each seed (20)
  --from S       the first seed (1)
  --seconds V    virtual seconds of faults for each (drawn; 60 with a profile)
  --stores N     1 to 7 (drawn; 3, 5 and 7 in turn with a profile)
  --clients N    1 to 4 (drawn; 3 with a profile)
  --profile P    swarm, the default: each storm draws its own mix of features, faults and settings
                 ${PROFILES.join(', ')}
                 each (those in turn), ${BANK_PROFILES.join(', ')}, generic, splits
                 held: a bank whose commits stop at each step, with some transactions at read committed
                 readers: transactions stay open through long outages, while garbage is collected
                 tuning: Requests run, while the replicas, delay, election timeout and Region size change among the faults
                 traffic: a mixed storm on busy stores, which must recover when the load ends
                 lost-majority: a majority dies at the worst moment, and one recovery must do as its forecast says
                 stale-reads: a mix with resolved-ts on, whose stale reads must be right, and succeed if a replica can answer
  --break RULE   breaks a rule on purpose, such as M03 or raft/vote-log; all: each rule in turn, until a safety check fails;
                 corrections: the same for the corrections that editions added
  --save FOLDER  where to write the recordings of failed storms (.)
  --save-all     also writes the recordings of storms that pass
  --jobs N       how many storms run at once (one for each core)
  --no-shrink    does not shrink the storms that fail`;

const KINDS = [
  ...PROFILES,
  ...BANK_PROFILES,
  'generic',
  'splits',
  'readers',
  'tuning',
  'lost-majority',
  'stale-reads',
  'traffic',
  'each',
  'swarm',
] as const;
const PROFILES_IN_TURN = PROFILES.filter((profile) => profile !== 'calm');

const inTurn = <T>(items: readonly T[], seed: number): T => items[seed % items.length] as T;

function save(
  folder: string,
  name: string,
  { recording, hash }: Omit<Reproduction, 'harm'>,
): string {
  const file = join(folder, `${name}.json`);
  mkdirSync(folder, { recursive: true });
  writeOut(file, `${writeRecording(recording, hash)}\n`);
  return file;
}

const NOT_SHRUNK =
  '  not shrunk: only the storm itself can check this, not the safety checks of a recording';

const sizeWords = ({ recording }: Reproduction): string =>
  plural(recording.commands.length, 'command');

interface StormRunOptions {
  readonly threads: number;
  readonly shrinks: boolean;
  readonly folder: string | undefined;
}

/**
 * Disables each rule in turn, and runs randomized fault tests to confirm that a safety check then fails. Returns exit
 * code 1 if none fails for a rule that is not known to be harmless.
 */
async function breakEach(
  names: readonly string[],
  search: ReproductionSearch,
  { threads, shrinks, folder }: StormRunOptions,
): Promise<number> {
  const rules = rulesToTry(names);
  const jobAt = (index: number) => ({ rule: rules[index] ?? '', search, shrinks });
  let missed = 0;
  for await (const [{ rule }, found] of runInOrder('rule', rules.length, jobAt, threads)) {
    const name = rule.replace(/^mut:/, '');
    if (found === null) {
      say(`${name.padEnd(31)} does no harm alone: ${whyHarmless(rule)}`);
      continue;
    }
    const { first, storms, reproduction, took } = found;
    const outcome = first ? `seed ${first.seed}: ${first.breach}` : `not found by ${storms} storms`;
    say(`${name.padEnd(31)} ${profileFor(rule).padEnd(13)} ${outcome}`);
    if (first === null) missed += 1;
    else if (reproduction !== null) {
      const cost = `${plural(storms, 'storm')}, ${took}`;
      const file = folder && save(folder, `story-${name.replace('/', '-')}`, reproduction);
      say(
        `  shrunk to ${sizeWords(reproduction)} (${cost})${file ? `; recording in ${file}` : ''}`,
      );
    } else if (shrinks) say(NOT_SHRUNK);
  }
  return missed === 0 ? 0 : 1;
}

export async function runStorms(args: string[]): Promise<number> {
  const { values: options } = parseArgs({
    args,
    options: {
      seeds: { type: 'string', default: '20' },
      from: { type: 'string', default: '1' },
      seconds: { type: 'string' },
      stores: { type: 'string' },
      clients: { type: 'string' },
      profile: { type: 'string', default: 'swarm' },
      break: { type: 'string', multiple: true, default: [] },
      save: { type: 'string' },
      'save-all': { type: 'boolean', default: false },
      jobs: { type: 'string' },
      'no-shrink': { type: 'boolean', default: false },
    },
  });
  const seeds = wholeNumber('seeds', options.seeds);
  const from = wholeNumber('from', options.from);
  const given: { seconds?: number; stores?: number; clients?: number } = {};
  for (const name of ['seconds', 'stores', 'clients'] as const) {
    const text = options[name];
    if (text !== undefined) given[name] = wholeNumber(name, text, name === 'seconds' ? 0 : 1);
  }
  const chosenProfile = KINDS.find((profile) => profile === options.profile);
  if (chosenProfile === undefined)
    throw usageError(`Unknown profile \`${options.profile}\`. Use one of: ${KINDS.join(', ')}.`);
  const threads = jobCount(options.jobs);
  const shrinks = !options['no-shrink'];
  const runOptions = { threads, shrinks, folder: options.save };
  const search = { from, seeds, seconds: given.seconds ?? 60 };
  if (options.break.includes('all')) return breakEach(RULE_NAMES, search, runOptions);
  if (options.break.includes('corrections')) return breakEach(CORRECTIONS, search, runOptions);
  const broken = options.break.flatMap(readRules);
  const folder = options.save ?? '.';
  const jobAt = (index: number): StormJob => {
    const seed = from + index;
    const profile = chosenProfile === 'each' ? inTurn(PROFILES_IN_TURN, seed) : chosenProfile;
    return { seed, profile, given, broken, shrinks };
  };
  const totals = new StormCounts();
  const began = performance.now();
  let failed = 0;
  for await (const [job, result] of runInOrder('storm', seeds, jobAt, threads)) {
    const { seed, profile } = job;
    const { breaches, recording, counts, reproduction } = result;
    if (isMixed(profile)) say(`seed ${seed}: ${mixText(mixOf(job))}`);
    for (const name of Object.keys(totals) as (keyof StormCounts)[]) totals[name] += counts[name];
    for (const cause of KNOWN_CAUSES) if (counts[cause] > 0) say(`  known cause: ${cause}`);
    if (breaches.length === 0 && !options['save-all']) continue;
    const name = `${profile}-${recording.cluster.stores}-${seed}`;
    const file = save(folder, `storm-${name}`, result);
    if (breaches.length === 0) continue;
    failed += 1;
    say(`${name}: ${breaches.length} broken promises; recording in ${file}`);
    if (profile === 'lost-majority') say(`  ${lossText(drawLoss(seed, given.stores))}`);
    for (const violation of breaches.slice(0, 5)) say(`  ${violation}`);
    if (reproduction !== null) {
      const shrunkFile = save(folder, `storm-${name}.shrunk`, reproduction);
      say(`  shrunk to ${sizeWords(reproduction)}, in ${shrunkFile}`);
      say(reproductionText(reproduction).replace(/^/gm, '    '));
    } else if (shrinks) say(NOT_SHRUNK);
  }
  const wallSeconds = ((performance.now() - began) / 1000).toFixed(1);
  const { time, ...counts } = totals;
  say(`${seeds} storms, ${failed} broken; ${Math.round(time / 1e6)} virtual s in ${wallSeconds} s`);
  for (const [name, count] of Object.entries(counts)) say(`${`${count}`.padStart(12)} ${name}`);
  return failed === 0 ? 0 : 1;
}
