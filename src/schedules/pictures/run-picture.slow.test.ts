// Tests the picture of a schedule's run with a crash.

import { expect, test } from 'vitest';
import { assert } from '../../base/assert.ts';
import { leaderText } from '../../projections/pictures/steps/steps-text.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import { planFrom } from '../schedule-link.ts';
import { drawRun } from './run-picture.ts';

test('a key’s heading names the leader that a later row kills', async () => {
  const read = planFrom({
    ok: true,
    text: 'w1(x) w1(y) c1',
    mode: 'optimistic',
    edition: NEWEST_EDITION,
  });
  assert(read.ok, 'a valid schedule');
  const { table } = await drawRun({
    plan: read.plan,
    crash: {
      txn: 1,
      point: { type: 'commit', step: 'before-primary-commit' },
      victim: { type: 'leader', key: 'x' },
    },
  });
  const killed = table.rows.find(({ tone }) => tone === 'fault')?.label.match(/S\d/)?.[0];
  expect(table.stacks.map(leaderText)[0]).toBe(`on ${killed}`);
});
