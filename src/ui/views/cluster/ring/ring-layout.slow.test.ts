// Tests that the ring fits many screens without overlap, when it gives way to the grid, and where its clients' lines lead.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import {
  DESKTOP,
  laidOut,
  LAPTOP,
  PHONE,
  SCREENS,
  SMALL,
} from '../../../../testing/harness/drivers/lay-out-cluster.ts';
import { layoutProblems } from '../../../../testing/harness/oracles/layout-problems.ts';
import { sampled } from '../../../../testing/harness/whole-matrix.ts';
import { ringLines } from './ring-lines.ts';

const AS_RING = { prefersRing: true };

test.each(sampled([1, 3, 7], [1, 2, 3, 4, 5, 6, 7]))(
  'a ring of %i has room for everything, whole and in two sides',
  async (stores) => {
    const lab = await labOf(7, { stores, settings: { 'pd.members': stores === 7 ? 3 : 1 } });
    await runAll(lab, ['wait 4s']);
    for (const line of ['batch-put a 1 b 1 c 1 x 1 y 1 z 1', 'isolate s1']) {
      await runAll(lab, [line, 'wait 2s']);
      for (const size of SCREENS) {
        const drawn = laidOut(lab.world, size, AS_RING);
        expect.soft(layoutProblems(drawn), `${line}, ${size.width} wide`).toEqual([]);
        if (size === PHONE || (size === DESKTOP && stores <= 5))
          expect(drawn.layout.plan.shape).toBe('ring');
      }
    }
  },
);

test('the ring gives way to the grid in a low window, with three sides, and at the first split', async () => {
  const lab = await labOf();
  const shapeAfter = async (...lines: string[]): Promise<string> => {
    await runAll(lab, lines);
    return laidOut(lab.world, LAPTOP, AS_RING).layout.plan.shape;
  };
  expect(await shapeAfter('wait 4s')).toBe('ring');
  expect(laidOut(lab.world, SMALL, AS_RING).layout.plan.shape).toBe('grid');
  expect(await shapeAfter('partition s1|s2|s3')).toBe('grid');
  expect(await shapeAfter('heal', 'wait 1s')).toBe('ring');
  expect(await shapeAfter('split joe', 'wait 1s')).toBe('grid');
});

test('a client’s line leads to the store that it asked last, and never across a partition', async () => {
  const lab = await labOf(7, { clients: 2 });
  const linesAfter = async (...lines: string[]): Promise<string[]> => {
    await runAll(lab, lines);
    const drawn = laidOut(lab.world, { width: 1040, height: 624 }, AS_RING);
    return ringLines(drawn).map(({ id, mark }) => `${id} ${mark}`);
  };
  expect(await linesAfter('wait 4s', 'put ann 1', 'wait 1s')).toContain('c1-s3 link');
  expect(await linesAfter('transfer-leader r1 s1', 'wait 1s')).toEqual([
    'c1-s3 link',
    'c2-s1 link',
  ]);
  expect(await linesAfter('kill s3')).toContain('c1-s3 link-down');
  expect(await linesAfter('restart s3', 'wait 1s', 'get ann', 'wait 1s')).toContain('c1-s1 link');
  const apart = ['c1-s1 link', expect.stringMatching(/^c2-s[23] link$/)];
  expect(await linesAfter('partition s1,c1|s2,s3,c2,pd')).toEqual(apart);
  expect(await linesAfter('wait 5s')).toEqual(apart);
});
