// Tests how timestamps are numbered, above all those of plain writes.

import { expect, test } from 'vitest';
import { runAll, txnLabOf } from '../../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../../testing/harness/drivers/new-user.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { versionsOfKey } from './key-lookup.ts';
import { tsWord } from './txn-words.ts';

const labelsOf = ({ world }: ClusterLab, key: string): string[] =>
  (versionsOfKey(world, key)?.writes ?? []).map(({ commitTs }) => tsWord(world, commitTs));

async function readAt(lab: ClusterLab, position: string | number): Promise<unknown> {
  await runAll(lab, [`read ann at ${position}`, 'wait 1s']);
  return lab.world.clients.c1?.ended.at(-1)?.outcome;
}

const found = (value: string) => ({ status: 'ok', result: { pairs: [['ann', value]] } });

test('a plain write’s version has the number of its timestamp, and a read at that number finds it', async () => {
  const lab = await txnLabOf();
  await runAll(lab, ['wait 3s', 'put ann 1', 'wait 1s', 'put ann 2', 'wait 1s']);
  const [newer = '', older = ''] = labelsOf(lab, 'ann');
  expect(older).toMatch(/^\d+$/);
  expect(newer).toBe(`${Number(older) + 1}`);
  expect(await readAt(lab, newer)).toMatchObject(found('2'));
  expect(await readAt(lab, older)).toMatchObject(found('1'));
});

test('the first screen’s keys have whole numbers, although the first write waits for a leader', async () => {
  const lab = await firstVisit(1);
  expect(['ann', 'bob', 'joe'].flatMap((key) => labelsOf(lab, key))).toEqual(['2', '3', '4']);
});

test('a version that is just after a reader’s timestamp does not get that reader’s number', async () => {
  const lab = await txnLabOf();
  await runAll(lab, ['wait 3s', 'put ann 1', 'wait 1s', 'c2: get ann', 'wait 1s']);
  // c1 gets its timestamp first, but its write reaches the leader after c2's read.
  await runAll(lab, ['link c1 s1 400ms', 'link c1 s2 400ms']);
  await runAll(lab, ['link c1 s3 400ms', 'put ann 2', 'wait 100ms']);
  await runAll(lab, ['c2: begin as R', 'c2: get ann', 'wait 3s']);
  const readTs = tsWord(lab.world, lab.world.transactions.list.at(-1)?.startTs ?? 0);
  expect(labelsOf(lab, 'ann')[0]).toBe(`${readTs}½`);
});
