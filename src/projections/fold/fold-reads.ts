// Tracks the calls of a client's read, and which of their answers it used. An answer may be lost or late, so no store is
// credited until the read has ended.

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

/** A load's many reads are not tracked, because no text says which store served them. */
export const isFollowed = ({ op, request }: Operation): boolean =>
  READS.includes(request.type) && !isLoadOp(op);

const asksFor = (keys: readonly Bytes[], call: ReadCall): boolean =>
  call.keys.some((key) => keys.includes(key));

/** A read keeps only its first and newest call to one store for the same keys, so retries do not grow the list. */
export function withRead(reads: readonly ReadCall[], next: ReadCall): ReadCall[] {
  const [, repeated] = reads.filter(
    ({ store, keys }) => store === next.store && keys.every((key) => next.keys.includes(key)),
  );
  return [...reads.filter((each) => each !== repeated), next];
}

type Credit = Partial<Pick<Operation, 'served' | 'used' | 'fallback'>>;

/** A successful read retries until it has every key, so the last call for a key is the one that it used. */
export function creditFor(world: World, operation: Operation): Credit {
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

/** A call with an outdated Region says nothing about its replica. */
const isOutdated = ({ error, version }: ReadCall): boolean =>
  error?.type === 'EpochNotMatch' && !hasOlderEpoch(error, version);

/** Returns null if this call went to the requested store and used the requested read path. */
function fallbackOf(world: World, operation: Operation, used: ReadCall): ReadFallback | null {
  const { request, reads = [] } = operation;
  const read = 'read' in request ? request.read : undefined;
  const { store, region, path } = used;
  if (read?.type === 'lease' && path !== 'local')
    return { store, region, asked: store, why: 'no-lease' };
  if (!read || !('store' in read)) return null;

  const calls = reads.filter(
    (each) => each.region === region && asksFor(used.keys, each) && !isOutdated(each),
  );
  const asked = read.store === null ? (calls[0] ?? used).store : storeNode(read.store);
  if (asked === store && (path === read.type || read.type === 'replica')) return null;
  const there = calls.find((each) => each.store === asked);
  const because = (why: ReadFallback['why']): ReadFallback => ({
    store,
    region,
    asked,
    why,
    ...(path === read.type && { isSamePath: true }),
  });
  // A leader whose safe-ts is too old answers a stale read from its lease.
  if (there === used) return used.isStale ? because('not-ready') : null;
  if (there?.error?.type === 'DataIsNotReady') return because('not-ready');
  if (there?.hasMetLock) return because('locked');
  const state = there?.state ?? (world.replicas[asked]?.[region] ? null : 'absent');
  if (state === 'starting' || state === 'empty') return because(state);
  if (state === 'absent') return because('no-replica');
  const known = world.clients[operation.client]?.cache[region]?.region.peers;
  const isUnknown = !there && known?.every(({ storeId }) => storeNode(storeId) !== asked);
  return because(isUnknown ? 'uncached' : 'unavailable');
}
