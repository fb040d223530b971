// What clients ask for.

import { assertNever } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { Load } from '../../tikv/client/load.ts';
import { duration, listed, plural, shown } from '../state/format.ts';

/** After `c1 asked to`: `write a = 3`. */
export function requestWords(request: ClientRequest): string {
  switch (request.type) {
    case 'put':
    case 'txn-put':
      return `write ${shown(request.key)} = ${shown(request.value)}`;
    case 'get':
    case 'txn-get':
      return `read ${shown(request.key)}`;
    case 'delete':
    case 'txn-delete':
      return `delete ${shown(request.key)}`;
    case 'scan':
    case 'txn-scan':
      if ('reverse' in request)
        return `scan back from ${request.to === '' ? 'the last key' : shown(request.to)}`;
      return `scan from ${request.from === '' ? 'the first key' : shown(request.from)}`;
    case 'batch-put':
      return `write ${writtenWords(request)}`;
    case 'batch-get':
      return `read ${keysWords(request.keys)}`;
    case 'batch-delete':
    case 'delete-range':
      return `delete ${writtenWords(request)}`;
    case 'cas': {
      const { key, previous, value } = request;
      const old = previous === null ? 'absent' : shown(previous);
      return `swap ${shown(key)} from ${old} to ${shown(value)}`;
    }
    case 'begin':
      return `begin ${modeWords(request)}${transaction(request.name)}`;
    case 'insert':
      return `insert ${shown(request.key)} = ${shown(request.value)}`;
    case 'lock':
      return `lock ${listed(request.keys.map(shown))}`;
    case 'read':
      return `read ${listed(request.keys.map(shown))}`;
    case 'gc':
      return 'collect garbage';
    case 'move':
      return `move ${request.amount} from ${shown(request.from)} to ${shown(request.to)}`;
    case 'commit':
      return `commit ${transaction(request.name)}`;
    case 'rollback':
      return `roll back ${transaction(request.name)}`;
  }
  return assertNever(request);
}

/** Keys that a sentence lists. More are counted. */
const KEYS_LISTED = 4;

export const keysWords = (keys: readonly Bytes[]): string =>
  keys.length > KEYS_LISTED ? plural(keys.length, 'key') : listed(keys.map(shown));

/** `all raw keys from a up to m` */
export function deletedWords(range: {
  readonly from: Bytes;
  readonly to: Bytes;
  readonly space?: string;
}): string {
  const keys = range.space === 'txn' ? 'transactional keys' : 'raw keys';
  const from = range.from === '' ? '' : ` from ${shown(range.from)}`;
  const to = range.to === '' ? '' : ` up to ${shown(range.to)}`;
  return `all ${keys}${from}${to}`;
}

/** The keys that a write names: `a`, `a and b`, `all raw keys from a`. */
export function writtenWords(request: ClientRequest): string {
  if (request.type === 'delete-range') return deletedWords(request);
  if ('pairs' in request) return keysWords(request.pairs.map(([key]) => key));
  return keysWords('keys' in request ? request.keys : 'key' in request ? [request.key] : []);
}

/** `pessimistic `, or nothing for an ordinary one. */
const modeWords = ({ pessimistic }: Extract<ClientRequest, { type: 'begin' }>): string =>
  pessimistic === true ? 'pessimistic ' : '';

const transaction = (name: string | null): string =>
  name === null ? 'its transaction' : `transaction ${name}`;

const LOADS: Readonly<Record<Load['kind'], string>> = {
  uniform: 'reads and writes of random keys',
  hot: 'writes, mostly to a few keys',
  append: 'writes to increasing keys',
};

/** `reads and writes of random keys, 10 a second, for 5 s`. */
export function loadWords({ kind, rate, duration: time }: Load): string {
  return `${LOADS[kind]}, ${rate} a second${time === null ? '' : `, for ${duration(time)}`}`;
}
