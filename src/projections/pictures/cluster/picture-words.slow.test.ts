// Tests the text in the cluster picture: client and PD cards, remarks, and the labels of messages and entries.

// @ci
import { expect, test } from 'vitest';
import { labAfter, type ClusterLab } from '../../../testing/harness/drivers/lab-after.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { clientCard } from './client-card.ts';
import { entryLabel } from './entry-label.ts';
import { isRoutine, messageStyle } from './message-style.ts';
import { pdCard } from './pd-card.ts';
import { leavingStore, regionRemarks, storeRemark } from './remarks.ts';
import { zoneOf } from '../../topics/cluster/zone.ts';

const BANK = ['begin', 'put ann 100', 'put zoe 100', 'commit', 1, 'split kim --txn', 4];

/** A client's card as lines of text. */
function cardLines({ world }: ClusterLab, client = 'c1'): string[] {
  const { doing, steps, waits } = clientCard(world, client, world.at);
  return [
    doing,
    ...steps.map(({ words, state }) => `${words} (${state})`),
    ...waits.map(({ kind, node, step }) => `${kind} ${node} ${step}`),
  ];
}

const remarks = ({ world }: ClusterLab): string[] =>
  [...regionRemarks(world, world.at).values()].map(({ words }) => words);
const messageLabels = ({ world }: ClusterLab): string[] =>
  world.flights.flatMap((flight) => messageStyle(world, flight).words ?? []);

/** Everything that `collect` finds within two seconds, in the order of first appearance. */
async function watch(lab: ClusterLab, collect: (lab: ClusterLab) => string[]): Promise<string[]> {
  const seen = new Set<string>();
  for (let i = 0; i < 200; i += 1) {
    await lab.pass(10_000);
    for (const each of collect(lab)) seen.add(each);
    for (const flight of lab.world.flights)
      expect(messageStyle(lab.world, flight).words === null).toBe(isRoutine(flight));
  }
  return [...seen];
}

test('a store dies in the middle of a transfer', async () => {
  const lab = await labOf(1, {
    stores: 4,
    clients: 1,
    settings: { 'replication.max-replicas': 3 },
  });
  const puts = ['ann 100', 'bob 70', 'eve 40', 'joe 30', 'kim 60', 'zoe 100'].map(
    (pair) => `put ${pair}`,
  );
  await runAll(lab, ['begin as setup', ...puts, 'commit', 'wait until {op(8).ok && quiet()}']);
  await runAll(lab, ['split eve --txn', 'wait 2s', 'split kim --txn', 'wait 30s']);
  await runAll(lab, ['move 30 ann zoe as A', "wait until {txn('A').phase == 'committing'}"]);
  await runAll(lab, ["kill {leader('r1')}", "wait until {messages().some(m => m.kind == 'vote')}"]);
  expect(cardLines(lab)).toEqual([
    'transfer A: 30 from ann to zoe',
    'Read both (done)',
    'Lock both (done)',
    'Commit ann, the primary (committed)',
    'Commit zoe: waiting (running)',
    'no-answer s1 3',
  ]);
  expect(remarks(lab)).toEqual(['no leader', '2 of 3 are up']);
  expect(messageLabels(lab)).toContain('Vote for me?');
  expect(pdCard(lab.world, lab.world.at).doing).toBe('last timestamp: 12');
  await lab.pass(5_000_000);
  expect(cardLines(lab).at(-1)).toBe('Commit zoe (committed)');
});

test.each(['', 'pessimistic', 'async', '1pc'])(
  'a healthy transfer %s never looks stuck',
  async (mode) => {
    const lab = await labAfter([...BANK, `move 30 ann zoe ${mode}`], []);
    expect((await watch(lab, cardLines)).join()).not.toMatch(/blocked|failed|no-answer/);
    expect(cardLines(lab)[0]).toMatch(/^transfer \w+: 30 from ann to zoe$/);
    expect(cardLines(lab).join()).not.toMatch(/to-do|running/);
  },
);

test('a lost answer belongs to the step that was sent', async () => {
  const lab = await labAfter(
    [
      ...BANK,
      'move 30 ann zoe as A',
      "wait until {txn('A').phase == 'committing'}",
      0.06,
      'cut s1 c1',
      0.5,
    ],
    [],
  );
  expect(cardLines(lab).slice(3)).toEqual([
    'Commit ann, the primary (committed)',
    'Commit zoe (to-do)',
    'no-answer s1 2',
  ]);
});

