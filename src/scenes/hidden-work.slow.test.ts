// Tests that a lesson's `setup` lines leave no trace in what Loom tells, and do not change the run.

import { expect, test } from 'vitest';
import { narrate } from '../projections/explanations/narrator/narrate.ts';
import { storyOf } from '../projections/explanations/story/story.ts';
import { cardsOf } from '../projections/pictures/cluster/cards.ts';
import { clientCard } from '../projections/pictures/cluster/client-card.ts';
import { regionRemarks } from '../projections/pictures/cluster/remarks.ts';
import { stepsTable } from '../projections/pictures/steps/steps-table.ts';
import { mustBeDone, playScene, type PlayedScene } from './play-scene.ts';
import { SCENE_FILE } from './scene-reader.ts';
import { readData } from './file-format.ts';

async function play(field: 'setup' | 'do', lines: readonly string[]): Promise<PlayedScene> {
  const read = readData(SCENE_FILE, {
    format: 'loom/2',
    id: 'mine',
    title: 'Mine',
    seed: 1,
    api: 'txn',
    cluster: { stores: 3 },
    setup: ['put ann 100', 'put bob 70', 'put joe 30'],
    script: [
      { id: 'read', do: ['get joe'], say: 'One.' },
      { id: 'work', [field]: lines, say: 'Two.' },
    ],
  });
  if (!read.ok) throw new Error(read.problem.message);
  const played = await playScene(read.scene);
  played.steps.forEach(mustBeDone);
  return played;
}

function told({ lab: { world, conductor } }: PlayedScene) {
  return {
    headline: narrate(world, conductor.now).what,
    story: storyOf(world).map(({ text }) => text),
    card: clientCard(world, 'c1', conductor.now).doing,
    isNew: [...regionRemarks(world, conductor.now).values()].some(({ kind }) => kind === 'new'),
    rows: stepsTable(world, conductor.now).rows.length,
  };
}

test('a key that hidden work deleted has no tile while the followers catch up', async () => {
  const { world, conductor } = (await play('setup', ['delete ann'])).lab;
  const { cards } = cardsOf(world, conductor.now, {
    capacityOf: () => ({ tiles: 9, cells: 0 }),
    chosen: [],
    inUse: [],
    detail: 'usual',
  });
  expect(cards[0]?.parts[0]?.tiles.map(({ key }) => key)).toEqual(['bob', 'joe']);
});

test.for([
  ['put zed 1'],
  ['delete ann'],
  ['move 30 ann bob'],
  ['try move 30 ann bob'],
  ['begin', 'scan a z', 'put zed 1', 'commit'],
  ['try step write ann 7', 'try step commit'],
  ['try cut'],
  ['split b'],
  ['try split'],
  ['kill leader'],
  ['kill s2', 'restart s2'],
  ['isolate s1', 'heal'],
  ['join s4'],
  ['transfer-leader r1 s2'],
])('hidden `%s` leaves no trace, and gives the same journal', async (lines) => {
  const hidden = await play('setup', lines);
  expect(told(hidden)).toEqual(told(await play('setup', [])));
  expect(hidden.hash).toBe((await play('do', lines)).hash);
});
