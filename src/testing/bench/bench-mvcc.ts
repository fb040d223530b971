// Benchmarks how the cost of reads, scans and commits grows with keys and versions. It calls `executeCommand` without
// Raft or a disk, so it measures only the transaction layer and the sorted maps beneath it.

import { newRng, below } from '../../base/rng.ts';
import { KvEngine } from '../../tikv/kv/engine.ts';
import { appendTs, encodeKey } from '../../tikv/mvcc/key.ts';
import { encodeWrite, newWrite } from '../../tikv/mvcc/write.ts';
import { timed, type Measurement } from './measurements.ts';
import { LocalStore } from '../model/local-store.ts';
import { getRequest, mutation, prewriteRequest, scanRequest } from '../model/must-store.ts';

/** Each size is a number of keys and a number of versions per key. */
const SIZES: readonly (readonly [number, number])[] = [
  [10, 1],
  [10, 10],
  [10, 100],
  [1_000, 1],
  [1_000, 10],
  [1_000, 100],
  [100_000, 1],
  [100_000, 10],
  [1_000_000, 1],
  [100_000, 100],
  [1_000_000, 10],
];
const INTERVALS = 12;
const INTERVAL_MS = 15;
const SCAN_KEYS = 100;

const keyOf = (n: number) => `key${String(n).padStart(7, '0')}`;

/**
 * Runs commands sequentially on one in-memory store, with 8-byte values inlined in the records. Each result is the best
 * of 12 intervals of 15 ms. The case of 1,000,000 keys with 100 versions is omitted because it needs more memory than a
 * tab has.
 */
export async function measureMvcc(): Promise<Measurement[]> {
  await measure(1_000, 3);
  const figures: Measurement[] = [];
  for (const [keys, versions] of SIZES) figures.push(...(await measure(keys, versions)));
  return figures;
}

async function measure(keys: number, versions: number): Promise<Measurement[]> {
  const rng = newRng(keys, `bench ${versions}`);
  let store = new LocalStore();
  const filling = await timed(() => (store = new LocalStore(filledEngine(keys, versions))));
  const newest = versions * 10;
  const someKey = () => keyOf(below(rng, keys));
  const someTs = () => 10 + below(rng, newest);
  const scan = () => store.execute(scanRequest(someKey(), someTs(), { limit: SCAN_KEYS }));
  let ts = newest;
  const commit = () => {
    const key = someKey();
    const startTs = (ts += 2);
    const mutations = [mutation('Put', key, { value: 'value678' })];
    store.execute(prewriteRequest({ primary: key, startTs, mutations }));
    store.execute({ type: 'commit', keys: [key], startTs, commitTs: startTs + 1 });
  };
  const name = `${keys} keys with ${versions} versions`;
  return [
    { name: `${name}: filled in`, value: filling.wall, unit: 'ms' },
    {
      name: `${name}: reads`,
      value: callsPerSecond(() => store.execute(getRequest(someKey(), someTs()))),
      unit: '/s',
    },
    // Report keys per second, by multiplying scans per second by the average number of keys per scan.
    { name: `${name}: scanned keys`, value: callsPerSecond(scan) * meanScan(keys), unit: '/s' },
    {
      name: `${name}: snapshots`,
      value: callsPerSecond(() => store.engine.snapshot()),
      unit: '/s',
    },
    { name: `${name}: prewrites with their commits`, value: callsPerSecond(commit), unit: '/s' },
  ];
}

/** The average number of keys that a scan with a limit of 100 finds when it starts at a random key. */
function meanScan(keys: number): number {
  let sum = 0;
  for (let from = Math.max(0, keys - SCAN_KEYS); from < keys; from++) sum += keys - from;
  return (sum + Math.max(0, keys - SCAN_KEYS) * SCAN_KEYS) / keys;
}

/** Creates an engine in which every key has versions committed at timestamps 10, 20, and so on. */
function filledEngine(keys: number, versions: number): KvEngine {
  const engine = new KvEngine();
  const records = Array.from({ length: versions }, (_, i) =>
    encodeWrite(newWrite('Put', (versions - i) * 10 - 5, 'value678')),
  );
  for (let n = 0; n < keys; n++) {
    const encoded = encodeKey(keyOf(n));
    engine.write(
      records.map((value, i) => ({
        type: 'put',
        cf: 'write',
        key: appendTs(encoded, (versions - i) * 10),
        value,
      })),
    );
  }
  return engine;
}

/** Returns calls per second in the best of several short intervals, because other processes share the machine. */
function callsPerSecond(act: () => unknown): number {
  for (let i = 0; i < 20; i++) act();
  let best = 0;
  for (let interval = 0; interval < INTERVALS; interval++) {
    const begun = performance.now();
    let times = 0;
    let spent = 0;
    do {
      for (let i = 0; i < 10; i++) act();
      times += 10;
      spent = performance.now() - begun;
    } while (spent < INTERVAL_MS);
    best = Math.max(best, (times / spent) * 1000);
  }
  return best;
}
