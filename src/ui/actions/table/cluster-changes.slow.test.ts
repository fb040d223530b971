// Tests that the actions that change the cluster do what they say, and that a fault tool's preview matches its real
// effect.

// @ci
import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import { costOfLosing } from '../../../projections/topics/status/availability.ts';
import { membersIn, storesOf } from '../../../projections/topics/cluster/selectors.ts';
import { mapRegions } from '../../../projections/topics/cluster/region-map.ts';
import { isJoint } from '../../../projections/state/membership.ts';
import { costWords } from '../../../projections/topics/status/cost-words.ts';
import { storyOf } from '../../../projections/explanations/story/story.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { clusterChanges } from './cluster-changes.ts';
import { nodeActions } from './node-actions.ts';
import { regionActions } from './region-actions.ts';
import { commandsOf, lossOf } from '../tool-commands.ts';

const START = ["wait until {leader('r1')}", 'wait 1s'];

async function labAfter(lines: readonly string[]): Promise<ClusterLab> {
  const lab = await labOf(2, { clients: 1 });
  await runAll(lab, [...START, ...lines]);
  return lab;
}

async function applyTool(lab: ClusterLab, tool: 'kill' | 'pause' | 'cut' | 'retire', node: string) {
  for (const command of commandsOf(lab.world, tool, { type: 'node', node }) ?? [])
    expect((await lab.give(command)).ok).toBe(true);
}

test('each change works, or says why it would not', async () => {
  const lab = await labAfter([]);
  const action = (id: string) =>
    [
      ...clusterChanges(lab.world, false),
      ...nodeActions(lab.world, 's1', [1]),
      ...regionActions(lab.world, 1),
    ].find((each) => each.id === id);
  const press = async (id: string, then: string) => {
    const { commands = [], line, unavailable } = must(action(id), id);
    expect(unavailable).toBeUndefined();
    await runAll(lab, line === undefined ? commands.map(printCommand) : [line]);
    await runAll(lab, [`wait ${then}`]);
    return storyOf(lab.world)
      .map(({ text }) => text)
      .join(' ');
  };
  expect(action('retire:s1')?.unavailable).toMatch(/Add a store/);
  expect(action('split:r1')?.unavailable).toMatch(/two keys/);
  expect(action('merge:r1')?.unavailable).toMatch(/only one Region/);
  expect(action('gc')?.unavailable).toMatch(/No key has/);
  await runAll(lab, [
    'begin',
    'put ann 9',
    'put bob 9',
    'commit',
    'wait 1s',
    'move 1 ann bob',
    'wait 1s',
  ]);
  expect(await press('gc', '5s')).toContain('c1 collected 2 old versions.');
  expect(action('gc')?.unavailable).toMatch(/No key has/);
  expect(await press('split:r1', '2s')).toContain('Region 1 split at bob.');
  expect(await press('add-store', '1s')).toContain('You added S4.');
  expect(action('stop-load')).toBeUndefined();
  await runAll(lab, ['try load', 'wait 1s']);
  await press('stop-load', '5s');
  expect(lab.world.clients['c1']?.load).toBeNull();
  const held = mapRegions(lab.world).filter(({ stores }) => stores.includes('s1')).length;
  expect(costWords(lab.world, 'retire', 's1').sentence).toMatch(`PD moves its ${held} replica`);
  await applyTool(lab, 'retire', 's1');
  await lab.run('wait 10s');
  expect(lab.world.pd.stores[1]?.state).toBe('Tombstone');
});

test('retiring a store whose replicas have nowhere to go warns of that, and leaves them in place', async () => {
  const lab = await labAfter(['join s4', 'wait 1s', 'kill s4', 'wait 4s']);
  expect(costWords(lab.world, 'retire', 's1').sentence).toMatch(/can’t move yet/);
  await applyTool(lab, 'retire', 's1');
  await lab.run('wait 10s');
  expect(mapRegions(lab.world)[0]?.stores).toContain('s1');
});

const GROWN = ['join s4', 'wait 1s'];
const MOVE = 'operator add transfer-peer 1 1 4';
const SITUATIONS: Readonly<Record<string, readonly string[]>> = {
  'a store that is down': [...GROWN, 'split m', 'wait 2s', MOVE, 'wait 3s', 'kill s1'],
  'a learner': [...GROWN, 'operator add add-learner 1 4', 'wait 300ms', 'pause s2'],
  'a cut link': ['partition s1|s2', 'wait 3s'],
  'a store that is cut off': ['isolate s3', 'wait 3s'],
  'a joint configuration': [
    ...GROWN,
    MOVE,
    "wait until {seen('raftstore/region-changed', e => e.to.peers.some(p => p.role == 'IncomingVoter'))}",
    'partition pd1|s1,s2,s3,s4',
    'wait 300ms',
    'kill s1',
  ],
};

/** Waits for elections to finish, and returns whether each Region can commit a write. */
async function commitsIn(lab: ClusterLab): Promise<boolean[]> {
  await lab.run('wait 4s');
  const commits = () => mapRegions(lab.world).map(({ id }) => lab.world.regions[id]?.applied ?? 0);
  const before = commits();
  for (const { from } of mapRegions(lab.world)) await runAll(lab, [`put ${from ?? 'a'} 1`]);
  await lab.run('wait 5s');
  return commits().map((index, i) => index > (before[i] ?? 0));
}

test.each(Object.entries(SITUATIONS))(
  'a tool’s predicted cost matches its real effect with %s',
  async (name, lines) => {
    const present = await labAfter(lines);
    if (name.includes('joint')) expect(isJoint(membersIn(present.world, 1))).toBe(true);
    const outcomes = new Set<boolean>();
    for (const [i, store] of storesOf(present.world).entries()) {
      const tool = (['kill', 'pause', 'cut'] as const)[(i + lines.length) % 3] ?? 'kill';
      if (lossOf(present.world, tool, store) === null) continue;
      const predicted = costOfLosing(present.world, store).map(({ after }) => after.hasMajority);
      // Fork the cluster by running the same lines again, which is deterministic.
      const fork = await labAfter(lines);
      await applyTool(fork, tool, store);
      expect(await commitsIn(fork), `${tool} ${store}`).toEqual(predicted);
      for (const outcome of predicted) outcomes.add(outcome);
    }
    expect(outcomes).toContain(false);
  },
);
