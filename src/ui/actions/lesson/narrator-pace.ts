// Paces time by the narrator: slow while a new sentence is read, steady while messages travel, and quick through waiting. A
// sentence is never held back, so it cannot outlive its fact. Whoever chooses a speed or turns off auto pace keeps that.

import { isAlive } from '../../../projections/cluster/questions.ts';
import { narrate, type Narration } from '../../../projections/narrator/narrate.ts';
import { isRoutine } from '../../../projections/picture/message-look.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { Live } from '../../state/cluster/live.ts';
import { hasJustActed } from '../act-in-past.ts';
import { isDefaultSpeed } from './learn-time.ts';

/** These speeds are in virtual time per real second. A message takes about 30 ms. */
const READING: Micros = 14_000;
const WATCHING: Micros = 60_000;
const WAITING: Micros = 900_000;
const FASTEST: Micros = 2_000_000;

const READ_MS = 2000;
/** A sentence that has been there this long is old news, and from then on the speed doubles every second. */
const OLD_MS = 5000;

/** The speed for a sentence that has been on the screen for `shownMs`. */
export function speedFor(world: World, { pace }: Narration, shownMs: number): Micros {
  if (shownMs < READ_MS) return READING;
  const isMoving =
    pace === 'watch' ||
    world.flights.some(
      (flight) => flight.message.type === 'raft' && !isRoutine(flight) && isAlive(world, flight.to),
    );
  const haste = 2 ** (Math.max(0, shownMs - OLD_MS) / 1000);
  return Math.min(FASTEST, Math.round((isMoving ? WATCHING : WAITING) * haste));
}

/** Without `followsAll`, a program's commands leave the pace alone. The returned function ends it. */
export function paceByNarrator({ session, source }: Live, { followsAll = false } = {}): () => void {
  let told: { readonly what: string; readonly sinceMs: number } | null = null;
  const look = (): void => {
    const { speed, autoPace, playground } = session.state();
    const mayPace =
      autoPace &&
      playground === null &&
      isDefaultSpeed(speed) &&
      (followsAll || told !== null || hasJustActed());
    const narration = mayPace ? narrate(source.live, session.shownAt()) : null;
    if (narration === null || narration.pace === 'rest') {
      told = null;
      return session.setTempo(null);
    }
    const now = performance.now();
    if (told?.what !== narration.what) told = { what: narration.what, sinceMs: now };
    return session.setTempo(speedFor(source.live, narration, now - told.sinceMs));
  };
  const stop = session.onRecords({ reset: () => undefined, records: look });
  return () => {
    stop();
    session.setTempo(null);
  };
}
