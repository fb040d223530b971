// Tests merging a sequence of disk writes into its net effect.
import { expect, test } from 'vitest';
import { below, newRng, type Rng } from '../../base/rng.ts';
import { MemoryDisk } from '../../sim/memory-disk.ts';
import type { DiskOp } from '../../tikv/node/node.ts';
import { FinalWrites } from './final-writes.ts';

function randomOp(rng: Rng): DiskOp {
  const store = below(rng, 2) === 0 ? 'raft_log' : 'cf_write';
  const key = () => (store === 'raft_log' ? ([1, below(rng, 9)] as const) : `k${below(rng, 9)}`);
  switch (below(rng, 5)) {
    case 0:
      return { type: 'delete', store, key: key() };
    case 1:
      return {
        type: 'delete-range',
        store,
        from: key(),
        to: below(rng, 4) === 0 ? null : key(),
      };
    default:
      return { type: 'put', store, key: key(), value: below(rng, 1000) };
  }
}

test('merged writes give the same disk as the original writes, even if applied twice', () => {
  const rng = newRng(1, 'writes');
  for (let round = 0; round < 400; round++) {
    const ops = Array.from({ length: below(rng, 30) }, () => randomOp(rng));
    const disk = new MemoryDisk();
    const again = new MemoryDisk();
    disk.commit(ops);
    const writes = new FinalWrites();
    // Add the writes in two batches, the first already merged, as happens when write groups are assembled.
    const first = new FinalWrites();
    first.add(ops.slice(0, 10));
    writes.add(first.ops());
    writes.add(ops.slice(10));
    again.commit(ops.slice(0, below(rng, 30)));
    again.commit(writes.ops());
    expect(again.load()).toEqual(disk.load());
    expect(writes.ops()).toHaveLength(writes.size);
  }
});
