// Tests the in-memory disk's Raft log against a plain map.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { MemoryDisk } from './memory-disk.ts';

test('the log matches a map after any sequence of puts and range deletes', async () => {
  const change = fc.tuple(fc.constantFrom('put', 'put', 'delete-range'), fc.nat(8), fc.nat(8));
  await fc.assert(
    fc.property(fc.array(change, { minLength: 30 }), (changes) => {
      const disk = new MemoryDisk();
      const model = new Map<number, number>();
      for (const [type, a, b] of changes) {
        if (type === 'put') {
          disk.commit([{ type, store: 'raft_log', key: [1, a], value: b }]);
          model.set(a, b);
        } else {
          disk.commit([{ type, store: 'raft_log', from: [1, a], to: [1, b] }]);
          for (let index = a; index < b; index++) model.delete(index);
        }
        const rows = [...model].toSorted(([x], [y]) => x - y);
        expect(disk.load().raft_log ?? []).toEqual(
          rows.map(([index, value]) => [[1, index], value]),
        );
      }
    }),
  );
});