test('a lock wait shows on both clients’ cards, and a deadlock stays visible', async () => {
  const begun = [
    'begin pessimistic as A',
    'lock ann',
    'c2: begin pessimistic as B',
    'c2: lock zoe',
  ];
  const lab = await labAfter([...BANK, ...begun, 1, 'lock zoe', 0.4], []);
  expect(cardLines(lab).slice(1)).toEqual([
    'Lock ann (done)',
    'Lock zoe: waits for B (blocked)',
    'waits s1 1',
  ]);
  expect(cardLines(lab, 'c2')).toEqual(['runs transaction B', 'Lock zoe (done)', 'holds s1 0']);
  await runAll(lab, ['c2: lock ann', 'wait 300ms']);
  expect(cardLines(lab, 'c2')).toContain('Lock ann: deadlock (failed)');
  await runAll(lab, ['c2: rollback', 'wait 1s']);
  expect(cardLines(lab, 'c2').slice(2)).toEqual(['Deadlock at ann (failed)', 'Roll back (done)']);
  expect(cardLines(lab).at(-1)).toBe('Lock zoe (done)');
  await runAll(lab, ['rollback', 'move 500 ann zoe', 'wait 2s']);
  expect(cardLines(lab).slice(0, 2)).toEqual([
    expect.stringMatching(/^transfer \w+: 500 from ann to zoe$/),
    'Read both: not enough money (failed)',
  ]);
});

test('an idle cluster is silent, a request keeps its outcome, and a load does not flicker', async () => {
  const lab = await labAfter([], []);
  expect(cardLines(lab)).toEqual(['is idle']);
  expect(await watch(lab, messageLabels)).toEqual([]);
  await runAll(lab, ['put zoe 100']);
  expect(await watch(lab, messageLabels)).toEqual(
    expect.arrayContaining(['zoe = 100', 'Saved', 'Written']),
  );
  expect(cardLines(lab)).toEqual(['write: zoe = 100', 'Written (committed)']);
  await runAll(lab, ['get zoe', 'wait 1s']);
  expect(cardLines(lab)).toEqual(['read: zoe', '= 100 (done)']);
  expect(await watch(lab, messageLabels)).toEqual([]);
  await runAll(lab, ['load append 5/s']);
  expect(await watch(lab, cardLines)).toEqual([
    'runs a load: append, 5 a second',
    'Waiting less than 1 s (done)',
  ]);
  // A Region's size is on its meter, so its remark does not change with each key.
  expect(await watch(lab, remarks)).toEqual([]);
});

test('a replica move and store faults each get a remark', async () => {
  const lab = await labAfter(['operator add transfer-peer r1 s2 s4', 0.05], [], {
    stores: 4,
    'replication.max-replicas': 3,
  });
  expect(pdCard(lab.world, lab.world.at).doing).toBe('moves Region 1 from S2 to S4');
  expect([remarks(lab), leavingStore(lab.world, 1)]).toEqual([['moving to S4'], 's2']);
  await runAll(lab, ['store label s3 zone=z2', 'wait 10s']);
  expect([zoneOf(lab.world, 's3'), zoneOf(lab.world, 's1'), leavingStore(lab.world, 1)]).toEqual([
    'z2',
    null,
    null,
  ]);
  expect(storeRemark(lab.world, 's3')).toBeNull();
  for (const [line, store, region] of [
    ['disk s3 full', 'disk full', '2 of 3 working'],
    ['pause s3', 'paused', '2 of 3 are up'],
    ['kill s3', 'down', '2 of 3 are up'],
    ['kill s4', 'down', 'no majority'],
  ] as const) {
    await runAll(lab, [line]);
    expect([storeRemark(lab.world, 's3')?.words, ...remarks(lab)]).toEqual([store, region]);
  }
});

test('an entry has a short label', () => {
  expect(entryLabel({ type: 'put', key: 'ann', value: '5' })).toBe('ann = 5');
  expect(entryLabel({ type: 'empty' })).toBe('no-op');
  expect(entryLabel({ type: 'admin', command: 'compact-log' })).toBe('compact the log');
  expect(entryLabel({ type: 'admin', command: 'change-peer' })).toBe('change members');
  expect(entryLabel({ type: 'txn', does: 'collect', keys: [], startTs: 0, commitTs: null })).toBe(
    'collect garbage',
  );
  expect(entryLabel({ type: 'admin', command: 'batch-split' })).toBe('split');
  expect(
    entryLabel({ type: 'txn', does: 'prewrite', keys: ['ann'], startTs: 1, commitTs: null }),
  ).toBe('lock ann');
});

test('a key keeps its case on the way to the followers', async () => {
  const lab = await labOf(1);
  await runAll(lab, ['wait 3s', 'put ann 1']);
  expect((await watch(lab, messageLabels)).filter((words) => /ann/i.test(words))).toEqual([
    'ann = 1',
  ]);
});

test('a Region is marked as hot under a load, but not after a few transfers', async () => {
  const lab = await labAfter(['try conflict', 2], []);
  const whileHot = (): string[] => (lab.world.pd.flow[1]?.hot ? ['for PD', ...remarks(lab)] : []);
  expect(await watch(lab, whileHot)).toEqual(['for PD']);
  await runAll(lab, ['load hot 10/s', 'wait 3s']);
  expect(await watch(lab, remarks)).toContainEqual(expect.stringMatching(/^hot/));
});
