// The standard names of each item's idea, for the search. Lessons use plain words, so their texts often lack these. They are
// kept apart from the scenes, whose fields travel in links and files.
//
// Untranslated file: these are the English terms of papers and of TiKV's documentation.

import { familyOf, type Family, type ItemPlace } from './road.ts';

type ById = Readonly<Record<string, string>>;

const SCENES: ById = {
  elect: 'Raft, election, leader election, consensus, RequestVote, quorum',
  'lose-the-leader': 'failover, crash, kill, kill the leader, high availability, fault tolerance',
  'split-vote': 'split vote, tie, randomized election timeout',
  disruptive: 'disruptive server, rejoin, term inflation',
  'pre-vote': 'PreVote, pre-vote, check quorum',
  'no-winner': 'split vote, tie, liveness',
  'write-done': 'log replication, AppendEntries, commit index, quorum, acknowledgment',
  'power-cut': 'durability, fsync, write-ahead log, WAL, crash recovery, persistence',
  'who-can-win': 'election restriction, leader completeness, up-to-date log',
  'figure-8': 'Figure 8, commit rule, overwritten entry, no-op',
  'away-for-long': 'snapshot, InstallSnapshot, log compaction, lagging follower',
  'force-snapshot': 'InstallSnapshot, log compaction',
  'case-lost-write': 'durability, fsync, data loss',
  'lose-a-write': 'durability, data loss, safety',
  'two-stores': 'quorum, majority of two, replication factor, fault tolerance',
  'four-stores':
    'majority of four, even number, odd number, quorum intersection, max-replicas, five replicas',
  partition: 'network partition, split brain, CAP theorem, quorum, minority',
  lease: 'leader lease, lease read, linearizability, stale read',
  'stale-read': 'stale read, linearizability, consistency',
  'new-leader-read': 'ReadIndex, no-op, linearizability',
  'follower-read': 'follower read, replica read, ReadIndex',
  'two-of-three-lost': 'quorum loss, lost majority, unavailable',
  'three-zones': 'latency, availability zone, data center, geo-replication, round trip',
  'stop-writes': 'availability, quorum loss',
  'two-leaders': 'split brain, stale leader',
  'read-old': 'stale read, linearizability',
  'story-witness': 'leader lease, stale read, restart',
  'story-letter': 'delayed message, retry, idempotence',
  'one-map': 'sharding, shard, range partitioning, key-value, scan',
  'first-split': 'Region split, sharding, shard',
  'range-or-hash': 'hash partitioning, range partitioning, sharding, hotspot',
  'split-under-a-write': 'EpochNotMatch, Region epoch, retry',
  merge: 'Region merge, PrepareMerge, CommitMerge',
  'merge-fails': 'Region merge, RollbackMerge, failed merge, rollback, Region epoch',
  'story-region': 'Region merge, leader lease, stale read',
  'client-map': 'Placement Driver, routing, Region cache, NotLeader, EpochNotMatch',
  'store-joins': 'scale out, rebalancing, membership change, conf change, joint consensus',
  'first-program': 'client library, API, gRPC, SDK',
  'hot-region': 'hotspot, load balancing, load-based split',
  'store-dies': 'dead store, killed store, re-replication, self-healing, replica repair',
  removed: 'tombstone, stale peer, membership change',
  'keep-the-promise': 'availability, SLA, rolling failure',
  'story-voter': 'tombstone, membership change, conf change',
  'story-survivors': 'membership, divergence, unsafe recovery',
  'txn-two-keys': 'two-phase commit, 2PC, Percolator, prewrite, atomicity, ACID',
  'versions-seek': 'MVCC, multi-version concurrency control, snapshot read, garbage collection, GC',
  'txn-timestamps': 'snapshot isolation, MVCC, TSO, timestamp oracle, start_ts, commit_ts',
  'txn-same-key': 'optimistic transaction, write conflict, lost update, first committer wins',
  'txn-reader': 'lock resolution, CheckTxnStatus, min_commit_ts, repeatable read',
  'txn-client-dies':
    'coordinator failure, killed client, two-phase commit, 2PC, lock TTL, ResolveLock',
  'txn-unknown': 'undetermined result, timeout, idempotence, exactly once',
  'txn-lock-first':
    'pessimistic transaction, pessimistic lock, optimistic transaction, SELECT FOR UPDATE, contention',
  'txn-deadlock': 'deadlock, lock order, wait-for graph',
  'txn-skew': 'write skew, snapshot isolation, serializability, SELECT FOR UPDATE, anomaly',
  'txn-split': 'EpochNotMatch, two-phase commit, 2PC',
  'txn-async': 'async commit, parallel commit, one-phase commit, 1PC',
  'txn-async-recovery': 'async commit, CheckSecondaryLocks, lock resolution',
  'leave-a-lock': 'orphan lock, lock TTL, ResolveLock',
  'case-wrong-total': 'lost update, write conflict',
  'wrong-total': 'atomicity, isolation, invariant',
  'story-transfer': 'async commit, undetermined result',
  'story-reader': 'async commit, max_ts, repeatable read',
  'story-oracle': 'TSO, timestamp oracle, clock, monotonic',
  'rolling-restart': 'rolling restart, rolling upgrade, evict leader, maintenance',
  'scale-in': 'decommission, remove a store, offline, tombstone',
  'replace-store': 'failed node, replacement, store delete',
  'slow-disk': 'slow store, slow score, gray failure, I/O hang',
  'full-disk': 'disk full, out of space, capacity',
  'lose-a-zone': 'availability zone, location labels, placement, outage',
  'empty-regions': 'Region merge, merge scheduler',
  'lose-pd-leader': 'Placement Driver, PD failover, TSO, timestamp oracle',
  'lost-majority': 'unsafe recovery, quorum loss, disaster recovery',
};

const RULES: ById = {
  vote: 'election restriction, RequestVote, up-to-date log',
  'vote-again': 'election safety, votedFor',
  accept: 'AppendEntries, stale term',
  fit: 'log matching, consistency check, prevLogIndex',
  commit: 'commit index, Figure 8, quorum',
  truncate: 'log conflict, truncation',
  read: 'leader lease, linearizability',
  conflict: 'optimistic transaction, prewrite, first committer wins',
  lock: 'snapshot isolation, MVCC',
  'commit-key': 'two-phase commit, 2PC, rollback record',
};

export const KEYWORDS: Readonly<Record<Family, ById>> = {
  scene: SCENES,
  rule: RULES,
  experiment: { bank: 'bank, transfer, two-phase commit, 2PC' },
};

/** The terms are separated by commas. */
export const keywordsOf = (item: ItemPlace): string => KEYWORDS[familyOf(item)][item.id] ?? '';
