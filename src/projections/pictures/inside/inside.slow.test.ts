// Tests that the rows that “Look inside” shows as on disk are exactly those that survive a power cut, at random moments
// in randomized fault runs. For more runs: `LOOM_INSIDE_STORMS=100 npm run unit -- inside/inside.slow`.

// @ci
import { expect, test } from 'vitest';
import { hexOf } from '../../../base/bytes.ts';
import { between, newRng } from '../../../base/rng.ts';
import { insideOf } from './inside.ts';
import { replicaDisk } from './replica-disk.ts';
import { newWorld } from '../../state/world.ts';
import { DiskInspector } from '../../../sim/disk-inspector.ts';
import { memoryHosts } from '../../../sim/memory-hosts.ts';
import { replayTo } from '../../../sim/replay.ts';
import { bytesOn } from '../../../tikv/disk.ts';
import { regionStatesOn } from '../../../tikv/raftstore/engines.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';
import { runStorm } from '../../../storm/profiles/kinds.ts';
import { PROFILES } from '../../../storm/profiles/profiles.ts';
import { runSwarmOnce } from '../../../storm/mixed/mixed-storm.ts';

const STORMS = Number(process.env['LOOM_INSIDE_STORMS'] ?? 4);
const MOMENTS = 3;

let unsynced = 0;

test.each(Array.from({ length: STORMS }, (_, i) => i + 1))('storm %d', async (seed) => {
  const profile = PROFILES[(seed - Math.floor(seed / 4)) % PROFILES.length]!;
  const { recording, counts } = await (seed % 4 === 0
    ? runSwarmOnce(seed, [])
    : runStorm({ seed, stores: 3, clients: 3, profile, seconds: 8 }));
  const rng = newRng(seed, 'inside');
  // Reuse one inspector while jumping back and forth in time, as happens when the user drags the playhead.
  const inspector = new DiskInspector();
  for (let moment = 0; moment < MOMENTS; moment++) {
    const { at } = recording.commands[between(rng, 0, recording.commands.length - 1)]!;
    const cut = { at: Math.min(counts.time, at + between(rng, 0, 600_000)), records: null };
    const hosts = memoryHosts();
    const conductor = await replayTo(recording, cut, { hosts });
    const stores = [...conductor.nodes.keys()].filter((node) => node.startsWith('s'));
    for (const node of stores) await conductor.give({ type: 'kill', node });
    await conductor.advance(cut.at + 1_000_000);
    const images = new Map(hosts.images());
    for (const store of stores) {
      const left = images.get(store) ?? {};
      const disk = await inspector.inspect(recording, cut, store);
      expect(disk.durable).toEqual(left);
      for (const { region } of regionStatesOn(disk.written)) {
        const replica = replicaDisk(disk, { store, region: region.id });
        unsynced += replica.unsynced.rows;
        if (replica.described === null) continue;
        for (const { cf, rows, unlisted } of insideOf(newWorld(), replica).families) {
          const drawn = rows
            .filter((row) => row.durability !== 'unsynced')
            .map((row) => row.stored);
          const kept = bytesOn(left, `cf_${cf}`).filter(([key]) => regionHolds(region, key));
          const expected = kept.map((row) => row.map(hexOf));
          expect(drawn).toEqual(unlisted === 0 ? expected : expected.slice(0, drawn.length));
        }
      }
    }
  }
});

test('some of those moments had rows that were not synced', () => {
  expect(unsynced).toBeGreaterThan(0);
});
