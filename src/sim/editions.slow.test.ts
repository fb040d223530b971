// Tests that an upgrade in a recording switches to exactly the edition that it names.

// @ci
import { expect, test } from 'vitest';
import { Conductor } from './conductor.ts';
import { memoryHosts } from './memory-hosts.ts';
import { rebase } from './rebase.ts';

/**
 * Starts on engine version 1, applies these upgrades, and checks whether a write succeeds with one store dead and one
 * almost full.
 */
async function commitsAfter(upgrades: readonly number[]): Promise<boolean> {
  const cluster = { stores: 3, clients: 1, settings: { 'raftstore.raft-heartbeat-ticks': 4 } };
  const conductor = await Conductor.start({ edition: 1, seed: 1, cluster, hosts: memoryHosts() });
  for (const edition of upgrades) await conductor.give({ type: 'upgrade', edition });
  await conductor.give({ type: 'disk', node: 's2', fault: { type: 'almost-full' } });
  await conductor.advance(2_500_000);
  await conductor.give({ type: 'kill', node: 's3' });
  const request = { type: 'put', key: 'ann', value: '1' } as const;
  await conductor.give({ type: 'request', client: 'c1', request });
  await conductor.advance(8_000_000);
  let isOk = false;
  await rebase(conductor.recording(), null, {
    onRecords(records) {
      for (const { event } of records)
        if (event.type === 'client/op-ended') isOk = event.outcome.status === 'ok';
    },
  });
  return isOk;
}

test('a recorded upgrade brings the rules of the edition that it names, and no later ones', async () => {
  expect(await commitsAfter([2])).toBe(false);
  expect(await commitsAfter([2, 3])).toBe(true);
  expect(await commitsAfter([3])).toBe(true);
});
