// @ci
// Tests the tour and the one-click `try` actions, including how they convert the raw sample keys to transactional keys.
import { expect, test, vi } from 'vitest';
import { MEANINGS } from '../dialects/meanings.ts';
import { storyOf } from '../../projections/explanations/story/story.ts';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import { cardsOf } from '../../projections/pictures/cluster/cards.ts';
import { packRecords, unpackRecords } from '../../sim/packed-records.ts';
import { labOf, labOfRecording, runAll } from '../../testing/harness/drivers/lab-of.ts';
import {
  drawnKeys,
  firstVisit,
  pressNext,
  tourNow,
  undoNewest,
} from '../../testing/harness/drivers/new-user.ts';
import type { ClusterLab } from '../lab.ts';

const earlyVisit = (seed: number) => firstVisit(seed, undefined, MEANINGS.early);

/** Runs a read, and returns its value or its space-separated keys and values. */
async function query(lab: ClusterLab, line: string) {
  await runAll(lab, [line, 'wait 5s']);
  const outcome = lab.world.clients['c1']?.ended.at(-1)?.outcome;
  const result = outcome?.status === 'ok' ? outcome.result : null;
  return (
    result &&
    ('pairs' in result ? result.pairs.flat().join(' ') : 'value' in result && result.value)
  );
}

test('the five-click tour ends with a transfer that survives a kill', async () => {
  const lab = await firstVisit(4);
  const pressed = [];
  for (
    let { step } = tourNow(lab);
    step.type !== 'end' && lab.now() < 30_000;
    { step } = tourNow(lab)
  ) {
    if ((await pressNext(lab))?.ok && 'label' in step) pressed.push(step.label);
    await lab.pass(10_000);
  }
  expect(pressed).toEqual([
    'Kill the leader',
    'Write zoe = 310',
    'Split the data',
    'Move 30 from ann to zoe',
    'Kill zoe’s leader',
  ]);
  expect(await query(lab, 'read ann bob joe zoe')).toBe('ann 70 bob 70 joe 30 zoe 340');
});

test('the raw key ann is 100 until an action converts the sample keys, and again after Undo', async () => {
  const lab = await earlyVisit(1);
  expect(await undoNewest(lab)).toMatchObject({ kind: 'nothing-to-undo' });
  await pressNext(lab);
  expect(await query(lab, 'get ann')).toBe('100');
  const { length } = lab.conductor.commands;
  await runAll(lab, ['try conflict', 'wait 5s']);
  expect(drawnKeys(lab)).toEqual(['ann', 'bob', 'joe']);
  expect(storyOf(lab.world).flatMap(({ text }) => (/Loom|setup/.test(text) ? text : []))).toEqual([
    'Loom started c2. Loom made ann, bob and joe transactional.',
    'Loom wrote ann, bob and joe.',
  ]);
  await undoNewest(lab);
  expect(lab.conductor.commands).toHaveLength(length);
  expect(await query(lab, 'get ann')).toBe('100');
});

test('a conversion keeps the latest values and leaves the user’s own keys alone', async () => {
  const lab = await earlyVisit(2);
  await runAll(lab, [
    'begin',
    'put bob 5',
    'commit',
    'put mine 1',
    'delete joe',
    'put ann 7',
    'try prepare',
  ]);
  expect(await query(lab, 'batch-get ann bob joe mine')).toBe('mine 1');
  expect(await query(lab, 'read ann bob joe mine')).toBe('ann 7 bob 5');
});

test('a cluster without sample keys keeps its raw keys and gets accounts with other names', async () => {
  const lab = await labOf(3);
  await runAll(lab, ['put ann 100', 'put bob 70', 'wait 4s', 'try move', 'wait 2s']);
  expect(await query(lab, 'batch-get ann bob joe zoe')).toBe('ann 100 bob 70');
  expect(await query(lab, 'read ann bob joe zoe')).toBe('joe 70 zoe 130');
});

test.each([
  [['kill s1', 'kill s2'], /S1 and S2 are down, so Region 1 has no majority/],
  [['kill pd1'], /PD/],
  [['isolate c1'], /c1 cannot reach S\d/],
  [['hold MsgAppend'], /could not prepare the keys.*Nothing has changed/],
])('after %j, an action explains why it cannot run and changes nothing', async (faults, reason) => {
  const lab = await earlyVisit(3);
  await runAll(lab, faults);
  const before = lab.export();
  for (const line of ['try split', 'try move', 'try conflict'])
    expect(await lab.run(line)).toMatchObject({ ok: false, reason: expect.stringMatching(reason) });
  expect(lab.export()).toBe(before);
});

