// Tests that the Majority figure matches the journal at every step and in every position of its controls, and handles any
// randomized fault run.

import { expect, test } from 'vitest';
import type { MajorityFacts } from './majority-facts.ts';
import { MAJORITY } from './majority-figure.ts';
import { outlinesOf } from './majority-outlines.ts';
import { isDrawnFrom } from '../kit/run.ts';
import { foldRecord } from '../../../fold/fold.ts';
import { newWorld } from '../../../state/world.ts';
import type { StepTry } from '../../../../scenes/scene-format.ts';
import type { HandleMove } from '../../../../scenes/scene-try.ts';
import { memoryHosts } from '../../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { replay } from '../../../../sim/replay.ts';
import { runStorm } from '../../../../storm/profiles/kinds.ts';
import {
  atEachMove,
  atEachStep,
  scenesWith,
} from '../../../../testing/harness/drivers/figure-runs.ts';
import type { Region } from '../../../../tikv/raftstore/region.ts';
import { everyNth } from '../../../../testing/harness/whole-matrix.ts';

/** Derives one Region's state from the journal alone. */
function oracle(journal: readonly JournalRecord[], region: number) {
  const down = new Set<string>();
  const lost = new Set<string>();
  const lists = new Map<string, Region>();
  let isCut = false;
  let leader = '';
  let newestOp = 0;
  let isConfirmed = false;
  for (const { id, event } of journal) {
    if (event.type === 'node/destroyed') lost.add(event.node);
    if (event.type === 'node/killed' || event.type === 'node/destroyed') down.add(event.node);
    else if (event.type === 'node/booted') down.delete(event.node);
    else if (event.type === 'command/given') {
      if (['cut', 'isolate', 'partition'].includes(event.command.type)) isCut = true;
      if (event.command.type === 'heal') isCut = false;
      newestOp = event.op ?? newestOp;
      isConfirmed &&= event.op === null;
    } else if (event.type === 'client/op-ended' && event.op === newestOp)
      isConfirmed = event.outcome.status === 'ok';
    else if (event.type === 'raftstore/peer-started' && event.region.id === region)
      lists.set(id.node, event.region);
    else if (!('region' in event) || event.region !== region) continue;
    else if (event.type === 'raftstore/region-changed') lists.set(id.node, event.to);
    else if (event.type === 'raftstore/snapshot-installed') lists.set(id.node, event.to);
    else if (event.type === 'raft/became-leader') leader = id.node;
  }
  const [newest] = [...lists]
    .filter(([store]) => !lost.has(store))
    .toSorted(([a], [b]) => Number(b === leader) - Number(a === leader))
    .map(([, list]) => list)
    .toSorted((a, b) => b.epoch.confVer - a.epoch.confVer);
  const peers = newest?.peers.filter(({ role }) => role !== 'Learner') ?? [];
  const voters = peers.map(({ storeId }) => `s${storeId}`).toSorted();
  const working = voters.filter((store) => !down.has(store)).length;
  const isJoint = peers.some(({ role }) => role !== 'Voter');
  const spare = Math.max(-1, Math.ceil(working - voters.length / 2) - 1);
  return { voters, working, spare, isPlain: !isCut && !isJoint, leader, isConfirmed };
}

/**
 * Lists the stores that the figure wrongly puts in a majority: those that had not written the entry or granted the vote
 * by then.
 */
function falseMembersIn(
  { saved, elected, region }: MajorityFacts,
  journal: readonly JournalRecord[],
) {
  const regionRecords = journal.filter(({ event }) => 'region' in event && event.region === region);
  const index = saved?.index ?? 0;
  const commit = regionRecords.findIndex(
    ({ event }) => event.type === 'raft/committed' && event.index >= index,
  );
  const writers = regionRecords
    .slice(0, commit)
    .filter(({ event }) => event.type === 'raftstore/persisted' && event.index >= index);
  const won = regionRecords.findLast(({ event }) => event.type === 'raft/became-leader')?.event;
  const term = won?.type === 'raft/became-leader' ? won.term : 0;
  const electors = regionRecords.filter(
    ({ event }) =>
      (event.type === 'raft/became-leader' ||
        (event.type === 'raft/voted' && event.granted && !event.pre)) &&
      event.term === term,
  );
  const notIn = (records: JournalRecord[]) => (store: string) =>
    !records.some(({ id }) => id.node === store);
  return [
    ...(saved?.stores.filter(notIn(writers)) ?? []),
    ...(elected?.stores.filter(notIn(electors)) ?? []),
  ];
}

