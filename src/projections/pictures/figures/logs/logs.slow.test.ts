// Checks the Logs figure against an oracle that reads only the journal, and its forecast against real elections.

import { expect, test } from 'vitest';
import { must } from '../../../../base/assert.ts';
import type { ClusterLab } from '../../../../lab/lab.ts';
import { isDrawnFrom } from '../kit/run.ts';
import type { LogsFacts } from './logs-facts.ts';
import { LOGS } from './logs-figure.ts';
import { foldRecord } from '../../../fold/fold.ts';
import { newWorld } from '../../../state/world.ts';
import { textOfParts } from '../../../topics/wording/line.ts';
import type { HandleMove } from '../../../../scenes/scene-try.ts';
import { memoryHosts } from '../../../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { replay } from '../../../../sim/replay.ts';
import { runLostMajority } from '../../../../storm/lost-majority/lost-majority.ts';
import { runSwarmOnce } from '../../../../storm/mixed/mixed-storm.ts';
import {
  atEachMove,
  atEachStep,
  playTry,
  sceneOf,
  scenesWith,
  type ShownFigure,
} from '../../../../testing/harness/drivers/figure-runs.ts';
import { runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { figure8 } from '../../../../lessons/scenes/figure-8.ts';
import { everyNth } from '../../../../testing/harness/whole-matrix.ts';

/** The stores that have an entry on disk, and whether any store has committed it. */
function oracle(journal: readonly JournalRecord[], index: number, term: number) {
  const inMemory = new Set<string>();
  const onDisk = new Set<string>();
  let isCommitted = false;
  for (const { id, event } of journal) {
    if (event.type === 'node/killed' && !onDisk.has(event.node)) inMemory.delete(event.node);
    if (event.type === 'node/destroyed') onDisk.delete(event.node);
    if (
      event.type === 'raft/appended' &&
      event.entries.some((e) => e.index === index && e.term === term)
    )
      inMemory.add(id.node);
    if (event.type === 'raft/truncated' && event.from <= index)
      for (const place of [inMemory, onDisk]) place.delete(id.node);
    if (event.type === 'raftstore/snapshot-installed' && event.index >= index) onDisk.add(id.node);
    if (!inMemory.has(id.node)) continue;
    if (event.type === 'raftstore/persisted' && event.index >= index) onDisk.add(id.node);
    if (event.type === 'raft/committed' && event.index >= index) isCommitted = true;
  }
  return { disks: [...onDisk].toSorted(), isCommitted };
}

/** What the figure says about each entry, in the oracle's terms. */
function claims({ subject, columns, fewColumns }: LogsFacts) {
  const outcomes = [...columns, ...fewColumns].flatMap(({ outcome }) => outcome ?? []);
  return [must(subject, 'a subject'), ...outcomes].map(
    ({ entry: { index, term }, disks, kind }) => ({
      index,
      term,
      disks,
      isCommitted: kind === 'committed' || kind === 'lost',
    }),
  );
}

function check({ where, run, ask, journal }: ShownFigure): void {
  for (const { index, term, ...claimed } of claims(LOGS.facts(run, ask)))
    expect(claimed, `${where}, entry ${index}`).toEqual(oracle(journal, index, term));
}

test.each(scenesWith('logs').map((scene) => [scene.id, scene] as const))(
  '%s agrees with the journal at each step, and with each handle in each position',
  async (_, scene) => {
    await atEachStep(scene, 'logs', check);
    await atEachMove(scene, 'logs', check);
  },
);

test('the oracle notices a figure that counts a disk too early', async () => {
  let steps = 0;
  await atEachStep(sceneOf(figure8), 'logs', (shown) => {
    const journal = shown.journal.filter(
      ({ id, event }) => id.node !== 's2' || event.type !== 'raftstore/persisted',
    );
    expect(() => check({ ...shown, journal })).toThrow(/entry/);
    steps += 1;
  });
  expect(steps).toBe(figure8.script.length);
});

/**
 * Runs a controlled election and returns the voters. All stores restart without a leader, logs cannot change, and only
 * `candidate` times out.
 */
async function electionOf(lab: ClusterLab, candidate: string): Promise<string[]> {
  const stores = ['s1', 's2', 's3', 's4', 's5'];
  const replica = (store: string) => must(lab.world.replicas[store]?.[1], store);
  const running = stores.filter((store) => lab.world.nodes[store]?.status === 'up');
  await runAll(lab, [
    'hold MsgAppend',
    ...running.map((store) => `kill ${store}`),
    'wait 200ms',
    'heal',
    ...stores.map((store) => `restart ${store}`),
    'wait 200ms',
    `set-timer ${stores.map((store) => `${store} 60s`).join(' ')}`,
    // Wait out one lease duration, during which a newly started store refuses to vote.
    'wait 1500ms',
  ]);
  const term = Math.max(...stores.map((store) => replica(store).term)) + 1;
  const rounds = Array.from(
    { length: term - replica(candidate).term },
    () => `campaign ${candidate}`,
  );
  await runAll(lab, [...rounds, 'wait 400ms']);
  return stores.filter(
    (store) => replica(store).term === term && replica(store).votedFor === candidate,
  );
}

test('each store of figure 8 really gets the votes that the figure gives it', async () => {
  const scene = sceneOf(figure8);
  const step = scene.script.findIndex((each) => each.try !== undefined);
  const positions: (readonly HandleMove[])[] = [[]];
  await atEachMove(scene, 'logs', ({ moves, refused }) => {
    if (refused === null) positions.push(moves);
  });
  expect(positions).toHaveLength(5);
  for (const moves of positions) {
    const { tried } = await playTry(scene, step, moves);
    const { forecasts } = LOGS.facts(tried.run, { region: 1, show: [], highlight: [] });
    expect(forecasts).toHaveLength(5);
    for (const { store, votes, wins } of forecasts) {
      const { lab } = await playTry(scene, step, moves);
      const where = `${store} after ${moves.map(({ value }) => value).join()}`;
      expect(await electionOf(lab, store), where).toEqual(votes.toSorted());
      expect(lab.world.replicas[store]?.[1]?.role === 'leader', where).toBe(wins);
    }
  }
});

test.each(
  everyNth(3, [
    ['a storm', () => runSwarmOnce(2, [])],
    ['another storm', () => runSwarmOnce(1, [])],
    ['a storm without the vote rule', () => runSwarmOnce(3, ['M01'])],
    ['a lost majority', () => runLostMajority({ seed: 1, isRunOnce: true })],
  ] as const),
)('the figure has valid text for every Region in %s', async (_, storm) => {
  const journal: JournalRecord[] = [];
  const { recording } = await storm();
  await replay(recording, {
    hosts: memoryHosts(),
    onRecords: (more) => void journal.push(...more),
  });
  const world = newWorld();
  const records: JournalRecord[] = [];
  const stride = Math.ceil(journal.length / 200);
  for (const [i, record] of journal.entries()) {
    foldRecord(world, record);
    if (isDrawnFrom(record)) records.push(record);
    if (i % stride !== 0) continue;
    for (const region of [1, ...Object.keys(world.regions).slice(-2).map(Number)]) {
      const ask = { region, show: i % 2 === 0 ? ['client'] : ['winners'], highlight: [] };
      const facts = LOGS.facts({ world, records, now: world.at }, ask);
      const words = [textOfParts(LOGS.verdict(facts).parts), ...LOGS.text(facts, false)];
      expect(words.join(' ')).not.toMatch(/NaN|undefined|Infinity/);
      expect(facts.columns.length).toBeLessThanOrEqual(5);
    }
  }
});
