// Tests the `undo` command, which reverts the latest fault by issuing its opposite.

import { expect, test } from 'vitest';
import { equalPlain } from '../../base/plain.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';
import { printCommand } from './print-command.ts';
import { startInMemory } from '../in-memory/in-memory.ts';

async function newLab(): Promise<ClusterLab> {
  const lab = await startInMemory({ seed: 7 });
  await lab.run('wait 3s');
  return lab;
}

/** Returns the parts of the cluster's state that faults can change. */
function faultState({ world }: ClusterLab): unknown {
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
  const before = faultState(lab);
  expect(await lab.run(line)).toMatchObject({ ok: true });
  expect(equalPlain(faultState(lab), before)).toBe(false);
  expect(await lab.run('undo')).toMatchObject({ ok: true, kind: 'text' });
  expect(faultState(lab)).toEqual(before);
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

test('faults are undone newest first, skipping those that were already repaired', async () => {
  const lab = await newLab();
  for (const line of ['kill s1', 'cut s2 s3', 'pause s3', 'mend s2 s3']) await lab.run(line);
  await lab.run('undo');
  expect(lab.world.nodes['s3']?.status).toBe('up');
  await lab.run('undo');
  expect(lab.world.nodes['s1']?.status).toBe('up');
  expect(await lab.run('undo')).toMatchObject({ ok: false });
});

test('undoing `heal` cuts each healed link again', async () => {
  const lab = await newLab();
  for (const line of ['cut s1 s2', 'cut s2 s3', 'heal', 'undo']) await lab.run(line);
  const cut = Object.values(lab.world.links).filter((link) => link.cut);
  expect(cut.map(({ from, to }) => `${from}>${to}`)).toEqual(['s1>s2', 's2>s3']);
});

test('a command that cannot be undone gives a reason, and nothing changes', async () => {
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

test.each([
  ['kill c1 at before-locks; kill c1 at before-answer', 'kill c1 at before-locks'],
  ['disk s2 slow 200ms; disk s2 stuck', 'disk s2 slow 200ms'],
  ['skew s3 250ms drift 7; skew s3 1s', 'skew s3 250ms drift 7'],
  ['store label c1 zone=a; store label c1 zone=b', 'store label c1 zone=a'],
  ['cut s1 s2; partition s1|s2,s3 --oneway', 'mend s1 s3'],
  ['cut s1 s2; cut s2 s3; cut s3 s1; heal s2', 'cut s1 s2; cut s2 s3'],
  [
    'link s1 s2 9ms jitter 1ms loss 2% duplicate 3% reorder 4%; link s1 s2 1s',
    'link s1 s2 9ms jitter 1ms loss 2% duplicate 3% reorder 4%',
  ],
  ['rule vote {true}; rule vote {false}', 'rule vote {true}'],
  ['load traffic 10/s', 'load stop'],
  ['load traffic 10/s; load traffic 20/s', 'load traffic 10/s'],
  ['pause s2; put ann 1; reseed 4; join s4', 'resume s2'],
])('after %s, undo gives %s', async (lines, back) => {
  const lab = await startInMemory();
  const before = lines.split('; ');
  await runAll(lab, ['wait 200ms', ...before, 'undo']);
  const given = lab.conductor.recording().commands.slice(before.length);
  expect(given.map(({ command }) => printCommand(command)).join('; ')).toBe(back);
});
