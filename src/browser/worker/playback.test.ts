// Tests that playing a recording back, in steps or in stretches of time, reproduces its journal.

import { expect, test, vi } from 'vitest';
import { below, between, newRng, pick } from '../../base/rng.ts';
import type { Command } from '../../sim/command.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { rebase } from '../../sim/rebase.ts';
import { createToyNode } from '../../testing/harness/fakes/toy-node.ts';
import { Playback } from './playback.ts';

const cluster = { stores: 3, clients: 1, settings: {} };
const start = (seed: number) =>
  Conductor.start({ seed, cluster, hosts: memoryHosts({ create: createToyNode }) });

async function recorded(seed: number): Promise<Conductor> {
  const conductor = await start(seed);
  const rng = newRng(seed, 'commands');
  for (let i = 0; i < 30; i++) {
    if (below(rng, 2) === 0) await conductor.step();
    else await conductor.advance(conductor.now + between(rng, 0, 40_000));
    const types = ['kill', 'restart', 'pause', 'resume'] as const;
    const command: Command = { type: pick(rng, types), node: pick(rng, ['s1', 's2', 's3']) };
    await conductor.give(command);
  }
  return conductor;
}

const SEEDS = [1, 2, 3, 4, 5];

test.each(SEEDS)(
  'seed %i: playing a recording in random increments produces the same journal',
  async (seed) => {
    const original = await recorded(seed);
    const conductor = await start(seed);
    const playback = new Playback(conductor, original.recording());
    const rng = newRng(seed, 'stretches');
    let ended = false;
    while (!ended)
      ended =
        below(rng, 3) === 0
          ? await playback.step()
          : await playback.advance(conductor.now + between(rng, 0, 30_000));
    expect(conductor.hash()).toBe(original.hash());
    expect(conductor.recording()).toEqual(original.recording());
  },
);

test('time stops at the end', async () => {
  const original = await recorded(7);
  const conductor = await start(7);
  const playback = new Playback(conductor, original.recording());
  expect(await playback.advance(original.now + 10_000_000)).toBe(true);
  expect(conductor.now).toBe(original.now);
  expect(await playback.step()).toBe(true);
  expect(conductor.hash()).toBe(original.hash());
});

test('step by step, each step is one input or one command', async () => {
  const original = await recorded(3);
  const conductor = await start(3);
  const playback = new Playback(conductor, original.recording());
  while (!(await playback.step()));
  expect(conductor.hash()).toBe(original.hash());
});

test('an edited recording plays by timestamps, and produces the same journal as a rebase', async () => {
  const original = (await recorded(3)).recording();
  const edited = { ...original, commands: original.commands.slice(1) };
  const rebased = await rebase(edited, null, { hosts: memoryHosts({ create: createToyNode }) });
  expect(rebased.fits).toBe(false);
  for (const play of ['step', 'advance'] as const) {
    const conductor = await start(3);
    const onEnd = vi.fn(() => Promise.resolve());
    const playback = new Playback(conductor, edited, onEnd);
    while (!(await (play === 'step' ? playback.step() : playback.advance(conductor.now + 20_000))));
    expect(onEnd.mock.calls).toEqual([
      [{ hash: rebased.hash, dropped: rebased.dropped, fits: false }],
    ]);
    expect(await playback.step()).toBe(true);
  }
});
