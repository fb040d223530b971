// Raw and transactional programs share one port, but each kind sees only its own key space. A raw client knows Region
// bounds as plain keys, a transactional one as memcomparable keys, and a call to PD does not say which kind is asking.

import type { Bytes } from '../../base/bytes.ts';
import { decodeBytes, encodeBytes } from '../../tikv/kv/memcomparable.ts';
import {
  boundOf,
  keyOfBound,
  upperBoundOf,
  type KeySpace,
} from '../../tikv/raftstore/key-space.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { Encodable } from './wire/codec.ts';

/** What a connection to PD has given away. Only transactional clients take timestamps. */
export interface Connection {
  space: KeySpace | null;
}

const LOOKALIKES_MAX = 4096;

export class KeySpaces {
  #hasSeenTransactions = false;
  /** Raw keys that stores were asked for and that look encoded, oldest first. */
  readonly #lookalikes = new Set<Bytes>();

  noteTimestamp(connection: Connection): void {
    connection.space = 'txn';
    this.noteTransaction();
  }

  noteTransaction(): void {
    this.#hasSeenTransactions = true;
  }

  /** A store refused a raw request for this key, so the client is about to look it up again. */
  noteMisrouted(key: Bytes): void {
    if (decodeBytes(key) === null) return;
    this.#lookalikes.add(key);
    for (const oldest of this.#lookalikes) {
      if (this.#lookalikes.size <= LOOKALIKES_MAX) break;
      this.#lookalikes.delete(oldest);
    }
  }

  /**
   * The space in which a connection asks for a key, or for a Region's id if the key is null.
   *
   * A client that has just reconnected may ask before it takes a timestamp. In doubt it counts as transactional, because
   * such a client cannot decode plain bounds, whereas a raw one is corrected by the store and asks again.
   */
  of(connection: Connection, key: Bytes | null): KeySpace {
    if (key === '' && connection.space === 'txn') return 'txn';
    const isPlain = key !== null && decodeBytes(key) === null;
    if (isPlain || (key !== null && this.#lookalikes.has(key))) connection.space ??= 'raw';
    if (isPlain) return 'raw';
    return connection.space ?? (this.#hasSeenTransactions ? 'txn' : 'raw');
  }
}

const userKey = (space: KeySpace, key: Bytes): Bytes =>
  space === 'raw' ? key : (decodeBytes(key) ?? key);

/** A key from a call to PD, as the engine writes it. */
export const startInEngine = (space: KeySpace, key: Bytes): Bytes =>
  boundOf(space, userKey(space, key));

/** The same for the end of a range, where the empty key means no end. */
export const endInEngine = (space: KeySpace, key: Bytes): Bytes =>
  upperBoundOf(space, userKey(space, key));

export const reachesInto = (space: KeySpace, { startKey, endKey }: Region): boolean =>
  startKey < upperBoundOf(space, '') && (endKey === '' || endKey > boundOf(space, ''));

/** A bound outside the space is the edge of all keys to its clients. */
export function boundOnWire(space: KeySpace, bound: Bytes): Bytes {
  const found = keyOfBound(bound);
  if (found?.space !== space || found.key === '') return '';
  return space === 'raw' ? found.key : encodeBytes(found.key);
}

export const regionOnWire = (space: KeySpace, region: Region): Encodable<'metapb.Region'> => ({
  id: region.id,
  startKey: boundOnWire(space, region.startKey),
  endKey: boundOnWire(space, region.endKey),
  regionEpoch: region.epoch,
  peers: region.peers,
});
