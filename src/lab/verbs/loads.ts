// The console's words for background loads.

import { PEOPLE } from '../../base/people.ts';
import { t } from '../../language/translate.ts';
import { LOAD_KINDS, RATE_MAX, ROUND_MAX, type NameOptions } from '../../tikv/client/load.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { PERSON } from '../commands/clients.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { does, type Action, type Verb } from './verb.ts';

/** The default rate, in operations per second. */
const RATE = 10;
const KINDS = [...LOAD_KINDS, 'bank', 'stop'] as const;

export const LOAD_VERBS: readonly Verb[] = [
  {
    usage:
      'load uniform|hot|append [RATE/s] [for DURATION] | load names [RATE/s] [for DURATION] [--txn] [--round N] [--except NAMES] | load stop',
    what: () =>
      t(
        'Starts a background load: uniform writes all keys equally often, hot mostly a few, append always a new last key. names writes 100 people’s names in order, and then starts round 2 with abe2. With --txn, it commits once a second.',
      ),
    example: 'load uniform 10/s for 5s',
    read: readLoad,
  },
];

function readLoad(args: Args, client: NodeId): Action {
  const place = args.place();
  const kind = args.oneOf(KINDS, 'load');
  if (kind === 'stop') return does({ type: 'load-stop', client });
  if (kind === 'bank')
    throw new LineProblem(
      t('There is no load bank yet. Use one of: uniform, hot, append, names.'),
      place,
    );
  const options = kind === 'names' ? nameOptions(args) : {};
  const rate = args.isWord('for') || args.done ? RATE : rateOf(args);
  const duration = args.has('for') ? args.duration() : null;
  return does({ type: 'load', client, load: { kind, rate, duration, ...options } });
}

function nameOptions(args: Args): NameOptions {
  const isTxn = args.flag('txn');
  const round = args.option('round');
  const except = args.option('except');
  if (round && !(/^[1-9]\d*$/.test(round.text) && Number(round.text) <= ROUND_MAX))
    throw new LineProblem(
      t('`{word}` is not a round. Use 1 to {most}.', { word: round.text, most: ROUND_MAX }),
      round,
    );
  const names = except?.text.split(',') ?? [];
  if (except && (names.length > PEOPLE.length || !names.every((name) => PERSON.test(name))))
    throw new LineProblem(
      t('`{word}` is not a list of names. Try ann,bob.', { word: except.text }),
      except,
    );
  return {
    ...(isTxn && { space: 'txn' }),
    ...(round && { round: Number(round.text) }),
    ...(except && { except: names }),
  };
}

function rateOf(args: Args): number {
  const read = (text: string) => {
    const value = Number(/^(\d{1,4})(\/s)?$/.exec(text)?.[1] ?? NaN);
    return value >= 1 && value <= RATE_MAX ? value : null;
  };
  return args.value({ type: 'free', what: 'rate' }, read, (word) =>
    t('`{word}` is not a rate. Use 1/s to {most}/s.', { word, most: RATE_MAX }),
  );
}
