// The console's list of the calls that outside programs have made.

import { printable } from '../../base/printable.ts';
import { t } from '../../language/translate.ts';
import { CALL_EVENTS } from '../../projections/programs/program-calls.ts';
import { callsText } from '../../projections/programs/program-words.ts';
import { key, type Verb } from './verb.ts';

export const CALLS: Verb = {
  usage: 'calls [KEY] [--slow] [--errors]',
  what: () =>
    t(
      'Lists the newest calls of your own programs, and the requests behind them. It can keep to keys that contain KEY, to slow calls, and to calls with an error or a retry.',
    ),
  example: 'calls --slow',
  read(args) {
    const slow = args.flag('slow');
    const errors = args.flag('errors');
    const filter = { key: args.done ? '' : printable(key(args)), slow, errors };
    return {
      type: 'look',
      tell: ({ world, records }) =>
        callsText(
          world,
          CALL_EVENTS.flatMap((type) => records.ofType(type)).toSorted((a, b) => a.n - b.n),
          filter,
        ),
    };
  },
};
