// Defines the console commands for raw batches and delete-range.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import { type Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { toAction, key, type Verb } from './verb.ts';

/** Builds a verb's parser from a function that parses a client request. */
export const requestParser =
  (request: (args: Args) => ClientRequest): Verb['read'] =>
  (args, client) =>
    toAction({ type: 'request', client, request: request(args) });

export const BATCH_VERBS: readonly Verb[] = [
  {
    usage: 'batch-put KEY VALUE [KEY VALUE]…',
    what: () =>
      t(
        'Writes several raw keys. The keys of one Region are written in one log entry, but the whole batch is not atomic.',
      ),
    example: 'batch-put ann 43 bob 7',
    read: requestParser((args) => ({ type: 'batch-put', pairs: pairsOf(args) })),
  },
  {
    usage: 'batch-get KEY…',
    what: () => t('Reads several raw keys, with one request per Region.'),
    example: 'batch-get ann bob',
    read: requestParser((args) => ({ type: 'batch-get', keys: args.keys() })),
  },
  {
    usage: 'batch-delete KEY…',
    what: () => t('Deletes several raw keys, with one request per Region.'),
    example: 'batch-delete ann bob',
    read: requestParser((args) => ({ type: 'batch-delete', keys: args.keys() })),
  },
  {
    usage: 'delete-range FROM TO [--txn]',
    what: () =>
      t(
        "Deletes the raw keys from one key up to another, which is not included. '''' is the first key, or no end. With --txn it deletes transactional keys, with all their versions and locks, even if a transaction still reads them.",
      ),
    example: 'delete-range a m',
    read: requestParser((args) => {
      const space = args.flag('txn') && { space: 'txn' as const };
      const from = args.key('first-key').bytes;
      const place = args.place();
      const to = args.key('end-key').bytes;
      if (to !== '' && to <= from)
        throw new LineProblem(t('The range is empty. Name the smaller key first.'), place);
      return { type: 'delete-range', from, to, ...space };
    }),
  },
];

function pairsOf(args: Args): [Bytes, Bytes][] {
  const pairs: [Bytes, Bytes][] = [];
  do {
    args.checkRoomForKey(pairs.length);
    pairs.push([key(args), args.bytes('value')]);
  } while (!args.done);
  return pairs;
}
