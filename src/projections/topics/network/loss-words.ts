// Explains why a message is lost.

import { t } from '../../../language/translate.ts';
import type { LossReason } from '../../../sim/event.ts';
import type { Flight } from '../../state/messages.ts';
import { LONE_PD, nameIn, type WithPds } from '../../state/format.ts';

const LOST: Readonly<Record<LossReason, (flight: Flight, world: WithPds) => string>> = {
  cut: () => t('the link is cut'),
  chance: () => t('the link loses messages'),
  dropped: () => t('it was dropped on purpose'),
  'receiver-down': ({ to }, world) => t('{node} is down', { node: nameIn(world, to) }),
  'receiver-full': ({ to }, world) =>
    t('{node} has too many messages waiting', { node: nameIn(world, to) }),
  'power-cut': () => t('the power was cut'),
};

/** Returns a clause such as `S1 is down`. */
export const lossWords = (flight: Flight, reason: LossReason, world: WithPds = LONE_PD): string =>
  LOST[reason](flight, world);

/** The second line of a message's label: `will be lost: S1 is down`. */
export const pendingLossWords = (flight: Flight): string | null =>
  flight.doomed === null
    ? null
    : t('will be lost: {reason}', { reason: lossWords(flight, flight.doomed.reason) });
