// Adapts the simulation speed to the on-screen narration: slow while a new sentence is read, steady while messages
// travel, and fast during waits. Sentences are never delayed, so they cannot go stale. This does not apply if the user
// chose a speed or turned off auto pace.

import { LONGEST_FRAME_MS } from '../../../browser/protocol/pace.ts';
import { lengthInLetters } from '../../../language/text-width.ts';
import { isAlive } from '../../../projections/topics/cluster/selectors.ts';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { isRoutine } from '../../../projections/pictures/cluster/message-style.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { ReplayPart } from '../../state/cluster/replay-pace.ts';
import type { Live } from '../../state/cluster/live.ts';
import { hasJustActed } from '../act-in-past.ts';
import { isDefaultSpeed } from './lesson-speed.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import type { Narration } from '../../../projections/explanations/narrator/narration.ts';
import { visibleNodesOf } from '../../../projections/pictures/cluster/visible-nodes.ts';
import { requestsOf } from '../../../projections/topics/requests/requests.ts';
import { REQUESTS_SPEED } from '../requests-speed.ts';

/** These speeds are in virtual time per real second. A message takes about 30 ms. */
const MESSAGE_SPEED: Micros = 70_000;
/** The speed while a write gets its timestamp from a PD that is not drawn. Any slower, the picture would seem stuck. */
const UNSEEN_SPEED: Micros = 250_000;
const WAIT_SPEED: Micros = 900_000;
const FASTEST: Micros = 2_000_000;

/** The virtual time that passes while a sentence is read. It is less than a typical message's trip, so little changes. */
const WHILE_READING: Micros = 20_000;
const READ_MS = { least: 2200, perLetter: 25, most: 3800 };
/** How long to wait, after a sentence has been read, before the speed starts doubling every second. */
const RAMP_AFTER_MS = 1500;
/** Restore the normal speed if one sentence stays up this long, because the wait may never end. */
const ENDLESS_MS = 25_000;

/** The maximum time that a replay takes to reach the next sentence once the current one has been read. */
const REPLAY_GAP_MS = 2000;
/** A replay continues this long after an action ends, so that its last messages arrive. */
const AFTERMATH: Micros = 60_000;

export function readingMs({ what, then }: Narration): number {
  const letters = lengthInLetters(what) + lengthInLetters(then ?? '');
  return Math.min(Math.max(READ_MS.least, letters * READ_MS.perLetter), READ_MS.most);
}

/** Paces one narration sentence in a replay. `until` is known in advance, so the idle time after an action can be skipped. */
export function partsFor(current: Narration, from: Micros, until: Micros): ReplayPart[] {
  const readEnd = Math.min(until, from + WHILE_READING);
  const to = current.pace === 'rest' ? Math.min(until, readEnd + AFTERMATH) : until;
  const wallMs = Math.min(REPLAY_GAP_MS, ((to - readEnd) * 1000) / MESSAGE_SPEED);
  const reading = { from, to: readEnd, wallMs: readingMs(current) };
  return to > readEnd ? [reading, { from: readEnd, to, wallMs }] : [reading];
}

/** The speed for a sentence that has been on the screen for `shownMs`. */
export function speedFor(world: World, current: Narration, shownMs: number): Micros {
  if (current.kind === 'timestamp' && visibleNodesOf(world) !== 'all') return UNSEEN_SPEED;
  const readMs = readingMs(current);
  if (shownMs < readMs) return Math.round((WHILE_READING * 1000) / readMs);
  const isMoving =
    current.pace === 'watch' ||
    world.flights.some(
      (flight) => flight.message.type === 'raft' && !isRoutine(flight) && isAlive(world, flight.to),
    );
  const factor = 2 ** (Math.max(0, shownMs - readMs - RAMP_AFTER_MS) / 1000);
  return Math.min(FASTEST, Math.round((isMoving ? MESSAGE_SPEED : WAIT_SPEED) * factor));
}

/**
 * Lets auto pace hurry only while the headline names something that is under way. A cluster at rest keeps the chosen
 * speed, so that its timers drain evenly between heartbeats. Returns a function that lifts the restriction.
 */
export function hurryOnlyThroughWaits({ session, source }: Live): () => void {
  const update = (): void =>
    session.setSteady(
      session.state().autoPace && narrate(source.live, session.shownAt()).pace === 'rest',
    );
  update();
  const stop = source.subscribe(update);
  return () => {
    stop();
    session.setSteady(false);
  };
}

/** Starts pacing, and returns a function that stops it. Only this tab's commands trigger pacing, unless `followsAll` is set. */
export function paceByNarrator({ session, source }: Live, { followsAll = false } = {}): () => void {
  let current: { readonly what: string; readonly shownMs: number; readonly seenAt: number } | null =
    null;
  const updateTempo = (): void => {
    const { speed, autoPace, playground } = session.state();
    const mayPace =
      autoPace &&
      playground === null &&
      (isDefaultSpeed(speed) || (speed === REQUESTS_SPEED && requestsOf(source.live) !== null)) &&
      (followsAll || current !== null || hasJustActed());
    const narration = mayPace ? narrate(source.live, session.shownAt()) : null;
    if (narration === null || narration.pace === 'rest') {
      current = null;
      return session.setTempo(null);
    }
    const now = wallClock.now();
    // Cap the elapsed time, or the simulation would race ahead after a pause or a slow frame.
    const shownMs =
      current?.what === narration.what
        ? current.shownMs + Math.min(now - current.seenAt, LONGEST_FRAME_MS)
        : 0;
    current = { what: narration.what, shownMs, seenAt: now };
    return session.setTempo(
      shownMs < ENDLESS_MS ? speedFor(source.live, narration, shownMs) : null,
    );
  };
  const stop = session.onRecords({ reset: () => undefined, records: updateTempo });
  return () => {
    stop();
    session.setTempo(null);
  };
}
