// A storm is a run with random faults. To show that a rule is needed, Loom runs a storm with that rule switched off.
// This file picks the kind of storm for each rule.

import { t } from '../language/translate.ts';
import { equivalentMutation, HARMLESS_ALONE } from '../projections/topics/rules/mutation-words.ts';
import { ALL_RULES, CORRECTIONS, lackedBy } from '../tikv/node/all-rules.ts';
import * as pdGroupRules from '../tikv/pd/group-rules.ts';
import * as forcedLeaderRules from '../tikv/raftstore/forced-leader-rules.ts';
import * as mergeRules from '../tikv/raftstore/merge-rules.ts';
import type { AnyRule } from '../tikv/rules/rule.ts';
import { runLostMajority } from './lost-majority/lost-majority.ts';
import type { StagedLoss } from './lost-majority/staged-losses.ts';
import { STORES_IN_TURN, type StormProfile } from './profiles/profiles.ts';
import { runToViolation } from './profiles/kinds.ts';
import type { StormResult } from './run/storm-run.ts';
import {
  drawMix,
  emptyPeerMix,
  fullDiskMix,
  mergeMix,
  mergeUnderCommitsMix,
  type StormMix,
  pdRejoinMix,
  pdGroupMix,
  recoveryMix,
  replacementMix,
  safeTsMix,
  tightRulesMix,
} from './mixed/mix.ts';
import { runSwarmOnce } from './mixed/mixed-storm.ts';

const idsIn = (file: Readonly<Record<string, AnyRule>>): string[] =>
  Object.values(file).map(({ id }) => id);

const TXN_MUTATIONS = ALL_RULES.flatMap(({ id, mutation }) =>
  /^(txn|mvcc)\//.test(id) ? (mutation ?? []) : [],
);

/** The storm profile that exercises each rule. The default is `elections`, for rules that matter when leaders change. */
const PROFILE_FOR: Readonly<Record<string, StormProfile>> = {
  'mut:M03': 'members',
  'mut:M11': 'members',
  'mut:M13': 'raft',
  'mut:M15': 'regions',
  'mut:M16': 'regions',
  'mut:M18': 'routes',
  'mut:M29': 'leases',
  'raft/campaign-pending-conf': 'stragglers',
  'raft/campaign-voter': 'members',
  'raft/commit-current-term': 'members',
  'raft/conf-one-voter': 'members',
  'raft/leader-counts-persisted': 'members',
  'raftstore/tombstone-keeps-id': 'stragglers',
  'txn/max-ts-synced': 'bank',
  'raft/vote-stickiness': 'leases',
  ...Object.fromEntries(TXN_MUTATIONS.map((rule) => [rule, 'bank'])),
  'mut:M24': 'garbage',
  'mut:M25': 'late',
  'mut:M26': 'late',
  'mut:M28': 'garbage',
};

/** Whether this is a decoy: a mutation that changes the engine's behavior and looks dangerous, but is safe. */
const isDecoy = (rule: string): boolean => rule.startsWith('mut:D');

/**
 * Storms do not try these rules. Switching one off either does harm only in one exact order of events, or merely wastes
 * work. A scripted lesson or a test shows the effect instead.
 */
const SHOWN_BY_SCRIPTS = [
  'pd/bury-with-whole-map',
  'pd/outrank-missed-split',
  'pd/force-above-terms',
  'pd/forget-unheld-regions',
  'client/commit-record-decides',
  'client/recheck-outcome',
  'client/bound-retries',
  'client/leave-silent-leader',
  'client/steady-heartbeats',
  'client/outwait-busy-store',
  'pd/balance-when-all-hot',
  'pd/hot-peer-cache',
  'pd/region-limit',
  'pd/weigh-hot-moves',
  'raftstore/count-every-read',
  'raftstore/report-replica-reads',
  'raftstore/deadline-exceeded',
  'raftstore/report-full-disk',
  'raft/read-index-by-peer',
  'raftstore/merge-rollback-quorum',
  'raftstore/tombstone-keeps-id',
  // No randomized test has yet failed without these two rules, but sim/judges/safe-ts.test.ts shows why they are needed.
  'resolved-ts/freeze-source',
  'resolved-ts/forget-lost-indexes',
  'txn/max-ts-synced',
];

/** The rules worth testing with a storm: all but decoys, rules that duplicate a mutation, and `SHOWN_BY_SCRIPTS`. */
export const rulesToTry = (rules: readonly string[]): string[] =>
  rules.filter(
    (rule) =>
      !isDecoy(rule) && equivalentMutation(rule) === undefined && !SHOWN_BY_SCRIPTS.includes(rule),
  );

/** Explains why it is harmless to switch off this rule alone. Returns null if doing so can cause harm. */
export const whyHarmless = (rule: string): string | null =>
  isDecoy(rule)
    ? t('It is a decoy, which only looks dangerous.')
    : (HARMLESS_ALONE[rule]?.() ?? null);

