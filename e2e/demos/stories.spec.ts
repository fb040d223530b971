import { expect, test } from './scene-page.ts';

const STORIES = [
  'two-stores',
  'four-stores',
  'lease',
  'stale-read',
  'disruptive',
  'pre-vote',
  'away-for-long',
  'figure-8',
  'first-split',
  'split-under-a-write',
  'store-joins',
  'hot-region',
  'store-dies',
  'three-zones',
  'removed',
  'two-of-three-lost',
];

for (const id of STORIES)
  test(`${id} is the same journal in the page`, async ({ scene }) => {
    await scene.openAtTheEnd(id);
    await scene.says();
    expect(await scene.hash()).toBe(scene.golden.hash);
  });
