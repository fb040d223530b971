// The console's words for background loads.

import { t } from '../../language/translate.ts';
import { RATE_MAX } from '../../tikv/client/load.ts';
import type { NodeId } from '../../tikv/ids.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { does, type Action, type Verb } from './verb.ts';

/** The default rate, in operations per second. */
const RATE = 10;
const KINDS = ['uniform', 'hot', 'append', 'bank', 'stop'] as const;

export const LOAD_VERBS: readonly Verb[] = [
  {
    usage: 'load uniform|hot|append [RATE/s] [for DURATION] | load stop',
    what: () =>
      t(
        'Starts a background load: uniform writes all keys equally often, hot mostly a few, append always a new last key.',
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
    throw new LineProblem(t('There is no load bank yet. Use one of: uniform, hot, append.'), place);
  const rate = args.isWord('for') || args.done ? RATE : rateOf(args);
  const duration = args.has('for') ? args.duration() : null;
  return does({ type: 'load', client, load: { kind, rate, duration } });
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
