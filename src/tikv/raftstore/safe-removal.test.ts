// Tests that a replica is removed only when that is safe, so that a crash during a membership change does not leave the
// Region stuck. Cases also run with the rule off, to show the failure.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

test.each([
  { stores: 2, broken: [], leader: 's1' },
  { stores: 2, broken: ['raftstore/safe-removal'], leader: undefined },
  // The third store holds a learner, which could relay the removal.
  { stores: 3, broken: [], leader: 's1' },
])(
  'a leader loses power as it removes the only other voter, on $stores stores: $leader leads',
  async ({ stores, broken, leader }) => {
    const settings = { 'schedule.replica-schedule-limit': 0, 'schedule.leader-schedule-limit': 0 };
    const lab = await labOf(1, { stores, settings, broken });
    const { conductor, world } = lab;
    const leading = () =>
      ['s1', 's2', 's3'].find((store) => world.replicas[store]?.[1]?.role === 'leader');
    await lab.pass(3_000_000);
    if (leading() !== 's1') await runAll(lab, ['transfer-leader r1 s1']);
    await lab.pass(1_000_000);
    if (stores === 3) await runAll(lab, ['demote r1 s3', 'wait 1s']);
    const before = world.replicas.s1?.[1]?.commit;
    await runAll(lab, ['remove-peer r1 s2']);
    await conductor.advance(
      conductor.now + 1_000_000,
      () => world.replicas.s1?.[1]?.commit !== before,
    );
    await runAll(lab, ['kill s1', 'restart s1']);
    await lab.pass(15_000_000);
    expect(leading()).toBe(leader);
    expect(world.replicas.s2?.[1]).toBeUndefined();
  },
);

const RULE = 'raftstore/safe-removal';
const NO_SCHEDULING = { 'schedule.replica-schedule-limit': 0, 'schedule.leader-schedule-limit': 0 };

async function ledByS1(stores: number, broken: readonly string[], settings = {}) {
  const lab = await labOf(1, { stores, settings: { ...NO_SCHEDULING, ...settings }, broken });
  await lab.pass(3_000_000);
  await lab.run('transfer-leader r1 s1');
  await lab.pass(1_000_000);
  return lab;
}

test.each([[[]], [[RULE]]])(
  'a voter commits its own removal while the other is down (off: %j)',
  async (broken) => {
    const lab = await ledByS1(2, broken);
    await runAll(lab, ['hold MsgAppendResponse to s1', 'remove-peer r1 s2', 'wait 200ms']);
    await runAll(lab, ['kill s1', 'release all', 'restart s1', 'set-timer r1 s2 100ms']);
    await runAll(lab, ['wait 200ms', 'set-timer r1 s1 60s', "wait until {leader('r1') == 's2'}"]);
    const before = lab.world.replicas.s2?.[1]?.commit;
    await lab.conductor.advance(
      lab.conductor.now + 1_000_000,
      () => lab.world.replicas.s2?.[1]?.commit !== before,
    );
    await runAll(lab, ['kill s1', 'wait 500ms', 'restart s1', 'wait 10s']);
    expect(lab.world.replicas.s2?.[1]).toBeUndefined();
    expect(lab.evaluate("leader('r1')")).toMatchObject({
      value: broken.length === 0 ? 's1' : null,
    });
  },
);

// Disable `keep-last-copy` in both runs, because it would stop PD from responding while the only voter is down.
test.each([[[]], [[RULE]]])(
  'a new peer asks a PD that has not heard of it (off: %j)',
  async (broken) => {
    const lab = await ledByS1(1, [...broken, 'pd/keep-last-copy']);
    await runAll(lab, [
      'join s2',
      'wait 1s',
      'cut s2 s1',
      'add-learner r1 s2 at s1',
      "wait until {seen('raftstore/admin-proposed')}",
      'cut s1 pd1',
    ]);
    await runAll(lab, ['wait 1s', 'kill s1', 'wait 30s', 'heal', 'restart s1', 'wait 10s']);
    expect(lab.world.replicas.s2?.[1]?.initialized === true).toBe(broken.length === 0);
  },
);
