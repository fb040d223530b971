// Runs random transactions in every commit mode, with kills. At every instant, the transaction card, the narrator and the
// Race figure must show the stage that the journal confirms. `LOOM_STAGE_RUNS=200 LOOM_STAGE_SEED=1000` tries more seeds.

import { expect, test } from 'vitest';
import { newRng, pick } from '../../../base/rng.ts';
import { txnStory } from '../../../projections/explanations/narrator/transactions.ts';
import { foldRecord } from '../../../projections/fold/fold.ts';
import { clientCard } from '../../../projections/pictures/cluster/client-card.ts';
import { stepsTable } from '../../../projections/pictures/steps/steps-table.ts';
import { rowLines } from '../../../projections/pictures/steps/steps-text.ts';
import { txnHistoryOf } from '../../../projections/topics/attempts/attempts.ts';
import type { TrackedTxn } from '../../../projections/state/mvcc.ts';
import { newWorld, type World } from '../../../projections/state/world.ts';
import { isIdle, stageNames, txnStages } from '../../../projections/topics/transactions/stages.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { StageOracle } from '../../../testing/harness/oracles/stage-oracle.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import { COMMIT_STEPS } from '../../../tikv/client/commit-step.ts';
import { transactionModel } from './transaction-model.ts';

const RUNS = Number(process.env['LOOM_STAGE_RUNS'] ?? sampled(16, 200));
const FIRST = Number(process.env['LOOM_STAGE_SEED'] ?? 0);
/**
 * With seed 36, a one-phase commit falls back late. With seed 59, an async commit waits for a key that it locked but did
 * not write.
 */
const SEEDS = new Set([36, 59, ...Array.from({ length: RUNS }, (_, i) => FIRST + i)]);
const MODES = ['', 'async', '1pc', 'async 1pc'].flatMap((path) => [path, `pessimistic ${path}`]);
const OPENING = [
  'wait 3s',
  'begin',
  'put ann 100',
  'put bob 100',
  'put zoe 100',
  'commit',
  'wait 1s',
];

async function journalOf(seed: number): Promise<JournalRecord[]> {
  const records: JournalRecord[] = [];
  const lab = await labOf(seed, { clients: 3 }, (more) => void records.push(...more));
  const rng = newRng(seed, 'stages');
  await runAll(lab, [...OPENING, 'split kim --txn', 'wait 2s']);
  for (const client of ['c1', 'c2']) {
    const mode = client === 'c1' ? MODES[seed % MODES.length] : pick(rng, MODES);
    const [a, b] = pick(rng, ['ann zoe', 'zoe ann', 'ann bob', 'bob ann']).split(' ');
    const begin = `begin ${mode} as ${client}pay-2`;
    const end = pick(rng, ['commit', 'commit', 'commit', 'rollback']);
    const lines = pick(rng, [
      [`move 30 ${a} ${b} ${mode}`],
      [`move ${pick(rng, [30, 80, 500])} ${a} ${b} ${mode} as ${client}pay-1`],
      [begin, `get ${a}`, `put ${a} 1`, `put ${b} 2`, end],
      [begin, `lock ${a}`, `get ${b}`, `lock ${b}`, `put ${a} 3`, end],
    ]);
    if (pick(rng, [true, false, false, false]))
      await runAll(lab, [`kill ${client} at ${pick(rng, COMMIT_STEPS)}`]);
    await runAll(
      lab,
      lines.map((line) => `${client}: ${line} &`),
    );
    await lab.pass(pick(rng, [1, 40, 150, 400]) * 1000);
  }
  const store = pick(rng, ['s1', 's2', 's3']);
  const harm = pick(rng, [
    'kill c1',
    'kill c2',
    `kill ${store}`,
    `kill ${store}`,
    'split bob --txn',
  ]);
  await lab.pass(pick(rng, [1, 70, 130, 210, 330, 460, 600]) * 1000);
  // Ignore rejections: the client to kill may already be dead, and the node to restart may never have died.
  for (const line of [harm, 'wait 4s', `restart ${store}`, 'restart c1']) await lab.run(line);
  await runAll(lab, ['c3: read ann bob zoe', 'wait 4s']);
  return records;
}

const HEADLINES: Readonly<Record<string, RegExp>> = {
  read: / reads /,
  lock: / locks /,
  prewrite: / (locks|prewrites) /,
  'one-phase': / in one phase/,
  commit: / (is|are) locked/,
  finish: /^It is committed/,
  none: /Both changed| is committed\.$| committed \w+ = /,
};
/** The kinds of headline that describe a transaction's stage. All others describe an obstacle. */
const ABOUT_A_STAGE = ['reading', 'open', 'locking', 'locked', 'committed', 'finished'];
const PART_OF: Readonly<Record<string, string>> = {
  meet: 'read',
  ask: 'read',
  request: 'lock',
  wait: 'lock',
};

