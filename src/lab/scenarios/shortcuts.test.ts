// Tests that the optimizations for short runs do not change behavior.

import { expect, test } from 'vitest';
import { deepFreeze } from '../../base/plain.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { planOf } from '../../sim/recording.ts';
import { startInMemory } from '../in-memory/in-memory.ts';

test.each(['now > 777', "leader('r1') != null", "seen('raft/voted') && now % 100 > 90"])(
  'a wait for %s stops at the first input after which it holds',
  async (condition) => {
    const waited = await startInMemory();
    expect(await waited.until(condition)).toMatchObject({ met: true });
    const stepped = await startInMemory();
    const holds = (): boolean => {
      const found = stepped.evaluate(condition);
      return found.ok && found.value === true;
    };
    while (!holds()) await stepped.step();
    expect(waited.export()).toBe(stepped.export());
  },
);

test('a run without a hash has the same records, and refuses to give a hash', async () => {
  const hashed = await startInMemory();
  const unhashed = await startInMemory({ isHashed: false });
  for (const lab of [hashed, unhashed]) await lab.run('wait 300ms');
  expect(unhashed.events()).toEqual(hashed.events());
  expect(() => unhashed.hash()).toThrow('the hash of this run');
});

test('neither the original nor a copy changes a checkpoint', async () => {
  const hosts = memoryHosts();
  const lab = await startInMemory({ hosts });
  await lab.run('wait 2s');
  const saved = deepFreeze(await lab.conductor.save());
  const disks = memoryHosts({ images: deepFreeze(hosts.images()) });
  const plan = { ...planOf(lab.conductor.recording()), hosts: disks };
  const copy = await Conductor.load(plan, saved, []);
  for (const conductor of [lab.conductor, copy]) {
    await conductor.give({ type: 'skew', node: 's1', offset: 5000, ppm: 0 });
    await conductor.give({ type: 'hold-kind', kind: null, from: 's2', to: null });
    await conductor.advance(3_000_000);
  }
  expect(copy.hash()).toBe(lab.hash());
});
