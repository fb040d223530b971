// Tests that the worker checks invariants while time advances, and stops time at a violation.

import { describe, expect, test } from 'vitest';
import { foldRecord } from '../../projections/fold/fold.ts';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { newWorld, type World } from '../../projections/state/world.ts';
import type { Command } from '../../sim/command.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { replay } from '../../sim/replay.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { Judging } from './judging.ts';
import { pumpMax, pumpStep, type FrameContext } from './advance-frame.ts';
import { Activity } from './activity.ts';

// Disable PreVote and CheckQuorum, so that a forced campaign is not ignored.
const settings = { 'raftstore.prevote': false, 'raftstore.check-quorum': false };
const cluster = { stores: 3, clients: 1, settings };
const put: Command = {
  type: 'request',
  client: 'c1',
  request: { type: 'put', key: 'a', value: '1' },
};
const mutate = (rule: string, on = true): Command => ({ type: 'mutate', rule, on });

async function setUp(): Promise<FrameContext & { readonly world: World }> {
  const world = newWorld();
  const judging = new Judging(() => new InvariantMonitor());
  const kept: JournalRecord[] = [];
  const conductor = await Conductor.start({
    seed: 1,
    cluster,
    hosts: memoryHosts(),
    onRecords: (records) => {
      kept.push(...records);
      for (const record of records) foldRecord(world, record);
      judging.take(records, () => kept);
    },
  });
  await conductor.advance(4_000_000);
  return {
    conductor,
    playback: null,
    underWay: new Activity(),
    judging,
    goal: null,
    hasCommand: () => false,
    world,
  };
}

/** Runs up to `most` page frames, until an invariant is violated. */
async function runFrames(context: FrameContext, most: number): Promise<void> {
  for (let frame = 0; frame < most && context.judging.violations.length === 0; frame++)
    await pumpStep(context, { by: 4000, idleBy: 4000 });
}

/** Tells two stores to campaign, so that at least one of them is not already the leader. */
const campaigns: Command[] = ['s1', 's2'].map((node) => ({ type: 'campaign', node, region: 1 }));

describe('a rule that is broken on purpose', () => {
  test.each([
    ['mut:M04', campaigns, 'inv:R11'],
    ['mut:M05', campaigns, 'inv:R11'],
    ['mut:M06', [put], 'inv:R11'],
    ['mut:M10', [put], 'inv:R8'],
  ] as const)(
    '%s stops time right after the input that violates an invariant',
    async (rule, actions, judge) => {
      const context = await setUp();
      const { conductor, judging } = context;
      await conductor.give(mutate(rule));
      expect(judging.hasBrokenRule).toBe(true);
      for (const action of actions) await conductor.give(action);
      await runFrames(context, 500);
      const [found] = judging.violations;
      expect(found?.violation).toMatchObject({ judge, at: conductor.now });
      expect(found?.witnesses.map(({ id }) => id)).toEqual(found?.violation.witnesses);
      // The run stops right after the violation. Only records from the same simulation step may follow it.
      expect(conductor.records - (found?.violation.record ?? 0)).toBeLessThan(30);

      // The next frame keeps running, and replaying the recording reports the same violation.
      await pumpStep(context, { by: 4000, idleBy: 4000 });
      const again = new Judging(() => new InvariantMonitor());
      await replay(conductor.recording(), {
        hosts: memoryHosts(),
        onRecords: (records) => void again.take(records, () => []),
      });
      expect(again.violations[0]?.violation).toEqual(found?.violation);
    },
  );

  test('a run at maximum speed also stops at the violation', async () => {
    const context = await setUp();
    const { conductor, judging } = context;
    await conductor.give(mutate('mut:M10'));
    await conductor.give(put);
    let wall = 0;
    for (let frame = 0; frame < 100 && judging.violations.length === 0; frame++)
      await pumpMax(context, () => (wall += 1));
    expect(judging.violations[0]?.violation).toMatchObject({ judge: 'inv:R8', at: conductor.now });
  });

  test('re-enabling the rule clears `hasBrokenRule`', async () => {
    const { conductor, judging } = await setUp();
    await conductor.give(mutate('mut:M10'));
    await conductor.give(mutate('mut:M10', false));
    expect(judging.hasBrokenRule).toBe(false);
  });
});

/**
 * The leader has an entry that no other peer has, loses power, and is reelected in a later term. The entry is too large
 * to be sent with the new term's first entry, so for a moment a majority has the old entry but not the new one.
 */
test('mut:M03 commits an entry of an older term by counting, and inv:R7 stops time there', async () => {
  const context = await setUp();
  const { conductor, judging } = context;
  const leader = leaderOf(context.world, 1)?.store ?? '';
  const others = ['s1', 's2', 's3'].filter((store) => store !== leader);
  const large = { type: 'put', key: 'a', value: 'x'.repeat(400) } as const;
  await conductor.give(mutate('mut:M03'));
  for (const other of others) await conductor.give({ type: 'cut', from: leader, to: other });
  await conductor.give({ type: 'request', client: 'c1', request: large });
  await conductor.advance(conductor.now + 400_000);
  await conductor.give({ type: 'kill', node: leader });
  await conductor.give({ type: 'restart', node: leader });
  await conductor.give({ type: 'heal', node: null });
  await conductor.advance(conductor.now + 300_000);
  await conductor.give({ type: 'campaign', node: leader, region: 1 });
  await runFrames(context, 500);
  const [found] = judging.violations;
  expect(found?.violation).toMatchObject({ judge: 'inv:R7', at: conductor.now });
});

test('a stop condition that is checked once per window stops time at the end of that window', async () => {
  const { conductor } = await setUp();
  const plain = await setUp();
  let windows = 0;
  const stopped = await conductor.advance(conductor.now + 500_000, () => ++windows === 3, 'window');
  expect([stopped, windows]).toEqual([true, 3]);
  await plain.conductor.advance(conductor.now);
  expect(conductor.hash()).toBe(plain.conductor.hash());
});

test('correct nodes cause no violations', async () => {
  const context = await setUp();
  await context.conductor.give(put);
  await runFrames(context, 500);
  expect(context.judging.violations).toEqual([]);
});

test('judges that load late find the same violations, even after a checkpoint', async () => {
  const context = await setUp();
  for (const command of [mutate('mut:M10'), put]) await context.conductor.give(command);
  await runFrames(context, 500);
  expect(context.judging.violations).not.toEqual([]);

  const early = new Judging(() => null);
  const kept: JournalRecord[] = [];
  const onRecords = (records: readonly JournalRecord[]): void => {
    kept.push(...records);
    early.take(records, () => kept);
  };
  await replay(context.conductor.recording(), { hosts: memoryHosts(), onRecords });
  expect(early).toMatchObject({ violations: [], needsJudges: true });

  const late = new Judging(() => new InvariantMonitor());
  late.load(structuredClone(early.save()));
  expect(late.take([], () => kept)).toBe(true);
  expect(late.violations).toEqual(context.judging.violations);
});
