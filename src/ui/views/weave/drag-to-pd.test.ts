import { expect, test } from 'vitest';
import { weaveFixture } from '../../../testing/fixtures/weave-fixtures.ts';
import { cutAt, dragWords, wishOfDrag } from './drag-to-pd.ts';
import { layoutWeave } from './weave-layout.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

const world = worldOf(await weaveFixture());
const wish = (store: string, region: number, to: string) =>
  wishOfDrag(world, { store, region }, to);

test('a leader goes to a follower, a replica to a store without one, and nothing else is asked', () => {
  const region = 1021;
  expect(wish('s1', region, 's2')).toEqual({ type: 'transfer-leader', region, store: 2 });
  expect(wish('s2', region, 's3')).toEqual({ type: 'transfer-peer', region, from: 2, to: 3 });
  expect(wish('s1', region, 's4')).toEqual({ type: 'transfer-peer', region, from: 1, to: 4 });
  expect(wish('s2', region, 's5')).toBeNull();
  expect(wish('s1', region, 's1')).toBeNull();
  expect(wish('s3', region, 's1')).toBeNull();
});

test('the place under a drag says what would be asked', () => {
  const says = (store: string, region: number, to: string) =>
    dragWords(wish(store, region, to), { store, region }, to);
  expect(says('s1', 1021, 's2')).toMatch(/S2 the leader of R1021/);
  expect(says('s2', 1021, 's3')).toMatch(/R1021 from S2/);
  expect(says('s2', 1021, 's5')).toBe('only a leader can move here');
});

const layout = layoutWeave({
  width: 1052,
  height: 628,
  groups: [['s1', 's2', 's3']],
  columns: [1, 2].map((id) => ({ id, look: 'quiet' as const })),
  threads: 0,
});
const keys = ['a', 'b', 'c', 'x'].map((key) => ({
  key,
  bytes: key,
  region: key === 'x' ? 2 : 1,
  space: 'raw' as const,
}));

test('scissors cut between two keys of one Region, at the nearest gap', () => {
  const [first, second] = layout.columns;
  if (first === undefined || second === undefined) throw new Error('no columns');
  const at = (part: number) => cutAt(layout, keys, first.x + first.width * part)?.mark.key;
  expect(at(0.01)).toBe('b');
  expect(at(0.36)).toBe('b');
  expect(at(0.9)).toBe('c');
  // One key alone cannot be parted.
  expect(cutAt(layout, keys, second.x + 10)).toBeNull();
});
