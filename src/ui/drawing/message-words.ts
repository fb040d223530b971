// Describes when an in-flight message will arrive, or why it never will.

import { t } from '../../language/translate.ts';
import type { Flight } from '../../projections/state/messages.ts';
import type { Micros } from '../../tikv/ids.ts';
import { pendingLossWords } from '../../projections/topics/network/loss-words.ts';
import { stopwatch } from './words.ts';
import { timeLeftOf } from './message-path.ts';

/** Returns text such as `arrives in 19 ms`, or the reason the message will be lost. */
export function deliveryLine(flight: Flight, now: Micros): { text: string; doomed: boolean } {
  if (flight.heldAt !== null) return { text: t('held'), doomed: false };
  const loss = pendingLossWords(flight);
  if (loss !== null) return { text: loss, doomed: true };
  const arrives = t('arrives in {time}', { time: stopwatch(timeLeftOf(flight, now)) });
  const decided = flight.twinOf === null ? flight.moved : 'duplicate';
  if (decided === null) return { text: arrives, doomed: false };
  const text = t(
    '{decided, select, delayed {delayed} hurried {hurried} released {released} other {duplicate}}: {arrives}',
    { decided, arrives },
  );
  return { text, doomed: false };
}
