// Tests `load names`, the workload that writes people’s names as keys.
import { expect, test } from 'vitest';
import { PEOPLE } from '../../base/people.ts';
import { orderedMap, type MapEntry } from '../../projections/topics/pd/ordered-map.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

async function entriesAfter(...lines: string[]): Promise<MapEntry[]> {
  const lab = await labOf();
  await runAll(lab, ['wait 3s', ...lines, 'wait 6s']);
  return orderedMap(lab.world).regions.flatMap(({ entries }) => entries);
}

test('there are 100 names, in key order', () => {
  expect(PEOPLE).toEqual([...new Set(PEOPLE)].toSorted());
  expect(PEOPLE).toHaveLength(100);
});

test.each([
  ['raw', 'load names 2/s for 2100ms'],
  ['txn', 'load names 2/s for 2s --txn'],
])('a load writes names as %s keys and skips the excluded ones', async (space, line) => {
  expect(await entriesAfter(`${line} --except ada,amy`)).toMatchObject(
    ['abe', 'ali', 'ana', 'ann'].map((key) => ({ key, space })),
  );
});

test('a load starts the next round after the last name', async () => {
  const keys = (await entriesAfter('load names 101/s for 1s --txn --round 2')).map(
    ({ key }) => key,
  );
  expect([keys.length, ...keys.slice(0, 3)]).toEqual([101, 'abe2', 'abe3', 'ada2']);
});

test('a load does not join its client’s open transaction', async () => {
  const lines = ['begin', 'put zoe 1', 'load names 2/s for 2s --txn', 'wait 1s', 'rollback'];
  expect(await entriesAfter(...lines)).toMatchObject([{ key: 'abe' }, { key: 'ada' }]);
});

test.each(['load names --round 0', 'load names --except ann,,bob', 'load append --txn'])(
  '%s is rejected',
  async (line) => {
    const lab = await labOf();
    expect(await lab.run(line)).toMatchObject({ ok: false });
  },
);
