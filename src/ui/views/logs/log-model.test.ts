import { describe, expect, test } from 'vitest';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { logModel } from './log-model.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

describe('the logs of the first picture', () => {
  const model = logModel(worldOf(ringFixture()), 1, 5, 14);
  const row = (store: string) => model.rows.find((each) => each.store === store);
  const states = (store: string) => row(store)?.cells.map((cell) => cell.state);

  test('a candidate’s log: compacted, applied, one entry only on disk, then nothing', () => {
    expect(states('s2')).toEqual([
      'compacted',
      ...Array.from({ length: 6 }, () => 'applied'),
      'disk',
      'missing',
      'missing',
    ]);
  });

  test('of a dead store only what its disk has is there', () => {
    expect(row('s1')?.down).toBe(true);
    expect(states('s1')?.[7]).toBe('missing');
  });

  test('match and next are what the dead leader last knew', () => {
    expect(row('s3')).toMatchObject({ match: 11, next: 13, stale: true });
    expect(row('s3')?.under).toBe('match 11, next 13');
    expect(row('s3')?.note).toContain('S1 last knew');
  });

  test('the column in question is the oldest that nobody knows committed', () => {
    expect(model.question).toBe(12);
    expect(model.heads.find((head) => head.index === 12)).toMatchObject({
      word: 'a=3',
    });
  });
});

test('a cell has its entry’s words, and a store without a disk has no entries', async () => {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ['wait 3s', 'put ann 100', 'wait 1s']);
  expect(logModel(lab.world, 1, 5, 7).written).toBe(7);
  await lab.run('destroy s3');
  const { rows, written } = logModel(lab.world, 1, 5, 7);
  expect(written).toBeNull();
  expect(rows[0]?.cells.map(({ word }) => word)).toEqual([null, 'no-op', 'ann=100']);
  const destroyed = rows.find(({ store }) => store === 's3');
  expect(destroyed).toMatchObject({ under: 'no disk', facts: 'no disk' });
  expect(destroyed?.cells.map(({ state }) => state)).toEqual(['missing', 'missing', 'missing']);
});
