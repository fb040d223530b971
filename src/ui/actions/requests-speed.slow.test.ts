// Plays a visitor's first minute under Requests frame by frame at the page's pace. Frames are counted rather than timed,
// so the result is deterministic. `LOOM_SEEDS` sets the number of visitors.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../lab/lab.ts';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import { heldLocks } from '../../projections/topics/transactions/transaction.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';
import { speedFor } from './lesson/narrator-pace.ts';
import { REQUESTS_SPEED } from './requests-speed.ts';

const SEEDS = Number(process.env['LOOM_SEEDS'] ?? sampled(3, 30));
const FRAME_MS = 50;
/** The five clicks get ten seconds of the minute, and no time passes in the cluster meanwhile. */
const WATCHING_MS = 50_000;

/** Returns the names of the sights that a visitor has not seen in time. */
async function watch(lab: ClusterLab, sights: Record<string, () => boolean>) {
  let missing = Object.keys(sights);
  let sentence = { what: '', ms: 0 };
  for (let ms = 0; ms < WATCHING_MS && missing.length > 0; ms += FRAME_MS) {
    const narration = narrate(lab.world, lab.conductor.now);
    if (sentence.what !== narration.what) sentence = { what: narration.what, ms: 0 };
    const speed =
      narration.pace === 'rest' ? REQUESTS_SPEED : speedFor(lab.world, narration, sentence.ms);
    await lab.pass(Math.round((speed * FRAME_MS) / 1000));
    sentence.ms += FRAME_MS;
    missing = missing.filter((name) => !sights[name]!());
  }
  return missing;
}

function hasLocksInTwoRegions({ world }: ClusterLab): boolean {
  const locks = heldLocks(world);
  return locks.some((a) =>
    locks.some((b) => a.lock.startTs === b.lock.startTs && a.region !== b.region),
  );
}

test.each(Array.from({ length: SEEDS }, (_, place) => place + 1))(
  'with seed %i, five clicks show a split, a move and a lock across Regions, and a sixth an election',
  async (seed) => {
    const lab = await firstVisit(seed);
    // The clicks are Workbench, the slider's end, its menu, transfers, and Add a store.
    await runAll(lab, ['requests keys 5/s', 'requests transfers 5/s', 'try store']);
    expect(
      await watch(lab, {
        split: () => lab.world.timeline.splits.some(({ isFull }) => isFull),
        move: () => lab.world.timeline.moves.some(({ part }) => part === 'replica'),
        lock: () => hasLocksInTwoRegions(lab),
      }),
    ).toEqual([]);
    await runAll(lab, ['try kill']);
    const election = () => narrate(lab.world, lab.conductor.now).kind === 'electing';
    expect(await watch(lab, { election })).toEqual([]);
  },
);
