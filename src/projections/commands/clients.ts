// What clients are asked for: reads, writes, transactions, loads.

import type { ClientsCommand } from '../../sim/commands/clients.ts';
import type { Load } from '../../tikv/client/load.ts';
import { mending } from '../words/event-line.ts';
import { duration, nodeName } from '../words/format.ts';
import { strong } from '../words/line.ts';
import { asks, notTakenBack, type WordsTable } from './table.ts';

export const clients: WordsTable<ClientsCommand['type']> = {
  request: {
    // The client's own event tells it.
    line: () => null,
    mark: ({ request }) => asks(request.type),
    back: notTakenBack,
  },
  load: {
    line: ({ client, load }) =>
      mending(
        'start',
        [client],
        strong(`You started a load on ${nodeName(client)}`),
        `: ${loadWords(load)}`,
      ),
    mark: ({ load }) => asks(`load ${load.kind}`),
    back: notTakenBack,
  },
  'load-stop': {
    line: ({ client }) =>
      mending('heal', [client], strong(`You stopped the load on ${nodeName(client)}`)),
    mark: () => asks('load stop'),
    back: notTakenBack,
  },
};

const LOADS: Readonly<Record<Load['kind'], string>> = {
  uniform: 'puts and gets on all keys alike',
  hot: 'puts, most of them on a few keys',
  append: 'puts, each key after the last',
};

/** `puts and gets on all keys alike, 10 a second, for 5 s`. */
export function loadWords({ kind, rate, duration: time }: Load): string {
  return `${LOADS[kind]}, ${rate} a second${time === null ? '' : `, for ${duration(time)}`}`;
}