function flawsOf(world: World, txn: TrackedTxn, oracle: StageOracle): string[] {
  const { startTs, client, pessimistic } = txn;
  const stages = txnStages(world, txn);
  const place = stages.findIndex(({ isDone }) => !isDone);
  const stage = stages[place];
  const kind = stage?.kind ?? 'none';
  const { attempts } = txnHistoryOf(world);
  const card = clientCard(world, client, world.at);
  const { narration } = txnStory(world, world.at, txn);
  const bar = attempts.find((it) => it.startTs === startTs)?.stages.find(({ to }) => to === null);
  const raced = bar && (PART_OF[bar.does] ?? bar.does);
  // Accept the previous stage too. The Race figure uses the client's view, so a stage lasts until its response arrives,
  // even if another client has finished the transaction by then.
  const reached = [kind, stages.findLast((it) => it.isDone && it.kind !== 'finish')?.kind];
  const holds = {
    journal: oracle.stageOf(startTs) === kind,
    'commit point': stages.some((it) => it.decides && it.isDone) === oracle.isCommitted(startTs),
    order: place < 0 || stages.slice(place).every(({ isDone }) => !isDone),
    card:
      card.startTs === startTs
        ? card.steps[place]?.shortWords === (stage && stageNames(stage.kind, pessimistic, '')[1])
        : txn.endedAt !== null,
    [`narrator “${narration.what}”`]:
      !ABOUT_A_STAGE.includes(narration.kind) ||
      isIdle(world, txn) ||
      HEADLINES[kind]?.test(narration.what),
    [`Race ${raced}`]: raced === undefined || reached.includes(raced),
  };
  return Object.keys(holds).flatMap((name) =>
    holds[name] ? [] : `${txn.name} in ${kind}: ${name}`,
  );
}

test('every view shows the stage that the journal confirms', { timeout: 600_000 }, async () => {
  const flaws = new Set<string>();
  const seen = new Map<string, number>();
  const count = (what: string): void => void seen.set(what, (seen.get(what) ?? 0) + 1);
  for (const seed of SEEDS) {
    const records = await journalOf(seed);
    const world = newWorld();
    const oracle = new StageOracle();
    let relevantAt = -1;
    for (const [i, record] of records.entries()) {
      foldRecord(world, record);
      oracle.take(record);
      if (!/^(raft|network|disk)\//.test(record.event.type)) relevantAt = record.at;
      if (record.event.type === 'client/txn-fell-back') count('fallback');
      if (records[i + 1]?.at === record.at || relevantAt !== record.at) continue;
      for (const txn of world.transactions.list.slice(1)) {
        for (const flaw of flawsOf(world, txn, oracle)) flaws.add(`seed ${seed}, ${flaw}`);
        count('checks');
      }
    }
    for (const { phase, path, move, name } of world.transactions.list.slice(1))
      for (const what of [
        phase,
        path,
        move === null ? 'by hand' : move.name === name ? 'move' : 'retry',
      ])
        count(what);
  }
  if (process.env['LOOM_STAGE_RUNS']) console.info(Object.fromEntries(seen));
  expect([...flaws]).toEqual([]);
  expect([...seen.keys()]).toEqual(
    expect.arrayContaining([
      '2pc',
      'async',
      '1pc',
      'fallback',
      'retry',
      'rolled-back',
      'abandoned',
    ]),
  );
});

test('a selected transaction has its timestamps, what it read, and what becomes of its keys', async () => {
  const lab = await labOf(7);
  await runAll(lab, [...OPENING, 'begin', 'get ann', 'put ann 70', 'put bob 130', 'wait 300ms']);
  const { world } = lab;
  const only = world.transactions.list[1]?.startTs ?? 0;
  const model = () => transactionModel(world, world.at, only);
  const rows = () => rowLines(stepsTable(world, world.at, { only }));
  expect(rows()).toMatchInlineSnapshot(`
    [
      "B starts at 4",
      "B: Read ann → 100",
      "B: Write ann = 70 (not sent yet)",
      "B: Write bob = 130 (not sent yet)",
    ]
  `);
  expect(model()).toMatchObject({ isUnfinished: true, writes: true });
  await runAll(lab, ['commit', 'wait 1s']);
  expect(rows().slice(4)).toMatchInlineSnapshot(`
    [
      "B: Commit",
      "B: Lock ann, bob (prewrite)",
      "B: Commit ann, bob at 5 (B is committed)",
    ]
  `);
  expect(model()?.isUnfinished).toBe(false);
  expect(model()?.fields.flat().join(' ')).toBe('start_ts 4 commit_ts 5 primary ann path 2pc');
});
