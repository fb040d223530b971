// What clients are asked for: reads, writes, transactions, loads.

import { rich, t } from '../../../language/translate.ts';
import type { ClientsCommand } from '../../../sim/commands/clients.ts';
import { mending } from '../wording/event-line.ts';
import { nodeName } from '../../state/format.ts';
import { loadName, loadWords } from '../clients/request-words.ts';
import { asks, type WordsTable } from './table.ts';

export const clients: WordsTable<ClientsCommand['type']> = {
  // The client's own events tell these two.
  request: { line: null, mark: ({ request }) => asks(request.type) },
  outside: { line: null, mark: ({ rpc }) => asks(rpc) },
  'continue-commit': {
    line: ({ client, toEnd }, { actor }) =>
      mending(
        'start',
        [client],
        toEnd
          ? rich('<strong>{actor} let {client} finish its commit</strong>', { actor, client })
          : rich('<strong>{actor} let {client} take the next step of its commit</strong>', {
              actor,
              client,
            }),
      ),
    mark: () => asks(t('continue a commit')),
  },
  load: {
    line: ({ client, load }, { actor }) =>
      mending(
        'start',
        [client],
        rich('<strong>{actor} started a load on {client}</strong>: {load}', {
          actor,
          client: nodeName(client),
          load: loadWords(load),
        }),
      ),
    mark: ({ load }) => asks(t('load {kind}', { kind: loadName(load) })),
  },
  'load-stop': {
    line: ({ client }, { actor }) =>
      mending(
        'heal',
        [client],
        rich('<strong>{actor} stopped the load on {client}</strong>', {
          actor,
          client: nodeName(client),
        }),
      ),
    mark: () => asks(t('load stop')),
  },
};
