// Tests that `why key` names the log entry that last changed or locked a key, and the request behind that entry.

// @ci
import { expect, test } from 'vitest';
import { recordsOf } from '../../../topics/journal/search.ts';
import { reasonSentence } from '../answer/summary.ts';
import { why, whyText } from '../why.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { OutsideProgram, prewriteOf } from '../../../../testing/harness/drivers/outside-program.ts';
import type { ClusterLab } from '../../../../lab/lab.ts';

const SETTINGS = { 'schedule.leader-schedule-limit': 0, 'schedule.region-schedule-limit': 0 };
const ELECT_S1 = 'wait 200ms; set-timer s1 1s s2 2s s3 2s; wait 2s';

/** Runs semicolon-separated lines. A double semicolon waits for the preceding operation to finish. */
async function labAfter(lines: string): Promise<ClusterLab & { all: JournalRecord[] }> {
  const all: JournalRecord[] = [];
  const lab = await labOf(7, { settings: SETTINGS }, (more) => void all.push(...more));
  await runAll(lab, `${ELECT_S1}; ${lines.replaceAll(';;', '; wait 600ms;')}`.split(/; ?/));
  await runAll(lab, ['wait 600ms']);
  return Object.assign(lab, { all });
}

function explainKey({ world, journal }: ClusterLab, key: string, records = journal as Records) {
  const answer = why({ world, records }, { type: 'key', key });
  const text = whyText(answer).replaceAll('\u00a0', ' ');
  return { first: reasonSentence(answer.brief.reason), text, claims: answer.claims };
}
type Records = ReturnType<typeof recordsOf>;

const claim = (fields: object): unknown => expect.objectContaining(fields);

test.each([
  ['a batch', 'c2: batch-put ann 2 cy 2', '2', 2],
  ['a batch of deletes', 'c2: batch-delete ann cy', null, 2],
  ['a range', 'c2: delete-range a b', null, 2],
  ['no range that found nothing', 'c2: delete ann;; delete-range a b', null, 2],
  ['a swap that matched', 'c2: cas ann 1 2', '2', 2],
  ['no swap that failed', 'c2: cas ann 5 2', '1', 1],
  ['no range beside it', 'c2: delete-range a ann;; c2: delete-range a z --txn', '1', 1],
  ['a write that nobody heard of', 'hold kv-response; c2: put ann 2; wait 500ms; kill c2', '2', 2],
  [
    'the write that was answered first',
    'hold kv-response to c1; put ann 2; wait 300ms; c2: put ann 3; wait 400ms; release all',
    '3',
    3,
  ],
  ['no write that was never committed', 'isolate s2; isolate s3; c2: put ann 2', '1', 1],
  [
    'the same write after a split, a merge and restarts',
    'c2: put ann 2;; split m; wait 2s; merge r1001 r1; wait 3s; kill s1; kill s2; restart s1; restart s2; wait 5s',
    '2',
    2,
  ],
  [
    'no entry that a late replica applies',
    'kill s3; put ann 2;; c2: put ann 3;; restart s3; wait 1s',
    '3',
    3,
  ],
])('a raw key’s explanation names %s', async (_, lines, value, op) => {
  const { first, claims } = explainKey(await labAfter(`put ann 1;; ${lines}`), 'ann');
  expect(claims).toContainEqual(claim({ type: 'wrote', space: 'raw', value, op }));
  expect(first).toMatch(op === 1 ? /^You asked c1.*last change/ : /^You asked c2.*last change/);
});

test.each([
  ['a one-phase commit', 'c2: begin 1pc;; c2: put ann 2;; c2: commit', '2', 'c2'],
  ['an async commit', 'c2: begin async;; c2: delete ann;; c2: commit', null, 'c2'],
  [
    'a long value',
    `c2: begin;; c2: put ann ${'x'.repeat(300)};; c2: commit`,
    'x'.repeat(300),
    'c2',
  ],
  ['no Lock record', 'c2: begin pessimistic;; c2: lock ann;; c2: commit', '1', 'c1'],
  [
    'no Rollback record',
    'c2: begin;; c2: put ann 2;; kill c2 at before-primary-commit; c2: commit; wait 5s; read ann bob; wait 2s',
    '1',
    'c1',
  ],
  ['a range', 'c2: delete-range a b --txn', null, 'c2'],
  [
    'a delete that was collected',
    'c2: begin;; c2: delete ann;; c2: commit; wait 25s; gc; wait 1s',
    null,
    'c2',
  ],
])('a transactional key’s explanation names %s', async (_, lines, value, client) => {
  const { first, claims } = explainKey(
    await labAfter(`begin;; put ann 1;; commit;; ${lines}`),
    'ann',
  );
  expect(claims).toContainEqual(claim({ type: 'wrote', space: 'txn', value }));
  expect(first).toMatch(new RegExp(`^You asked ${client} .*last change`));
});

test('a secondary key is explained by its own commit, and by who resolved it', async () => {
  const lab = await labAfter(
    'split m --txn; wait 2s; begin;; put ann 1;; put zed 1;; kill c1 at before-secondary-commit; commit; wait 1s',
  );
  expect(explainKey(lab, 'zed').text).toContain('Its primary, ann, is committed');
  await runAll(lab, ['c2: read zed', 'wait 2s']);
  const { first, text, claims } = explainKey(lab, 'zed');
  expect(first).toMatch(/^You asked c1 to commit.*c2 finished that commit/);
  expect(text).toMatch(/zed is not locked\.\nA read of zed met a lock/);
  expect(claims).toContainEqual(claim({ type: 'wrote', value: '1', op: 5 }));
});

