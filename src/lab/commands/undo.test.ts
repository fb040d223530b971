import { expect, test } from 'vitest';
import { equalPlain } from '../../base/plain.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import type { Lab } from '../lab.ts';
import { printCommand } from './print-command.ts';
import { startInMemory } from '../in-memory.ts';

async function newLab(): Promise<Lab> {
  const lab = await startInMemory({ seed: 7 });
  await lab.run('wait 3s');
  return lab;
}

/** What faults change. */
function standing({ world }: Lab): unknown {
  const links = Object.values(world.links).map(({ from, to, cut, latency, jitter, changed }) => {
    return { from, to, cut, latency, jitter, changed };
  });
  const nodes = Object.values(world.nodes).map(({ id, status, clock, diskFault }) => {
    return { id, status, clock, diskFault };
  });
  const { holds, settings, broken } = world;
  return { links, nodes, holds, settings, broken };
}

test.each([
  ['kill s1', ['restart s1']],
  ['pause s2', ['resume s2']],
  ['isolate s3', ['heal s3']],
  ['partition s1 | s2 s3', ['heal']],
  ['cut s1 s2', ['mend s1 s2']],
  ['latency s1 s2 300ms', null],
  ['loss s1 s2 20%', null],
  ['lag c1 200ms', null],
  ['disk s2 slow 200ms', ['disk s2 ok']],
  ['skew s3 250ms', ['skew s3 0ms']],
  ['hold MsgHeartbeat', null],
  ['config set client.lease-reads true', null],
])('undo reverts %s with recorded commands', async (line, back) => {
  const lab = await newLab();
  const before = standing(lab);
  expect(await lab.run(line)).toMatchObject({ ok: true });
  expect(equalPlain(standing(lab), before)).toBe(false);
  expect(await lab.run('undo')).toMatchObject({ ok: true, kind: 'text' });
  expect(standing(lab)).toEqual(before);
  const { commands } = lab.conductor.recording();
  const given = commands.slice(1).map(({ command }) => printCommand(command));
  expect(given.length).toBeGreaterThan(0);
  if (back !== null) expect(given).toEqual(back);
  expect(await lab.run('undo')).toMatchObject({
    ok: false,
    reason: 'There is nothing to undo.',
  });
  const again = await replay(lab.conductor.recording(), { hosts: memoryHosts() });
  expect(again.hash()).toBe(lab.hash());
});

test('one after the other, the newest first; what was mended by hand is not taken back again', async () => {
  const lab = await newLab();
  for (const line of ['kill s1', 'cut s2 s3', 'pause s3', 'mend s2 s3']) await lab.run(line);
  await lab.run('undo');
  expect(lab.world.nodes['s3']?.status).toBe('up');
  await lab.run('undo');
  expect(lab.world.nodes['s1']?.status).toBe('up');
  expect(await lab.run('undo')).toMatchObject({ ok: false });
});

test('healing is taken back link by link', async () => {
  const lab = await newLab();
  for (const line of ['cut s1 s2', 'cut s2 s3', 'heal', 'undo']) await lab.run(line);
  const cut = Object.values(lab.world.links).filter((link) => link.cut);
  expect(cut.map(({ from, to }) => `${from}>${to}`)).toEqual(['s1>s2', 's2>s3']);
});

test('what cannot be taken back says why, and changes nothing', async () => {
  const lab = await newLab();
  await lab.run('destroy s1');
  const answer = await lab.run('undo');
  expect(answer).toMatchObject({ ok: false });
  expect(answer.ok ? '' : answer.reason).toMatch(/disk of S1 is gone.*still has a majority/);
  expect(lab.conductor.recording().commands).toHaveLength(1);
});

test('undo does not reach past an unsafe recovery, unless PD refused it', async () => {
  const lab = await newLab();
  for (const line of ['kill s2', 'kill s3', 'wait 30s', 'lag c1 200ms']) await lab.run(line);
  expect(await lab.run('unsafe remove-failed-stores s2,s3')).toMatchObject({ ok: true });
  await lab.run('skew s1 250ms');
  expect(await lab.run('unsafe remove-failed-stores s2,s3')).toMatchObject({ kind: 'pd-refused' });
  expect(await lab.run('undo')).toMatchObject({ text: expect.stringContaining('Undone: skew') });
  expect(await lab.run('undo')).toMatchObject({
    ok: false,
    kind: 'cannot-undo',
    reason: expect.stringContaining('`unsafe remove-failed-stores s2,s3` has no opposite'),
  });
});
