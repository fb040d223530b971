// What the views say about a leader that is out, and about a Region that is merging, on the real engine.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { leaderOf } from '../../projections/cluster/questions.ts';
import { mapRegions } from '../../projections/cluster/region-map.ts';
import { mergePhases } from '../../projections/pd/merge-words.ts';
import { leadWords } from '../../projections/status/lead-words.ts';
import { labOf, runAll } from '../../testing/harness/lab-of.ts';
import { bankRegions } from './bank/bank-cells.ts';
import { cellModel, sightOf } from './weave/cell-model.ts';
import { weaveShape } from './weave/weave-shape.ts';

test.each([
  ['pause', 'is paused', 'is paused', 'paused'],
  ['kill', 'no leader', 'is down', 'down'],
])('after %s, no view says that the leader leads', async (verb, inKeys, inCell, inBank) => {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ['wait 3s']);
  const leader = leaderOf(lab.world, 1)?.store ?? '';
  const name = leader.toUpperCase();
  const follower = leader === 's1' ? 's2' : 's1';
  expect(leadWords(lab.world, 1)).toBe(`${name} leads`);
  const heads = weaveShape(lab.world, lab.world.at).stores.map(({ leads }) => leads);
  expect(heads.toSorted()).toEqual(['1 leader', 'no leaders', 'no leaders']);

  await runAll(lab, [`${verb} ${leader}`]);
  const { world } = lab;
  expect(leadWords(world, 1)).toContain(inKeys);
  const notes = mapRegions(world).map(
    (region) => cellModel(world, sightOf(world, region), follower, 0)?.note,
  );
  expect(notes).toEqual([`${name} ${inCell}`]);
  expect(bankRegions(world, ['ann']).stores.find(({ store }) => store === leader)?.does).toBe(
    inBank,
  );
});

test('the phase Freeze of a merge lasts exactly as long as its source is frozen', async () => {
  const lab = await labOf(7, { clients: 1 });
  await runAll(lab, ['wait 3s', 'split m', 'wait 2s', 'merge r1001 r1', 'wait 2s']);
  const mark = must(lab.world.timeline.merges.at(-1), 'a merge');
  expect(mergePhases(lab.world, mark)).toMatchObject([
    { name: 'Line up', to: mark.frozenAt },
    { name: 'Freeze', from: mark.frozenAt, to: mark.mergedAt },
    { name: 'Take over', from: mark.mergedAt },
  ]);
});
