// Opens the trace of the slowest request in a given second of traffic, or explains why there is none.

import { t } from '../../language/translate.ts';
import { explainTrace } from '../../projections/explanations/why/explained-trace.ts';
import type { TrafficSecond } from '../../projections/state/traffic.ts';
import { closeNotice } from '../platform/notices.ts';
import type { Live } from '../state/cluster/live.ts';
import { showAnswer } from '../state/selection/viewer-store.ts';
import { openTrace } from './open-trace.ts';
import { queryAt } from './why-answer.ts';

export function openSlowest(live: Live, { slowest }: TrafficSecond): void {
  // A leftover error about a different second would appear to be about this one.
  closeNotice();
  if (slowest === null)
    return showAnswer(t('No request was done in that second, so it has no trace.'), true);
  const subject = { type: 'operation', op: slowest } as const;
  if (explainTrace(queryAt(live, live.source.live, live.source.liveAt()), subject) !== null)
    return openTrace(subject);
  showAnswer(t('That second’s requests are no longer kept. Choose a later one.'), true);
}
