// Says what a `tune` command does, and why a control does not accept a value.

import { t } from '../../../language/translate.ts';
import type { TuneControl, TuneRange, Tuning } from '../../../tikv/tuning.ts';
import { tuneValueWords } from './tuning.ts';

/** Each control's name inside a sentence. */
const NOUNS: Readonly<Record<TuneControl, () => string>> = {
  replicas: () => t('the number of replicas'),
  delay: () => t('the network delay'),
  timeout: () => t('the election timeout'),
  'region-size': () => t('the Region size'),
};

/** The parts of a sentence such as “You set the election timeout to 300 ms”. */
export const tuningWords = ({ control, value }: Tuning): { name: string; value: string } => ({
  name: NOUNS[control](),
  value: tuneValueWords(control, value),
});

/** Returns what is wrong with a value, and what to use instead. */
export function badTuningWords(
  { control, value }: Tuning,
  range: TuneRange,
): readonly [problem: string, advice?: string] {
  const least = tuneValueWords(control, range.least);
  const most = tuneValueWords(control, range.most);
  const isInside = value > range.least && value < range.most;
  if (control === 'replicas')
    return [
      isInside
        ? t('{value} replicas survive no more failures than {fewer}, and need a larger majority.', {
            value,
            fewer: value - 1,
          })
        : t('A Region can have {least} to {most} replicas.', { least, most }),
      t('Use 1, 3, 5 or 7.'),
    ];
  if (control === 'region-size')
    return [t('The Region size must be from {least} to {most}.', { least, most })];
  const step = tuneValueWords(control, range.step);
  if (control === 'delay')
    return isInside
      ? [t('The network delay must be a whole number of milliseconds.')]
      : [t('The network delay must be from {least} to {most}.', { least, most })];
  return isInside
    ? [
        t('The election timeout is {ticks} ticks, and a tick is a whole number of milliseconds.', {
          ticks: range.step / 1000,
        }),
        t('Use a multiple of {step}.', { step }),
      ]
    : [t('The election timeout must be from {least} to {most}.', { least, most })];
}
