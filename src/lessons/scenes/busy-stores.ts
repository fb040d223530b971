// The cluster setup for every course item that measures traffic. A challenge's revision includes its settings, so these
// are kept separate from the settings of Traffic in the workbench.

import { evenSplitKeys, PEOPLE } from '../../base/people.ts';

/** A store handles 25 requests per second. Slow stores saturate with few requests, which keeps a run short. */
export const BUSY_STORES = {
  'cpu.request-time': 40,
  'replication.max-replicas': 3,
  // No Region splits by its size, and no log is trimmed past a replica that is still catching up.
  'coprocessor.region-max-keys': 10_000,
  'coprocessor.region-max-size': 1_048_576,
  'raftstore.capacity': 67_108_864,
  'raftstore.raft-log-gc-threshold': 50,
  'raftstore.raft-log-gc-count-limit': 250,
  // A request at the end of a full queue is still answered in time.
  'client.rpc-timeout': 8000,
} as const;

/** Earlier editions measure load only in bytes. With short values, they overlook two hot Regions on one full store. */
const VALUE = '0'.repeat(20);

/** Writes every key that `load traffic` uses. The keys do not fit on one console line. */
export const PUT_EVERYONE: readonly string[] = [PEOPLE.slice(0, 50), PEOPLE.slice(50)].map(
  (names) => `batch-put ${names.map((name) => `${name} ${VALUE}`).join(' ')}`,
);

/** Splits the first Region into parts that each get the same share of the traffic. */
export const splitEvenly = (parts: number): string =>
  `split-at-leader r1 ${evenSplitKeys(parts).join(' ')}`;

/** Splits the first Region into five, of which the middle one gets 92% of the traffic. */
export const SPLIT_UNEVENLY = 'split-at-leader r1 ali ana yuki zia';
