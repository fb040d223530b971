// Tests how a node's timers are set, replaced, canceled and ordered.

import { expect, test } from 'vitest';
import type { TimerRequest } from '../tikv/node/node.ts';
import { Conductor } from './conductor.ts';
import { memoryHosts } from './memory-hosts.ts';

/**
 * Runs a fake store that sets the timers in `script`, keyed by `boot` or by a fired timer's `name@instant`. Returns the
 * timers that fired, in that form.
 */
async function fired(script: Readonly<Record<string, readonly TimerRequest[]>>): Promise<string[]> {
  const seen: string[] = [];
  const hosts = memoryHosts({
    create: ({ id }) => ({
      id,
      save: () => null,
      step(input) {
        const what = input.type === 'timer' ? `${input.name}@${input.now}` : input.type;
        if (input.type === 'timer') seen.push(what);
        const timers = id === 's1' ? (script[what] ?? []) : [];
        return { events: [], messages: [], writes: [], timers };
      },
    }),
  });
  const cluster = { stores: 1, clients: 0, settings: {} };
  await (await Conductor.start({ seed: 1, cluster, hosts })).advance(1000);
  return seen;
}

const set = (name: string, at: number | null): TimerRequest => ({ name, at });

test('a timer fires once, unless it sets itself again; the last setting counts', async () => {
  const script = {
    boot: [set('a', 10)],
    'a@10': [set('a', 20)],
    'a@20': [set('a', 30), set('a', 40)],
  };
  expect(await fired(script)).toEqual(['a@10', 'a@20', 'a@40']);
});

test('a timer that cancels itself does not affect the next one', async () => {
  const script = { boot: [set('a', 10), set('b', 10), set('c', 20)], 'a@10': [set('a', null)] };
  expect(await fired(script)).toEqual(['a@10', 'b@10', 'c@20']);
});

test('timers of one instant fire in the order in which they were last set', async () => {
  const script = {
    boot: [set('a', 10), set('b', 30), set('c', 30), set('d', 10)],
    'a@10': [set('a', 30), set('b', 30), set('d', null)],
  };
  expect(await fired(script)).toEqual(['a@10', 'c@30', 'a@30', 'b@30']);
});
