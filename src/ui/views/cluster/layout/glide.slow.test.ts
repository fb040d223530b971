// Tests that nothing overlaps or is out of line at any point of a glide, whether time runs forward or backward.

import { expect, test } from 'vitest';
import { keepWorld } from '../../../../projections/state/copy-on-write.ts';
import type { World } from '../../../../projections/state/world.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import {
  filled,
  laidOut,
  LAPTOP,
  PHONE,
  SCREENS,
  type PictureChoices,
} from '../../../../testing/harness/drivers/lay-out-cluster.ts';
import { layoutProblems } from '../../../../testing/harness/oracles/layout-problems.ts';
import { canGlide, planAt } from './glide.ts';
import { boxIn, idOf, type PicturePlan } from './layout.ts';

type Picture = readonly [World, PictureChoices?];

const planOf = ([world, choices]: Picture, size = SCREENS[0]!): PicturePlan =>
  laidOut(world, size, choices).layout.plan;

function checkGlide(name: string, before: Picture, after: Picture): void {
  for (const size of SCREENS) {
    const from = planOf(before, size);
    const to = planOf(after, size);
    // On a phone, the stores' headers change their shape once the rows are low, and the picture then jumps.
    const jumps = size === PHONE && from.storeHead !== to.storeHead;
    expect(canGlide(from, to), name).toBe(!jumps);
    if (jumps) continue;
    // A new row enters from below the picture's edge.
    const entering = to.stores.slice(from.stores.length).join('|') || 'none';
    const isEntering = new RegExp(`^(card/)?(${entering})\\b.* leaves its place$`);
    expect(planAt(from, to, 1), name).toEqual(to);
    for (const progress of [0, 0.1, 0.3, 0.6, 1]) {
      const problems = layoutProblems(filled(after[0], planAt(from, to, progress))).filter(
        (it) => progress === 1 || !isEntering.test(it),
      );
      expect.soft(problems.slice(0, 3), `${name}, ${size.width} wide, at ${progress}`).toEqual([]);
    }
  }
}

/** Returns a function that runs lines on a cluster with four keys, and returns the world after them. */
async function cluster(): Promise<(...lines: string[]) => Promise<World>> {
  const lab = await labOf(7, { settings: { 'schedule.region-schedule-limit': 0 } });
  await runAll(lab, ['wait 4s', 'batch-put ann 1 bob 2 joe 3 zoe 4', 'wait 1s']);
  return async (...lines) => {
    await runAll(lab, lines);
    return keepWorld(lab.world);
  };
}

test('a split divides its column in place, and only on the store that has applied it', async () => {
  const after = await cluster();
  const whole = await after();
  const begun = await after('split joe', 'wait until {regions().length == 2}');
  const from = planOf([whole]);
  const to = planOf([begun]);
  const { cards, boxes } = filled(begun, planAt(from, to, 0)).layout;

  expect(cards.map(({ parts }) => parts.length).toSorted((a, b) => a - b)).toEqual([1, 1, 2, 2]);
  const column = boxIn(from.boxes, idOf.column(''));
  const width = column.width / 2;
  expect(to.ranges.map(({ startKey }) => boxes.get(idOf.column(startKey)))).toEqual([
    { ...column, width },
    { ...column, width, x: column.x + width },
  ]);
  checkGlide('a split', [whole], [begun]);
  checkGlide('a split, backward', [begun], [whole]);
});

test('splits, a merge, and opening and closing a column glide without overlap', async () => {
  const after = await cluster();
  const two = await after('split joe', 'wait 1s');
  const six = await after('split-at-leader r1 k m p t', 'wait 1s');
  checkGlide('four splits at once', [two], [six]);
  checkGlide('four splits, backward', [six], [two]);

  const { ranges } = planOf([six]);
  const opened = (i: number): Picture => [
    six,
    { wanted: { opened: ranges[i]!.startKey, relevant: [] } },
  ];
  checkGlide('opening', [six], opened(0));
  checkGlide('opening another', opened(0), opened(5));
  checkGlide('closing', opened(5), [six]);

  const merge = `operator add merge-region r${ranges[1]!.region} r${ranges[2]!.region}`;
  const five = await after(merge, 'wait until {regions().length == 5}');
  checkGlide('a merge', [six], [five]);
  checkGlide('a merge, backward', [five], [six]);
});

test('new stores glide in below the others, and the rows jump when they change their order', async () => {
  const after = await cluster();
  const three = await after();
  const four = await after('join s4', 'wait 1s');
  const six = await after('join s5', 'join s6', 'wait 1s');
  checkGlide('a new store', [three], [four]);
  checkGlide('two new stores', [four], [six]);

  const torn = await after('partition s1,s6|s2,s3,s4,s5');
  expect(canGlide(planOf([six], LAPTOP), planOf([torn], LAPTOP))).toBe(false);
  expect(canGlide(planOf([four], LAPTOP), planOf([three], LAPTOP))).toBe(false);
});
