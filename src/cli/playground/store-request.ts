// Helpers shared by raw and transactional calls to a store: the request context, and the limits on keys and data.

import type { Bytes } from '../../base/bytes.ts';
import { OUTSIDE_COUNT_MAX } from '../../lab/commands/outside.ts';
import { KEY_BYTES_MAX } from '../../lab/recording/limits.ts';
import { requestKeys } from '../../projections/topics/programs/wire.ts';
import type { OutsideMessage } from '../../tikv/client/outside.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { RequestContext } from '../../tikv/raftstore/message.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import { checkClusterId, checkKeyspace, type ServerCall } from './call.ts';
import { MIB, STORED_BYTES_MAX } from './limits.ts';
import { markIn, type RoutedRequest } from './space-guesses.ts';
import { RegionRefusal } from './store-errors.ts';
import { unsupported, RequestRefusal, type Decoded } from './wire/codec.ts';

/** Rejects a request with the wrong cluster id, or one that uses keyspaces or an API other than V1. */
export function checkContext(call: ServerCall, wire: Decoded<'Context'>): void {
  if (wire.apiVersion !== 'V1') throw unsupported(`API ${wire.apiVersion}. Use API V1`);
  checkKeyspace(wire);
  checkClusterId(call, wire.clusterId);
}

/** A snapshot read is a read at a timestamp. */
type RequestKind = 'snapshot-read' | 'raw-read' | 'other';

export function contextOf(
  call: ServerCall,
  wire: Decoded<'Context'>,
  kind: RequestKind,
): RequestContext {
  checkContext(call, wire);
  const { regionId, regionEpoch, term } = wire;
  const { id, storeId, role } = wire.peer;
  const peer = { id: id - markIn(id), storeId, role };
  return { regionId, regionEpoch, peer, term, read: readPathOf(call, wire, kind) };
}

function readPathOf({ live }: ServerCall, wire: Decoded<'Context'>, kind: RequestKind) {
  const { settings } = live.lab.world;
  if (wire.staleRead) {
    // Reject stale reads without a timestamp, because TiKV would let any replica answer them, however far behind it is.
    if (kind !== 'snapshot-read')
      throw unsupported('stale_read outside KvGet, KvBatchGet and KvScan');
    if (settings['resolved-ts.enable']) return 'stale';
    throw new RequestRefusal(
      'Stale reads are off. In the playground’s console, type: config set resolved-ts.enable true',
    );
  }
  if (wire.replicaRead && kind !== 'other') return 'replica';
  return settings['client.lease-reads'] ? 'lease' : 'read-index';
}

const WRONG_GUESS = {
  raw: 'PD took a raw client for a transactional one. The client will ask PD again, except in Python’s raw scan, which leaves keys out.',
  txn: 'PD took a transactional client for a raw one. The client will ask PD again.',
} as const;

/** Finds the Region at the version that the request specifies, in either the store's or PD's metadata. */
function regionNamed({ live, node }: ServerCall, wire: Decoded<'Context'>): Region | undefined {
  const { replicas, pd } = live.lab.world;
  const known = [replicas[node]?.[wire.regionId]?.described, pd.regions[wire.regionId]?.region];
  return known.find((each) => each?.epoch.version === wire.regionEpoch.version) ?? undefined;
}

/** Rejects a request if PD guessed the wrong key space for its client. Otherwise the store would silently clip the range. */
export function checkSpace(
  call: ServerCall,
  wire: Decoded<'Context'>,
  space: KeySpace,
  keys: RoutedRequest['keys'],
): void {
  const routed = { space, peerId: wire.peer.id, keys };
  call.encodedSplits.check(routed);
  if (call.spaces.check(routed, regionNamed(call, wire))) return;
  const keyNotInRegion = { key: keys()[0] ?? '', regionId: wire.regionId };
  throw new RegionRefusal({ message: 'KeyNotInRegion', keyNotInRegion }, WRONG_GUESS[space]);
}

/** Returns the keys that the client may have used for routing, including a range's end key. */
export function keysLookedUp(message: Exclude<OutsideMessage, { type: 'pd-request' }>): Bytes[] {
  const endKey = 'endKey' in message.request ? message.request.endKey : null;
  return requestKeys(message).concat(endKey || []);
}

/** Caps a count, because the Python and Rust clients send 2^64 − 1 to mean “very large”. */
export const capped = (count: number): number => Math.min(count, OUTSIDE_COUNT_MAX);

/** Checks a range's bound. It may be one byte longer than a key, because clients append a byte to get past that key. */
export function checkedBound(bound: Bytes): Bytes {
  if (bound.length <= KEY_BYTES_MAX + 1) return bound;
  throw tooLarge();
}

export const checkedRange = ({ startKey, endKey }: Decoded<'KeyRange'>): Decoded<'KeyRange'> => ({
  startKey: checkedBound(startKey),
  endKey: checkedBound(endKey),
});

/** Checks a key's length. The empty key is allowed, because the Java client writes it during warm-up. */
export function checkedKey(key: Bytes): Bytes {
  if (key.length > KEY_BYTES_MAX) throw tooLarge();
  return key;
}

/** The message omits the key's length, so that all oversized keys give the same text, which the terminal prints only once. */
const tooLarge = (): RequestRefusal =>
  new RequestRefusal(`KeyTooLarge: a key may have at most ${KEY_BYTES_MAX} bytes.`);

/** Checks the keys and removes duplicates. */
export const checkedKeys = (keys: readonly Bytes[]): Bytes[] => [...new Set(keys.map(checkedKey))];

/** Counts a write toward the limit on stored data, or refuses it. */
export async function reserveSpace(
  { housekeeping }: ServerCall,
  pairs: readonly { readonly key: Bytes; readonly value: Bytes }[],
): Promise<void> {
  const bytes = pairs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
  if (bytes > 0 && !(await housekeeping.reserveBytes(bytes)))
    throw new RequestRefusal(
      `The playground is full: a store holds at most ${STORED_BYTES_MAX / MIB} MiB. Delete some keys, or start a new playground.`,
    );
}