test('a lock names the request that took it, and lives as long as its primary', async () => {
  const lab = await labAfter('begin pessimistic;; lock ann;; lock bob;; lock bob cy; wait 10s');
  for (const [key, op] of Object.entries({ ann: 2, bob: 3, cy: 4 })) {
    const { text, claims } = explainKey(lab, key);
    expect(claims).toContainEqual(claim({ type: 'holds', op }));
    expect(text).toContain('Its primary is ann, whose lock expires in');
  }
});

test('a key in both key spaces reports both, and a key in neither is reported as never written', async () => {
  const lab = await labAfter('put ann 1;; c2: begin;; c2: put ann 2;; c2: commit');
  const { first, text } = explainKey(lab, 'ann');
  expect(first).toMatch(/^You asked c2/);
  expect(text).toMatch(/committed value of ann is 2[^]*The raw key ann holds 1/);
  expect(explainKey(lab, 'bob').claims).toEqual([{ type: 'unwritten', space: 'txn', key: 'bob' }]);
});

test('without the records, the explanation says that the cause is unknown', async () => {
  const lab = await labAfter('put ann 1;; put bob 1;; delete bob; wait 1s');
  const late = recordsOf(lab.all.slice(-20));
  for (const key of ['ann', 'bob', 'cy'])
    expect(explainKey(lab, key, late).claims).toEqual([{ type: 'cannot-tell', isKept: false }]);
  expect(explainKey(lab, 'ann', late).first).toContain('The raw key ann holds 1. Loom cannot tell');
});

test('frequent records are dropped first, after which no key is reported as never written', async () => {
  const lab = await labAfter(
    'put ann 1;; begin;; put bob 1;; commit;; begin pessimistic;; lock cy',
  );
  const without = (...types: string[]) =>
    recordsOf(lab.all.filter(({ event }) => !types.includes(event.type)));
  const silent = without('network/sent');
  expect(['ann', 'bob', 'cy'].map((key) => explainKey(lab, key, silent).first)).toEqual([
    expect.stringMatching(/^You asked c1 to write ann = 1/),
    expect.stringMatching(/^You asked c1 to commit/),
    expect.stringMatching(/^You asked c1 to lock cy/),
  ]);
  await runAll(lab, ['rollback', 'delete-range a z --txn', 'wait 2s']);
  expect(explainKey(lab, 'bob', without('mvcc/write-written')).first).toContain('cannot tell');
});

test('a value is gone once its last disk is destroyed', async () => {
  const lab = await labAfter('put ann 1;; destroy s1; destroy s2; destroy s3');
  expect(explainKey(lab, 'ann').first).toMatch(/^Entry 7 .* no longer has that change/);
});

test('after a recovery, a key names the lost write and the one that survived', async () => {
  const lab = await labAfter(
    'put ann 1;; isolate s3; put ann 2;; put bob 2;; destroy s1; destroy s2; heal; wait 4s; unsafe remove-failed-stores s1,s2; wait 5s',
  );
  const { text, claims } = explainKey(lab, 'ann');
  expect(text).toContain('An unsafe recovery lost entry 8');
  expect(claims).toContainEqual(claim({ type: 'wrote', value: '1', op: 1 }));
  expect(explainKey(lab, 'bob').text).toMatch(/The raw key bob has no value.\n[^]*lost entry 9/);
});

test('a load is given as the reason for its writes', async () => {
  const lab = await labAfter('c2: load names 10/s for 1s; wait 1s');
  expect(explainKey(lab, 'abe').first).toMatch(/c2.*last change to abe/);
});

test('an external program’s lock, commit and deletion of a key are explained', async () => {
  const program = await OutsideProgram.start({ accounts: ['a'] });
  const { lab, leader } = program;
  const startTs = await program.tso();
  await program.ask(leader, prewriteOf(startTs, { b: '2' }));
  expect(explainKey(lab, 'b').claims).toEqual([
    claim({ type: 'caused' }),
    claim({ type: 'holds', startTs, op: expect.any(Number) }),
  ]);
  const commitTs = await program.tso();
  await program.ask(leader, { type: 'commit', keys: ['b'], startTs, commitTs });
  expect(explainKey(lab, 'b').first).toContain('last change to b');
  await program.ask(leader, { type: 'unsafe-destroy-range', startKey: 'b', endKey: 'd' });
  expect(explainKey(lab, 'b').first).toContain('destroyed a range with b in it');
});

test('a lock’s explanation starts with its own request, not the one that its holder is waiting on', async () => {
  const lab = await labAfter(
    'begin pessimistic;; c2: begin pessimistic;; lock ann;; c2: lock bob;; lock bob',
  );
  expect(explainKey(lab, 'ann').first).toMatch(/^You asked c1 to lock ann/);
});

test('a key without a value names the write that has not taken effect', async () => {
  const { first } = explainKey(await labAfter('hold MsgAppend; put ann 1'), 'ann');
  expect(first).toBe(
    'The raw key ann has no value. Operation 1 asked to write ann = 1, but that has not taken effect.',
  );
});

test('a deleted key has a tombstone until it is collected', async () => {
  const lab = await labAfter('begin;; put ann 1;; commit;; begin;; delete ann;; commit');
  expect(explainKey(lab, 'ann').text).toContain('Its newest version is a tombstone');
  await runAll(lab, ['wait 25s', 'gc', 'wait until {ops().every(o => o.ended)} within 60s']);
  expect(explainKey(lab, 'ann').text).toMatch(/no committed value[^]*has removed its tombstone/);
});

test('the first sentence names the transaction that changed the key', async () => {
  const lab = await labAfter('begin as T; put ann 1; commit;; begin as U; put bob 1; commit');
  expect(explainKey(lab, 'ann').first).toContain('transaction T made the last change to ann');
});
