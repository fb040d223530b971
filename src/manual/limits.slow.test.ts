// Tests the limits in limits.md that are slow to reach, both at each limit and one past it. cheap-limits.slow.test.ts has
// the others.

import { expect, test } from 'vitest';
import { AUTHORED } from '../testing/limits/authored.ts';
import { CLUSTERS } from '../testing/limits/clusters.ts';
import { FILES } from '../testing/limits/files.ts';
import { RETENTION } from '../testing/limits/retention.ts';
import { PLAYGROUND } from '../testing/limits/playground.ts';
import { casesOf, ROW_NAMES } from '../testing/limits/rows.ts';

const CASES = [
  ...casesOf({ ...CLUSTERS, ...AUTHORED, ...FILES }).filter(({ isCostly }) => isCostly),
  ...casesOf({ ...PLAYGROUND, ...RETENTION }),
];

test('every row has a test or a reason for not having one', () => {
  const trials = { ...CLUSTERS, ...AUTHORED, ...FILES, ...PLAYGROUND, ...RETENTION };
  expect(Object.keys(trials).toSorted()).toEqual(ROW_NAMES.toSorted());
});

test.each(CASES.map((each) => [each.title, each] as const))('%s', async (_, { tryBoth, named }) => {
  expect(await tryBoth()).toEqual([null, expect.stringMatching(named)]);
});
