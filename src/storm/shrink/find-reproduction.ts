// Finds a short run that shows what goes wrong when one protocol rule is disabled. It runs storms (randomized fault
// tests) until one fails, then shrinks it. If the result is still long, it tries more storms, within a budget.

import { firstHarm, type Reproduction } from './harm.ts';
import { SHORT_LENGTH, shrink } from './shrink.ts';
import { profileFor, stormWithout } from '../storm-rules.ts';
import type { StormViolation, StormResult } from '../run/storm-run.ts';
import { recordingEnd } from './edits.ts';

export interface ReproductionSearch {
  /** The first seed. */
  readonly from: number;
  /** How many storms may finish without a failure before the search gives up. */
  readonly seeds: number;
  /** How long each storm injects faults, in virtual seconds. */
  readonly seconds: number;
}

export interface SearchProgress {
  readonly storms: number;
  /** The number of shrinker runs so far. */
  readonly runs: number;
  /** The length of the shortest reproduction so far; null while there is none. */
  readonly commands: number | null;
}

export interface StormSearchResult {
  readonly storms: number;
  /** The first storm that failed. */
  readonly first: { readonly seed: number; readonly breach: StormViolation } | null;
  /** Null if no storm failed, or if the failure is one that the invariant checkers cannot detect, such as a lack of progress. */
  readonly reproduction: Reproduction | null;
}

/** These kinds of fault test target no particular rule, so each is run with at least `BROAD_SEEDS` seeds. */
const BROAD: readonly string[] = ['swarm', 'lost-majority', 'readers'];
const BROAD_SEEDS = 300;
/** The total number of records that storms and shrinker runs may produce after the first failure. */
const RECORDS_BUDGET = 5_000_000;
/**
 * How many journal records may be spent looking for a run that fails early. This pays off, because shrinking repeats
 * that run hundreds of times.
 */
const SEARCH_BUDGET = 200_000;
const SHRINK_BUDGET = 2_500_000;

type Listener = (progress: SearchProgress) => void | 'stop' | Promise<void | 'stop'>;

/** Runs randomized fault tests with the rule disabled, and returns the first that fails. */
export async function findFailure(
  rule: string,
  { from, seeds, seconds }: ReproductionSearch,
  onStorm: (storms: number) => ReturnType<Listener> = () => undefined,
): Promise<StormSearchResult & { readonly failed: StormResult | null }> {
  const tries = BROAD.includes(profileFor(rule)) ? Math.max(seeds, BROAD_SEEDS) : seeds;
  let storms = 0;
  while (storms < tries) {
    const seed = from + storms++;
    const failed = await stormWithout(rule, seed, seconds);
    const [violation] = failed.breaches;
    if (violation !== undefined)
      return { storms, first: { seed, breach: violation }, reproduction: null, failed };
    if ((await onStorm(storms)) === 'stop') break;
  }
  return { storms, first: null, reproduction: null, failed: null };
}

const sizeOf = ({ recording }: Pick<Reproduction, 'recording'>): number =>
  recording.commands.length;

/** Searches for a short run that fails without the rule. `onProgress` may return `stop` to accept the best so far. */
export async function findReproduction(
  rule: string,
  search: ReproductionSearch,
  onProgress: Listener = () => undefined,
): Promise<StormSearchResult> {
  const progress = { storms: 0, runs: 0, commands: null as number | null };
  const state = { work: 0, isStopped: false };
  const report = async (): Promise<void | 'stop'> => {
    state.isStopped ||= (await onProgress({ ...progress })) === 'stop';
    return state.isStopped ? 'stop' : undefined;
  };
  const { storms, first, failed } = await findFailure(rule, search, (count) => {
    progress.storms = count;
    return report();
  });
  progress.storms = storms;
  if (failed === null) return { storms, first, reproduction: null };
  const failures = [failed];
  const isSpent = (until = RECORDS_BUDGET): boolean => state.isStopped || state.work >= until;
  let best: Reproduction | null = null;
  while (!isSpent() && (best === null || sizeOf(best) > SHORT_LENGTH)) {
    const until = Math.min(RECORDS_BUDGET, state.work + SEARCH_BUDGET);
    while (!isSpent(until) && !failures.some((each) => sizeOf(each) <= 2 * SHORT_LENGTH)) {
      const ends = failures.map(({ recording }) => recordingEnd(recording) / 1e6);
      const seed = search.from + progress.storms++;
      const result = await stormWithout(rule, seed, Math.min(search.seconds, ...ends));
      state.work += result.counts.records;
      if (result.breaches.length > 0) failures.push(result);
      await report();
    }
    failures.sort((a, b) => a.counts.records - b.counts.records);
    const next = failures.shift();
    const reproduction = next === undefined ? null : await firstHarm(next.recording);
    if (reproduction === null) {
      if (best === null && failures.length === 0) break;
      continue;
    }
    const shrunk = await shrink(reproduction, {
      limit: { records: Math.min(SHRINK_BUDGET, RECORDS_BUDGET - state.work) },
      onProgress(shortest) {
        progress.runs += 1;
        progress.commands = Math.min(progress.commands ?? Infinity, sizeOf(shortest));
        return report();
      },
    });
    state.work += shrunk.records;
    if (best === null || sizeOf(shrunk) < sizeOf(best)) best = shrunk;
  }
  return { storms: progress.storms, first, reproduction: best };
}
