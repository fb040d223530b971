// Search keywords for each course item: the standard technical terms that the lessons' plain wording often avoids. They
// live outside the scenes because scene fields are stored in links and files. Each translation lists its own terms.

import { t } from '../language/translate.ts';
import { familyOf, type ItemFamily, type ItemPlace } from './road.ts';

type ById = Readonly<Record<string, () => string>>;

const SCENES: ById = {
  elect: () => t('Raft, election, leader election, consensus, RequestVote, quorum'),
  'lose-the-leader': () =>
    t('failover, crash, kill, kill the leader, high availability, fault tolerance'),
  'split-vote': () => t('split vote, tie, randomized election timeout'),
  disruptive: () => t('disruptive server, rejoin, term inflation'),
  'pre-vote': () => t('PreVote, pre-vote, check quorum'),
  'no-winner': () => t('split vote, tie, liveness'),
  'write-done': () => t('log replication, AppendEntries, commit index, quorum, acknowledgment'),
  'power-cut': () => t('durability, fsync, write-ahead log, WAL, crash recovery, persistence'),
  'who-can-win': () => t('election restriction, leader completeness, up-to-date log'),
  'figure-8': () => t('Figure 8, commit rule, old term, previous term, overwritten entry, no-op'),
  'away-for-long': () => t('snapshot, InstallSnapshot, log compaction, lagging follower'),
  'force-snapshot': () => t('InstallSnapshot, log compaction'),
  'case-lost-write': () => t('durability, fsync, data loss'),
  'lose-a-write': () => t('durability, data loss, safety'),
  'two-stores': () => t('quorum, majority of two, replication factor, fault tolerance'),
  'four-stores': () =>
    t(
      'majority of four, even number, odd number, quorum intersection, max-replicas, five replicas',
    ),
  partition: () => t('network partition, split brain, CAP theorem, quorum, minority'),
  lease: () => t('leader lease, lease read, linearizability, stale read'),
  'stale-read': () => t('old leader, stale read, linearizability, consistency'),
  'new-leader-read': () => t('ReadIndex, no-op, linearizability'),
  'follower-read': () => t('follower read, replica read, ReadIndex'),
  'two-of-three-lost': () => t('quorum loss, lost majority, unavailable'),
  'three-zones': () => t('latency, availability zone, data center, geo-replication, round trip'),
  'stop-writes': () => t('availability, quorum loss'),
  'two-leaders': () => t('split brain, stale leader'),
  'read-old': () => t('stale read, linearizability'),
  'story-witness': () => t('leader lease, stale read, restart'),
  'story-letter': () => t('delayed message, retry, idempotence'),
  'one-map': () => t('sharding, shard, range partitioning, key-value, scan'),
  'first-split': () => t('Region split, sharding, shard'),
  'range-or-hash': () => t('hash partitioning, range partitioning, sharding, hotspot'),
  'split-under-a-write': () => t('EpochNotMatch, Region epoch, retry'),
  merge: () => t('Region merge, PrepareMerge, CommitMerge'),
  'merge-fails': () => t('Region merge, RollbackMerge, failed merge, rollback, Region epoch'),
  'story-region': () => t('Region merge, leader lease, stale read'),
  'client-map': () => t('Placement Driver, routing, Region cache, NotLeader, EpochNotMatch'),
  'store-joins': () => t('scale out, rebalancing, membership change, conf change, joint consensus'),
  'first-program': () => t('client library, API, gRPC, SDK'),
  'hot-region': () => t('hotspot, load balancing, load-based split'),
  'store-dies': () => t('dead store, killed store, re-replication, self-healing, replica repair'),
  removed: () => t('tombstone, stale peer, membership change'),
  'keep-up': () => t('bottleneck, throughput, overload'),
  'keep-up-2': () => t('bottleneck, throughput, overload'),
  'keep-up-3': () => t('bottleneck, throughput, overload'),
  'keep-the-promise': () => t('availability, SLA, rolling failure'),
  'story-voter': () => t('tombstone, membership change, conf change'),
  'story-survivors': () => t('membership, divergence, unsafe recovery'),
  'read-nearby': () =>
    t('stale read, safe-ts, resolved-ts, safe timestamp, DataIsNotReady, local read'),
  'txn-two-keys': () => t('two-phase commit, 2PC, Percolator, prewrite, atomicity, ACID'),
  'versions-seek': () =>
    t('MVCC, multi-version concurrency control, snapshot isolation, snapshot read, read skew'),
  'txn-timestamps': () =>
    t('TSO, timestamp oracle, start_ts, commit_ts, garbage collection, GC, safe point'),
  'txn-same-key': () =>
    t('optimistic transaction, write conflict, lost update, first committer wins'),
  'txn-reader': () => t('lock resolution, CheckTxnStatus, min_commit_ts, repeatable read'),
  'txn-client-dies': () =>
    t('coordinator failure, killed client, two-phase commit, 2PC, lock TTL, ResolveLock'),
  'txn-unknown': () => t('undetermined result, timeout, idempotence, exactly once'),
  'txn-lock-first': () =>
    t(
      'pessimistic transaction, pessimistic lock, optimistic transaction, SELECT FOR UPDATE, contention',
    ),
  'txn-deadlock': () => t('deadlock, lock order, wait-for graph'),
  'txn-skew': () =>
    t('write skew, snapshot isolation, serializability, SELECT FOR UPDATE, anomaly'),
  'txn-split': () => t('EpochNotMatch, two-phase commit, 2PC'),
  'txn-async': () => t('async commit, parallel commit, one-phase commit, 1PC'),
  'txn-async-recovery': () => t('async commit, CheckSecondaryLocks, lock resolution'),
  'leave-a-lock': () => t('orphan lock, lock TTL, ResolveLock'),
  'case-wrong-total': () => t('lost update, write conflict'),
  'wrong-total': () => t('atomicity, isolation, invariant'),
  'story-transfer': () => t('async commit, undetermined result'),
  'story-reader': () => t('async commit, max_ts, repeatable read'),
  'story-oracle': () => t('TSO, timestamp oracle, clock, monotonic'),
  'rolling-restart': () => t('rolling restart, rolling upgrade, evict leader, maintenance'),
  'scale-in': () => t('decommission, remove a store, offline, tombstone'),
  'replace-store': () => t('failed node, replacement, store delete'),
  'slow-disk': () => t('slow store, slow score, gray failure, I/O hang'),
  'full-disk': () => t('disk full, out of space, capacity'),
  'lose-a-zone': () => t('availability zone, location labels, placement, outage'),
  'empty-regions': () => t('Region merge, merge scheduler'),
  'lose-pd-leader': () => t('Placement Driver, PD failover, TSO, timestamp oracle'),
  'lost-majority': () => t('unsafe recovery, quorum loss, disaster recovery'),
};

