// Tests that the recording captures exactly what happened when a host dies during a command, whether the command goes to
// one node or several. (determinism.md#recorded-commands, #crashed-workers)

import { expect, test } from 'vitest';
import { readRecording, writeRecording } from './recording-format.ts';
import type { Command } from '../../sim/command.ts';
import { Conductor } from '../../sim/conductor.ts';
import { HostDied, type Hosts, type RunRequest } from '../../sim/host.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { newWorld } from '../../projections/state/world.ts';

const cluster = { stores: 3, clients: 1, settings: {} };

/** Wraps the hosts so that one node's host crashes on this type of request, instead of executing it. */
function crashingHosts(
  hosts: Hosts,
  dyingNode: string,
  at: RunRequest['type'],
  armed: () => boolean,
): Hosts {
  return {
    wipe: (node, generation) => hosts.wipe(node, generation),
    async start(boot, saved) {
      const host = await hosts.start(boot, saved);
      return {
        stop: () => host.stop(),
        run(request) {
          if (boot.node !== dyingNode || request.type !== at || !armed()) return host.run(request);
          throw new HostDied(boot.node, 'its worker ended', null);
        },
      };
    },
  };
}

const COMMANDS: readonly (readonly [Command, RunRequest['type']])[] = [
  [{ type: 'mutate', rule: 'mut:M10', on: true }, 'command'],
  [{ type: 'config-set', name: 'client.lease-reads', value: true }, 'command'],
  [
    {
      type: 'set-timer',
      region: 1,
      timers: [
        ['s1', 1_100_000],
        ['s2', 1_500_000],
        ['s3', 1_900_000],
      ],
    },
    'command',
  ],
  [{ type: 'skew', node: 's2', offset: 40_000, ppm: 0 }, 'skew'],
  [{ type: 'disk', node: 's2', fault: { type: 'slow', by: 10_000 } }, 'disk'],
  [{ type: 'pause', node: 's2' }, 'pause'],
];

test.each(COMMANDS)('a host that crashes during %j replays exactly', async (command, at) => {
  const memory = memoryHosts();
  let armed = false;
  const hosts = crashingHosts(memory, 's2', at, () => armed);
  const live = await Conductor.start({ seed: 5, cluster, hosts });
  await live.advance(4_000_000);
  armed = true;
  await live.give(command);
  armed = false;
  expect(live.nodes.get('s2')).toBe('down');
  await live.advance(live.now + 3_000_000);
  await live.give({ type: 'restart', node: 's2' });
  await live.give({
    type: 'request',
    client: 'c1',
    request: { type: 'put', key: 'a', value: '1' },
  });
  await live.advance(live.now + 4_000_000);
  const others = memoryHosts();
  // The same holds after a round trip through a file.
  const read = readRecording(writeRecording(live.recording()));
  if (!read.ok) expect.fail(read.reason);
  const again = await replay(read.recording, { hosts: others });
  expect(again.hash()).toBe(live.hash());
  expect(others.images()).toEqual(memory.images());
});

test('a command can be undone even if a host died while running it', async () => {
  const world = newWorld();
  let armed = false;
  const live = await Conductor.start({
    seed: 5,
    cluster,
    hosts: crashingHosts(memoryHosts(), 's2', 'command', () => armed),
    onRecords: (records) => {
      for (const record of records) foldRecord(world, record);
    },
  });
  await live.advance(1_000_000);
  armed = true;
  await live.give({ type: 'config-set', name: 'client.lease-reads', value: true });
  armed = false;
  const back = world.undo.flatMap((step) => step.back);
  expect(back).toContainEqual({ type: 'config-set', name: 'client.lease-reads', value: false });
});
