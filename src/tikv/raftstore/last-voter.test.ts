import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/lab-of.ts';

test.each([
  { stores: 2, broken: [], leader: 's1' },
  { stores: 2, broken: ['raftstore/last-voter-stores-first'], leader: undefined },
  // The third store holds a learner, which could pass the news on.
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
