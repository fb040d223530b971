// Defines the console commands for external programs: `outside` sends one of their requests, and `calls` lists their
// calls.

import { printable } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import type { OutsideMessage } from '../../tikv/client/outside.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { toAction, key, toQuery, type Verb } from './verb.ts';

export const CALLS: Verb = {
  usage: 'calls [KEY] [--slow] [--errors]',
  isFree: true,
  what: () =>
    t(
      'Lists the newest calls of your own programs, and the requests behind them. It can keep to keys that contain KEY, to slow calls, and to calls with an error or a retry.',
    ),
  example: 'calls --slow',
  read(args) {
    const slow = args.flag('slow');
    const errors = args.flag('errors');
    const filter = { key: args.done ? '' : printable(key(args)), slow, errors };
    return toQuery((world, reports, { records }) => {
      const events = reports.CALL_EVENTS.flatMap((type) => records.ofType(type));
      const sorted = events.toSorted((a, b) => a.n - b.n);
      return reports.callsText(world, sorted, filter);
    });
  },
};

export const OUTSIDE: Verb = {
  usage: 'outside NODE METHOD MESSAGE',
  what: () =>
    t(
      'Sends one request, written as JSON, with no routing and no retry. This is how the playground records the requests of your own programs.',
    ),
  example: `outside pd1 Tso '{"type":"pd-request","call":{"type":"tso","count":1}}'`,
  read(args, client) {
    const to = args.node(['store', 'pd'], 'store-or-pd');
    const { text: method } = args.take('grpc-method');
    const json = args.take('message');
    try {
      // The message's shape is validated later, as for any other command.
      const parsed = JSON.parse(json.bytes) as OutsideMessage;
      return toAction({ type: 'outside', client, to, rpc: method, message: parsed });
    } catch {
      throw new LineProblem(t('The message must be JSON, in single quotes.'), json);
    }
  },
};
