// The named decisions that PD's routes and repairs depend on.
// (PD: pkg/core/region.go PreCheckPutRegion, check; pkg/core/store.go IsDisconnected)

import { inForce } from '../editions.ts';
import type { Region } from '../raftstore/region.ts';
import { rewrittenByName, writtenIn } from '../rules/written-rules.ts';

export interface Verdict {
  readonly rule: `pd/${string}`;
  readonly holds: boolean;
  readonly facts: Readonly<Record<string, number | string | boolean>>;
}

/** Which rule of this chapter a mutation breaks. */
export const PD_MUTATIONS: Readonly<Record<string, Verdict['rule']>> = {
  'mut:M18': 'pd/heartbeat-fresh',
};

/** The guards of a PD with several members. A lone PD needs none of them. */
export const PD_GROUP_RULES = [
  'pd/leader-lease',
  'pd/wait-out-lease',
  'pd/delete-by-revision',
  'pd/tso-above-saved-bound',
  'pd/tso-stays-cleared',
] as const;

export type PdGroupRule = (typeof PD_GROUP_RULES)[number];

/** The rules of this chapter that can be broken by their own names. */
export const PD_RULES: readonly Verdict['rule'][] = [
  ...new Set(Object.values(PD_MUTATIONS)),
  ...PD_GROUP_RULES,
];

/** Whether a member follows one of the group's rules. */
export const follows = (rule: PdGroupRule, broken: readonly string[]): boolean =>
  !broken.includes(rule);

/** The verdict, but if its rule is broken on purpose: then everything is permitted. */
export function unlessBroken(sound: Verdict, broken: readonly string[]): Verdict {
  if (broken.length === 0) return sound;
  const verdict = rewrittenByName(sound, writtenIn(broken));
  if (verdict.holds) return verdict;
  const off = broken.some((id) => id === verdict.rule || PD_MUTATIONS[id] === verdict.rule);
  return off ? { ...verdict, holds: true, facts: { ...verdict.facts, broken: true } } : verdict;
}

/** What a heartbeat says of a Region, and what is known of one. */
export interface Told {
  readonly region: Region;
  readonly term: number;
}

/** May a heartbeat take the place of what is known? Of its own Region it has to be as new in the leader's term and in both
 * halves of the epoch; of every other Region over its keys, in `version`. The facts name the first that is newer. */
export function heartbeatFresh(
  beat: Told,
  known: Told | undefined,
  overlapping: readonly Told[],
): Verdict {
  const { version, confVer } = beat.region.epoch;
  const newer =
    overlapping.find(({ region }) => region.epoch.version > version) ??
    (known !== undefined && isNewer(known, beat) ? known : undefined);
  const against = newer ?? known;
  return {
    rule: 'pd/heartbeat-fresh',
    holds: newer === undefined,
    facts: {
      region: beat.region.id,
      term: beat.term,
      version,
      confVer,
      ...(against === undefined ? {} : knownFacts(against)),
    },
  };
}

const isNewer = (known: Told, beat: Told): boolean =>
  known.term > beat.term ||
  known.region.epoch.version > beat.region.epoch.version ||
  known.region.epoch.confVer > beat.region.epoch.confVer;

const knownFacts = ({ region, term }: Told): Verdict['facts'] => ({
  knownRegion: region.id,
  knownTerm: term,
  knownVersion: region.epoch.version,
  knownConfVer: region.epoch.confVer,
});

/**
 * Whether PD tells by its heartbeats if a deleted store is alive, as it does for any other. Without this rule a deleted
 * store is just Offline: never silent enough to count as dead, and never up enough to help.
 */
export const livenessByHeartbeat = (broken: readonly string[]): boolean =>
  inForce('pd/liveness-by-heartbeat', broken);

/** Whether PD gives up an operator whose step cannot succeed. Without this rule it repeats the order until the timeout. */
export const stepMakesProgress = (broken: readonly string[]): boolean =>
  inForce('pd/step-makes-progress', broken);

/** Whether PD plans all replicas of a Region together when no free store can repair a rule. Without this rule it waits for one. */
export const refitsReplicas = (broken: readonly string[]): boolean =>
  inForce('pd/refit-replicas', broken);

/** Whether PD goes on to a Region's other repairs when the first one is impossible. Without this rule it waits for that one. */
export const triesEveryRepair = (broken: readonly string[]): boolean =>
  inForce('pd/try-every-repair', broken);

/** Whether PD removes a replica on a tombstone store even if no store can take its place. */
export const dropsTombstoneReplicas = (broken: readonly string[]): boolean =>
  inForce('pd/drop-tombstone-replicas', broken);

/** Whether PD holds the safe point after any outage, and not only after a restart, until the readers have had time to report. */
export const awaitsReaders = (broken: readonly string[]): boolean =>
  inForce('pd/await-readers', broken);
