// Tests how the fold classifies the transactional entries of a log.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

/** Describes the transactional entries in each store's log. */
async function meaningsAfter(lines: string): Promise<string[]> {
  const lab = await labOf(7);
  await runAll(lab, `wait 300ms; set-timer s1 1s s2 2s s3 2s; wait 2s; ${lines}`.split('; '));
  return Object.values(lab.world.replicas).map((regions) =>
    (regions[1]?.log.entries ?? [])
      .flatMap(({ content }) => (content.type === 'txn' ? [content.does] : []))
      .join(),
  );
}

test('the prewrite of an async commit that fell back is a prewrite on every store', async () => {
  const late =
    'hold kv-prewrite; commit; wait 2500ms; c2: begin; c2: get x; wait 500ms; release all';
  expect(await meaningsAfter(`begin async; put x 1; wait 300ms; ${late}; wait 2s`)).toEqual(
    Array(3).fill('prewrite,commit'),
  );
});

test('a reader’s push of a lock’s min_commit_ts is classified as a push on every store', async () => {
  const locked = 'begin; put x 1; wait 300ms; kill c1 at before-primary-commit; commit; wait 500ms';
  expect(await meaningsAfter(`${locked}; c2: begin; c2: get x; wait 1s`)).toEqual(
    Array(3).fill('prewrite,push'),
  );
});
