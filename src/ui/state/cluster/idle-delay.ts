// Decides how long the frame loop may sleep while the cluster runs, when only heartbeats are in flight or there are too
// many messages to follow.

import { OPENING_SPEED } from '../../../browser/protocol/pace.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { isRoutine } from '../../../projections/pictures/cluster/message-style.ts';
import { isHeavy } from '../../../projections/topics/traffic/loads.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { WorldSource } from './world-source.ts';

const SHORTEST_MS = 80;
const LONGEST_MS = 300;
/** Limits the sleep, so that a message sent during it still has most of its path ahead. */
const MOST_UNSEEN: Micros = 10_000;

/** The delay in real milliseconds, or 0 if every frame is needed. */
export function idleDelayMs(session: Session, { live, looking }: WorldSource): number {
  const { speed, playground, hasTempo } = session.state();
  if (!session.runsByItself()) return 0;
  // At a higher speed, or on a playground's own clock, a message could come and go between two redraws.
  if (speed === 'max' || speed > OPENING_SPEED || playground !== null) return 0;
  if (hasTempo || session.rushes() || looking !== null || !live.flights.every(isRoutine)) return 0;
  // The response to a heartbeat must start moving as soon as the heartbeat arrives.
  const next = live.flights
    .filter(({ message }) => message.type === 'raft')
    .reduce((first, { arrivesAt }) => Math.min(first, arrivesAt ?? first), Infinity);
  if (next === Infinity) return SHORTEST_MS;
  const ms = (1000 * Math.min(next - session.shownAt(), MOST_UNSEEN)) / speed;
  // Add a margin, because timers round down and would fire just before the arrival.
  return Math.max(SHORTEST_MS, Math.min(ms + 2, LONGEST_MS));
}

/** Whether a heavy load runs at a speed at which only its rates can be read. */
export function isTooFast(session: Session, { live }: WorldSource): boolean {
  const { speed, playground, hasTempo } = session.state();
  if (!session.runsByItself() || hasTempo || playground !== null) return false;
  return (speed === 'max' || speed > OPENING_SPEED) && isHeavy(live);
}
