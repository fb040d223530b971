// Adjusts the simulation speed to the narrator: slow while a new sentence is read, steady while messages travel, and fast
// during waits. Sentences are never delayed, so they cannot go stale. This does not apply if the user chose a speed or
// turned off auto pace.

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

/** These speeds are in virtual time per real second. A message takes about 30 ms. */
const WATCHING: Micros = 70_000;
const WAITING: Micros = 900_000;
const FASTEST: Micros = 2_000_000;

/** The virtual time that passes while a sentence is read. Few facts change before the next message arrives. */
const WHILE_READ: Micros = 20_000;
const READ_MS = { least: 2200, perLetter: 25, most: 3800 };
/** Once a sentence's reading time has been over for this long, the speed doubles every second. */
const OLD_MS = 1500;
/** A wait that lasts this long may never end, so the chosen speed returns. */
const ENDLESS_MS = 25_000;

/** After a sentence was read, a replay reaches the next one within this time. */
const REPLAY_ON_MS = 2000;
/** A replay continues this long after an action ends, so that its last messages arrive. */
const AFTERMATH: Micros = 60_000;

export function readingMs({ what, then }: Narration): number {
  const letters = lengthInLetters(what) + lengthInLetters(then ?? '');
  return Math.min(Math.max(READ_MS.least, letters * READ_MS.perLetter), READ_MS.most);
}

/**
 * Applies the same pacing to a replay. A replay knows how long the sentence stays true, so it can skip the idle time
 * after an action.
 */
export function partsFor(current: Narration, from: Micros, until: Micros): ReplayPart[] {
  const read = Math.min(until, from + WHILE_READ);
  const to = current.pace === 'rest' ? Math.min(until, read + AFTERMATH) : until;
  const wallMs = Math.min(REPLAY_ON_MS, ((to - read) * 1000) / WATCHING);
  const reading = { from, to: read, wallMs: readingMs(current) };
  return to > read ? [reading, { from: read, to, wallMs }] : [reading];
}

/** The speed for a sentence that has been on the screen for `shownMs`. */
export function speedFor(world: World, current: Narration, shownMs: number): Micros {
  const readMs = readingMs(current);
  if (shownMs < readMs) return Math.round((WHILE_READ * 1000) / readMs);
  const isMoving =
    current.pace === 'watch' ||
    world.flights.some(
      (flight) => flight.message.type === 'raft' && !isRoutine(flight) && isAlive(world, flight.to),
    );
  const factor = 2 ** (Math.max(0, shownMs - readMs - OLD_MS) / 1000);
  return Math.min(FASTEST, Math.round((isMoving ? WATCHING : WAITING) * factor));
}

/** Starts pacing, and returns a function that stops it. A program's commands affect the pace only with `followsAll`. */
export function paceByNarrator({ session, source }: Live, { followsAll = false } = {}): () => void {
  let current: { readonly what: string; readonly shownMs: number; readonly seenAt: number } | null =
    null;
  const look = (): void => {
    const { speed, autoPace, playground } = session.state();
    const mayPace =
      autoPace &&
      playground === null &&
      isDefaultSpeed(speed) &&
      (followsAll || current !== null || hasJustActed());
    const narration = mayPace ? narrate(source.live, session.shownAt()) : null;
    if (narration === null || narration.pace === 'rest') {
      current = null;
      return session.setTempo(null);
    }
    const now = wallClock.now();
    // Pauses and slow frames do not count, or time would race ahead after them.
    const shownMs =
      current?.what === narration.what
        ? current.shownMs + Math.min(now - current.seenAt, LONGEST_FRAME_MS)
        : 0;
    current = { what: narration.what, shownMs, seenAt: now };
    return session.setTempo(
      shownMs < ENDLESS_MS ? speedFor(source.live, narration, shownMs) : null,
    );
  };
  const stop = session.onRecords({ reset: () => undefined, records: look });
  return () => {
    stop();
    session.setTempo(null);
  };
}
