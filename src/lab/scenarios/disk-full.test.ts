// Tests full disks. A full store rejects writes, transfers leadership and falls behind, while reads continue. If a
// majority of stores are full, all writes fail. Once space is freed, every store catches up. A replay gives the same
// journal.

import { expect, test } from 'vitest';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';

const start = async (): Promise<ClusterLab> => {
  const lab = await labOf(7, { stores: 3, clients: 1 });
  await runAll(lab, ["wait until {leader('r1')}", 'wait 300ms', 'put a 1', 'wait 500ms']);
  return lab;
};
const leader = (lab: ClusterLab): string => leaderOf(lab.world, 1)?.store ?? '';
const logs = (lab: ClusterLab): number[] =>
  Object.values(lab.world.replicas).map((regions) => regions[1]?.log.lastIndex ?? 0);

async function outcomeOf(lab: ClusterLab, line: string, within: string): Promise<unknown> {
  const answer = await lab.run(line);
  if (!answer.ok || answer.kind !== 'command') throw new Error(`not taken: ${line}`);
  await lab.until(`op(${answer.op}).ended`, { within });
  return lab.world.clients['c1']?.ended.find(({ op }) => op === answer.op)?.outcome;
}

test('a leader with a full disk transfers its leadership, and the write succeeds on the new leader', async () => {
  const lab = await start();
  const full = leader(lab);
  await runAll(lab, [`disk ${full} full`]);
  expect(await outcomeOf(lab, 'put a 2', '5s')).toMatchObject({ status: 'ok' });
  expect(leader(lab)).not.toBe(full);
  expect(await outcomeOf(lab, 'get a', '5s')).toMatchObject({ result: { value: '2' } });

  // The full store's log falls behind until it has space again.
  await runAll(lab, ['put a 3', 'wait 2s']);
  const behind = lab.world.replicas[full]?.[1]?.log.lastIndex ?? 0;
  expect(behind).toBeLessThan(Math.max(...logs(lab)));
  await runAll(lab, [`disk ${full} ok`, 'wait 3s']);
  expect(new Set(logs(lab)).size).toBe(1);
});

test('with a majority full nothing is written, reads go on, and a restart changes nothing', async () => {
  const lab = await start();
  await runAll(lab, ['disk s1 full', 'disk s2 full', 'wait 1s']);
  expect(await outcomeOf(lab, 'put a 9', '2s')).not.toMatchObject({ status: 'ok' });
  expect(await outcomeOf(lab, 'get a', '5s')).toMatchObject({ result: { value: '1' } });
  await runAll(lab, ['kill s1', 'restart s1', 'wait 4s']);
  expect(await outcomeOf(lab, 'put a 9', '2s')).not.toMatchObject({ status: 'ok' });
  await runAll(lab, ['disk s1 ok', 'disk s2 ok', 'wait 2s']);
  expect(await outcomeOf(lab, 'put b 1', '10s')).toMatchObject({ status: 'ok' });

  const again = await replay(lab.conductor.recording(), { hosts: memoryHosts() });
  expect(again.hash()).toBe(lab.conductor.hash());
});

test('only a store’s disk can be made full', async () => {
  const lab = await start();
  expect(await lab.run('disk pd full')).toMatchObject({
    ok: false,
    reason: expect.stringContaining('disk of a store') as string,
  });
});
