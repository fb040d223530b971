// Decides how long the frame loop may sleep while the cluster runs, when only heartbeats or Requests are in flight,
// or there are too many messages to follow.

import { OPENING_SPEED } from '../../../browser/protocol/pace.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { isRoutine } from '../../../projections/pictures/cluster/message-style.ts';
import type { World } from '../../../projections/state/world.ts';
import { hasLoad, isLarge, leaderOf } from '../../../projections/topics/cluster/selectors.ts';
import { requestsOf } from '../../../projections/topics/requests/requests.ts';
import { isBusy } from '../../../projections/topics/traffic/loads.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { WorldSource } from './world-source.ts';

/** The highest speed at which the user can follow a single message. */
export const FOLLOWED_MAX: Micros = 250_000;
const SHORTEST_MS = 80;
const LONGEST_MS = 300;
/** The maximum virtual time per sleep, so that a message sent during one is still visible for most of its path. */
const UNSEEN_MAX: Micros = 10_000;

/** The real time between steps that change most cards, or at a speed at which no message can be followed. */
export const BATCH_MS = 200;

const hasAllLeaders = (world: World): boolean =>
  Object.values(world.regions).every(({ region }) => leaderOf(world, region.id) !== null);

/**
 * Whether Requests are running and no election is due. Their own messages are at most dots, which need no frames, and
 * any other message asks for frames once it is drawn.
 */
const hasSteadyRequests = (world: World): boolean =>
  requestsOf(world) !== null && hasAllLeaders(world);

/**
 * Whether nothing needs frames at a speed at which no heartbeat is drawn. A large cluster always has some message in
 * flight, but draws only those of its open columns, and these ask for frames themselves.
 */
const isQuiet = (world: World): boolean =>
  !hasLoad(world) && (isLarge(world) || (world.flights.every(isRoutine) && hasAllLeaders(world)));

/** The delay in real milliseconds, or 0 if every frame is needed. */
export function idleDelayMs(session: Session, { live, looking }: WorldSource): number {
  const { speed, playground, hasTempo } = session.state();
  if (!session.runsByItself()) return 0;
  // Never sleep when a playground server drives the clock, as a program's request could come and go unseen.
  if (speed === 'max' || playground !== null) return 0;
  if (hasTempo || session.rushes() || looking !== null) return 0;
  if (speed > FOLLOWED_MAX) return isQuiet(live) ? BATCH_MS : 0;
  if (hasSteadyRequests(live)) return speed > OPENING_SPEED ? BATCH_MS : SHORTEST_MS;
  if (isLarge(live)) return BATCH_MS;
  if (!live.flights.every(isRoutine)) return 0;
  // Wake up when the next heartbeat arrives, so that its response starts moving on time.
  const next = live.flights
    .filter(({ message }) => message.type === 'raft')
    .reduce((first, { arrivesAt }) => Math.min(first, arrivesAt ?? first), Infinity);
  if (next === Infinity) return SHORTEST_MS;
  const ms = (1000 * Math.min(next - session.shownAt(), UNSEEN_MAX)) / speed;
  // Add a margin, because timers round down and would fire just before the arrival.
  return Math.max(SHORTEST_MS, Math.min(ms + 2, LONGEST_MS));
}

/** Checks whether traffic is too heavy and too fast for the user to follow individual messages. */
export function isTooFast(session: Session, { live }: WorldSource): boolean {
  const { speed, playground, hasTempo } = session.state();
  if (!session.runsByItself() || hasTempo || playground !== null) return false;
  return (speed === 'max' || speed > FOLLOWED_MAX) && isBusy(live);
}
