// Splits Regions by load. A leader counts and samples each second's reads. After ten seconds in a row at or above
// `split.qps-threshold`, it splits at the sampled key that divides them best. Each side must get more than three eighths
// of the sampled reads. Writes and follower reads do not count, and a new leader starts from zero. Each second is
// evaluated when the next second's first read arrives, so no timer is needed. (TiKV:
// components/raftstore/src/store/worker/split_controller.rs, split_config.rs)
//
// Loom tries every sampled key. TiKV needs 100 samples, and tries the keys of 20.

import type { Bytes } from '../../base/bytes.ts';
import { below, type Rng } from '../../base/rng.ts';
import type { Settings } from '../config.ts';
import { SECOND, type Micros, type RegionId } from '../ids.ts';
import { boundOf, boundsOf } from '../raftstore/key-space.ts';
import type { Bounds } from '../raftstore/region.ts';
import type { Store } from '../raftstore/store.ts';
import type { StoreCall } from '../cpu/processor.ts';

const DETECT_TIMES = 10;
const SAMPLE_NUM = 20;
const SPLIT_BALANCE_SCORE = 0.25;
const SPLIT_CONTAINED_SCORE = 0.5;

/** A Region's recent reads. They are valid only for one leader term and one Region version. */
interface Recorder {
  readonly term: number;
  readonly version: number;
  /** Consecutive seconds, oldest first. The last is in progress, and the others have reached the threshold. */
  readonly seconds: { readonly second: number; reads: number; readonly sample: Bounds[] }[];
}

export type Recorders = Record<RegionId, Recorder>;

interface ReadContext {
  readonly store: Store;
  readonly settings: Settings;
  readonly now: Micros;
  readonly rng: Rng;
}

/** Counts a request that the store is about to serve, and asks for a split if one is due. */
export function recordRead(
  recorders: Recorders,
  call: StoreCall,
  { store, settings, now, rng }: ReadContext,
): void {
  const { regionId, regionEpoch } = call.context;
  const peer = store.peer(regionId);
  const ranges = rangesRead(call);
  if (ranges.length === 0 || !peer?.isLeader) return;
  const { term } = peer;
  const { version } = peer.region.epoch;
  if (regionEpoch.version !== version) return;

  const second = Math.floor(now / SECOND);
  let recorder = recorders[regionId];
  if (recorder?.term !== term || recorder.version !== version) {
    for (const id of Object.keys(recorders)) if (!store.peer(+id)?.isLeader) delete recorders[+id];
    recorder = { term, version, seconds: [] };
    recorders[regionId] = recorder;
  }
  const { seconds } = recorder;
  let current = seconds.at(-1);
  if (current?.second !== second) {
    if (current?.second !== second - 1 || current.reads < settings['split.qps-threshold'])
      seconds.length = 0;
    if (seconds.length === DETECT_TIMES) {
      const hot = seconds.splice(0);
      const key = splitKey(hot.flatMap(({ sample }) => sample));
      if (key !== null)
        store.autoSplits.splitByLoad(peer, key, Math.min(...hot.map(({ reads }) => reads)));
    }
    current = { second, reads: 0, sample: [] };
    seconds.push(current);
  }
  // Use reservoir sampling, so that every read in this second is equally likely to be kept.
  for (const range of ranges) {
    const slot = current.reads < SAMPLE_NUM ? current.reads : below(rng, current.reads + 1);
    if (slot < SAMPLE_NUM) current.sample[slot] = range;
    current.reads += 1;
  }
}

/** Returns the key ranges that a request reads. Each key of a batch counts as a separate single-key range. */
export function rangesRead({ type, request }: StoreCall): Bounds[] {
  const space = type === 'kv-request' ? 'raw' : 'txn';
  const point = (key: Bytes): Bounds => {
    const bound = boundOf(space, key);
    return { startKey: bound, endKey: bound };
  };
  if (request.type === 'get' || request.type === 'raw-get') return [point(request.key)];
  if (request.type === 'batch-get' || request.type === 'raw-batch-get')
    return request.keys.map(point);
  if (request.type !== 'scan' && request.type !== 'raw-scan') return [];
  const start = request.startKey;
  const end = request.endKey ?? '';
  return [boundsOf(space, request.reverse ? { from: end, to: start } : { from: start, to: end })];
}

/**
 * Picks the key that best divides the sampled reads. Returns null if every candidate would leave most reads on one side,
 * or would cut through half of them.
 */
export function splitKey(sample: readonly Bounds[]): Bytes | null {
  let best: Bytes | null = null;
  let bestScore = Infinity;
  for (const key of new Set(sample.flatMap(({ startKey, endKey }) => [startKey, endKey]))) {
    const right = sample.filter(({ startKey }) => key <= startKey).length;
    const contained = sample.filter(
      ({ startKey, endKey }) => startKey < key && key < endKey,
    ).length;
    const left = sample.length - right - contained;
    const balanceScore = Math.abs(left - right) / (left + right);
    const containedScore = contained / sample.length;
    const isFit = balanceScore < SPLIT_BALANCE_SCORE && containedScore < SPLIT_CONTAINED_SCORE;
    if (isFit && balanceScore + containedScore < bestScore) {
      best = key;
      bestScore = balanceScore + containedScore;
    }
  }
  return best;
}
