// Tests each fault's description, and that the console commands offered to repair it undo it completely.

import { expect, test } from 'vitest';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { Command } from '../../../sim/command.ts';
import type { Conductor } from '../../../sim/conductor.ts';
import { activeFaults, repairAll } from './active-faults.ts';
import type { World } from '../../state/world.ts';
import { faultWords } from './fault-words.ts';
import { startInMemory } from '../../../lab/in-memory/in-memory.ts';

async function cluster(): Promise<{ world: World; conductor: Conductor }> {
  const { world, conductor } = await startInMemory({ seed: 7 });
  await conductor.advance(2_000_000);
  return { world, conductor };
}

const usual = { jitter: 10_000, duplicatePerMillion: 0, reorderPerMillion: 0 };

/** Each fault, a pattern that its description must match, and the console commands that repair it. */
const FAULTS: readonly (readonly [Command, RegExp, readonly string[]])[] = [
  [{ type: 'kill', node: 's2' }, /S2.*down/, ['restart s2']],
  [{ type: 'destroy', node: 's2' }, /S2.*disk/, []],
  [{ type: 'pause', node: 's3' }, /S3.*paused/, ['resume s3']],
  [{ type: 'isolate', node: 's1' }, /S1.*cut off/, ['heal s1']],
  [{ type: 'cut', from: 's1', to: 's3' }, /S1 to S3.*cut/, ['mend s1 s3']],
  [
    { type: 'partition', groups: [['s1'], ['s3']], oneWay: false },
    /S1–S3.*cut/,
    ['mend s1 s3', 'mend s3 s1'],
  ],
  [
    { type: 'loss', a: 's1', b: 's2', perMillion: 200_000 },
    /S1–S2 20%(?!.*ms)/,
    ['link s1 s2 30ms jitter 10ms', 'link s2 s1 30ms jitter 10ms'],
  ],
  [
    { type: 'link', from: 's3', to: 's2', latency: 400_000, lossPerMillion: 0, ...usual },
    /S3 to S2 400\sms ± 10\sms$/,
    ['link s3 s2 30ms jitter 10ms'],
  ],
  [
    { type: 'disk', node: 's1', fault: { type: 'slow', by: 200_000 } },
    /disk of S1.*200\sms/,
    ['disk s1 ok'],
  ],
  [{ type: 'disk', node: 's1', fault: { type: 'stuck' } }, /disk of S1.*stuck/, ['disk s1 ok']],
  [
    { type: 'skew', node: 's2', offset: -250_000, ppm: 0 },
    /clock of S2.*250\sms behind/,
    ['skew s2 0ms'],
  ],
  [
    { type: 'hold-kind', kind: 'MsgHeartbeat', from: null, to: null },
    /hold.*MsgHeartbeat/,
    ['release MsgHeartbeat'],
  ],
  [
    { type: 'hold-kind', kind: null, from: 's1', to: null },
    /hold.*every message from S1/,
    ['release all from s1'],
  ],
];

test.each(FAULTS)(
  '$type is described, and its repair undoes it completely',
  async (command, words, lines) => {
    const { world, conductor } = await cluster();
    expect(activeFaults(world)).toEqual([]);
    await conductor.give(command);
    const [active, ...more] = activeFaults(world);
    expect(more).toEqual([]);
    expect(active && faultWords(world, active.fault).words).toMatch(words);
    expect(active?.mend.map(printCommand)).toEqual(lines);
    for (const mend of active?.mend ?? [])
      expect(await conductor.give(mend)).toMatchObject({ ok: true });
    if (lines.length > 0) expect(activeFaults(world)).toEqual([]);
  },
);

test('one list of commands repairs all faults at once', async () => {
  const { world, conductor } = await cluster();
  for (const [command] of FAULTS)
    if (command.type !== 'destroy' && command.type !== 'kill') await conductor.give(command);
  await conductor.give({ type: 'kill', node: 's2' });
  await conductor.advance(3_000_000);
  const lines = repairAll(world).map(printCommand);
  expect(lines.slice(0, 1)).toEqual(['heal']);
  expect(lines.slice(-2).toSorted()).toEqual(['restart s2', 'resume s3']);
  for (const command of repairAll(world))
    expect(await conductor.give(command), printCommand(command)).toMatchObject({ ok: true });
  expect(activeFaults(world)).toEqual([]);
});
