// The rules by which PD keeps its map of the cluster up to date and repairs Regions.

import { NUMBER_OR_NULL } from '../../base/flat-rule.ts';
import type { Micros } from '../ids.ts';
import type { Procedure, Rule } from '../rules/rule.ts';

/** What a heartbeat says about its Region. */
type Reported = {
  region: number;
  /** The term of the leader that sent the heartbeat. */
  term: number;
  /** The Region's version in the heartbeat. Every split and merge raises it. */
  version: number;
  /** The `conf_ver` in the heartbeat. Every membership change raises it. */
  confVer: number;
};

/** What PD has on record for the heartbeat's keys. */
type Known =
  | {
      /** The id of the Region that PD has on record for these keys, or null if it has none. */
      knownRegion: number;
      /** The term in PD's record, or null if there is no record. */
      knownTerm: number;
      /** The version in PD's record, or null if there is no record. */
      knownVersion: number;
      /** The `conf_ver` in PD's record, or null if there is no record. */
      knownConfVer: number;
    }
  | { knownRegion: null; knownTerm: null; knownVersion: null; knownConfVer: null };

/**
 * PD accepts a Region's heartbeat only if it is at least as new as what PD already knows about those keys. Heartbeats
 * can arrive late, and a deposed leader keeps sending them for a while. If PD believed them, it would send clients to
 * an old leader, or to a Region that has since been split.
 */
export const heartbeatFresh: Rule<Reported & Known> = {
  id: 'pd/heartbeat-fresh',
  source: 'pd pkg/core/region.go check',
  holds: ({ term, version, confVer, knownRegion, knownTerm, knownVersion, knownConfVer }) =>
    knownRegion === null ||
    (version >= knownVersion && confVer >= knownConfVer && term >= knownTerm),
  off: () => true,
  mutation: 'mut:M18',
  writable: {
    region: 'number',
    term: 'number',
    version: 'number',
    confVer: 'number',
    knownRegion: NUMBER_OR_NULL,
    knownTerm: NUMBER_OR_NULL,
    knownVersion: NUMBER_OR_NULL,
    knownConfVer: NUMBER_OR_NULL,
  },
  recorded: (facts) => {
    const { region, term, version, confVer } = facts;
    return facts.knownRegion === null ? { region, term, version, confVer } : facts;
  },
};

/**
 * PD declares a store down, and starts to replace its replicas, once the store has been silent for
 * `pd.max-store-down-time`. PD cannot tell a dead store from one that is restarting. It waits because copying all of a
 * store's data is expensive, and most outages are short.
 */
export const storeDown: Rule<{
  /** The time since the store's last heartbeat, in microseconds. */
  silentFor: Micros;
  /** The setting `pd.max-store-down-time`, in microseconds. */
  maxDownTime: Micros;
}> = {
  id: 'pd/store-down',
  source: 'pd pkg/schedule/checker/rule_checker.go isStoreDownTimeHitMaxDownTime',
  holds: ({ silentFor, maxDownTime }) => silentFor >= maxDownTime,
};

/**
 * PD uses heartbeats to determine whether a store is alive, even after the store has been deleted. Otherwise all
 * deleted stores would look the same, and PD could neither avoid a dead one nor rely on a running one.
 */
export const livenessByHeartbeat: Procedure = {
  id: 'pd/liveness-by-heartbeat',
  source: 'pd pkg/core/store.go IsDisconnected',
  edition: 2,
};

/**
 * PD cancels an operator whose current step cannot succeed or has stalled, and plans again. A Region has only one
 * operator at a time, so a stuck one would block all of its repairs until the timeout.
 */
export const stepMakesProgress: Procedure = {
  id: 'pd/step-makes-progress',
  source: 'pd pkg/schedule/operator/operator_controller.go checkStaleOperator',
  edition: 2,
};

/**
 * When no free store can satisfy a placement rule, PD plans all of the Region's replicas together and lets them change
 * roles. Otherwise it would wait for a new store, although the existing ones could satisfy every rule.
 */
export const refitReplicas: Procedure = { id: 'pd/refit-replicas', source: null, edition: 2 };

/**
 * When one repair of a Region is impossible, PD goes on to the others that the Region needs. Otherwise a single replica
 * with nowhere to go would hold up all the rest.
 */
export const tryEveryRepair: Procedure = { id: 'pd/try-every-repair', source: null, edition: 3 };

/**
 * PD removes a replica on a tombstone store even if no other store can take its place. A tombstone store never comes
 * back, so the Region gains nothing by keeping it as a member.
 */
export const dropTombstoneReplicas: Procedure = {
  id: 'pd/drop-tombstone-replicas',
  source: null,
  edition: 3,
};

/**
 * After any outage, and not only after a restart, PD holds the safe point back until readers have had time to report.
 * Their reports may have expired while PD was unreachable, and garbage collection would then delete versions that they
 * still need.
 */
export const awaitReaders: Procedure = { id: 'pd/await-readers', source: null, edition: 4 };

/**
 * A Region is hot once its byte, key or query rate has stayed above a fixed minimum, regardless of other Regions. If it
 * had to exceed the average, equally busy Regions would never be hot, so PD would merge them or leave them on one
 * overloaded store.
 */
export const hotPeerCache: Procedure = {
  id: 'pd/hot-peer-cache',
  source: 'pd pkg/statistics/hot_peer_cache.go calcHotThresholds',
  edition: 6,
};

/**
 * PD takes load off any busy store, but moves a hot Region only if the gain is clear after counting moves already in
 * progress. Otherwise random differences between the stores would send leaders back and forth.
 */
export const weighHotMoves: Procedure = {
  id: 'pd/weigh-hot-moves',
  source: 'pd pkg/schedule/schedulers/hot_region_solver.go solve',
  edition: 6,
};

/**
 * If most Regions are hot, the leader and Region balancers may move a hot Region, provided that this also evens out the
 * load. Loom's stores are so slow that ordinary traffic makes every Region hot, so those balancers would otherwise have
 * nothing to move.
 */
export const balanceWhenAllHot: Procedure = {
  id: 'pd/balance-when-all-hot',
  source: null,
  edition: 6,
};

/**
 * PD allows a split only if the cluster stays within Loom's limit on Regions. Every Region is a Raft group that costs
 * memory and time even while it is idle, and a browser tab cannot hold any number of them.
 */
export const regionLimit: Rule<{
  /** The number of Regions, including those that splits under way will make. */
  regions: number;
  /** The number of Regions that this split adds. */
  added: number;
  /** The most Regions that a cluster can have. */
  limit: number;
}> = {
  id: 'pd/region-limit',
  source: null,
  edition: 7,
  holds: ({ regions, added, limit }) => regions + added <= limit,
  off: () => true,
};
