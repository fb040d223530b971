// Guesses whether a raw or a transactional client is calling PD, which the call does not say. Every guess is checked when
// the client's request reaches a store, because the request shows its kind. Most Regions lie in one key space, so a
// request from the other is clearly misrouted. One Region may reach into both, with different bounds in each. For that
// Region, PD encodes its guess in the peers' ids, which a client sends back unchanged.

import type { Bytes } from '../../base/bytes.ts';
import { decodeBytes, encodeBytes } from '../../tikv/kv/memcomparable.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { Peer, Region } from '../../tikv/raftstore/region.ts';
import { hasTwoViews, reachesInto, type Connection } from './key-spaces.ts';

export interface KeySpaceGuess {
  readonly space: KeySpace;
  /** True if nothing suggests the other space, in which case the peers keep their ids. */
  readonly isTrusted: boolean;
}

/** The parts of a store request that show how it was routed. */
export interface RoutedRequest {
  readonly space: KeySpace;
  readonly peerId: number;
  /** The keys that its client may have looked up. */
  readonly keys: () => readonly Bytes[];
}

interface Lookup extends KeySpaceGuess {
  readonly connection: Connection | null;
  readonly isCorrected: boolean;
}

const LOOKUPS_KEPT = 4096;
const MARK_STEP = 1_000_000_000;
const MARKS = { raw: MARK_STEP, txn: 2 * MARK_STEP } as const;
export const OTHER = { raw: 'txn', txn: 'raw' } as const;

/** The offset that PD has added to this peer id. */
export const markIn = (peerId: number): number =>
  peerId < MARKS.txn + MARK_STEP ? peerId - (peerId % MARK_STEP) : 0;

export const markFor = ({ space, isTrusted }: KeySpaceGuess, region: Region): number =>
  !isTrusted && hasTwoViews(region) ? MARKS[space] : 0;

export const marked = (peer: Peer, mark: number): Peer => ({ ...peer, id: peer.id + mark });

/** Only a raw client can have asked for such a key. */
export const isUnencoded = (key: Bytes): boolean => key !== '' && decodeBytes(key) === null;

export class SpaceGuesses {
  readonly #isUsed = { raw: false, txn: false };
  /** The newest lookup of each key that either kind of client could have asked for, oldest first. */
  readonly #lookups = new Map<Bytes, Lookup>();

  noteTimestamp(connection: Connection): void {
    connection.space = 'txn';
    this.#isUsed.txn = true;
  }

  forKey(connection: Connection, key: Bytes): KeySpaceGuess {
    if (isUnencoded(key)) {
      connection.space ??= 'raw';
      return { space: 'raw', isTrusted: true };
    }
    const corrected = this.#correctionFor(connection, key);
    if (key === '' || corrected === 'raw') connection.space ??= 'raw';
    const space = corrected ?? this.#likelySpace(connection);
    const usual = key === '' ? 'raw' : 'txn';
    const isTrusted = space === usual && !this.#isUsed[OTHER[space]];
    const lookup = { space, isTrusted, connection, isCorrected: corrected !== null };
    this.#remember(key, lookup);
    return lookup;
  }

  /** Guesses for a Region that was looked up by its id. */
  forRegion(connection: Connection, region: Region): KeySpaceGuess {
    const likely = this.#likelySpace(connection);
    const space = connection.space ?? (reachesInto(likely, region) ? likely : OTHER[likely]);
    return { space, isTrusted: !this.#isUsed[OTHER[space]] };
  }

  /**
   * Whether the request was routed by a correct guess. If not, its client's next lookup gets the other answer. `region`
   * is undefined if the request's version of it is unknown, in which case the store refuses the request anyway.
   */
  check(routed: RoutedRequest, region: Region | undefined): boolean {
    const { space } = routed;
    this.#isUsed[space] = true;
    if (!this.#isMisrouted(routed, region)) return true;
    for (const each of routed.keys().slice(0, LOOKUPS_KEPT)) {
      const key = space === 'raw' ? each : encodeBytes(each);
      const connection = this.#lookups.get(key)?.connection ?? null;
      if (!isUnencoded(key))
        this.#remember(key, { space, isTrusted: false, connection, isCorrected: true });
    }
    return false;
  }

  #isMisrouted({ space, peerId, keys }: RoutedRequest, region: Region | undefined): boolean {
    const mark = markIn(peerId);
    if (mark !== 0) return mark !== MARKS[space];
    if (region === undefined) return false;
    if (!reachesInto(space, region)) return true;
    if (space === 'txn' || !this.#isUsed.txn || !hasTwoViews(region)) return false;
    // The first raw client looked its key up while PD still trusted every encoded key to be transactional.
    return keys().some((key) => key !== '' && this.#lookups.get(key)?.isTrusted === true);
  }

  /**
   * A client that has just reconnected may ask before it takes a timestamp. In doubt it counts as transactional, because
   * such a client cannot decode plain bounds, whereas a raw one is corrected by the store and asks again.
   */
  #likelySpace(connection: Connection): KeySpace {
    return connection.space ?? (this.#isUsed.txn ? 'txn' : 'raw');
  }

  /** Another program may use the same bytes in the other space, so a correction does not override its known key space. */
  #correctionFor(connection: Connection, key: Bytes): KeySpace | null {
    const last = this.#lookups.get(key);
    if (last?.isCorrected !== true) return null;
    return last.connection === connection || connection.space === null ? last.space : null;
  }

  #remember(key: Bytes, lookup: Lookup): void {
    this.#lookups.delete(key);
    this.#lookups.set(key, lookup);
    const [oldest] = this.#lookups.size > LOOKUPS_KEPT ? this.#lookups.keys() : [];
    if (oldest !== undefined) this.#lookups.delete(oldest);
  }
}
