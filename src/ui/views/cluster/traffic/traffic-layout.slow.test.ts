// Tests that the cluster picture's traffic layout fits a laptop and a phone without overlap.
// @ci
import { expect, test } from 'vitest';
import { overviewOf } from '../../../../projections/pictures/cluster/overview.ts';
import { overviewOn } from '../../../../projections/pictures/cluster/topics/topic.ts';
import { TRAFFIC } from '../../../../projections/pictures/cluster/traffic/traffic-topic.ts';
import type { World } from '../../../../projections/state/world.ts';
import { TRAFFIC_CLUSTER } from '../../../../projections/topics/traffic/traffic-cluster.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { overlaps } from '../../../drawing/geometry.ts';
import { idOf } from '../layout/layout.ts';
import { spreadZones } from '../layout/zones-layout.ts';
import { PILE, pileOf, planTraffic, rowsThatFit } from './traffic-layout.ts';

/** The picture's size in a 1366×660 window. */
const LAPTOP = { width: 1030, height: 432 };
const PHONE = { width: 390, height: 320 };

function planOf(world: World, size = LAPTOP) {
  const room = { ...size, spreadZones, canSteer: true, hasCorner: size === LAPTOP };
  const overview = overviewOn(TRAFFIC, world, overviewOf(world, world.at, null));
  const open = overview.rows.slice(0, rowsThatFit(overview, room, 0)).map((it) => it.startKey);
  return { ...planTraffic(overview, room, overview.rows, open), open: open.length };
}

test('six stores and six Regions fit a laptop with open rows, and nothing overlaps as the cluster grows', async () => {
  const lab = await labOf(7, TRAFFIC_CLUSTER);
  await runAll(lab, ['wait 4s', 'load traffic 10/s']);
  const calm = planOf(lab.world).boxes;
  for (const line of ['load traffic 200/s --reads 100', 'load stop', 'load traffic 5/s']) {
    await runAll(lab, [line, 'wait 1s']);
    expect(planOf(lab.world).boxes, line).toEqual(calm);
  }
  for (const [open, ...lines] of [
    [6, 'split-at-leader r1 dan gus joe max sam'],
    [6, 'join s4', 'join s5', 'join s6'],
    [6, 'isolate s6'],
    [0, 'heal', 'wait 3s', 'split-at-leader r1 sb sz ta ti to u v vi w x y z'],
    [0, 'join s7', 'join s8', 'join s9', 'join c3', 'join c4'],
    [0, 'store label s1 zone=west', 'store label s2 zone=east'],
  ] as const) {
    await runAll(lab, [...lines, 'wait 1s']);
    expect(planOf(lab.world), lines[0]).toMatchObject({ ...LAPTOP, open });
    for (const size of [LAPTOP, PHONE]) {
      const entities = [...planOf(lab.world, size).boxes].filter(
        ([id]) => !id.startsWith(idOf.row('')),
      );
      const covered = entities.filter(([id, box]) =>
        entities.some(([other, its]) => other !== id && overlaps(box, its)),
      );
      expect(covered, lines[0]).toEqual([]);
    }
  }
});

test('each waiting request gets its own dot within the available space', () => {
  for (let count = 0; count <= 300; count++) {
    const { dots, width, height } = pileOf(count, 60, PILE);
    expect(new Set(dots.map(({ x, y }) => `${x} ${y}`)).size).toBe(count);
    expect([width <= 60, height <= PILE]).toEqual([true, true]);
  }
});