function check(facts: MajorityFacts, journal: readonly JournalRecord[], where: string): void {
  const { voters, working, spare, isPlain, leader, isConfirmed } = oracle(journal, facts.region);
  expect(facts.count?.voters, where).toEqual(voters);
  if (isPlain) expect(facts.count, where).toMatchObject({ working, spare });
  if (facts.request !== null) expect(facts.request.status === 'ok', where).toBe(isConfirmed);
  if (facts.elected !== null) expect(facts.elected.leader, where).toBe(leader);
  expect(falseMembersIn(facts, journal), where).toEqual([]);
  expect(facts.both, where).not.toEqual([]);
}

/**
 * Lists the control moves to test: each position alone, each control after one store has died, and each store turned off
 * and on again.
 */
function positions({ handles }: StepTry): HandleMove[][] {
  const moves = handles.flatMap(({ name, values }) => values.map((value) => ({ name, value })));
  const kills = moves.filter(({ value }) => value === 'kill');
  const second = kills.slice(1, 2);
  return [
    ...moves.map((move) => [move]),
    ...second.flatMap((kill) => moves.map((move) => [kill, move])),
    ...kills.map((kill) => [kill, { ...kill, value: 'restart' }]),
  ];
}

const SCENES = scenesWith('majority');

test.each(SCENES.map((scene) => [scene.id, scene] as const))(
  '%s agrees with its journal',
  async (id, scene) => {
    await atEachStep(scene, 'majority', ({ where, run, ask, journal }) => {
      const facts = MAJORITY.facts(run, ask);
      check(facts, journal, where);
      const outlined = outlinesOf(facts).map(({ mark }) => `mark:${mark}`);
      for (const ref of ask.highlight.filter((each) => /^mark:.*(saved|elected|voters)/.test(each)))
        expect(outlined, where).toContain(ref);
    });
    await atEachMove(
      scene,
      'majority',
      ({ where, run, ask, journal, moves, refused }) => {
        const facts = MAJORITY.facts(run, ask);
        check(facts, journal, where);
        // The cluster may reject killing a dead store or restarting a live one. The figure never offers those commands.
        if (refused !== null) expect(refused, where).toMatch(/already/);
        else if (id === 'story-voter')
          expect(facts.leaders, where).toHaveLength(moves[0]?.value === 0 ? 1 : 2);
        else if (id === 'removed')
          expect(facts.lists, where).toHaveLength(moves[0]?.value === 'isolate' ? 2 : 1);
        else {
          const { spare, isConfirmed } = oracle(journal, facts.region);
          expect([facts.request?.isFresh, isConfirmed], where).toEqual([true, spare >= 0]);
        }
      },
      positions,
    );
  },
  120_000,
);

test('the lesson on two stores grows to five replicas, which survive two failures', async () => {
  const moves = [
    { name: '$replicas', value: 5 },
    ...['$s5', '$s1'].map((name) => ({ name, value: 'kill' })),
  ];
  for (const scene of SCENES.filter(({ id }) => id === 'two-stores'))
    await atEachMove(
      scene,
      'majority',
      ({ journal }) => {
        expect(oracle(journal, 1)).toMatchObject({
          voters: { length: 5 },
          spare: 0,
          isConfirmed: true,
        });
      },
      () => [moves],
    );
  expect.hasAssertions();
});

test('the oracle notices a failure that the figure does not show', async () => {
  for (const scene of SCENES.filter(({ id }) => id === 'two-stores'))
    await atEachStep(scene, 'majority', ({ where, run, ask, journal }) => {
      if (!where.endsWith('/gives-up')) return;
      const without = journal.filter(({ event }) => event.type !== 'node/killed');
      expect(() => check(MAJORITY.facts(run, ask), without, where)).toThrow(/working/);
    });
  expect.hasAssertions();
});

test.each(everyNth(3, ['messages', 'regions', 'power'] as const))(
  'the figure has valid text throughout a storm: %s',
  async (profile) => {
    const { recording } = await runStorm({ seed: 5, stores: 5, clients: 2, profile, seconds: 10 });
    const world = newWorld();
    const records: JournalRecord[] = [];
    const words: string[] = [];
    const onRecords = (batch: readonly JournalRecord[]): void => {
      for (const record of batch) {
        foldRecord(world, record);
        if (isDrawnFrom(record)) records.push(record);
        if (world.records % 97 !== 0) continue;
        for (const show of [[], Object.keys(MAJORITY.parts)]) {
          const ask = { region: 1, show, highlight: [] };
          const facts = MAJORITY.facts({ world, records, now: world.at }, ask);
          words.push(...MAJORITY.text(facts, false));
          words.push(...MAJORITY.verdict(facts).parts.map(({ text }) => text));
        }
      }
    };
    await replay(recording, { hosts: memoryHosts(), onRecords });
    expect(words.length).toBeGreaterThan(100);
    expect(words.filter((line) => /NaN|undefined|null|Infinity/.test(line))).toEqual([]);
  },
);
