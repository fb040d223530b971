// Tests the cleanup of replicas whose Region no longer exists. pd/leftovers.test.ts covers the cases in which PD says to
// keep one.
// @ci
import { expect, test } from 'vitest';
import {
  type ClusterLab,
  labAfter,
  membersOf,
  problemsOf,
} from '../../testing/harness/drivers/lab-after.ts';

const SETTINGS = {
  'replication.max-replicas': 3,
  'raftstore.abnormal-leader-missing-duration': 2500,
  'raftstore.max-leader-missing-duration': 5000,
};

const regionsOn = ({ world }: ClusterLab, store: string): number[] =>
  Object.values(world.replicas[store] ?? {}).map(({ region }) => region);

/** S3 misses both its own removal and the merge, and the stores that could inform it are gone. */
const S3_MISSES_MERGE = [
  'put ann 1',
  1,
  'split m',
  2,
  'isolate s3',
  'operator add transfer-region r1 s4 voter s5 voter s6 voter',
  'operator add transfer-region r1001 s4 voter s5 voter s6 voter',
  7,
  'merge r1001 r1',
  3,
  'destroy s1',
  'destroy s2',
];

test('a source replica that missed its merge is deleted, and its store can then hold the merged Region', async () => {
  const steps = [...S3_MISSES_MERGE, 'heal', 7, 'operator add transfer-peer r1 s6 s3', 4];
  const settings = { ...SETTINGS, stores: 6 };
  const lab = await labAfter(steps, [], settings);
  expect([regionsOn(lab, 's3'), membersOf(lab)]).toEqual([[1], '3V 4V 5V']);
  const without = await labAfter(steps, ['raftstore/drop-leftovers'], settings);
  expect(regionsOn(without, 's3')).toEqual([1001]);
});

test('a source replica that missed its merge stays if it holds the only copy of its keys', async () => {
  const steps = [...S3_MISSES_MERGE, 'destroy s4', 'destroy s5', 'destroy s6', 4, 'heal', 14];
  expect(regionsOn(await labAfter(steps, [], { ...SETTINGS, stores: 6 }), 's3')).toContain(1001);
});

test('an empty replica of a Region that recovery replaced is deleted', async () => {
  const steps = [
    'config set schedule.replica-schedule-limit 0',
    'hold snapshot-chunk',
    'add-learner r1 s4',
    1,
    'destroy s1',
    'destroy s2',
    'destroy s3',
    4,
    'unsafe remove-failed-stores s1,s2,s3',
    14,
  ];
  const settings = { ...SETTINGS, stores: 4 };
  expect(regionsOn(await labAfter(steps, [], settings), 's4')).toEqual([
    expect.toSatisfy((id) => id > 1),
  ]);
  const without = await labAfter(steps, ['raftstore/drop-unused-peers'], settings);
  expect(regionsOn(without, 's4')).toContain(1);
});

test('a member that was dropped because PD was behind comes back and gets its data', async () => {
  const steps = [
    'config set schedule.replica-schedule-limit 0',
    'hold region-heartbeat',
    'hold snapshot-chunk',
    'add-learner r1 s4',
    1,
    'cut s1 s4',
    8,
  ];
  const settings = { ...SETTINGS, stores: 4 };
  expect(regionsOn(await labAfter(steps, [], settings), 's4')).toEqual([]);
  const lab = await labAfter([...steps, 'release all', 'heal', 5], [], settings);
  expect(lab.world.replicas.s4?.[1]?.initialized).toBe(true);
  expect(problemsOf(lab)).toEqual([]);
});
