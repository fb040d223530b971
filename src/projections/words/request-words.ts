// What clients ask for.

import { assertNever } from '../../base/assert.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { Load } from '../../tikv/client/load.ts';
import { duration, listed, shown } from '../state/format.ts';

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
      return `scan from ${request.from === '' ? 'the first key' : shown(request.from)}`;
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