/** The faults and settings that test each resolved-ts rule. Resolved-ts is off by default, so other storms miss these. */
export const SAFE_TS_MIXES: Readonly<Partial<Record<string, () => StormMix>>> = {
  'resolved-ts/raise-max-ts': safeTsMix('late-calls'),
  'resolved-ts/count-memory-locks': safeTsMix('slow-disks', 'late-raft'),
  'resolved-ts/confirm-leader': safeTsMix(
    'cut-off-leaders',
    'no-check-quorum',
    'short-timeout',
    'campaigns',
    'no-prevote',
    'long-transactions',
    'splits',
  ),
  'resolved-ts/scan-before-resolving': safeTsMix(
    'campaigns',
    'no-prevote',
    'slow-disks',
    'late-raft',
    'store-crashes',
  ),
  'resolved-ts/stop-at-locks': safeTsMix('late-calls'),
  'resolved-ts/freeze-source': safeTsMix('merges', 'transfers', 'slow-disks'),
  'resolved-ts/wait-for-index': safeTsMix('slow-disks'),
  'resolved-ts/merge-takes-minimum': safeTsMix('merges'),
  'resolved-ts/pause-for-snapshot': safeTsMix('short-logs', 'cut-links', 'slow-disks'),
  'resolved-ts/forget-lost-indexes': safeTsMix('lost-majority', 'slow-disks', 'late-raft'),
  'resolved-ts/read-within-safe-ts': safeTsMix('stale-reads', 'cut-links'),
};

/** Pairs groups of rules with a function that builds a mix of faults and settings to exercise them. */
const MIXES: readonly (readonly [rules: readonly string[], mixOf: (seed: number) => StormMix])[] = [
  [['raftstore/room-among-answering'], fullDiskMix],
  [
    ['client/try-every-replica'],
    safeTsMix('stale-reads', 'store-crashes', 'partitions', 'cut-links', 'short-backoff'),
  ],
  [['raftstore/drop-leftovers'], replacementMix],
  [['pd/bury-with-whole-map'], drawMix],
  [['pd/refit-replicas'], tightRulesMix],
  [['raftstore/drop-unused-peers'], emptyPeerMix],
  [CORRECTIONS.filter((rule) => !lackedBy(2).includes(rule)), drawMix],
  [['raftstore/merge-syncs-max-ts'], mergeUnderCommitsMix],
  [['pd/delete-by-revision'], pdRejoinMix],
  [idsIn(mergeRules), mergeMix],
  [idsIn(forcedLeaderRules), recoveryMix],
  [idsIn(pdGroupRules), pdGroupMix],
];
const mixFor = (rule: string): ((seed: number) => StormMix) | undefined =>
  SAFE_TS_MIXES[rule] ?? MIXES.find(([rules]) => rules.includes(rule))?.[1];

/** Maps a rule to a newer rule that makes up for its absence. A storm must switch off both to see any harm. */
const COVERED_BY: Readonly<Partial<Record<string, string>>> = {
  'pd/liveness-by-heartbeat': 'pd/try-every-repair',
};

/** The rules that matter only if a majority is lost in a particular way, each with the scenario that sets this up. */
const STAGED_LOSS_FOR: Readonly<Partial<Record<string, StagedLoss>>> = {
  'raftstore/cancel-own-removal': 'own-removal',
  'pd/count-coming-voters': 'passing-voter',
  'pd/keep-last-copy': 'missed-removal',
  'pd/salvage-keys': 'lost-half',
  'pd/outrank-forgotten': 'forgotten-split',
  'raftstore/removal-lease': 'late-tombstone',
};

const READER_RULES = ['client/keep-reporting', 'client/withdraw-own-report', 'pd/await-readers'];

/** Picks the kind of fault test for a rule. Rules added in engine version 3 or later default to `lost-majority`. */
export function profileFor(rule: string): StormProfile | 'swarm' | 'lost-majority' | 'readers' {
  if (READER_RULES.includes(rule)) return 'readers';
  if (mixFor(rule) !== undefined) return 'swarm';
  if (CORRECTIONS.includes(rule)) return 'lost-majority';
  return PROFILE_FOR[equivalentMutation(rule) ?? rule] ?? 'elections';
}

/** Runs one storm with the rule off, up to its first violation. Mixed and lost-majority storms ignore `seconds`. */
export async function stormWithout(
  rule: string,
  seed: number,
  seconds: number,
): Promise<StormResult> {
  const profile = profileFor(rule);
  if (profile !== 'swarm' && profile !== 'lost-majority') {
    const stores = STORES_IN_TURN[seed % STORES_IN_TURN.length] ?? 3;
    return runToViolation({ seed, profile, stores, clients: 3, seconds, broken: [rule] });
  }
  const run = (broken: readonly string[]): Promise<StormResult> =>
    profile === 'swarm'
      ? runSwarmOnce(seed, broken, mixFor(rule)?.(seed))
      : runLostMajority({ seed, broken, stagedLoss: STAGED_LOSS_FOR[rule], isRunOnce: true });
  const cover = COVERED_BY[rule];
  const others = cover === undefined ? [] : [cover];
  const result = await run([rule, ...others]);
  // If the same storm also fails with the rule on, its failure does not show that the rule is needed.
  const isToBlame = result.breaches.length > 0 && (await run(others)).breaches.length === 0;
  return isToBlame ? result : { ...result, breaches: [] };
}
