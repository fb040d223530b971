// Tests the invariant checkers that a transaction's reported outcome matches what was stored.

import { expect, test } from 'vitest';
import { firstViolation } from '../../testing/fixtures/hand-journal.ts';
import { recorded } from '../../testing/harness/drivers/lab-of.ts';
import { TxnJournal } from '../../testing/fixtures/txn-journal.ts';
import { InvariantMonitor } from './invariant-monitor.ts';
import { trueCommit, trueFailure } from './outcomes.ts';

/** A script in which a one-phase commit executes, its response is lost, and the Region then splits between its keys. */
const ANSWER_LOST = [
  "wait until {leader('r1') && quiet()}",
  'begin 1pc as T',
  'put a 1',
  'put x 1',
  'read a',
  'wait 1s',
  'hold txn-response to c1',
  'commit',
  "wait until {versions('a').length == 1}",
  'discard txn-response to c1',
  'release all',
  'split m --txn',
  "wait until {seen('client/txn-fell-back')}",
];

test.each([
  ['inv:true-commit', []],
  ['inv:true-failure', ['kill pd1']],
])('%s reports a violation only while the correction is switched off', async (judge, fault) => {
  const run = async (first: readonly string[]) => {
    const lines = [...first, ...ANSWER_LOST, ...fault, 'wait until {op(5).ended} within 120s'];
    const records = await recorded(1, {}, lines);
    const ended = records.find(({ event }) => event.type === 'client/txn-ended')?.event;
    return { ended, judges: new InvariantMonitor().observe(records).map((found) => found.judge) };
  };
  expect(await run([])).toMatchObject({ ended: { status: 'committed', path: '1pc' }, judges: [] });
  expect((await run(['mutate client/certain-outcome on'])).judges).toEqual([judge]);
});

test('detects a version that appears after a reported failure', () => {
  const journal = new TxnJournal();
  journal.beginTxn(10, 't');
  const failed = { status: 'failed', commitTs: null, path: null } as const;
  journal.tell('c1', { type: 'client/txn-ended', op: 2, name: 't', startTs: 10, ...failed });
  journal.put('a', [10, 20]);
  expect(firstViolation(trueFailure(), journal)).toMatchObject({ facts: { commitTs: 20 } });
});

test('detects a reported commit without a version', () => {
  const journal = new TxnJournal();
  journal.beginTxn(10, 't');
  journal.endTxn(10, 20);
  expect(firstViolation(trueCommit(), journal)).toMatchObject({ facts: { commitTs: null } });
});
