// Tracks the RPCs of a client's read, and which responses it used. A response may be lost or late, so no store is
// credited with serving the read until the read has ended.

import type { Bytes } from '../../base/bytes.ts';
import { isLoadOp } from '../../tikv/client/load-runner.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { storeNode } from '../../tikv/ids.ts';
import type { ReadFallback, Operation, ReadCall } from '../state/clients.ts';
import type { World } from '../state/world.ts';
import { hasOlderEpoch } from '../topics/cluster/replica-state.ts';

const READS: readonly ClientRequest['type'][] = [
  'get',
  'batch-get',
  'scan',
  'read',
  'txn-get',
  'txn-scan',
];

/** Checks whether to track a read's calls. Workload reads are skipped, because the UI never says who served them. */
export const isFollowed = ({ op, request }: Operation): boolean =>
  READS.includes(request.type) && !isLoadOp(op);

const readsAny = (keys: readonly Bytes[], call: ReadCall): boolean =>
  call.keys.some((key) => keys.includes(key));

/** Appends a call. Only the first and last call per store and set of keys are kept, so retries don't grow the list. */
export function withRead(reads: readonly ReadCall[], next: ReadCall): ReadCall[] {
  const [, repeated] = reads.filter(
    ({ store, keys }) => store === next.store && keys.every((key) => next.keys.includes(key)),
  );
  return [...reads.filter((each) => each !== repeated), next];
}

type ServedBy = Partial<Pick<Operation, 'served' | 'used' | 'fallback'>>;

/** Finds the stores that served a read. A read retries until it has every key, so a key's last call counts. */
export function creditFor(world: World, operation: Operation): ServedBy {
  const { reads = [] } = operation;
  const lastCalls = new Map(reads.flatMap((call) => call.keys.map((key) => [key, call])));
  const used = [...new Set(lastCalls.values())].filter(({ path, error }) => path && !error);
  const newest = reads.findLast((call) => used.includes(call));
  if (newest?.path === undefined) return {};
  const served = { store: newest.store, path: newest.path };
  const [detour] = used.flatMap((call) => fallbackOf(world, operation, call) ?? []);
  if (detour === undefined) return { served, used };
  const others = new Set(used.map(({ store }) => store).filter((store) => store !== detour.store));
  return { served, used, fallback: { ...detour, others: [...others] } };
}

/** Checks whether a call failed because the client's Region epoch was stale, which says nothing about the replica. */
const isOutdated = ({ error, version }: ReadCall): boolean =>
  error?.type === 'EpochNotMatch' && !hasOlderEpoch(error, version);

/** Describes how a read fell back to another store or read path. Returns null if it was served as requested. */
function fallbackOf(world: World, operation: Operation, used: ReadCall): ReadFallback | null {
  const { request, reads = [] } = operation;
  const read = 'read' in request ? request.read : undefined;
  const { store, region, path } = used;
  if (read?.type === 'lease' && path !== 'local')
    return { store, region, asked: store, why: 'no-lease' };
  if (!read || !('store' in read)) return null;

  const calls = reads.filter(
    (each) => each.region === region && readsAny(used.keys, each) && !isOutdated(each),
  );
  const asked = read.store === null ? (calls[0] ?? used).store : storeNode(read.store);
  if (asked === store && (path === read.type || read.type === 'replica')) return null;
  const askedCall = calls.find((each) => each.store === asked);
  const fallback = (why: ReadFallback['why']): ReadFallback => ({
    store,
    region,
    asked,
    why,
    ...(path === read.type && { isSamePath: true }),
  });
  // If the requested store did serve a stale read, it is a leader that used its lease because its safe-ts was too old.
  if (askedCall === used) return used.isStale ? fallback('not-ready') : null;
  if (askedCall?.error?.type === 'DataIsNotReady') return fallback('not-ready');
  if (askedCall?.hasMetLock) return fallback('locked');
  const state = askedCall?.state ?? (world.replicas[asked]?.[region] ? null : 'absent');
  if (state === 'starting' || state === 'empty') return fallback(state);
  if (state === 'absent') return fallback('no-replica');
  const known = world.clients[operation.client]?.cache[region]?.region.peers;
  const isUnknown = !askedCall && known?.every(({ storeId }) => storeNode(storeId) !== asked);
  return fallback(isUnknown ? 'uncached' : 'unavailable');
}
