// What a transaction did for a while, as short as it stands in a bar.

import type { TxnSpan } from '../facts/txn-spans.ts';
import type { World } from '../state/world.ts';
import { keysWord, txnName } from './txn-words.ts';

export function txnSpanWords(world: World, { does, keys, lockTs }: TxnSpan): string {
  switch (does) {
    case 'begins':
      return keys.length === 0 ? 'begins' : `reads ${keysWord(keys)}`;
    case 'waits':
      return `waits for ${txnName(world, lockTs ?? 0)}`;
    case 'follows':
      return `${keysWord(keys)} ${keys.length === 1 ? 'follows' : 'follow'}`;
    case 'left':
      return `left ${keysWord(keys)} locked`;
    case 'undoes':
      return `undoes ${keysWord(keys)}`;
    default:
      return `${does} ${keysWord(keys)}`;
  }
}
