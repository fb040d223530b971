import { expect, test } from 'vitest';
import { below, newChance, type Chance } from '../../base/rng.ts';
import { MemoryDisk } from '../../sim/memory-disk.ts';
import type { DiskOp } from '../../tikv/node/node.ts';
import { FinalWrites } from './final-writes.ts';

function randomOp(chance: Chance): DiskOp {
  const store = below(chance, 2) === 0 ? 'raft_log' : 'cf_write';
  const key = () =>
    store === 'raft_log' ? ([1, below(chance, 9)] as const) : `k${below(chance, 9)}`;
  switch (below(chance, 5)) {
    case 0:
      return { type: 'delete', store, key: key() };
    case 1:
      return {
        type: 'delete-range',
        store,
        from: key(),
        to: below(chance, 4) === 0 ? null : key(),
      };
    default:
      return { type: 'put', store, key: key(), value: below(chance, 1000) };
  }
}

test('many writes as one lead to the same disk, also where they are done a second time', () => {
  const chance = newChance(1, 'writes');
  for (let round = 0; round < 400; round++) {
    const ops = Array.from({ length: below(chance, 30) }, () => randomOp(chance));
    const [disk, again] = [new MemoryDisk(), new MemoryDisk()];
    disk.commit(ops);
    const writes = new FinalWrites();
    // As groups are put together: some of it is joined already.
    const first = new FinalWrites();
    first.add(ops.slice(0, 10));
    writes.add(first.ops());
    writes.add(ops.slice(10));
    again.commit(ops.slice(0, below(chance, 30)));
    again.commit(writes.ops());
    expect(again.load()).toEqual(disk.load());
    expect(writes.ops()).toHaveLength(writes.size);
  }
});
