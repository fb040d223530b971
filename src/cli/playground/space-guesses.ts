// Guesses whether a PD call comes from a raw or a transactional client, since the call does not say. Each guess is
// checked when the client's next request reaches a store, where the client's type is obvious. Most Regions lie in one key
// space, so a request from the other is clearly misrouted. One Region may span both. For that Region, PD encodes its
// guess in the peer ids, which clients send back unchanged.

import type { Bytes } from '../../base/bytes.ts';
import { decodeBytes, encodeBytes } from '../../tikv/kv/memcomparable.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { Peer, Region } from '../../tikv/raftstore/region.ts';
import { hasTwoViews, reachesInto, type Connection } from './key-spaces.ts';

export interface KeySpaceGuess {
  readonly space: KeySpace;
  /** True if nothing suggests the other key space, in which case the guess need not be encoded in the peer ids. */
  readonly isTrusted: boolean;
}

/** The parts of a store request that show how it was routed. */
export interface RoutedRequest {
  readonly space: KeySpace;
  readonly peerId: number;
  /** Returns the keys that the client may have looked up in PD to route this request. */
  readonly keys: () => readonly Bytes[];
}

interface Lookup extends KeySpaceGuess {
  readonly connection: Connection | null;
  readonly isCorrected: boolean;
}

const LOOKUPS_KEPT = 4096;
/** PD encodes its guess by adding an offset, called a mark, to each peer id. Real peer ids are below this step. */
const MARK_STEP = 1_000_000_000;
const MARKS = { raw: MARK_STEP, txn: 2 * MARK_STEP } as const;
export const OTHER = { raw: 'txn', txn: 'raw' } as const;

/** Extracts the mark from a peer id, or returns 0 if it has none. */
export const markIn = (peerId: number): number =>
  peerId < MARKS.txn + MARK_STEP ? peerId - (peerId % MARK_STEP) : 0;

export const markFor = ({ space, isTrusted }: KeySpaceGuess, region: Region): number =>
  !isTrusted && hasTwoViews(region) ? MARKS[space] : 0;

export const marked = (peer: Peer, mark: number): Peer => ({ ...peer, id: peer.id + mark });

/** Checks whether a key lacks memcomparable encoding, in which case it can only come from a raw client. */
export const isUnencoded = (key: Bytes): boolean => key !== '' && decodeBytes(key) === null;

export class SpaceGuesses {
  readonly #hasSeenClient = { raw: false, txn: false };
  /** The latest lookup of each ambiguous key (one that could be raw or transactional), oldest first. */
  readonly #lookups = new Map<Bytes, Lookup>();

  noteTimestamp(connection: Connection): void {
    connection.space = 'txn';
    this.#hasSeenClient.txn = true;
  }

  forKey(connection: Connection, key: Bytes): KeySpaceGuess {
    if (isUnencoded(key)) {
      connection.space ??= 'raw';
      return { space: 'raw', isTrusted: true };
    }
    const corrected = this.#correctionFor(connection, key);
    // An encoded key could come from either kind of client, but the empty key suggests a raw one.
    if (key === '' || corrected === 'raw') connection.space ??= 'raw';
    const space = corrected ?? this.#likelySpace(connection);
    const defaultSpace = key === '' ? 'raw' : 'txn';
    const isTrusted = space === defaultSpace && !this.#hasSeenClient[OTHER[space]];
    const lookup = { space, isTrusted, connection, isCorrected: corrected !== null };
    this.#remember(key, lookup);
    return lookup;
  }

  /** Guesses the client's key space for a Region lookup by id. */
  forRegion(connection: Connection, region: Region): KeySpaceGuess {
    const likely = this.#likelySpace(connection);
    const space = connection.space ?? (reachesInto(likely, region) ? likely : OTHER[likely]);
    return { space, isTrusted: !this.#hasSeenClient[OTHER[space]] };
  }

  /**
   * Checks whether the request was routed by a correct guess. If not, the client's next lookup uses the other key space.
   * `region` is undefined if the requested version is unknown, in which case the store rejects the request anyway.
   */
  check(routed: RoutedRequest, region: Region | undefined): boolean {
    const { space } = routed;
    this.#hasSeenClient[space] = true;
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
    if (space === 'txn' || !this.#hasSeenClient.txn || !hasTwoViews(region)) return false;
    // Until a raw client appears, PD assumes encoded keys are transactional, so a raw key looked up then was misrouted.
    return keys().some((key) => key !== '' && this.#lookups.get(key)?.isTrusted === true);
  }

  /**
   * Guesses a connection's key space before it has requested a timestamp. When in doubt, assume transactional: such a
   * client cannot decode plain bounds, whereas a raw client just gets a Region error and asks again.
   */
  #likelySpace(connection: Connection): KeySpace {
    return connection.space ?? (this.#hasSeenClient.txn ? 'txn' : 'raw');
  }

  /**
   * Returns the key space that an earlier wrong guess for this key was corrected to. Another client's correction does not
   * override this client's known key space, because the two may use the same bytes in different spaces.
   */
  #correctionFor(connection: Connection, key: Bytes): KeySpace | null {
    const last = this.#lookups.get(key);
    if (last?.isCorrected !== true) return null;
    return last.connection === connection || connection.space === null ? last.space : null;
  }

  #remember(key: Bytes, lookup: Lookup): void {
    this.#lookups.delete(key);
    this.#lookups.set(key, lookup);
    if (this.#lookups.size <= LOOKUPS_KEPT) return;
    const [oldest] = this.#lookups.keys();
    this.#lookups.delete(oldest!);
  }
}
