// Tests what Loom says about a lock that was lost, released or reacquired, and about the resulting errors.

import { expect, test } from 'vitest';
import { refusalClause } from './refusal-words.ts';
import { locksIn } from './transaction.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';

const SETTINGS = { 'schedule.leader-schedule-limit': 0, 'schedule.region-schedule-limit': 0 };

/** Runs the lines on a cluster that S1 leads. `;;` between two commands waits 700 ms. */
async function labAfter(lines: string) {
  const lab = await labOf(7, { settings: SETTINGS });
  const run = (more: string) => runAll(lab, more.replaceAll(';;', '; wait 700ms;').split('; '));
  await run(`wait 200ms; set-timer s1 1s s2 2s s3 2s; wait 2s; ${lines}`);
  const value = (expression: string): unknown => {
    const found = lab.evaluate(expression);
    return found.ok ? found.value : found.reason;
  };
  return { lab, run, value };
}

const RELOCK =
  'begin pessimistic as A;; lock zed;; c2: begin pessimistic as B;; c2: lock ann zed;; put zed 1; commit; wait 3s';

test.each([
  ['', 'wait 1ms', 'wait 1ms'],
  [', while a replica catches up', 'isolate s3', 'heal; wait 1s'],
  [', while a replica applies its log again', 'wait 1ms', 'kill s3; restart s3; wait 1s'],
])('a statement that runs again holds the key that it had released%s', async (_, first, then) => {
  const { lab, run, value } = await labAfter(
    `split m --txn; wait 2s; ${first}; ${RELOCK}; ${then}`,
  );
  expect(value("txn('B').locked")).toEqual(expect.arrayContaining(['ann', 'zed']));
  const ann = lab.world.transactions.list.at(-1)?.keys.find(({ key }) => key === 'ann');
  expect(ann && locksIn(ann).map(({ endedAt }) => endedAt === null)).toEqual([false, true]);
  await run('c2: put ann 2;; c2: commit; wait 2s');
  expect(lab.world.clients['c2']?.ended.some(({ isUnlocked }) => isUnlocked)).toBe(false);
  expect(value("txn('B').locked")).toEqual([]);
});

const EXPIRED =
  'begin pessimistic as A;; lock ann;; put ann 1; pause c1; wait 6s; c2: begin pessimistic as B;; c2: lock ann; wait 3s';

test('a prewrite that replaces an expired lock holds the key again', async () => {
  const { value } = await labAfter(
    `${EXPIRED}; c2: rollback;; resume c1; kill c1 at before-primary-commit; commit; wait 1s`,
  );
  expect(value("txn('A').locked")).toEqual(['ann']);
});

test.each([
  ['wait 1ms', 'is gone, and another transaction has locked the key'],
  ['c2: commit; wait 1s', 'is gone, and the key has had a commit or a rollback since it began'],
])(
  'the message for PessimisticLockNotFound gives the right reason after `%s`',
  async (line, reason) => {
    const { lab, value } = await labAfter(`${EXPIRED}; ${line}; resume c1; commit; wait 2s`);
    const op = lab.world.clients['c1']?.ended.at(-1)?.op;
    expect(value(`op(${op}).reason`)).toContain(reason);
    expect(lab.world.transactions.list[0]?.conflict).toBeNull();
  },
);

test.each([
  ['SelfRolledBack', 5, 5, 'it was already rolled back'],
  ['Optimistic', 7, 0, 'a transaction that began later had locked'],
  ['Optimistic', 7, 7, 'left a rollback record'],
  ['Optimistic', 3, 8, 'committed k after this one began'],
  ['PessimisticRetry', 3, 0, 'that it waited for was released'],
  ['PessimisticRetry', 3, 4, 'another transaction committed k (WriteConflict)'],
] as const)('%s with %i at %i says “%s”', (reason, conflictStartTs, conflictCommitTs, words) => {
  const facts = { startTs: 5, key: 'k', primary: 'k', reason, conflictStartTs, conflictCommitTs };
  expect(refusalClause({ kind: 'WriteConflict', ...facts })).toContain(words);
});

test('a lock expires by PD’s clock', async () => {
  const { run, value } = await labAfter(
    'skew pd1 60s; wait 1s; begin pessimistic;; lock ann;; kill c1; wait 1s',
  );
  expect(value("lock('ann').expired")).toBe(false);
  await run('wait 5s');
  expect(value("lock('ann').expired")).toBe(true);
});

test('`value` is what a read of one key returned', async () => {
  const { value } = await labAfter(
    'begin;; put a 1;; commit;; read a;; read b;; read a b; wait 1s',
  );
  expect([4, 5, 6].map((op) => value(`op(${op}).value`))).toEqual(['1', null, null]);
});
