// Tests the text version of the cluster picture, for screen readers.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { cardsOf } from './cards.ts';
import { overviewOf } from './overview.ts';
import { actorLines, linkLines, logLines, storeLines } from './picture-text.ts';

test('describes each store, a client’s request, a cut link and a partition', async () => {
  const lab = await labOf();
  const { world } = lab;
  const overview = () => overviewOf(world, world.at);
  await runAll(lab, ['wait 4s', 'put ann 1', 'wait 1s', 'cut s1 s2']);
  expect(actorLines(overview())[0]).toContain('c1: write: ann = 1');
  expect(linkLines(world, overview())).toEqual(['Link between S1 and S2: S1 → S2 cut']);
  await runAll(lab, ['isolate s1']);
  expect(linkLines(world, overview())).toEqual([
    'The network is split: S1 on one side, S2 and S3 on another',
  ]);
  await runAll(lab, ['heal', 'kill s1']);
  expect(storeLines(world, overview(), 1)).toEqual([
    'S1, down, on disk, log ends at 7, term 6',
    'S2, follower, term 6, log ends at 7, commit 7',
    'S3, leader, term 6, log ends at 7, commit 7',
  ]);
});

test('describes only a store’s own log entries, and marks the uncommitted ones', async () => {
  const lab = await labOf();
  const { world } = lab;
  await runAll(lab, [
    'wait 4s',
    'put ann 1',
    'wait 1s',
    'cut s3 s1',
    'cut s3 s2',
    'delete ann',
    'wait 200ms',
  ]);
  const options = { capacityOf: () => ({ tiles: 0, cells: 2 }), chosen: [], inUse: [] };
  const { cards } = cardsOf(world, world.at, { ...options, detail: 'usual' });

  const put = { words: '#7 term 6: ann = 1', isOpen: false };
  const open = { words: '#8 term 6: delete ann', isOpen: true };
  expect(cards.map((card) => logLines(world, card))).toEqual([[put], [put], [put, open]]);
});
