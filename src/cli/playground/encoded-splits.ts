// Handles SplitRegions, which does not say whether its keys are raw or transactional (raw keys may look encoded too). The
// more likely key space is split immediately. The other is split only if a later request shows that it also contains
// encoded keys.

import type { Bytes } from '../../base/bytes.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { Connection } from './key-spaces.ts';
import { isUnencoded, type RoutedRequest } from './space-guesses.ts';

type Split = (keys: readonly Bytes[]) => Promise<void>;

interface DeferredSplit {
  /** The split keys. Each one has already split a Region in the other key space, so the Region limit caps this set's size. */
  readonly keys: ReadonlySet<Bytes>;
  readonly split: Split;
}

export class EncodedSplits {
  readonly #hasEncodedKeys = { raw: false, txn: false };
  readonly #deferred = new Map<KeySpace, DeferredSplit>();

  likelySpace(connection: Connection): KeySpace {
    return this.#hasEncodedKeys.raw && connection.space !== 'txn' ? 'raw' : 'txn';
  }

  /** Splits now if the key space is known to contain encoded keys. Otherwise, defers the split until it is. */
  async splitOrDefer(space: KeySpace, keys: readonly Bytes[], split: Split): Promise<void> {
    if (this.#hasEncodedKeys[space]) return split(keys);
    const earlier = this.#deferred.get(space)?.keys ?? [];
    this.#deferred.set(space, { keys: new Set([...earlier, ...keys]), split });
  }

  /** Checks each store request for encoded keys, and runs the deferred splits of its key space when the first one appears. */
  check({ space, keys }: RoutedRequest): void {
    if (this.#hasEncodedKeys[space]) return;
    if (space === 'raw' && keys().every((key) => key === '' || isUnencoded(key))) return;
    this.#hasEncodedKeys[space] = true;
    const deferred = this.#deferred.get(space);
    this.#deferred.delete(space);
    void deferred?.split([...deferred.keys]);
  }
}
