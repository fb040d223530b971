// Tests the summary line of each key view, at each step of its lessons.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { clientMap } from '../../../lessons/scenes/client-map.ts';
import { oneMap } from '../../../lessons/scenes/one-map.ts';
import type { FigureVerdict } from '../../../projections/pictures/figures/kit/figure.ts';
import { orderedMap } from '../../../projections/topics/pd/ordered-map.ts';
import type { World } from '../../../projections/state/world.ts';
import { playScene } from '../../../scenes/play-scene.ts';
import type { SceneSource } from '../../../scenes/scene-format.ts';
import { clientMapOf } from './client-map-model.ts';
import { mapVerdict, clientMapVerdict } from './key-verdicts.ts';
import { layOutMap, newestScan, walkOf } from './map-model.ts';
import { sceneOf } from '../../../testing/harness/drivers/figure-runs.ts';

const textOf = ({ parts }: FigureVerdict): string => parts.map(({ text }) => text).join('');

/** Returns the summary line after each step of a lesson, by step id. */
async function verdictsOf(source: SceneSource, verdict: (world: World) => FigureVerdict) {
  const scene = sceneOf(source);
  const summaries: Record<string, string> = {};
  let world: World | null = null;
  await playScene(scene, {
    onRecord: (lab) => void (world = lab.world),
    onStep: (step) => {
      if (step.ok) summaries[step.id] = textOf(verdict(must(world, 'a world')));
    },
  });
  return summaries;
}

function scanVerdict(world: World): FigureVerdict {
  const map = orderedMap(world);
  const scan = newestScan(world);
  const layout = layOutMap(map, scan, { pitch: 30, pad: 2, gap: 4, minHeight: 60 });
  return mapVerdict(map, scan && walkOf(layout, scan));
}

test('the map counts the Regions and the stores that a scan asks', async () => {
  expect(await verdictsOf(oneMap, scanVerdict)).toMatchObject({
    writes: 'The map holds 11 keys.',
    border: 'The map holds 12 keys, in 3 Regions.',
    // The lesson itself checks these two stores against the journal.
    stores: 'To read 4 keys, this scan asks 2 Regions on 2 stores: S2 and S1.',
  });
});

test('a client’s map fills, goes out of date, and is repaired', async () => {
  const summaries = await verdictsOf(clientMap, (world) =>
    clientMapVerdict(clientMapOf(world, 'c1')),
  );
  expect(summaries).toMatchObject({
    empty: 'c1 knows no Region yet.',
    lookup: 'c1 knows 1 of 2 Regions, and its map is right.',
    split: 'c1’s map is wrong about 1 Region.',
    retried: 'c1 knows 2 of 3 Regions, and its map is right.',
  });
});
