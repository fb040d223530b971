// Why a message does not arrive.

import type { LossReason } from '../../sim/event.ts';
import type { Flight } from '../state/messages.ts';
import { LONE_PD, nameIn, type WithPds } from '../state/format.ts';

const LOST: Readonly<Record<LossReason, (flight: Flight, world: WithPds) => string>> = {
  cut: () => 'the link is cut',
  chance: () => 'the link loses messages',
  dropped: () => 'you dropped it',
  'receiver-down': ({ to }, world) => `${nameIn(world, to)} is down`,
  'receiver-full': ({ to }, world) => `${nameIn(world, to)} has too many messages waiting`,
  'power-cut': () => 'the power was cut',
};

/** `S1 is down`. */
export const lossWords = (flight: Flight, reason: LossReason, world: WithPds = LONE_PD): string =>
  LOST[reason](flight, world);

/** The second line of a message's label: `will be lost: S1 is down`. */
export const doomWords = (flight: Flight): string | null =>
  flight.doomed === null ? null : `will be lost: ${lossWords(flight, flight.doomed.reason)}`;
