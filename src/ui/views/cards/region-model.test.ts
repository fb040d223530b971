// What the workbench's picture of one Region says, in the moments that its drawings show.

import { expect, test } from 'vitest';
import type { Lab } from '../../../lab/lab.ts';
import { labOf, runAll } from '../../../testing/harness/lab-of.ts';
import { regionModel, type RegionOptions } from './region-model.ts';

/** S2 leads, and ann is 100. */
async function labAfter(...lines: string[]): Promise<Lab> {
  const lab = await labOf(3);
  await runAll(lab, ['put ann 100', 'wait until {op(1).ended}', 'wait 1s']);
  await lab.run('transfer-leader r1 s2');
  await runAll(lab, ['wait 1s', ...lines]);
  return lab;
}

const modelOf = ({ world }: Lab, options: Partial<RegionOptions> = {}) =>
  regionModel(world, world.at, 1, { isDense: false, isScene: false, cast: 'all', ...options });

const marksOf = (lab: Lab) =>
  modelOf(lab).cards.map(({ writes }) =>
    writes.map(({ key, lack, isFresh }) => lack ?? (isFresh ? `new ${key}` : key)).join(' '),
  );

test('a write is marked until the next command, and a store that is down has missed it', async () => {
  const lab = await labAfter('kill s2', 'wait 200ms');
  expect(modelOf(lab)).toMatchObject({
    title: 'There is no leader',
    sentences: ['S1 and S3 are still waiting for a heartbeat from S2.'],
  });
  await runAll(lab, ['put a 1', 'wait 6s']);
  expect(marksOf(lab)).toEqual(['new a ann', 'missed ann', 'new a ann']);
  const { sentences, cards, clients, links } = modelOf(lab);
  expect(sentences).toEqual(['S1 and S3 have the new write.', 'Two of three are a majority.']);
  expect(cards[1]?.remark?.text).toBe('disk intact');
  expect(clients?.[0]).toMatchObject({ asks: 'put a 1', state: 'done' });
  expect(links.filter(({ isDown }) => isDown)).toHaveLength(2);
  await runAll(lab, ['get a', 'wait 1s']);
  expect(marksOf(lab)).toEqual(['a ann', 'missed ann', 'a ann']);
  expect(modelOf(lab).clients?.[0]?.state).toBe('= 1');
});

test('a store has not missed a write that is on its way', async () => {
  const lab = await labAfter('put a 1', "wait until {messages().some(m => m.kind == 'append')}");
  expect(marksOf(lab)).toEqual(['coming ann', 'a ann', 'coming ann']);
});

test('dense cards keep their keys, and add terms, timers and the lease', async () => {
  const { cards, title } = modelOf(await labAfter('get ann', 'wait 200ms'), { isDense: true });
  expect(title).toMatch(/^Term \d+$/);
  expect(cards.map(({ dial }) => dial?.kind)).toEqual(['election', 'valid', 'election']);
  for (const { details, writes } of cards) {
    expect(details?.[0]).toMatch(/^term \d+ · log to \d+ · commit \d+$/);
    expect(writes).toMatchObject([{ key: 'ann', value: '100' }]);
  }
});

test('a store without a disk has no keys, no numbers and no intact disk', async () => {
  const [card] = modelOf(await labAfter('destroy s1'), { isDense: true }).cards;
  expect(card).toMatchObject({ word: 'disk gone', writes: [], otherKeys: 0, details: [] });
  expect(card?.remark).toBeUndefined();
});

test('a card names its store’s fault, except in a scene, where that may be the riddle', async () => {
  const lab = await labAfter('disk s1 lying', 'isolate s3');
  const faults = (isScene: boolean) =>
    modelOf(lab, { isScene }).cards.map(({ remark }) => remark?.text);
  expect(faults(false)).toEqual(['lying disk', undefined, 'cut off']);
  expect(faults(true)).toEqual([undefined, undefined, undefined]);
});
