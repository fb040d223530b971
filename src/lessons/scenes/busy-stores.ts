// The cluster setup for every course item that measures traffic. It is separate from the workbench's Traffic view
// settings, because changing it creates a new revision of each challenge that uses it.

import { evenSplitKeys, PEOPLE } from '../../base/people.ts';

/** A store handles 25 requests per second. Slow stores saturate with few requests, which keeps a run short. */
export const BUSY_STORES = {
  'cpu.request-time': 40,
  'replication.max-replicas': 3,
  // Prevent size-based splits, and keep enough log for a lagging replica to catch up without a snapshot.
  'coprocessor.region-max-keys': 10_000,
  'coprocessor.region-max-size': 1_048_576,
  'raftstore.capacity': 67_108_864,
  'raftstore.raft-log-gc-threshold': 50,
  'raftstore.raft-log-gc-count-limit': 250,
  // Long enough that a request at the back of a full queue does not time out.
  'client.rpc-timeout': 8000,
} as const;

/** A long value, because older engine versions measure load only in bytes and would miss two hot Regions on a busy store. */
const VALUE = '0'.repeat(20);

/** Writes every key that `load traffic` uses, in two batches because they do not fit on one console line. */
export const PUT_EVERYONE: readonly string[] = [PEOPLE.slice(0, 50), PEOPLE.slice(50)].map(
  (names) => `batch-put ${names.map((name) => `${name} ${VALUE}`).join(' ')}`,
);

/** Splits the first Region into parts that each get the same share of the traffic. */
export const splitEvenly = (parts: number): string =>
  `split-at-leader r1 ${evenSplitKeys(parts).join(' ')}`;

/** Splits the first Region into five, of which the middle one gets 92% of the traffic. */
export const SPLIT_UNEVENLY = 'split-at-leader r1 ali ana yuki zia';
