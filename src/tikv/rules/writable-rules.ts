// The decisions that a written expression can take over, each with the facts that the expression may use.

import { NUMBER_OR_NULL, type FactType, type FactTypes } from '../../base/flat-rule.ts';

const all = (type: FactType, names: readonly string[]): FactTypes =>
  Object.fromEntries(names.map((name) => [name, type]));
const numbers = (...names: string[]): FactTypes => all('number', names);
const flags = (...names: string[]): FactTypes => all('boolean', names);

/** These have facts that are named for learners, and are asked wherever the decision arises. */
export const EXERCISE_RULES = {
  vote: numbers('index', 'term', 'myIndex', 'myTerm'),
  'vote-again': { candidate: 'number', votedFor: NUMBER_OR_NULL, longerLog: 'boolean' },
  accept: numbers('senderTerm', 'myTerm'),
  fit: { ...numbers('prevIndex', 'prevTerm', 'myLastIndex'), myTermThere: NUMBER_OR_NULL },
  commit: numbers('copies', 'voters', 'entryTerm', 'myTerm'),
  truncate: { conflict: 'boolean', ...numbers('lastSent', 'myLastIndex') },
  read: numbers('acks', 'voters', 'committedTerm', 'myTerm'),
  conflict: numbers('myStart', 'theirStart', 'theirCommit'),
  lock: { ...numbers('lockStart', 'readAt'), expired: 'boolean' },
  'commit-key': { lockStart: NUMBER_OR_NULL, myStart: 'number' },
} satisfies Record<string, FactTypes>;

/** The engine's own named rules, with the facts of their verdicts. `raft/commit-quorum` only explains; `commit` decides. */
const NAMED_RULES: Readonly<Record<string, FactTypes>> = {
  'raft/vote-stickiness': {
    ...flags('checkQuorum', 'transfer'),
    ...numbers('leader', 'electionElapsed', 'electionTick'),
  },
  'raft/vote-once': {
    ...numbers('candidate', 'vote', 'leader', 'term', 'messageTerm'),
    pre: 'boolean',
  },
  'raft/vote-log': numbers('term', 'index', 'myTerm', 'myIndex'),
  'raft/vote-priority': numbers('priority', 'mine', 'index', 'myIndex'),
  'raft/vote-count-once': { from: 'number', counted: 'boolean' },
  'raft/campaign-voter': flags('promotable'),
  'raft/campaign-pending-conf': numbers('pending', 'applied', 'committed'),
  'raft/append-term': numbers('messageTerm', 'term'),
  'raft/append-match': numbers('index', 'logTerm', 'myTerm', 'lastIndex'),
  'raft/append-truncate': numbers('conflict', 'lastNew', 'lastIndex'),
  'raft/append-commit-bound': numbers('commit', 'lastNew'),
  'raft/heartbeat-commit-bound': numbers('committed', 'matched'),
  'raft/commit-current-term': numbers('index', 'entryTerm', 'term'),
  'raft/leader-counts-persisted': numbers('index', 'persisted'),
  'raft/persist-before-send': { message: 'text', ...flags('leader', 'hardStateChanged') },
  'raft/persist-vote': numbers('vote', 'stored'),
  'raft/persist-term': numbers('term', 'stored'),
  'raft/must-sync': { ...flags('hardState', 'snapshot'), entries: 'number' },
  'raft/read-index-own-term': numbers('term', 'committed', 'committedTerm'),
  'raft/read-index-quorum': { ...numbers('acks', 'voters'), quorum: 'boolean', by: 'text' },
  'raft/conf-change-pending': numbers('pending', 'applied'),
  'raft/conf-change-joint': flags('joint', 'leaving'),
  'raft/conf-one-voter': { changes: 'number', joint: 'boolean' },
  'raft/snapshot-newer': numbers('index', 'committed'),
  'raft/snapshot-member': flags('member'),
  'raft/transfer-caught-up': numbers('matched', 'lastIndex'),
  'raftstore/epoch-current': numbers('version', 'currentVersion'),
  'raftstore/read-own-term': numbers('committedTerm', 'term'),
  'raftstore/vote-after-start': { message: 'text', ...numbers('waited', 'electionTimeout') },
  'raftstore/snapshot-acceptable': { ...flags('member', 'stale'), overlaps: 'number' },
  'raftstore/lease-valid': { lease: 'text', ...numbers('appliedTerm', 'term') },
  'pd/heartbeat-fresh': {
    ...numbers('region', 'term', 'version', 'confVer'),
    ...all(NUMBER_OR_NULL, ['knownRegion', 'knownTerm', 'knownVersion', 'knownConfVer']),
  },
  'txn/commit-ts-after-prewrite': numbers('prewritten', 'keys'),
  'txn/primary-decides': flags('decided'),
  'txn/resolved-before-gc': numbers('locksLeft'),
  'txn/safe-point-behind-readers': { safePoint: 'number', oldestReader: NUMBER_OR_NULL },
};

export const WRITABLE_RULES: ReadonlyMap<string, FactTypes> = new Map([
  ...Object.entries<FactTypes>(EXERCISE_RULES),
  ...Object.entries(NAMED_RULES),
]);
