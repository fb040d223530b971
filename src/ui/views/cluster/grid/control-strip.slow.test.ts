// Tests that the strip with the Requests control fits every screen, and holds still while Requests run.

import { expect, test } from 'vitest';
import { runAll, txnLabOf } from '../../../../testing/harness/drivers/lab-of.ts';
import { laidOut, LAPTOP, SCREENS } from '../../../../testing/harness/drivers/lay-out-cluster.ts';
import { layoutProblems } from '../../../../testing/harness/oracles/layout-problems.ts';
import { overlaps } from '../../../drawing/geometry.ts';
import { pointOn } from '../../../drawing/message-path.ts';
import { boxIn, idOf } from '../layout/layout.ts';

const SIZES = [...SCREENS, { ...LAPTOP, width: 700, height: 600 }];

test('the control keeps its place whatever the clients and PD do', async () => {
  const lab = await txnLabOf(1, { stores: 3, clients: 1 });
  const drawn = () => SIZES.map((size) => laidOut(lab.world, { ...size, control: 'requests' }));
  await runAll(lab, ['wait 4s']);
  const places = drawn().map(({ layout }) => layout.boxes.get(idOf.control));
  expect(places).not.toContain(undefined);
  for (const line of [
    'try move',
    'try conflict',
    'requests transfers 5/s',
    'try move',
    'join s4',
    'partition s1,c1,c2|s2,s3,s4,c3,c4,pd',
    'heal',
    'isolate s2',
    'kill c3',
    'requests off',
  ]) {
    await runAll(lab, [line, 'wait 300ms']);
    for (const [i, each] of drawn().entries()) {
      const what = `${line}, ${SIZES[i]!.width} wide`;
      expect(each.layout.boxes.get(idOf.control), what).toEqual(places[i]);
      expect(layoutProblems(each), what).toEqual([]);
    }
    await runAll(lab, ['wait 2s']);
  }
});

test('no label on a client’s way covers the picture’s title', async () => {
  const lab = await txnLabOf(1, { stores: 3, clients: 2 });
  await runAll(lab, ['wait 4s']);
  const { layout, routes } = laidOut(lab.world, { ...LAPTOP, control: 'requests' });
  const title = boxIn(layout.boxes, idOf.title);
  const lane = routes.between('c1', 's3', 1)!;
  const labels = routes.clearParts(lane, 90).map((part) => routes.labelAt(pointOn(lane, part), 90));
  expect(title.width * labels.length).toBeGreaterThan(0);
  expect(labels.filter((label) => overlaps(label, title))).toEqual([]);
});

test.each(['keys', 'one-account'])(
  'requests for %s move no card, and open no column',
  async (choice) => {
    const lab = await txnLabOf(1, { stores: 3, clients: 1 });
    await runAll(lab, ['wait 4s', 'try move', 'wait 2s', `requests ${choice} 5/s`, 'wait 100ms']);
    const strip = () => {
      const { overview, layout } = laidOut(lab.world, { ...LAPTOP, control: 'requests' });
      expect(overview.inUse).toEqual([]);
      expect(overview.clients.flatMap(({ waits, awaits = [] }) => [...waits, ...awaits])).toEqual(
        [],
      );
      return ['c1', 'c2', idOf.senders, idOf.pd, 's1'].map((id) => layout.boxes.get(id));
    };
    const first = strip();
    expect(first).not.toContain(undefined);
    for (let i = 0; i < 40; i++) {
      await runAll(lab, ['wait 130ms']);
      expect(strip()).toEqual(first);
    }
  },
);
