// Tests how far the simulation advances in one frame, at a fixed speed, with auto pace and at maximum speed.
import { expect, test } from 'vitest';
import { ClusterLab } from '../../lab/lab.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import { Judging } from './judging.ts';
import { pumpMax, pumpStep, type FrameContext } from './advance-frame.ts';
import { Activity } from './activity.ts';

const cluster = { stores: 3, clients: 1, settings: {} };

async function setUp(seed: number): Promise<FrameContext> {
  const underWay = new Activity();
  const conductor = await Conductor.start({
    seed,
    cluster,
    hosts: memoryHosts(),
    onRecords: (records) => {
      for (const record of records) underWay.add(record);
    },
  });
  return {
    conductor,
    playback: null,
    underWay,
    judging: new Judging(() => new InvariantMonitor()),
    goal: null,
    hasCommand: () => false,
  };
}

test('a frame advances time by exactly the requested amount', async () => {
  const context = await setUp(1);
  for (let i = 1; i <= 50; i++) {
    await pumpStep(context, { by: 4167, idleBy: 4167 });
    expect(context.conductor.now).toBe(4167 * i);
  }
});

test('auto pace speeds up while the cluster is idle, and stops as soon as activity starts', async () => {
  const hurried = await setUp(1);
  const steps: number[] = [];
  for (let i = 0; i < 400; i++) {
    const before = hurried.conductor.now;
    const quiet = !hurried.underWay.isBusyAt(before + 4000);
    await pumpStep(hurried, { by: 4000, idleBy: 40_000 });
    const moved = hurried.conductor.now - before;
    steps.push(moved);
    expect(moved).toBeGreaterThanOrEqual(4000);
    expect(moved).toBeLessThanOrEqual(40_000);
    if (!quiet) expect([moved, 'under way']).toEqual([4000, 'under way']);
  }
  expect(steps.some((moved) => moved === 40_000)).toBe(true);
  expect(steps.some((moved) => moved > 4000 && moved < 40_000)).toBe(true);

  const plain = await setUp(1);
  await plain.conductor.advance(hurried.conductor.now);
  expect(hurried.conductor.hash()).toBe(plain.conductor.hash());
});

test('maximum speed runs until its time budget is spent, and gives the same journal', async () => {
  const context = await setUp(2);
  let wall = 0;
  const start = context.conductor.now;
  await pumpMax(context, () => (wall += 1));
  expect(context.conductor.now).toBeGreaterThan(start + 20_000);
  const plain = await setUp(2);
  await plain.conductor.advance(context.conductor.now);
  expect(context.conductor.hash()).toBe(plain.conductor.hash());
});

test.each(["leader('r1') != null", 'now > 1234'])(
  'time stops right after the input that meets the goal, at any pace: %s',
  async (condition) => {
    const reachedBy = async (pump: (context: FrameContext) => Promise<boolean>) => {
      const lab = new ClusterLab({ loom: 'test', build: '' });
      const underWay = new Activity();
      const conductor = await Conductor.start({
        seed: 3,
        cluster,
        hosts: memoryHosts(),
        onRecords: (records) => {
          lab.take(records);
          for (const record of records) underWay.add(record);
        },
      });
      lab.attach(conductor);
      const goal = lab.goal(condition, '10s');
      if (typeof goal === 'string') throw new Error(goal);
      const context = {
        conductor,
        playback: null,
        underWay,
        judging: new Judging(() => new InvariantMonitor()),
        goal,
        hasCommand: () => false,
      };
      while (!(await pump(context)));
      const answer = goal.answer(0);
      return [answer.met ? null : answer.why, conductor.now, conductor.hash()];
    };
    let wall = 0;
    const atOnce = new ClusterLab({ loom: 'test', build: '' });
    const onRecords = (records: readonly JournalRecord[]) => atOnce.take(records);
    atOnce.attach(await Conductor.start({ seed: 3, cluster, hosts: memoryHosts(), onRecords }));
    const { at } = await atOnce.until(condition, { within: '10s' });
    const expected = [null, Math.round(at * 1000), atOnce.hash()];
    expect(await reachedBy((of) => pumpStep(of, { by: 4167, idleBy: 4167 }))).toEqual(expected);
    expect(await reachedBy((of) => pumpStep(of, { by: 4167, idleBy: 41_670 }))).toEqual(expected);
    expect(await reachedBy((of) => pumpMax(of, () => (wall += 1)))).toEqual(expected);
  },
);

test('at maximum speed, time stops while every node is down', async () => {
  const context = await setUp(2);
  const { conductor } = context;
  await conductor.advance(1_000_000);
  for (const node of conductor.nodes.keys()) await conductor.give({ type: 'kill', node });
  await conductor.advance(2_000_000);
  const { now } = conductor;
  await pumpMax(context, performance.now.bind(performance));
  expect(conductor.now).toBe(now);
});

test('a waiting command ends a step early', async () => {
  const context = await setUp(1);
  const hasCommand = () => context.conductor.now >= 500_000;
  await pumpStep({ ...context, hasCommand }, { by: 2_000_000, idleBy: 2_000_000 });
  expect(context.conductor.now).toBeGreaterThanOrEqual(500_000);
  expect(context.conductor.now).toBeLessThan(700_000);
});
