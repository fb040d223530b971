// What raw and transactional calls to a store have in common: their context, and the limits on keys and data.

import type { Bytes } from '../../base/bytes.ts';
import { OUTSIDE_COUNT_MAX } from '../../lab/commands/outside.ts';
import { KEY_BYTES_MAX } from '../../lab/recording/limits.ts';
import type { RequestContext } from '../../tikv/raftstore/message.ts';
import type { Call } from './call.ts';
import { MIB, STORED_BYTES_MAX } from './limits.ts';
import { lacks, Refusal, type Decoded } from './wire/codec.ts';

export function contextOf(call: Call, wire: Decoded<'Context'>, isRead: boolean): RequestContext {
  if (wire.apiVersion !== 'V1') throw lacks(`API ${wire.apiVersion}. Use API V1`);
  const { regionId, regionEpoch, term } = wire;
  const peer = { id: wire.peer.id, storeId: wire.peer.storeId, role: wire.peer.role };
  const leaderRead = call.live.lab.world.settings['client.lease-reads'] ? 'lease' : 'read-index';
  const read = isRead && wire.replicaRead ? 'replica' : leaderRead;
  return { regionId, regionEpoch, peer, term, read };
}

/** Python and Rust send 2^64 − 1 for "large". */
export const capped = (count: number): number => Math.min(count, OUTSIDE_COUNT_MAX);

/** The edge of a range. It may be a key with a byte added, as clients make it to get past that key. */
export function boundOf(bound: Bytes): Bytes {
  if (bound.length <= KEY_BYTES_MAX + 1) return bound;
  throw tooLarge(bound);
}

/** The empty key is a key too. The Java client writes it while it warms up. */
export function keyOf(key: Bytes): Bytes {
  if (key.length > KEY_BYTES_MAX) throw tooLarge(key);
  return key;
}

const tooLarge = ({ length }: Bytes): Refusal =>
  new Refusal(`KeyTooLarge: a key has ${length} bytes, and the limit is ${KEY_BYTES_MAX}.`);

/** Each key once. */
export const keysOf = (keys: readonly Bytes[]): Bytes[] => [...new Set(keys.map(keyOf))];

/** Counts a write toward the limit on stored data, or refuses it. */
export function takeRoom(
  { housekeeping }: Call,
  pairs: readonly { readonly key: Bytes; readonly value: Bytes }[],
): void {
  const bytes = pairs.reduce((sum, { key, value }) => sum + key.length + value.length, 0);
  if (bytes > 0 && housekeeping.stored + bytes > STORED_BYTES_MAX)
    throw new Refusal(
      `The playground is full: a store holds at most ${STORED_BYTES_MAX / MIB} MiB. Delete some keys, or start a new playground.`,
    );
  housekeeping.noteWrite(bytes);
}
