// Plays the first-visit tour frame by frame at the page's pace. Frames are counted rather than timed, so the result is
// deterministic. `LOOM_SEEDS` sets the number of sessions.

import { expect, test } from 'vitest';
import { narrate } from '../../../projections/explanations/narrator/narrate.ts';
import { firstVisit, pressNext, tourNow } from '../../../testing/harness/drivers/new-user.ts';
import { LESSON_SPEED } from './lesson-speed.ts';
import { speedFor } from './narrator-pace.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';

const SEEDS = Number(process.env['LOOM_SEEDS'] ?? sampled(5, 30));
const FRAME_MS = 25;

async function play(seed: number) {
  const lab = await firstVisit(seed);
  const shown: { what: string; ms: number; hadButton: boolean }[] = [];
  let clicks = 0;
  while (tourNow(lab).step.type !== 'end' && lab.now() < 60_000) {
    const narration = narrate(lab.world, lab.conductor.now);
    if (shown.at(-1)?.what !== narration.what)
      shown.push({ what: narration.what, ms: 0, hadButton: false });
    const sentence = shown.at(-1)!;
    if ((await pressNext(lab)) !== null) {
      clicks += 1;
      sentence.hadButton = true;
      continue;
    }
    const speed =
      narration.pace === 'rest' ? LESSON_SPEED : speedFor(lab.world, narration, sentence.ms);
    await lab.pass(Math.round((speed * FRAME_MS) / 1000));
    sentence.ms += FRAME_MS;
  }
  return { clicks, shown, last: narrate(lab.world, lab.conductor.now).what };
}

test.each(Array.from({ length: SEEDS }, (_, place) => place + 1))(
  'with seed %i, the tour takes five clicks and at most 75 s, and each sentence can be read',
  async (seed) => {
    const { clicks, shown, last } = await play(seed);
    expect([clicks, last]).toEqual([5, 'Both changed. No money is lost.']);
    expect(shown.reduce((sum, { ms }) => sum + ms, 0)).toBeLessThanOrEqual(75_000);
    expect(shown.filter(({ ms, hadButton }) => ms < 2000 && !hadButton)).toEqual([]);
  },
);
