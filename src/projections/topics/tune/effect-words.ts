// Says in one short sentence what each of Tune's controls does at its present value.

import { t } from '../../../language/translate.ts';
import { counted, duration } from '../../state/format.ts';
import { failuresSurvived, roundTripOf, topplesLeaders, type TunedValues } from './effects.ts';
import type { TuneControl } from './tuning.ts';

export function effectSentence(control: TuneControl, values: TunedValues): string {
  const spare = failuresSurvived(values.replicas);
  switch (control) {
    case 'replicas':
      return t(
        '{count, plural, =0 {One failed store stops a Region.} one {Enough to survive one failed store.} other {Enough to survive {number} failed stores.}}',
        { count: spare, number: counted(spare) },
      );
    case 'delay':
      return t('Writes wait for round trips of {time}.', { time: duration(roundTripOf(values)) });
    case 'timeout':
      if (values.replicas === 1) return t('A lone replica waits for no answers.');
      return topplesLeaders(values)
        ? t('Too short: new leaders topple.')
        : t('Below {time}, new leaders would topple.', { time: duration(roundTripOf(values)) });
    case 'region-size':
      return t('A Region splits when it gets this large.');
  }
}
