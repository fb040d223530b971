// Tests clients against many fake Regions. The cache may be stale, and Regions may split during an operation. A scan must
// still find every key exactly once, and a commit must lock and unlock every key.
import { describe, expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { below, newRng, pick, type Rng } from '../../base/rng.ts';
import { drive } from '../../testing/harness/drivers/drive-operation.ts';
import { encodeKey } from '../mvcc/key.ts';
import type { RegionError } from '../raftstore/message.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';
import { regionHolds, regionsOverlap, type Region } from '../raftstore/region.ts';
import { operation } from './operation.ts';
import { RegionCache } from './region-cache.ts';
import type { ClientOutcome, ClientRequest } from './request.ts';
import { newTxn, type OpenTxn } from './transaction.ts';
import type { WaitResult, StoreRequest, StoreResponse, Wait } from './wait.ts';
import type { TxnRequest } from '../txn/request.ts';

type Call = Extract<Wait, { type: 'call' }>;

/** Fake stores that simply save whatever they receive, and a PD that knows every Region. */
class FakeCluster {
  readonly data = new Map<string, string>();
  readonly locks = new Set<string>();
  readonly calls: string[] = [];
  readonly cache = new RegionCache();
  regions: Region[] = [];
  /** Called before each call is answered. */
  before: (call: Call) => void = () => undefined;
  #nextId = 100;
  #ts = 1000;

  constructor(cuts: readonly string[]) {
    const bounds = ['', ...cuts, ''];
    for (let i = 0; i + 1 < bounds.length; i++)
      this.regions.push(this.#region(bounds[i] as string, bounds[i + 1] as string, 1));
  }

  #region(startKey: string, endKey: string, version: number): Region {
    const id = this.#nextId++;
    const peers = [1, 2, 3].map((storeId) => ({
      id: id * 10 + storeId,
      storeId,
      role: 'Voter' as const,
    }));
    return { id, startKey, endKey, epoch: { confVer: 1, version }, peers };
  }

  /** Splits the Region at `key`. The right half keeps the Region's id. */
  split(key: string): void {
    const at = this.regions.findIndex((region) => regionHolds(region, key));
    const parent = this.regions[at];
    if (parent === undefined || parent.startKey === key) return;
    const version = parent.epoch.version + 1;
    const left = this.#region(parent.startKey, key, version);
    const right = { ...parent, startKey: key, epoch: { ...parent.epoch, version } };
    this.regions.splice(at, 1, left, right);
  }

  run(request: ClientRequest, txn: OpenTxn | null = null): ClientOutcome {
    let n = 0;
    const outcome = drive(operation(request, 100_000, txn), (wait) => {
      if (n++ > 5000) throw new Error('the operation goes round in circles');
      return this.#answer(wait);
    });
    return must(outcome, 'the end of the operation');
  }

  #answer(wait: Wait): WaitResult {
    switch (wait.type) {
      case 'locate': {
        const cached = this.cache.locate(wait.key);
        if (cached !== null) return { type: 'located', ...cached, cached: true };
        const region = this.regions.find((each) => regionHolds(each, wait.key));
        if (region === undefined) return { type: 'refused', reason: 'no Region' };
        const leader = region.peers[0] ?? null;
        this.cache.insert({ region, leader });
        return { type: 'located', region, leader, cached: false };
      }
      case 'call':
        return this.#call(wait);
      case 'timestamp':
        return { type: 'timestamp', timestamp: (this.#ts += 10) };
      case 'clock':
        return { type: 'clock', now: 0 };
      case 'back-off':
        return { type: 'waited', ms: 1 };
      case 'invalidate':
        this.cache.remove(wait.regionId);
        return { type: 'done' };
      case 'insert':
        for (const region of wait.regions)
          this.cache.insert({ region, leader: region.peers[0] ?? null });
        return { type: 'done' };
      default:
        return { type: 'done' };
    }
  }

  #call(call: Call): WaitResult {
    this.before(call);
    const { region, request } = call;
    this.calls.push(`${request.type} r${region.id}`);
    const current = this.regions.find(({ id }) => id === region.id);
    const fail = (error: RegionError): WaitResult => ({ type: 'region-error', error });
    if (current === undefined) return fail({ type: 'RegionNotFound', regionId: region.id });
    if (current.epoch.version !== region.epoch.version) {
      const currentRegions = this.regions.filter((each) => regionsOverlap(each, region));
      return fail({ type: 'EpochNotMatch', currentRegions });
    }
    for (const key of keysOf(request))
      if (!regionHolds(current, key)) return fail({ type: 'KeyNotInRegion', key, region: current });
    return { type: 'response', response: this.#execute(request, current) };
  }

  #execute(request: StoreRequest, region: Region): StoreResponse {
    switch (request.type) {
      case 'raw-scan': {
        const pairs = [...this.data]
          .filter(([key]) => regionHolds(region, encodeRawKey(key)))
          .filter(([key]) => key >= request.startKey)
          .filter(([key]) => request.endKey === '' || key < request.endKey)
          .toSorted(([a], [b]) => (a < b ? -1 : 1));
        return { type: 'raw-scan', pairs: pairs.slice(0, request.limit) };
      }
      case 'raw-put':
        this.data.set(request.key, request.value);
        return { type: 'raw-put' };
      case 'prewrite':
        for (const { key } of request.mutations) this.locks.add(key);
        return { type: 'prewrite', minCommitTs: 0, onePcCommitTs: 0 };
      case 'commit':
        for (const key of request.keys) {
          this.locks.delete(key);
          this.data.set(key, 'committed');
        }
        return { type: 'commit', commitTs: request.commitTs };
      default:
        throw new Error(`nobody here does a ${request.type}`);
    }
  }
}

function keysOf(request: StoreRequest): string[] {
  if (request.type === 'raw-put') return [encodeRawKey(request.key)];
  if (request.type === 'raw-scan') return [encodeRawKey(request.startKey)];
  if (request.type === 'prewrite') return request.mutations.map(({ key }) => encodeKey(key));
  if (request.type === 'commit')
    return (request as TxnRequest & { keys: string[] }).keys.map(encodeKey);
  return [];
}

const LETTERS = 'abcdefghijklmnopqrstuvwxyz'.split('');
const scan = (from: string, to: string, limit = 100): ClientRequest => ({
  type: 'scan',
  from,
  to,
  limit,
});
const scannedKeys = (outcome: ClientOutcome): string =>
  outcome.status === 'ok' && outcome.result.type === 'scan'
    ? outcome.result.pairs.map(([key]) => key).join('')
    : outcome.status;

function clusterWithLetters(cuts: readonly string[]): FakeCluster {
  const cluster = new FakeCluster(cuts.map(encodeRawKey));
  for (const letter of LETTERS) cluster.data.set(letter, '1');
  return cluster;
}

describe('a scan', () => {
  test('sends one request to each Region in turn', () => {
    const cluster = clusterWithLetters(['d', 'm', 'm5', 'x']);
    expect(scannedKeys(cluster.run(scan('', '')))).toBe(LETTERS.join(''));
    expect(cluster.calls.length).toBe(5);
    expect(scannedKeys(cluster.run(scan('e', 'n')))).toBe('efghijklm');
    expect(cluster.calls.length).toBe(8);
  });

  test('stops at its limit, both inside a Region and at its boundary', () => {
    const cluster = clusterWithLetters(['d', 'm']);
    expect(scannedKeys(cluster.run(scan('b', '', 2)))).toBe('bc');
    expect(cluster.calls.length).toBe(1);
    expect(scannedKeys(cluster.run(scan('b', '', 4)))).toBe('bcde');
  });

  test('finds each key once, even if Regions split during the scan and the cache is stale', () => {
    const cluster = clusterWithLetters(['m']);
    cluster.run(scan('', ''));
    const cuts = ['t', 'f', 'p', 'c', 'w'].map(encodeRawKey);
    cluster.before = () => {
      const cut = cuts.shift();
      if (cut !== undefined) cluster.split(cut);
    };
    expect(scannedKeys(cluster.run(scan('', '')))).toBe(LETTERS.join(''));
  });
});

describe('a commit', () => {
  const txnWriting = (keys: readonly string[]): OpenTxn => ({
    ...newTxn({ name: 't', startTs: 5, begunAt: 0, visibleAt: 0 }),
    writes: keys.map((key) => ({ key, value: '1', isInsert: false })),
  });

  test('locks Region by Region, and commits the Region of the primary first', () => {
    const cluster = new FakeCluster(['d', 'm'].map(encodeKey));
    const outcome = cluster.run({ type: 'commit', name: null }, txnWriting(['a', 'b', 'e', 'z']));
    expect(outcome).toMatchObject({ status: 'ok' });
    expect(cluster.calls).toEqual([
      'prewrite r100',
      'prewrite r101',
      'prewrite r102',
      'commit r100',
      'commit r101',
      'commit r102',
    ]);
    expect(cluster.locks.size).toBe(0);
  });

  test.each(Array.from({ length: 40 }, (_, i) => i + 1))(
    'unlocks every key even if Regions split meanwhile, seed %i',
    (seed) => {
      const rng: Rng = newRng(seed, 'splits');
      const cluster = new FakeCluster([encodeKey('m')]);
      cluster.before = () => {
        if (below(rng, 2) === 0) cluster.split(encodeKey(pick(rng, LETTERS)));
      };
      const outcome = cluster.run({ type: 'commit', name: null }, txnWriting(LETTERS));
      expect(outcome).toMatchObject({ status: 'ok' });
      expect([...cluster.locks]).toEqual([]);
      expect([...cluster.data.keys()].toSorted()).toEqual(LETTERS);
    },
  );
});

describe('the cache', () => {
  test('never replaces a Region with an older version', () => {
    const { regions, cache } = new FakeCluster([]);
    const [region] = regions;
    if (region === undefined) return expect.fail('no Region');
    const newer = { ...region, epoch: { confVer: 3, version: 1 } };
    expect(cache.insert({ region: newer, leader: null })).toBe(true);
    expect(cache.insert({ region, leader: null })).toBe(false);
    expect(cache.locate('x')?.region).toEqual(newer);
  });
});
