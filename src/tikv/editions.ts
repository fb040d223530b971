// Editions of the engine. A recording only means something to an engine that behaves as it did then, so a correction
// that changes journals is a named rule, and a recording of an earlier edition runs with that rule switched off.

/**
 * The rules that each edition added. Edition 1 is the engine without any of them. An edition that has been released
 * never changes: the next correction opens the next edition.
 */
const ADDED = {
  2: [
    'pd/liveness-by-heartbeat',
    'pd/step-makes-progress',
    'pd/refit-replicas',
    'raftstore/safe-removal',
    'client/certain-outcome',
    'client/outwait-lock-wait',
    'client/release-unanswered-locks',
    'client/options-in-transactions',
  ],
  3: [
    // Repairs and full disks.
    'raftstore/room-among-answering',
    'raftstore/force-feeds-survivors',
    'raftstore/drop-leftovers',
    'raftstore/drop-unused-peers',
    'pd/try-every-repair',
    'pd/drop-tombstone-replicas',
    // Unsafe recovery.
    'raftstore/cancel-own-removal',
    'raftstore/force-from-applied',
    'raftstore/distrust-lost-news',
    'raftstore/outrank-tombstones',
    'raftstore/ignore-failed-stores',
    'pd/keep-last-copy',
    'pd/count-coming-voters',
    'pd/forget-unheld-regions',
    'pd/salvage-keys',
    'pd/name-holdup',
    'pd/force-above-terms',
    'client/commit-record-decides',
  ],
  4: [
    // Garbage collection.
    'client/keep-reporting',
    'client/withdraw-own-report',
    'pd/await-readers',
    // Unsafe recovery.
    'pd/outrank-forgotten',
    'raftstore/removal-lease',
    'pd/outrank-missed-split',
    'pd/bury-with-whole-map',
  ],
  5: [
    'client/try-every-replica',
    'client/recheck-outcome',
    'client/bound-retries',
    'raftstore/report-full-disk',
    'client/leave-silent-leader',
  ],
} as const satisfies Record<number, readonly `${string}/${string}`[]>;

export type Correction = (typeof ADDED)[keyof typeof ADDED][number];

export const FIRST_EDITION = 1;
/** The edition of scenes, of new clusters, and of scripts that name no other. */
export const NEWEST_EDITION: number = Math.max(FIRST_EDITION, ...Object.keys(ADDED).map(Number));

const lacked: (readonly Correction[])[] = [];

/** The rules that `edition` lacks, because a later edition added them. */
export const lackedBy = (edition: number): readonly Correction[] =>
  (lacked[edition] ??= Object.entries(ADDED).flatMap(([added, rules]) =>
    Number(added) > edition ? rules : [],
  ));

/** Every correction. Each can also be switched off by its name, like any other rule. */
export const CORRECTIONS: readonly Correction[] = lackedBy(FIRST_EDITION);

/** Whether a node follows a correction. `broken` is the node's list of rules that are switched off. */
export const inForce = (rule: Correction, broken: readonly string[]): boolean =>
  !broken.includes(rule);
