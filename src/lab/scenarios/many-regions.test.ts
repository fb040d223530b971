// Tests that the work for a dead store grows no faster than the number of Regions.

import { expect, onTestFinished, test, vi } from 'vitest';
import { RawNode } from '../../tikv/raft/raw-node.ts';
import { startInMemory } from '../in-memory/in-memory.ts';

// A store that dies before the split lacks the new Regions, so their leaders watch it until it has caught up.
test.each([
  ['before', ['kill s3', 'wait 3s'], []],
  ['after', [], ['kill s3']],
])(
  'a store that dies %s a split is not reported by every Region for every lost message',
  async (_, before, after) => {
    const lab = await startInMemory();
    const keys = Array.from({ length: 39 }, (_, i) => `k${10 + i}`);
    await lab.until("leader('r1')");
    for (const line of [...before, `split-at-leader r1 ${keys.join(' ')}`, 'wait 2s', ...after])
      await lab.run(line);
    expect(Object.keys(lab.world.regions)).toHaveLength(40);

    const reports = vi.spyOn(RawNode.prototype, 'reportUnreachable');
    onTestFinished(() => reports.mockRestore());
    const lostBefore = lab.journal.ofType('network/lost').length;
    await lab.run('wait 2s');
    const lost = lab.journal.ofType('network/lost').length - lostBefore;
    expect(lost).toBeGreaterThan(100);
    expect(reports.mock.calls.length / lost).toBeLessThan(12);
  },
);
