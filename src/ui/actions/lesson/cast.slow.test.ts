// Whoever takes part in a step of a lesson, or may take part in a challenge, has to be in that scene's picture.

import { expect, test } from 'vitest';
import { bytesOf } from '../../../base/bytes.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import { CHALLENGES, SCENES } from '../../../lessons/catalogue.ts';
import { comesBefore } from '../../../lessons/road.ts';
import { hasManyRegions } from '../../../projections/cluster/questions.ts';
import { overviewOf } from '../../../projections/picture/overview.ts';
import type { World } from '../../../projections/state/world.ts';
import { playScene } from '../../../scenes/play-scene.ts';
import { readScene } from '../../../scenes/scene-reader.ts';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { bankModel } from '../../state/cluster/bank-model.ts';
import { hasCuts, nodesOf } from '../../state/cluster/readings.ts';
import { sceneCardsModel } from '../../views/cards/card-model.ts';
import { regionModel } from '../../views/cards/region-model.ts';
import { ringModel } from '../../views/ring/ring-model.ts';
import { mainText } from '../../../language/authored.ts';

function actorsOf(world: World): string[] {
  const { clients, pd } = overviewOf(world, world.at, null);
  return [...clients, pd!].map(({ node }) => node);
}

/** The nodes in the picture that a scene gets. The bank and the whole cluster show every store. */
function drawnIn(world: World, { id, picture, cluster }: Scene): string[] {
  const nodes = (cards: readonly { node: string }[]) => cards.map(({ node }) => node);
  const stores = nodesOf(world, 'store').map((store) => store.id);
  if (picture === 'cards') {
    const { cards, clients = [], pd = null } = sceneCardsModel(world, world.at, 1);
    return nodes([...cards, ...clients, ...(pd === null ? [] : [pd])]);
  }
  if (picture === 'bank') {
    const { tellers } = bankModel(world, world.at, cluster.accounts.map(bytesOf), false);
    return [...stores, ...tellers.map(({ client }) => client)];
  }
  if (hasManyRegions(world)) return [...stores, ...actorsOf(world)];
  const cast = comesBefore(id, 'pd') ? 'no-pd' : 'all';
  const ring = regionModel(world, world.at, 1, { isDense: true, isScene: true, cast });
  return nodes([...ring.cards, ...(ring.clients ?? []), ...(ring.pd ? [ring.pd] : [])]);
}

const scenes = [...new Set([...SCENES, ...CHALLENGES])].map((source) => {
  const read = readScene(source);
  if (!read.ok) throw new Error(read.problem.message);
  return read.scene;
});

// The other pictures draw every node. Playing their scenes here would only cost time.
test.each(
  scenes
    .filter(({ picture }) => picture === 'cards' || picture === 'bank')
    .map((scene) => [scene.id, scene] as const),
)('%s shows whoever takes part, and what a question says is so', async (_, scene) => {
  const acting = new Set<string>();
  const { lab, run } = await playScene(scene, {
    steps: 0,
    onRecord: (_lab, { event }) => {
      if (event.type !== 'command/given') return;
      for (const [node] of JSON.stringify(event.command).matchAll(/(?<=")[sc]\d+(?=")/g))
        acting.add(node);
    },
  });
  for (const { id, ask } of scene.script) {
    if (/\bis cut\b/.test(mainText(ask?.question ?? ''))) expect(hasCuts(lab.world), id).toBe(true);
    acting.clear();
    expect((await run.next()).ok).toBe(true);
    expect(drawnIn(lab.world, scene), id).toEqual(expect.arrayContaining([...acting]));
  }
  if (scene.challenge !== null)
    expect(drawnIn(lab.world, scene)).toEqual(
      expect.arrayContaining(Object.keys(lab.world.clients)),
    );
});

test('both depths of the cluster have room for the clients of every scene', async () => {
  const clients = Math.max(
    ...scenes.filter(({ picture }) => picture === null).map(({ cluster }) => cluster.clients),
  );
  const lab = await labOf(1, { clients });
  const all = [...Object.keys(lab.world.clients), 'pd1'];
  for (const scene of scenes.filter(({ picture }) => picture === null)) {
    const drawn = drawnIn(lab.world, scene);
    expect(drawn).toEqual(expect.arrayContaining(Object.keys(lab.world.clients)));
    // The road's first stops leave PD out, so their words must not point at it.
    const isPointedAt = scene.script.some(({ highlight }) => highlight.includes('pd'));
    expect(drawn.includes('pd1'), scene.id).toBe(isPointedAt || !comesBefore(scene.id, 'pd'));
  }
  expect(actorsOf(lab.world)).toEqual(all);
});

test('every picture marks a client that is cut off', async () => {
  const lab = await labOf(3);
  await runAll(lab, [
    'begin',
    'put ann 1',
    'put bob 1',
    'commit',
    'wait 4s',
    'isolate c1',
    'cut s2 c2',
  ]);
  const { world } = lab;
  const expected = ['cut off', 'no link to S2'];
  expect(ringModel(world, 1).clients.map(({ cut }) => cut)).toEqual(expected);
  const bank = bankModel(world, world.at, ['ann', 'bob'], false);
  expect(bank.tellers.map(({ fault }) => fault)).toEqual(expected);
  const { faults } = overviewOf(world, world.at, null);
  const cutNodes = faults
    .filter(({ tone }) => tone === 'fault')
    .flatMap(({ from, to }) => [from, to]);
  expect(cutNodes).toEqual(expect.arrayContaining(['c1', 'c2']));
  const { links } = sceneCardsModel(world, world.at, 1);
  expect(links.filter(({ a, cutThere }) => a === 'c1' && cutThere)).toHaveLength(1);
});
