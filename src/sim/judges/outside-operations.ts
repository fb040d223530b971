// Converts external programs' raw requests into the operations that Loom's own client uses, so that one operation history
// can hold both.

import type { OutsideMessage } from '../../tikv/client/outside.ts';
import type { ClientResult, PlainRequest } from '../../tikv/client/request.ts';
import type { RawResponse } from '../../tikv/raftstore/message.ts';

/**
 * Converts a raw request, or returns null for any other. A scan stops at its Region's end, so it is treated as a read of
 * just the keys in its `response`.
 */
export function operationOf(message: OutsideMessage, response?: RawResponse): PlainRequest | null {
  if (message.type !== 'kv-request') return null;
  const { request } = message;
  switch (request.type) {
    case 'raw-get':
      return { ...request, type: 'get' };
    case 'raw-put':
      return { ...request, type: 'put' };
    case 'raw-delete':
      return { ...request, type: 'delete' };
    case 'raw-cas':
      return { ...request, type: 'cas' };
    case 'raw-batch-get':
      return { ...request, type: 'batch-get' };
    case 'raw-batch-put':
      return { ...request, type: 'batch-put' };
    case 'raw-batch-delete':
      return { ...request, type: 'batch-delete' };
    case 'raw-delete-range':
      return request.space === 'txn'
        ? null
        : { type: 'delete-range', from: request.startKey, to: request.endKey };
    // Ignore checksums, because they do not reveal the value of any key.
    case 'raw-checksum':
      return null;
    case 'raw-scan': {
      const pairs = response?.type === 'raw-scan' && request.keyOnly !== true ? response.pairs : [];
      return { type: 'batch-get', keys: pairs.map(([key]) => key) };
    }
  }
}

/** Returns null for a response that carries no data. */
export function clientResultOf(response: RawResponse): ClientResult | null {
  if (response.type === 'raw-get') return { ...response, type: 'get' };
  if (response.type === 'raw-cas') return { ...response, type: 'cas' };
  return 'pairs' in response ? { type: 'read', pairs: response.pairs } : null;
}
