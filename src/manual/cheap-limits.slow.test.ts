// Tests the limits in limits.md that are quick to reach, both at each limit and one past it.

// @ci
import { expect, test } from 'vitest';
import { AUTHORED } from '../testing/limits/authored.ts';
import { CLUSTERS } from '../testing/limits/clusters.ts';
import { FILES } from '../testing/limits/files.ts';
import { casesOf } from '../testing/limits/rows.ts';

const CASES = casesOf({ ...CLUSTERS, ...AUTHORED, ...FILES }).filter(({ isCostly }) => !isCostly);

test.each(CASES.map((each) => [each.title, each] as const))('%s', async (_, { tryBoth, named }) => {
  expect(await tryBoth()).toEqual([null, expect.stringMatching(named)]);
});