test.each([1, 3, 7])(
  'each action works in an empty cluster of %i stores whose client is down',
  async (stores) => {
    const after = async (action: string) => {
      const lab = await labOf(5, { stores, clients: 1 });
      await runAll(lab, ['wait 3s', 'kill c1', `try ${action}`, 'wait 5s']);
      return lab;
    };
    expect(await query(await after('write'), 'get ann')).toBe('100');
    expect(Object.keys((await after('split')).world.regions)).toHaveLength(2);
    expect(await query(await after('move'), 'read ann bob')).toBe('ann 70 bob 130');
    const both = await after('conflict');
    expect(await query(both, 'read ann bob')).toBe('ann 50 bob 150');
    expect(both.world.transactions.list.some(({ conflict }) => conflict !== null)).toBe(true);
    expect(
      storyOf((await after('kill')).world).some(({ text }) => text.endsWith(', the leader.')),
    ).toBe(true);
    expect(Object.keys((await after('store')).world.pd.stores)).toHaveLength(stores + 1);
  },
);

test('a split is tried on a copy of PD alone, and one that PD refuses changes nothing', async () => {
  const lab = await labOf(3);
  await runAll(lab, ['put a 1', 'put m 2', 'wait 4s']);
  const copyOfLab = vi.spyOn(lab.histories!, 'copyOfLab');
  await runAll(lab, ['try split m', 'wait 3s']);
  expect(Object.keys(lab.world.regions)).toHaveLength(2);
  const before = lab.export();
  expect(await lab.run('try split m')).toMatchObject({
    kind: 'pd-refused',
    reason: expect.stringMatching(/already begins at m\. Nothing has changed/),
  });
  expect(lab.export()).toBe(before);
  expect(copyOfLab).not.toHaveBeenCalled();
  await runAll(lab, ['wait 3s']);
  const replayed = await labOfRecording(lab.export());
  expect(replayed.conductor.hash()).toBe(lab.conductor.hash());
});

test('command annotations survive export and packing, and do not affect the hash', async () => {
  const lab = await earlyVisit(6);
  await runAll(lab, ['try split', 'wait 1s']);
  const { records } = lab.events();
  expect(unpackRecords(packRecords(records))).toEqual(records);
  expect((await labOfRecording(lab.export())).world.samples).toEqual(lab.world.samples);
  const unmarked = await labOfRecording(lab.export().replaceAll(/,"mark":\{.*?\}/g, ''));
  expect([unmarked.hash(), unmarked.world.samples.converted]).toEqual([lab.hash(), []]);
});

test('a command sent right after an action waits for the whole action', async () => {
  const lab = await earlyVisit(7);
  await Promise.all([lab.run('try split'), lab.run('wait 2s')]);
  expect(Object.keys(lab.world.regions)).toHaveLength(2);
});

test('a split interrupted by a reload is reported as lost, and its boundary is not drawn', async () => {
  const lab = await earlyVisit(7);
  await runAll(lab, ['try split', 'wait 45ms']);
  const { world } = lab;
  const options = {
    capacityOf: () => ({ tiles: 4, cells: 3 }),
    chosen: [],
    inUse: [],
    detail: 'plain',
  } as const;
  const hasLine = () =>
    JSON.stringify(cardsOf(world, world.at, options)).includes('"isAfterSplit":true');
  expect(hasLine()).toBe(true);
  await lab.conductor.give({ type: 'power-cut', kept: [] });
  await runAll(lab, ['wait 5s']);
  expect([narrate(world, world.at).what, hasLine()]).toEqual(['The split did not happen.', false]);
});

test('after the client dies past the commit point, the tour reads zoe and does not pay twice', async () => {
  const lab = await earlyVisit(4);
  while (tourNow(lab).step.type !== 'end' && lab.now() < 40_000) {
    if (!tourNow(lab).isLocked) await pressNext(lab);
    else await runAll(lab, ["wait until {txn('A').phase == 'committing'}", 'kill c1']);
    await lab.pass(10_000);
  }
  expect(await query(lab, 'read ann zoe')).toBe('ann 70 zoe 130');
});
