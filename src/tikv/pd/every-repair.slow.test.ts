// Tests that an impossible repair does not keep PD from making a possible one. Each case also runs with its rule off.
// @ci
import { expect, test } from 'vitest';
import { labAfter, membersOf, type ScriptStep } from '../../testing/harness/drivers/lab-after.ts';

const EVERY_REPAIR_RULE = 'pd/try-every-repair';
const TOMBSTONE_RULE = 'pd/drop-tombstone-replicas';

/** Runs the steps with the rule on and off, and returns the Region's members after each. */
async function outcomes(rule: string, stores: number, steps: readonly ScriptStep[], region = 1) {
  const settings = { stores, 'replication.max-replicas': 3, 'pd.max-store-down-time': 4000 };
  return [
    membersOf(await labAfter(steps, [], settings), region),
    membersOf(await labAfter(steps, [rule], settings), region),
  ];
}

const PAUSE_REPAIRS = 'config set schedule.replica-schedule-limit 0';
const RESUME_REPAIRS = 'config set schedule.replica-schedule-limit 2';

test('a learner gets its vote although no store is free for a missing replica', async () => {
  const steps = ['config set replication.max-replicas 4', 'demote r1 s3', 4];
  expect(await outcomes(EVERY_REPAIR_RULE, 3, steps)).toEqual(['1V 2V 3V', '1V 2V 3L']);
});

test('a learner gets its vote although no store is free to replace a dead voter', async () => {
  const steps = [PAUSE_REPAIRS, 'config set replication.max-replicas 4', 'add-learner r1 s4', 2];
  const after = await outcomes(EVERY_REPAIR_RULE, 4, [
    ...steps,
    'destroy s3',
    9,
    RESUME_REPAIRS,
    3,
  ]);
  expect(after).toEqual(['1V 2V 3V 4V', '1V 2V 3V 4L']);
});

test('a dead learner does not keep a healthy one from its vote, and gets none itself', async () => {
  const steps = [PAUSE_REPAIRS, 'config set replication.max-replicas 4', 'demote r1 s2', 1];
  const more = ['add-learner r1 s4', 2, 'destroy s2', 9, RESUME_REPAIRS, 3];
  expect(await outcomes(EVERY_REPAIR_RULE, 4, [...steps, ...more])).toEqual([
    '1V 2L 3V 4V',
    '1V 2L 3V 4L',
  ]);
});

/** S3 receives no entries, so it misses the split and has no data for Region 1002. */
const S3_LAGS = ['disk s3 full', 1, 'split m', 3];

test('a spare learner takes the place of a lagging replica on a deleted store', async () => {
  const steps = [
    PAUSE_REPAIRS,
    'add-learner r1 s4',
    2,
    ...S3_LAGS,
    'store delete s3',
    RESUME_REPAIRS,
    5,
  ];
  expect(await outcomes(EVERY_REPAIR_RULE, 4, steps, 1002)).toEqual(['1V 2V 4V', '1V 2V 3V 4L']);
});

test('a spare learner leaves a deleted store while another replica lags', async () => {
  const steps = [
    PAUSE_REPAIRS,
    'add-learner r1 s4',
    2,
    ...S3_LAGS,
    'store delete s4',
    RESUME_REPAIRS,
    5,
  ];
  expect(await outcomes(EVERY_REPAIR_RULE, 4, steps, 1002)).toEqual(['1V 2V 3V', '1V 2V 3V 4L']);
});

test('a spare learner in a used zone takes the place of a dead voter if no store is free', async () => {
  const zones = ['z1', 'z2', 'z3', 'z1'].map((zone, i) => `store label s${i + 1} zone=${zone}`);
  // With S2 deleted, too few stores are left for PD to plan all replicas together.
  const steps = [
    PAUSE_REPAIRS,
    ...zones,
    'add-learner r1 s4',
    2,
    'store delete s2',
    'destroy s3',
    9,
  ];
  const [members, without] = await outcomes(EVERY_REPAIR_RULE, 4, [...steps, RESUME_REPAIRS, 4]);
  expect([members?.includes('4V'), without]).toEqual([true, '1V 2V 3V 4L']);
});

test('a lone survivor loses its learners on tombstone stores', async () => {
  const steps = ['destroy s2', 'destroy s3', 4, 'unsafe remove-failed-stores s2,s3', 8];
  expect(await outcomes(TOMBSTONE_RULE, 3, steps)).toEqual(['1V', '1V 2L 3L']);
});

test('a Region that kept its majority loses its voter on a tombstone store', async () => {
  const steps = ['destroy s3', 4, 'unsafe remove-failed-stores s3', 5];
  expect(await outcomes(TOMBSTONE_RULE, 3, steps)).toEqual(['1V 2V', '1V 2V 3V']);
});
