// Tests that the grid under traffic fits every screen and holds still as the load changes, and how a queue piles up.
// @ci
import { expect, test } from 'vitest';
import { TRAFFIC } from '../../../../projections/pictures/cluster/traffic/traffic-topic.ts';
import { TRAFFIC_CLUSTER } from '../../../../projections/topics/traffic/traffic-cluster.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { laidOut, LAPTOP, SCREENS } from '../../../../testing/harness/drivers/lay-out-cluster.ts';
import { layoutProblems } from '../../../../testing/harness/oracles/layout-problems.ts';
import { pileOf } from './traffic-layout.ts';

test('no row or column moves with the load, and nothing overlaps as the cluster grows', async () => {
  const lab = await labOf(7, TRAFFIC_CLUSTER);
  const drawnOn = (size = SCREENS[0]!) =>
    laidOut(lab.world, { ...size, control: 'traffic' }, { topic: TRAFFIC });
  await runAll(lab, ['wait 4s', 'load traffic 10/s']);
  const calm = drawnOn().layout.plan.boxes;
  for (const line of ['load traffic 200/s --reads 100', 'load stop', 'load traffic 5/s']) {
    await runAll(lab, [line, 'wait 1s']);
    expect(drawnOn().layout.plan.boxes, line).toEqual(calm);
  }
  for (const [fitsLaptop, ...lines] of [
    [true, 'split-at-leader r1 dan gus joe max sam'],
    [true, 'join s4', 'join s5', 'join s6'],
    [true, 'isolate s6'],
    [true, 'heal', 'wait 3s', 'split-at-leader r1 sb sz ta ti to u v vi w x y z'],
    [true, 'join s7', 'join s8', 'join s9', 'join c3', 'join c4'],
    [false, 'store label s1 zone=west', 'store label s2 zone=east'],
  ] as const) {
    await runAll(lab, [...lines, 'wait 1s']);
    if (fitsLaptop) expect.soft(drawnOn(LAPTOP).layout.plan.height, lines[0]).toBe(LAPTOP.height);
    for (const size of SCREENS)
      expect.soft(layoutProblems(drawnOn(size)), `${lines[0]}, ${size.width} wide`).toEqual([]);
  }
});

test.each([
  [86, 47],
  [86, 14],
  [26, 25],
])(
  'each waiting request has its own dot in a pile of %i×%i, until that is full',
  (width, height) => {
    const most = Math.floor(width / 3) * Math.floor(height / 3);
    let lastPitch = Infinity;
    for (let count = 0; count <= 500; count++) {
      const { dots, pitch } = pileOf(count, width, height);
      expect(new Set(dots.map(({ x, y }) => `${x} ${y}`)).size).toBe(Math.min(count, most));
      const outside = dots.filter(
        ({ x, y }) =>
          x + pitch / 2 > 0 || pitch / 2 - x > width || 2 * Math.abs(y) + pitch > height,
      );
      expect(outside).toEqual([]);
      expect(pitch).toBeLessThanOrEqual(lastPitch);
      lastPitch = pitch;
    }
  },
);
