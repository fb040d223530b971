// Tests that the steps table shows what the manual's “Things to try” sections promise, and stays correct for requests
// that no button issues.

import { expect, test } from 'vitest';
import {
  byHand,
  stepLines,
  tableOf,
  stepsTextOf,
} from '../../../testing/harness/drivers/by-hand.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import {
  getAt,
  OutsideProgram,
  prewriteOf,
} from '../../../testing/harness/drivers/outside-program.ts';

test.each([
  [
    'an old read',
    'optimistic',
    '1 read ann, 2 write bob 5, 2 commit, 1 read bob',
    /A: Read bob → 100 \(bob @\d+ came after its start at \d+\)/,
  ],
  [
    'a write conflict',
    'optimistic',
    '1 write ann 1, 2 write ann 2, 1 commit, 2 commit',
    /B: Commit \(write conflict, ann was written at \d+, after its start/,
  ],
  [
    'a lost update',
    'pessimistic',
    '1 read ann, 2 read ann, 1 write ann +10, 1 commit, 2 write ann +10, 2 commit',
    /B: Write ann = 100 \+ 10.*Lost update: B overwrote A’s/s,
  ],
  [
    'write skew',
    'optimistic',
    '1 read ann, 1 write bob 0, 2 read bob, 2 write ann 0, 1 commit, 2 commit',
    /Write skew: each/,
  ],
  [
    'a deadlock',
    'pessimistic',
    '1 write ann 1, 2 write bob 2, 1 write bob 1, 2 write ann 2',
    /A: Write bob = 1 \(waits for B\)\nB: Write ann.*deadlock, .*B waits for A/,
  ],
  [
    'a half-finished commit',
    'optimistic',
    '1 write ann 1, 1 write bob 2, 1 commit --step, continue, continue, continue, kill c1, 2 read bob',
    /A is committed.*Commit bob \(never sent\).*B: Ask ann \(committed at.*B: Commit bob for A/s,
  ],
  [
    'values in the order of their keys',
    'optimistic',
    '1 write bob 5, 1 commit, read bob ann',
    /Read bob, ann → 5, 100/,
  ],
] as const)('it shows %s', async (_, mode, steps, words) => {
  expect(stepsTextOf(await byHand(steps, mode))).toMatch(words);
});

test('reads outside any transaction run side by side, and beside an open one', async () => {
  const lab = await byHand('1 write ann 5');
  await runAll(lab, [
    `read ann at ${lab.world.pd.timestamp}`,
    'c2: read ann bob',
    'c2: read bob',
    'settle',
  ]);
  expect(
    stepsTextOf(lab)
      .match(/^c\d.*/gm)
      ?.toSorted(),
  ).toEqual(['c1: Read ann → 100', 'c2: Read ann, bob → 100, 100', 'c2: Read bob → 100']);
});

test('deleting a range removes its versions and locks, and the schedule is not judged', async () => {
  const lab = await byHand(
    '1 write ann 5, 2 read bob, join c3, c3: delete-range a c --txn',
    'pessimistic',
  );
  expect(stepsTextOf(lab)).toMatch(/ann: not found\nbob: not found$/);
  await runAll(lab, stepLines('2 read ann, 1 rollback, 2 commit'));
  expect(tableOf(lab).verdict).toMatchObject({ why: 'unseen' });
});

test('with more than four keys, those of the newest step and the contested ones stay visible', async () => {
  const lab = await byHand('1 read z, 2 read z, 1 read c, 1 read d, 1 read e, 1 read f');
  expect(tableOf(lab)).toMatchObject({
    stacks: ['d', 'e', 'f', 'z'].map((key) => ({ key })),
    hiddenKeys: 3,
  });
});

test('an outside program’s transaction is drawn, but not judged', async () => {
  const program = await OutsideProgram.start();
  await program.run('begin', 'settle');
  const startTs = await program.tso();
  await program.ask('s1', getAt('ann', startTs));
  await program.ask('s1', prewriteOf(startTs, { ann: '5' }));
  expect(stepsTextOf(program.lab)).toMatch(/Read ann → not found.*Write ann = 5.*locked by/s);
  await program.ask('s1', {
    type: 'commit',
    keys: ['ann'],
    startTs,
    commitTs: await program.tso(),
  });
  await program.run('commit', 'settle');
  expect(stepsTextOf(program.lab)).toMatch(/Commit \(at 4\).*ann: not found, 5 @4\n/s);
  expect(tableOf(program.lab).verdict).toMatchObject({ why: 'unseen' });
});

test('a held commit still plans the lock that a stale Region cache sent to the wrong Region', async () => {
  const lab = await byHand('1 write ann 1, 1 write bob 2, 1 commit --step, continue');
  expect(stepsTextOf(lab)).toContain('A: Lock ann (prewrite)\nA: Lock bob (not sent yet)');
});

test('a reader asks an expired primary before it gets the answer that the lock is rolled back', async () => {
  const lab = await byHand(
    '1 write ann 5, 1 write bob 6, 1 commit --step, continue, continue, kill c1, wait 25s, 2 read bob',
  );
  expect(stepsTextOf(lab)).toMatch(
    /Ask ann.*A’s lock has expired.*\n.*Answer from ann.*rolled back[^]*Roll back bob for A/,
  );
});

test.each([
  ['held at its start', '1 commit --step'],
  ['held between its steps', '1 commit --step, continue'],
  ['killed', '1 commit --step, continue, kill c1'],
  ['finished', '1 commit --step, 1 commit'],
])('the steps of a commit that is %s are listed under a Commit row', async (_, ending) => {
  const { rows } = tableOf(await byHand(`1 write ann 1, 1 write bob 2, ${ending}`));
  const firstPart = rows.findIndex(({ isPart }) => isPart);
  expect(rows[firstPart - 1]).toMatchObject({ type: 'commit', label: 'Commit' });
});
