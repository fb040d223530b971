// The jobs of `loom storm` (random fault testing). Jobs and results are plain data, so any thread can run them.

import { isMainThread } from 'node:worker_threads';
import {
  findFailure,
  findReproduction,
  type StormSearchResult,
  type ReproductionSearch,
} from '../storm/shrink/find-reproduction.ts';
import { firstHarm, type Reproduction } from '../storm/shrink/harm.ts';
import { runLostMajority } from '../storm/lost-majority/lost-majority.ts';
import { shrink } from '../storm/shrink/shrink.ts';
import { runStorm, type StormPlan } from '../storm/profiles/kinds.ts';
import { STORES_IN_TURN } from '../storm/profiles/profiles.ts';
import { SAFE_TS_MIXES, whyHarmless } from '../storm/storm-rules.ts';
import type { StormResult } from '../storm/run/storm-run.ts';
import { drawMix, staleReadMix, trafficMix, type StormMix } from '../storm/mixed/mix.ts';
import { runSwarm } from '../storm/mixed/mixed-storm.ts';

const MIXES = { swarm: drawMix, 'stale-reads': staleReadMix, traffic: trafficMix };
type MixedProfile = keyof typeof MIXES;

export interface StormJob {
  readonly seed: number;
  readonly profile: StormPlan['profile'] | MixedProfile | 'lost-majority';
  /** Command-line overrides for values that would otherwise be chosen at random or set by the profile. */
  readonly given: Partial<Pick<StormMix, 'seconds' | 'stores' | 'clients'>>;
  readonly broken: readonly string[];
  readonly shrinks: boolean;
}

interface RuleJob {
  readonly rule: string;
  readonly search: ReproductionSearch;
  readonly shrinks: boolean;
}

/**
 * The record budget for shrinking one failure. It is only a few seconds' worth, because most runs may fail when a rule
 * is disabled. `loom shrink` can go further.
 */
const SHRINK_RECORDS = 2_000_000;

export const isMixed = (profile: StormJob['profile']): profile is MixedProfile => profile in MIXES;

export function mixOf({ seed, profile, given, broken }: StormJob): StormMix {
  if (profile !== 'swarm' && isMixed(profile)) return { ...MIXES[profile](seed), ...given };
  // If a disabled rule has a mix that is designed to test it, use that instead of a random mix.
  const [makeMix = drawMix] = broken.flatMap((name) => SAFE_TS_MIXES[name] ?? []);
  return { ...makeMix(seed), ...given };
}

function play(job: StormJob): Promise<StormResult> {
  const { seed, profile, given, broken } = job;
  if (isMixed(profile)) return runSwarm(seed, mixOf(job), broken);
  if (profile === 'lost-majority') return runLostMajority({ seed, stores: given.stores, broken });
  const stores = STORES_IN_TURN[seed % STORES_IN_TURN.length] ?? 3;
  return runStorm({ seed, profile, broken, seconds: 60, clients: 3, stores, ...given });
}

async function storm(
  job: StormJob,
): Promise<StormResult & { readonly reproduction: Reproduction | null }> {
  const { profile, shrinks } = job;
  const result = await play(job);
  const harm = shrinks && result.breaches.length > 0 ? await firstHarm(result.recording) : null;
  // The mixed profiles tolerate violations with a known cause. Do not shrink one, because it is not why the run failed.
  const isCause = harm !== null && (!isMixed(profile) || harm.harm.knownCause === null);
  const reproduction = isCause ? await shrink(harm, { limit: { records: SHRINK_RECORDS } }) : null;
  return { ...result, reproduction };
}

/** Starts measuring processor time. A worker counts only its own thread, because other jobs share the process. */
function stopwatch(): () => string {
  const seconds = (): number => {
    const { user, system } = isMainThread ? process.cpuUsage() : process.threadCpuUsage();
    return (user + system) / 1e6;
  };
  const began = seconds();
  return () => `${(seconds() - began).toFixed(1)} processor s`;
}

/** Searches for a run that fails with the rule disabled. Returns null if disabling that rule alone is known to be safe. */
async function rule(job: RuleJob): Promise<(StormSearchResult & { readonly took: string }) | null> {
  if (whyHarmless(job.rule) !== null) return null;
  const took = stopwatch();
  const find = job.shrinks ? findReproduction : findFailure;
  const { storms, first, reproduction } = await find(job.rule, job.search);
  return { storms, first, reproduction, took: took() };
}

export const JOBS = { storm, rule };
