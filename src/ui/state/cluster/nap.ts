// How long the frame loop may sleep while time runs, because only heartbeats are under way, or too many messages to follow.

import { OPENING_SPEED } from '../../../browser/protocol/pace.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { isRoutine } from '../../../projections/pictures/cluster/message-look.ts';
import { isHeavy } from '../../../projections/topics/traffic/loads.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { WorldSource } from './world-source.ts';

const SHORTEST_MS = 80;
const LONGEST_MS = 300;
/** A message that is sent during a long nap still has most of its way before it. */
const MOST_UNSEEN: Micros = 10_000;

/** It is in real milliseconds, and 0 if every frame is needed. */
export function napOf(session: Session, { live, looking }: WorldSource): number {
  const { speed, playground, hasTempo } = session.state();
  if (!session.runsByItself()) return 0;
  // At a higher speed, or in a playground's own time, a message could come and go between two pictures.
  if (speed === 'max' || speed > OPENING_SPEED || playground !== null) return 0;
  if (hasTempo || session.rushes() || looking !== null || !live.flights.every(isRoutine)) return 0;
  // The answer to a heartbeat has to set out when the heartbeat arrives.
  const next = live.flights
    .filter(({ message }) => message.type === 'raft')
    .reduce((first, { arrivesAt }) => Math.min(first, arrivesAt ?? first), Infinity);
  if (next === Infinity) return SHORTEST_MS;
  const ms = (1000 * Math.min(next - session.shownAt(), MOST_UNSEEN)) / speed;
  // A timer rounds down, and would end just before the arrival.
  return Math.max(SHORTEST_MS, Math.min(ms + 2, LONGEST_MS));
}

/** Whether a heavy load runs at a speed at which only its rates can be read. */
export function isBlur(session: Session, { live }: WorldSource): boolean {
  const { speed, playground, hasTempo } = session.state();
  if (!session.runsByItself() || hasTempo || playground !== null) return false;
  return (speed === 'max' || speed > OPENING_SPEED) && isHeavy(live);
}
