// Defines the console command `tune`, which shows or changes the replicas, network delay, election timeout or Region size.

import { t } from '../../language/translate.ts';
import {
  TUNE_VALUES,
  tuneName,
  tuneValueWords,
  tuningOf,
} from '../../projections/topics/tune/tuning.ts';
import type { World } from '../../projections/state/world.ts';
import { isTiming, TUNE_CONTROLS, type TuneControl } from '../../tikv/tuning.ts';
import { printTunedValue } from '../commands/settings.ts';
import type { Args } from '../syntax/line-args.ts';
import { LineProblem } from '../syntax/line-tokens.ts';
import { durationOf } from '../syntax/read-duration.ts';
import { toAction, toQuery, type LineAction, type Verb } from './verb.ts';

export const TUNE: Verb = {
  usage:
    'tune replicas 1|3|5|7 | tune delay DURATION | tune timeout DURATION | tune region-size KEYS | tune',
  mixed: { example: 'tune', changes: TUNE_CONTROLS },
  what: () =>
    t(
      'Changes the number of replicas, the network delay, the election timeout or the Region size while the cluster runs. More replicas add stores as needed. By itself, it shows all four values.',
    ),
  example: 'tune timeout 300ms',
  read: tune,
};

function tune(args: Args): LineAction {
  if (args.done) return toQuery(tuningText);
  const control = args.oneOf(TUNE_CONTROLS, 'tune-control');
  const words = TUNE_VALUES[control].map((value) => printTunedValue({ control, value }));
  const token = args.withUnit(args.take('value', { type: 'words', words }));
  const value = valueOf(control, token.text);
  if (value !== null) return toAction({ type: 'tune', control, value });
  const word = token.text;
  const example = words[1] ?? '';
  throw new LineProblem(
    isTiming(control)
      ? t('`{word}` is not a duration. Give a number and its unit, such as {example}.', {
          word,
          example,
        })
      : t('`{word}` is not a whole number. Try {example}.', { word, example }),
    token,
  );
}

function valueOf(control: TuneControl, text: string): number | null {
  if (isTiming(control)) return durationOf(text);
  return /^\d{1,15}$/.test(text) ? Number(text) : null;
}

function tuningText(world: World): string {
  const tuning = tuningOf(world);
  const lines = TUNE_CONTROLS.map((control) =>
    t('{name}: {value}', {
      name: tuneName(control),
      value: tuneValueWords(control, tuning[control]),
    }),
  );
  return lines.join('\n');
}
