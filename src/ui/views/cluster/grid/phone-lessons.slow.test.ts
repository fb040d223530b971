// Tests that the grid keeps what a lesson is about in view in the little room that a phone leaves it.

import { expect, test } from 'vitest';
import { firstSplit } from '../../../../lessons/scenes/first-split.ts';
import { partition } from '../../../../lessons/scenes/partition.ts';
import { txnAsyncRecovery } from '../../../../lessons/scenes/txn-async-recovery.ts';
import { txnTwoKeys } from '../../../../lessons/scenes/txn-two-keys.ts';
import { overviewOf } from '../../../../projections/pictures/cluster/overview.ts';
import { topicOf } from '../../../../projections/pictures/cluster/topics/all.ts';
import { overviewOn } from '../../../../projections/pictures/cluster/topics/topic.ts';
import type { SceneSource } from '../../../../scenes/scene-format.ts';
import { pictures } from '../../../../testing/harness/drivers/figure-runs.ts';
import type { LayoutSpace } from '../layout/layout.ts';
import { capacityIn } from './card-space.ts';
import { planGrid, type GridOptions } from './grid-layout.ts';

const plansOf = (lesson: SceneSource, space: LayoutSpace, options: GridOptions = {}) =>
  pictures(lesson, ({ world }, { picture }) =>
    planGrid(
      overviewOn(topicOf(picture), world, overviewOf(world, world.at, 'clients')),
      space,
      options,
    ),
  );

test.each([
  { lesson: firstSplit, step: 'all-cut', columns: 2 },
  { lesson: txnAsyncRecovery, step: 'checks', columns: 3 },
  { lesson: txnTwoKeys, step: 'commit-point', columns: 2, favorsKeys: true },
])(
  'every column of $lesson.id has room for a key',
  async ({ lesson, step, columns, favorsKeys }) => {
    const plan = (await plansOf(lesson, { width: 390, height: 340 }, { favorsKeys }))(step);
    const hasTiles = plan.ranges.map(({ startKey }) => Boolean(capacityIn(plan, startKey)?.tiles));
    expect(hasTiles).toEqual(Array(columns).fill(true));
  },
);

test('both sides of a partition fit without scrolling', async () => {
  const after = await plansOf(partition, { width: 390, height: 400, detail: 'logs' });
  expect(after('goes-on').height).toBe(400);
});
