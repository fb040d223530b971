// Helpers for determinism tests. They replay a recording in random time slices, or with saves and restores along the way,
// and return the journal's hash.

import { below, between, newRng } from '../../../base/rng.ts';
import { Conductor } from '../../../sim/conductor.ts';
import { justAfter } from '../../../sim/input-key.ts';
import { memoryHosts, type MemoryHostsOptions } from '../../../sim/memory-hosts.ts';
import type { Recording, TimedCommand } from '../../../sim/recording.ts';

/** Advances to a command's position without running anything after it. */
async function goTo(
  conductor: Conductor,
  place: Pick<TimedCommand, 'at' | 'after'>,
): Promise<void> {
  if (place.after !== null) await conductor.advanceBefore(justAfter(place.after));
  conductor.moveTo(place.at);
}

/** Replays the recording, advancing by single steps and random time slices between commands, and returns the journal's hash. */
export async function inCuts(
  recording: Recording,
  seed: number,
  options: MemoryHostsOptions = {},
): Promise<string> {
  const { cluster } = recording;
  const hosts = memoryHosts(options);
  const conductor = await Conductor.start({ seed: recording.seed, cluster, hosts });
  const rng = newRng(seed, 'cuts');
  for (const timed of recording.commands) {
    for (;;) {
      const next = conductor.nextAt();
      // Stop short of the command's time, because an event at that same instant may be ordered before or after the
      // command.
      if (next === null || next >= timed.at) break;
      if (below(rng, 2) === 0) await conductor.step();
      else await conductor.advance(Math.min(timed.at - 1, conductor.now + between(rng, 1, 40_000)));
    }
    await goTo(conductor, timed);
    await conductor.give(timed.command);
  }
  if (recording.end !== null) await goTo(conductor, recording.end);
  return conductor.hash();
}

/** Serializes the simulation to JSON and continues from a fresh copy, both at random events and at intervals of `every`. */
export async function withSaves(
  recording: Recording,
  seed: number,
  { every = Infinity, ...options }: MemoryHostsOptions & { readonly every?: number } = {},
): Promise<string> {
  const { cluster } = recording;
  const rng = newRng(seed, 'saves');
  let hosts = memoryHosts(options);
  let conductor = await Conductor.start({ seed: recording.seed, cluster, hosts });
  const reload = async (): Promise<void> => {
    const saved = JSON.parse(JSON.stringify(await conductor.save()));
    hosts = memoryHosts({ ...options, images: JSON.parse(JSON.stringify(hosts.images())) });
    const { commands } = conductor.recording();
    conductor = await Conductor.load({ seed: recording.seed, cluster, hosts }, saved, commands);
  };
  const advanceWithSaves = async (end: number): Promise<void> => {
    for (; conductor.now + every < end; await reload())
      await conductor.advance(conductor.now + every);
  };
  for (const timed of recording.commands) {
    await advanceWithSaves(timed.at);
    while (below(rng, 3) > 0 && (conductor.nextAt() ?? timed.at) < timed.at) {
      await conductor.step();
      if (below(rng, 4) === 0) await reload();
    }
    await goTo(conductor, timed);
    await reload();
    await conductor.give(timed.command);
  }
  await advanceWithSaves(recording.end?.at ?? 0);
  if (recording.end !== null) await goTo(conductor, recording.end);
  return conductor.hash();
}
