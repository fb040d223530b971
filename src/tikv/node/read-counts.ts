// Computes how many keys and bytes a read adds to the statistics reported to PD. (TiKV: src/storage/mod.rs
// tls_collect_read_flow; src/storage/raw/store.rs)

import type { Bytes } from '../../base/bytes.ts';
import type { StoreRequest, StoreResponse } from '../client/wait.ts';

export interface ReadCount {
  readonly keys: number;
  readonly bytes: number;
}

const NONE: ReadCount = { keys: 0, bytes: 0 };

const totalLength = (list: readonly Bytes[]): number =>
  list.reduce((sum, each) => sum + each.length, 0);

/** Counts the keys that a read asks for, whether or not they exist. Returns zero for a scan, and null for a non-read. */
export function keysNamedBy(request: StoreRequest): ReadCount | null {
  switch (request.type) {
    case 'get':
    case 'raw-get':
      return { keys: 1, bytes: request.key.length };
    case 'batch-get':
    case 'raw-batch-get':
      return { keys: request.keys.length, bytes: totalLength(request.keys) };
    case 'scan':
    case 'raw-scan':
    case 'raw-checksum':
      return NONE;
    default:
      return null;
  }
}

/** Counts the key-value pairs in a response. The response to a get does not include its key. */
export function pairsIn(response: StoreResponse): ReadCount & { readonly valueBytes: number } {
  const count = { keys: 0, bytes: 0, valueBytes: 0 };
  const add = (key: Bytes, value: Bytes | null): void => {
    if (value === null) return;
    count.keys += 1;
    count.bytes += key.length + value.length;
    count.valueBytes += value.length;
  };
  if (response.type === 'raw-get' || response.type === 'get') add('', response.value);
  else if (response.type === 'raw-scan' || response.type === 'raw-batch-get')
    for (const [key, value] of response.pairs) add(key, value);
  else if (response.type === 'scan' || response.type === 'batch-get')
    for (const { key, value } of response.pairs) add(key, value);
  else if (response.type === 'raw-checksum')
    return { keys: response.totalKvs, bytes: response.totalBytes, valueBytes: 0 };
  return count;
}

/** Totals a read's keys and bytes: the requested keys with their values, or for a scan, the pairs that it found. */
export function countRead(named: ReadCount, response: StoreResponse): ReadCount {
  const found = pairsIn(response);
  return named.keys === 0 ? found : { keys: named.keys, bytes: named.bytes + found.valueBytes };
}
