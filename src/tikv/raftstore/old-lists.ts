// The names of the rules that can be switched off in a store.

/** Which rule of this chapter a mutation breaks. (The Raft core has its own.) */
export const STORE_MUTATIONS: Readonly<Record<string, string>> = {
  'mut:M13': 'raftstore/lease-valid',
  'mut:M14': 'raftstore/read-own-term',
  'mut:M15': 'raftstore/epoch-current',
  'mut:M16': 'raftstore/snapshot-acceptable',
  'mut:M29': 'raftstore/vote-after-start',
};

/** The rules of this chapter that can be broken by their own names. */
export const STORE_RULES: readonly string[] = [
  ...new Set(Object.values(STORE_MUTATIONS)),
  'raftstore/tombstone-keeps-id',
];

export const MERGE_RULES = [
  'raftstore/merge-freezes-source',
  'raftstore/merge-suspects-lease',
  'raftstore/merge-catches-up',
  'raftstore/merge-rollback-quorum',
  'raftstore/merge-syncs-max-ts',
] as const;

export const RECOVERY_RULES = [
  'raftstore/force-needs-survivors',
  'raftstore/recover-through-log',
] as const;

export const SAFE_TS_RULES = [
  // A leader follows these when it resolves a timestamp.
  'resolved-ts/raise-max-ts',
  'resolved-ts/count-memory-locks',
  'resolved-ts/confirm-leader',
  'resolved-ts/scan-before-resolving',
  'resolved-ts/stop-at-locks',
  'resolved-ts/freeze-source',
  // Every replica follows these.
  'resolved-ts/wait-for-index',
  'resolved-ts/merge-takes-minimum',
  'resolved-ts/pause-for-snapshot',
  'resolved-ts/forget-lost-indexes',
  'resolved-ts/read-within-safe-ts',
] as const;

export type SafeTsRule = (typeof SAFE_TS_RULES)[number];
