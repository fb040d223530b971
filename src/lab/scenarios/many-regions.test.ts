// Tests that a cluster's work grows no faster than its number of Regions.

import { expect, onTestFinished, test, vi } from 'vitest';
import { RawNode } from '../../tikv/raft/raw-node.ts';
import { startInMemory } from '../in-memory/in-memory.ts';

test('a message to a dead store does not make every Region report that store again', async () => {
  const lab = await startInMemory();
  const keys = Array.from({ length: 39 }, (_, i) => `k${10 + i}`);
  await lab.until("leader('r1')");
  await lab.run(`split-at-leader r1 ${keys.join(' ')}`);
  await lab.run('wait 2s');
  expect(Object.keys(lab.world.regions)).toHaveLength(40);

  const reports = vi.spyOn(RawNode.prototype, 'reportUnreachable');
  onTestFinished(() => reports.mockRestore());
  await lab.run('kill s3');
  await lab.run('wait 2s');
  const lost = lab.journal.ofType('network/lost').length;
  expect(lost).toBeGreaterThan(100);
  expect(reports.mock.calls.length / lost).toBeLessThan(12);
});
