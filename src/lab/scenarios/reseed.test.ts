// Tests the `reseed` command, which replaces a running cluster's random number streams.

import { expect, test } from 'vitest';
import type { Plain } from '../../base/plain.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { rebase } from '../../sim/rebase.ts';
import { planOf } from '../../sim/recording.ts';
import { startInMemory, type InMemory } from '../in-memory/in-memory.ts';
import type { ClusterLab } from '../lab.ts';

async function labAfter(lines: string, options: InMemory = {}): Promise<ClusterLab> {
  const lab = await startInMemory(options);
  for (const line of lines.split('; ')) expect(await lab.run(line)).toMatchObject({ ok: true });
  return lab;
}

/** Finds every random number stream in a checkpoint. Checkpoints hold all state, so this also covers streams added later. */
function streamsIn(state: Plain): string[] {
  if (state === null || typeof state !== 'object') return [];
  if (Object.keys(state).join('') === 'abcd') return [JSON.stringify(state)];
  return Object.values(state).flatMap(streamsIn);
}

test.each([1, 3])('reseed replaces every stream of a cluster with %i PD members', async (pds) => {
  const busy = 'wait 4s; load uniform; wait 300ms; pause s2; kill s3';
  const streamsAfter = async (lines: string): Promise<string[]> => {
    const lab = await labAfter(`${busy}; ${lines}`, { cluster: { pds } });
    return streamsIn(await lab.conductor.save());
  };
  // S3 and S4 create their random streams and links only after `reseed`, and must use the new seed too.
  const first = await streamsAfter('reseed 8; restart s3; join s4');
  const second = await streamsAfter('reseed 9; restart s3; join s4');
  expect(first.length).toBeGreaterThan(25);
  expect(first.filter((stream) => second.includes(stream))).toEqual([]);
});

test('different seeds lead to different futures, and each replays to its hash', async () => {
  const moments = new Set<number>();
  for (const seed of [5, 6, 7]) {
    const lab = await labAfter(`wait 500ms; reseed ${seed}; wait until {leader('r1')}`);
    moments.add(lab.now());
    expect(await rebase(lab.conductor.recording())).toMatchObject({ fits: true, hash: lab.hash() });
  }
  expect(moments.size).toBe(3);
});

test('a checkpoint keeps the new seed, and can be reseeded again', async () => {
  const hosts = memoryHosts();
  const { conductor } = await labAfter('wait 100ms; kill s3; reseed 5', { hosts });
  const plan = { ...planOf(conductor.recording()), hosts: memoryHosts({ images: hosts.images() }) };
  const loaded = await Conductor.load(plan, await conductor.save(), conductor.commands);
  for (const each of [conductor, loaded]) {
    await each.give({ type: 'restart', node: 's3' });
    await each.advance(1_000_000);
    await each.give({ type: 'reseed', seed: 6 });
    await each.advance(3_000_000);
  }
  expect(loaded.hash()).toBe(conductor.hash());
});

test('what-if leaves the command out', async () => {
  const lab = await labAfter('wait 500ms; reseed 5; wait 2s');
  expect(await lab.run('what-if without 1')).toMatchObject({
    text: expect.stringContaining('reseed 5'),
  });
});

test.each(['reseed', 'reseed -1', 'reseed 1.5', 'reseed 4294967296'])(
  '`%s` is refused',
  async (line) => {
    const lab = await startInMemory();
    expect(await lab.run(line)).toMatchObject({
      ok: false,
      reason: expect.stringContaining(' seed'),
    });
  },
);
