// Tests that each read path can be chosen in a console line, is used by the store, and is recorded on the operation.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../lab.ts';
import { printCommand } from './print-command.ts';
import { startInMemory } from '../in-memory/in-memory.ts';

async function newLab(): Promise<ClusterLab> {
  const lab = await startInMemory();
  await lab.run("until leader('r1')");
  await lab.run('wait 2s');
  return lab;
}

test.each([
  ['get a --path lease', 'local'],
  ['get a --path read-index', 'read-index'],
  ['get a --path replica --store FOLLOWER', 'replica'],
  ['scan a limit 5 --path lease', 'local'],
  ['scan a limit 5 --path read-index', 'read-index'],
  ['scan a limit 5 --path replica --store FOLLOWER', 'replica'],
])('%s', async (template, path) => {
  const lab = await newLab();
  await lab.run('put a 1');
  await lab.run('wait 1s');
  const leader = lab.names().value?.("leader('r1')");
  const store = leader !== undefined && 'text' in leader ? leader.text : '';
  const follower = ['s1', 's2', 's3'].find((each) => each !== store) ?? '';
  const line = template.replace('FOLLOWER', follower);
  const answer = await lab.run(line);
  if (!answer.ok || answer.kind !== 'command') expect.fail(JSON.stringify(answer));
  expect(printCommand(answer.command).replace(/^c1 /, '')).toBe(line);
  await lab.run('wait 2s');
  const operation = lab.world.clients['c1']?.ended.at(-1);
  expect(operation?.outcome?.status).toBe('ok');
  expect(operation?.served).toEqual({ store: path === 'replica' ? follower : store, path });
});
