// Defines the event list text and short labels for client commands: reads, writes, transactions and workloads.

import { rich, t } from '../../../language/translate.ts';
import type { ClientsCommand } from '../../../sim/commands/clients.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { nodeName } from '../../state/format.ts';
import { requestWords, loadName, loadWords } from '../clients/request-words.ts';
import { type CommandIcon, type WhatIfWords, LINE_ONLY, type WordsTable } from './words-table.ts';
import { isRequestsLoad } from '../../../tikv/client/load.ts';

export const clientCommands: WordsTable<ClientsCommand['type']> = {
  // `request` and `outside` get no line in the event list, because the client's own events report them.
  request: {
    line: null,
    mark: ({ request }) => request.type,
    icon: ({ request }) => requestIcon(request),
    clause: null,
    button: null,
    whatIf: ({ client, request }, { isYou }) => askingWords(client, requestWords(request), isYou),
  },
  outside: { line: null, mark: ({ rpc }) => rpc, icon: null, ...LINE_ONLY },
  'continue-commit': {
    line: ({ client, toEnd }, { actor }) =>
      toEnd
        ? rich('<strong>{actor} let {client} finish its commit</strong>', { actor, client })
        : rich('<strong>{actor} let {client} take the next step of its commit</strong>', {
            actor,
            client,
          }),
    mark: () => t('continue a commit'),
    icon: null,
    clause: null,
    button: ({ client, toEnd }) =>
      toEnd
        ? t('{client} finishes its commit', { client })
        : t('{client} continues its commit', { client }),
    whatIf: null,
  },
  load: {
    line: ({ client, load }, { actor }) =>
      isRequestsLoad(load)
        ? rich('<strong>{actor} set the requests to {choice}</strong>: {load}', {
            actor,
            choice: loadName(load),
            load: loadWords(load),
          })
        : rich('<strong>{actor} started a load on {client}</strong>: {load}', {
            actor,
            client: nodeName(client),
            load: loadWords(load),
          }),
    mark: ({ load }) =>
      isRequestsLoad(load)
        ? t('{choice}, {rate}/s', { choice: loadName(load), rate: load.rate })
        : t('load {kind}', { kind: loadName(load) }),
    icon: 'send',
    clause: 'bold',
    button: ({ client }, world) =>
      world.clients[client]?.load ? t('Change the load') : t('Start the load'),
    whatIf: ({ load }, { isYou }) =>
      isRequestsLoad(load)
        ? {
            noun: t('the requests'),
            does: t('{isYou, select, true {ask} other {asks}} for {load}', {
              isYou,
              load: loadWords(load),
            }),
            done: t('asked for {load}', { load: loadWords(load) }),
          }
        : null,
  },
  'load-stop': {
    line: ({ client, isShared }, { actor }) =>
      isShared
        ? rich('<strong>{actor} turned the requests off</strong>', { actor })
        : rich('<strong>{actor} stopped the load on {client}</strong>', {
            actor,
            client: nodeName(client),
          }),
    mark: ({ isShared }) => (isShared ? t('requests off') : t('load stop')),
    icon: 'send',
    clause: null,
    button: () => t('Stop the load'),
    whatIf: null,
  },
};

export const askingWords = (client: NodeId, operation: string, isYou: boolean): WhatIfWords => ({
  noun: t('the request'),
  does: t('{isYou, select, true {ask} other {asks}} {client} to {operation}', {
    isYou,
    client,
    operation,
  }),
  done: t('asked {client} to {operation}', { client, operation }),
});

function requestIcon({ type }: ClientRequest): CommandIcon | null {
  if (type === 'gc') return 'trash';
  if (/put|delete|insert|cas|commit|move/.test(type)) return 'send';
  return /get|read|scan/.test(type) ? 'eye' : null;
}