const RULES: ById = {
  vote: () => t('election restriction, RequestVote, up-to-date log'),
  'vote-again': () => t('election safety, votedFor'),
  accept: () => t('AppendEntries, stale term'),
  fit: () => t('log matching, consistency check, prevLogIndex'),
  commit: () => t('commit index, Figure 8, quorum'),
  truncate: () => t('log conflict, truncation'),
  read: () => t('leader lease, linearizability'),
  conflict: () => t('optimistic transaction, prewrite, first committer wins'),
  lock: () => t('snapshot isolation, MVCC'),
  'commit-key': () => t('two-phase commit, 2PC, rollback record'),
};

const EXPERIMENTS: ById = {
  'election-range': () => t('randomized election timeout, Figure 16, downtime'),
  'split-chance': () => t('split vote, probability, odds of a split vote'),
  replicas: () => t('availability, replication factor, binomial'),
  distance: () => t('write latency, distance, far apart, geo-replication, round trip'),
  'scale-out': () => t('throughput, horizontal scaling, capacity'),
  'hot-keys': () => t('hotspot, sequential keys, scalability'),
  'commit-paths': () => t('commit latency, async commit, one-phase commit, 1PC'),
  bank: () => t('bank, transfer, two-phase commit, 2PC'),
};

const PUZZLES: ById = {
  'lost-deposit': () => t('lost update, race condition, isolation level, game'),
  'last-seat': () => t('lost update, SELECT FOR UPDATE, check then act, overselling'),
  'quiet-audit': () => t('read skew, non-repeatable read, read-only transaction'),
  'crossed-transfers': () => t('deadlock, lock ordering'),
  'on-call': () => t('write skew, doctors, SELECT FOR UPDATE'),
  'double-booking': () => t('phantom, gap lock, predicate lock, materializing conflicts'),
};

export const KEYWORDS: Readonly<Record<ItemFamily, ById>> = {
  scene: SCENES,
  rule: RULES,
  experiment: EXPERIMENTS,
  puzzle: PUZZLES,
};

/** Returns an item's keywords, separated by commas. */
export const keywordsOf = (item: ItemPlace): string => KEYWORDS[familyOf(item)][item.id]?.() ?? '';
