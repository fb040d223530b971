// Tests the progress reports while disk images are written to IndexedDB.
import 'fake-indexeddb/auto';
import { expect, test } from 'vitest';
import type { DiskImage } from '../../tikv/disk.ts';
import { fillDisks } from './fill-disks.ts';

const imageOf = (length: number): DiskImage => ({
  meta: Array.from({ length }, (_, i) => [`k${i}`, 'v']),
});

test('only large disks report progress', async () => {
  const shown: unknown[] = [];
  for (const rows of [10, 2500])
    await fillDisks(
      ['s1', 's2'].map((node) => [`loom/filled/1/${node}`, imageOf(rows)]),
      (filling) => shown.push(filling),
    );
  expect(shown).toEqual([{ done: 0, of: 5000 }, { done: 2500, of: 5000 }, null]);
});
