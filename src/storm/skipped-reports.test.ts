// Tests that a journal is the same whether or not peers skip repeated reports of an unreachable store.

import { expect, onTestFinished, test, vi } from 'vitest';
import { PeerFsm } from '../tikv/raftstore/peer.ts';
import { runLostMajority } from './lost-majority/lost-majority.ts';

// In this storm, a leader drops a proposal between two reports, and only the second one puts that in the journal.
const STORM = { seed: 509, isRunOnce: true };

test('skipping repeated reports of an unreachable store changes no record', async () => {
  const { hash } = await runLostMajority(STORM);
  // oxlint-disable-next-line typescript/unbound-method -- it is called with its peer below
  const { unreachable } = PeerFsm.prototype;
  const spy = vi.spyOn(PeerFsm.prototype, 'unreachable');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: PeerFsm, storeId) {
    Object.assign(this, { knownUnreachable: [] });
    unreachable.call(this, storeId);
  });
  expect((await runLostMajority(STORM)).hash).toBe(hash);
});
