// What clients are asked for: reads, writes, transactions, loads.

import type { ClientsCommand } from '../../sim/commands/clients.ts';
import { mending } from '../words/event-line.ts';
import { nodeName } from '../state/format.ts';
import { strong } from '../words/line.ts';
import { loadWords } from '../words/request-words.ts';
import { asks, notTakenBack, type WordsTable } from './table.ts';

export const clients: WordsTable<ClientsCommand['type']> = {
  request: {
    // The client's own event tells it.
    line: () => null,
    mark: ({ request }) => asks(request.type),
    back: notTakenBack,
  },
  outside: { line: () => null, mark: ({ rpc }) => asks(rpc), back: notTakenBack },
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
