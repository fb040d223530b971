import { expect, test } from 'vitest';
import type { Lab } from '../../../lab/lab.ts';
import { isTornInTwo } from '../../../projections/cluster/region-map.ts';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { layoutSides } from './sides-layout.ts';
import { sidesModel } from './sides-model.ts';
import { sidesVerdict } from './sides-verdict.ts';

const sidesOf = (lab: Lab) => sidesModel(lab.world, lab.conductor.now, 1).sides;
const verdictOf = (lab: Lab): string =>
  sidesVerdict(lab.world, lab.conductor.now, 1)
    .parts.map(({ text }) => text)
    .join('');

test('each side has its clients, its own entries and its own fate, and healing replaces the minority’s write', async () => {
  const lab = await labOf(4, { stores: 5, clients: 2 });
  await runAll(lab, [
    'wait 300ms',
    'set-timer s1 1100ms s2 2s s3 2s s4 2s s5 2s',
    "wait until {leader('r1') == 's1'}",
    'put ann 1',
    'wait 500ms',
    'partition s1,s2,c1|s3,s4,s5,c2,pd1',
  ]);
  expect(verdictOf(lab)).toBe('The leader, S1, has 2 of 5 stores on its side.');
  expect(sidesOf(lab)[0]?.abilities.at(-1)?.long).toBe('Can read until the lease ends');
  await runAll(lab, [
    'set-timer s3 1300ms s4 1900ms s5 1900ms',
    'c1: put ann 2',
    "wait until {leader('r1') == 's3' && peer('s1').role != 'leader'}",
    'c2: put ann 3',
    "wait until {op(3).ended && peer('s5').applied == 9}",
  ]);
  const logs = () =>
    sidesOf(lab).map(({ stores }) =>
      stores[0]?.boxes.map(({ top, bottom, has }) => `${top} ${bottom} ${has}`.trim()),
    );
  const majority = ['ann 1 yes', 'S3 elected no data yes', 'ann 3 yes'];
  expect(logs()).toEqual([['ann 1 yes', 'ann 2 open', 'no'], majority]);
  expect(sidesOf(lab)).toMatchObject([
    {
      title: '2 of 5 stores',
      verdict: 'can only wait',
      abilities: [{ can: false }, { can: false }, { can: false }],
      clients: [{ node: 'c1', does: 'writes ann = 2', tone: 'waits' }],
      callout: { title: 'ann = 2 will be replaced' },
    },
    {
      verdict: 'carry on',
      clients: [{ node: 'c2', state: 'Confirmed' }],
      callout: { title: 'ann = 3 is committed' },
    },
  ]);
  expect(verdictOf(lab)).toBe('The leader, S3, has 3 of 5 stores on its side.');
  await runAll(lab, ['heal', 'wait 1s']);
  expect(verdictOf(lab)).toBe('S3 is the leader, and all 5 logs agree.');
  expect(logs()).toEqual([majority, majority]);
  expect(sidesOf(lab)[0]).toMatchObject({
    verdict: null,
    clients: [{ state: 'Outcome unknown' }],
    stores: [{ struck: 'ann = 2' }, { struck: 'ann = 2' }],
  });
});

test('only a clean split has sides, and a side needs running stores to carry on', async () => {
  const lab = await labOf(4);
  await runAll(lab, ['wait 3s', 'cut s1 s2', 'cut s1 s3']);
  expect(isTornInTwo(lab.world)).toBe(false);
  await runAll(lab, ['isolate s1', 'kill s2']);
  expect(sidesOf(lab).map(({ verdict }) => verdict)).toEqual(['can only wait', 'can only wait']);
  await runAll(lab, ['cut s2 s3']);
  expect(isTornInTwo(lab.world)).toBe(false);
});

test.each([
  [1024, 790],
  [904, 610],
  [656, 330],
  [390, 384],
])('cards keep apart and inside a picture of %i by %i', (width, height) => {
  const names = (prefix: string, count: number) =>
    Array.from({ length: count }, (_, i) => `${prefix}${i}`);
  for (const [few, many, clients] of [
    [1, 2, 1],
    [2, 3, 1],
    [1, 6, 3],
  ] as const) {
    const sides = [few, many].map((count, i) => ({
      stores: names(`s${i}`, count),
      clients: names(`c${i}`, clients),
    }));
    const layout = layoutSides(sides, width, height);
    const boxes = [...layout.boxes.values(), layout.gap];
    for (const a of boxes) {
      expect(a.x >= 0 && a.x + a.width <= layout.width && a.y + a.height <= layout.height).toBe(
        true,
      );
      const touched = boxes.filter(
        (b) =>
          a.x < b.x + b.width &&
          b.x < a.x + a.width &&
          a.y < b.y + b.height &&
          b.y < a.y + a.height,
      );
      expect(touched).toEqual([a]);
    }
    if (many <= 3) expect(layout.height).toBe(height);
  }
});
