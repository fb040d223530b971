// Checks that a request stays within its Region's key range. The check runs when the keys are actually read or written.

import type { Bytes } from '../../base/bytes.ts';
import type { WriteBatch } from '../kv/engine.ts';
import type { Region } from './region.ts';
import { keyInRegion } from './rules.ts';

/** Returns whether a request to this Region may use the encoded key. */
export const admitsKey = ({ startKey, endKey }: Region, key: Bytes): boolean =>
  keyInRegion.holds({ key, startKey, endKey });

/** Returns the key of the first operation that reaches outside the Region, or null if there is none. */
export function firstKeyOutside(region: Region, ops: WriteBatch): Bytes | null {
  for (const op of ops) {
    const key = op.type === 'delete-range' ? op.from : op.key;
    if (!admitsKey(region, key) || (op.type === 'delete-range' && endsBeyond(op, region)))
      return key;
  }
  return null;
}

const endsBeyond = ({ to }: { readonly to: Bytes | null }, { endKey }: Region): boolean =>
  endKey !== '' && (to === null || to > endKey);
