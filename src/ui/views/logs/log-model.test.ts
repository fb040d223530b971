// Tests the rows and cells that show each replica's Raft log.

import { describe, expect, test } from 'vitest';
import { ringFixture } from '../../../testing/fixtures/ring-fixture.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { logRows } from './log-model.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';

describe('the logs of a Region whose leader is down', () => {
  const rows = logRows(worldOf(ringFixture()), 1, 5, 10);
  const row = (store: string) => rows.find((each) => each.store === store);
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

  test('a dead store shows only the entries on its disk', () => {
    expect(row('s1')?.look).toBe('down');
    expect(states('s1')?.[7]).toBe('missing');
  });

  test('match and next are what the dead leader last knew', () => {
    expect(row('s3')?.under).toBe('match 11, next 13');
    expect(row('s3')?.facts).toContain('S1 last knew');
  });

  test('a cell tells a screen reader its index, term, label and state', () => {
    expect(row('s2')?.cells[7]?.title).toMatch(/^Entry 12 of term \d+: a = 3 \(on disk\)$/);
  });
});

test('a cell has its entry’s words, and a store without a disk has no entries', async () => {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ['wait 3s', 'put ann 100', 'wait 1s']);
  await lab.run('destroy s3');
  const rows = logRows(lab.world, 1, 5, 3);
  expect(rows[0]?.cells.map(({ label }) => label)).toEqual(['compacted', 'no-op', 'ann = 100']);
  const destroyed = rows.find(({ store }) => store === 's3');
  expect(destroyed).toMatchObject({ under: 'no disk' });
  expect(destroyed?.cells.map(({ state }) => state)).toEqual(['missing', 'missing', 'missing']);
});
