// Tests “Why?” sentences that could be false or misleading even though the oracle accepts their claims.
// @ci
import { expect, test } from 'vitest';
import type { ClusterConfig } from '../../../sim/cluster-config.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../../testing/harness/drivers/why-of.ts';

/** What the console prints for the script's last line. */
async function outputOf(script: string, cluster: Partial<ClusterConfig> = {}): Promise<string> {
  const lab = await labOf(1, { clients: 1, ...cluster });
  const lines = script.split('; ');
  await runAll(lab, lines.slice(0, -1));
  const answer = await lab.run(lines.at(-1) ?? '');
  if (!answer.ok || answer.kind !== 'text') throw new Error(JSON.stringify(answer));
  return plainSpaces(answer.text);
}

test.each([
  ['a pause of the protocol', ['gc'], 'paused for'],
  [
    'a wait for a store that was paused before',
    ['pause leader', 'wait 10ms', 'put a 1'],
    'an answer',
  ],
  ['a second wait in the queue', ['begin', 'get a', 'get b'], 'earlier request'],
])('%s is dated by its own start', async (_, lines, words) => {
  const lab = await labOf(1);
  await runAll(lab, ['wait 3s', ...lines, 'wait 4s']);
  const { chain, claims } = await whyOf(lab, 'why c1');
  const step = chain.findLast(({ depth, sentence }) => depth === 0 && sentence.includes(words));
  expect(claims.findLast(({ type }) => type === 'waited')).toMatchObject({ from: step?.at });
});

test('a delete of a missing key is not called a change', async () => {
  const text = await outputOf(
    'wait 3s; batch-put a 1 b 2 c 3 d 4; wait 500ms; cas a 9 5; c2: cas b 2 7; wait 500ms; delete-range c e; batch-delete d zz; wait 600ms; why key d',
    { clients: 2 },
  );
  expect(text).toMatch(/the last write to d, but it left the value as it was/);
});

test('the wait for a lost response starts when the response was sent', async () => {
  const text = await outputOf(
    'wait 3s; put a 1; wait 500ms; hold kv-response; cas a 1 2; wait 700ms; discard kv-response; release all; wait 4s; why op 2',
  );
  expect(text).toMatch(/^.*waited 1\.8\d s for an answer/);
});

test('a message that is still held at the timeout is described as not having arrived', async () => {
  const text = await outputOf('wait 3s; hold kv-response; put a 1; wait 4s; why op 1');
  expect(text).toMatch(/to c1 had not arrived after/);
});

test('a backoff is not a wait for an answer, and a follower needs no majority', async () => {
  const text = await outputOf(
    'wait 3s; transfer-leader r1 s1; wait 1s; loss c1 s1 60%; put a 1; wait 9s; loss c1 s1 0%; partition s3|s1,s2; get a --path replica --store s3; wait 1s; wait 4s; why op 2',
  );
  expect(text).toMatch(/on retrying, after S3 had not answered\.\n.*You cut S3 off/);
});

test('the wait for PD’s old lease is measured', async () => {
  const text = await outputOf(
    'wait 5s; put a 1; wait 1s; kill pd1; kill pd2; begin as t1; wait 2s; restart pd1; wait 9s; why pd1',
    { settings: { 'pd.members': 3 } },
  );
  expect(text).toMatch(/It took over 1\.1 s later/);
});

test('a lock request is not described as sent before it was', async () => {
  const text = await outputOf(
    'wait 3s; begin as t1; put a 1; put b 2; kill c1 at before-primary-commit; commit; wait 1s; c2: read b; wait 700ms; why key b',
    { clients: 2 },
  );
  expect(text).toMatch(/c1 set out to take the lock/);
});

test('gives the length of the election timeout in ticks', async () => {
  const text = await outputOf(
    'wait 3s; put a 1; wait 500ms; kill leader; put a 2; wait 600ms; wait 5s; why r1',
  );
  expect(text).toMatch(/election timeout was \d+ ticks/);
});

test('a wait continues while the next rejection is in flight', async () => {
  const text = await outputOf(
    'wait 3s; transfer-leader r1 s1; wait 1s; disk s2 full; disk s3 full; wait 1500ms; put a 1; wait 1s; why op 1',
  );
  expect(text).toMatch(/^.*has waited[^]*four times/);
});

test('a lost copy of a call does not interrupt the wait for PD', async () => {
  const text = await outputOf(
    'wait 5s; put a 1; wait 1s; kill pd1; kill pd2; begin as t1; wait 2s; why op 2',
    { settings: { 'pd.members': 3 } },
  );
  expect(text).toMatch(/has waited 2\.00 s for PD/);
});

test('the reason for a vote is in the past tense', async () => {
  const text = await outputOf(
    'wait 3s; put a 1; wait 500ms; get a --path replica --store s2; wait 500ms; get a --path lease; wait 500ms; transfer-leader r1 s2; wait 70ms; put a 2; wait 1s; why vote s3',
  );
  expect(text).toMatch(/it had not voted in this term/);
});

test('the slower of two slow followers is not called harmless', async () => {
  const text = await outputOf(
    'wait 3s; transfer-leader r1 s1; wait 1s; disk s2 slow 300ms; disk s3 slow 600ms; put a 1; wait 280ms; wait 2s; trace op 1',
  );
  expect(text).not.toMatch(/no longer waiting/);
});

test('an entry on enough disks still lacks acknowledgments', async () => {
  const text = await outputOf(
    'wait 3s; transfer-leader r1 s1; wait 1s; pause s2; cut s3 s1; put a 1; wait 600ms; why entry 7',
  );
  expect(text).toMatch(/S1 and S3, and the leader must hear that from 2 of 3/);
});

test('a leader’s own disk is not a reason for a follower’s silence', async () => {
  const text = await outputOf(
    'wait 3s; transfer-leader r1 s1; wait 1s; kill s3; disk s1 stuck; put a 1; wait 1s; why op 1',
  );
  expect(text).toMatch(/S3 was slow or silent\. Its own disk was behind too/);
});

test('the remark on a deadlock says whose request it means', async () => {
  const text = await outputOf(
    'wait 3s; begin pessimistic as t1; c2: begin pessimistic as t2; lock a; c2: lock b; wait 600ms; lock b; wait 300ms; c2: lock a; wait 400ms; why txn t2',
    { clients: 2 },
  );
  expect(text).toMatch(/about c2’s request to lock a/);
});

test('a heartbeat’s wait for a latch is not attributed to an earlier request', async () => {
  const text = await outputOf(
    'wait 3s; begin pessimistic as t1; c2: begin pessimistic as t2; lock a; c2: lock b; wait 600ms; lock b; wait 300ms; c2: lock a; wait 400ms; c2: rollback; wait 1s; commit; wait 1s; why txn t1',
    { clients: 2 },
  );
  expect(text).not.toMatch(/for a latch\.\n.*to lock a/);
});

test('the transaction that came first is named', async () => {
  const text = await outputOf(
    'wait 3s; begin as A; put b 1; commit; begin as B; insert b 2; commit; wait 3s; why txn B',
  );
  expect(text).toMatch(/^.*transaction A wrote b/);
});

test('a failed attempt does not list the next attempt’s commit', async () => {
  const text = await outputOf(
    'wait 3s; begin as t0; put a 100; put b 100; commit; wait 1s; move 10 a b as m1; c2: move 20 b a as m2; c3: move 500 a b as m3; wait 4s; why txn m1',
    { clients: 3 },
  );
  expect(text).not.toMatch(/committed entry/);
});

test('a blocked read is not said to have failed', async () => {
  const text = await outputOf(
    'wait 3s; begin as t1; put a 1; put b 2; kill c1 at before-primary-commit; commit; wait 1s; c2: read b; wait 700ms; why key b',
    { clients: 2 },
  );
  expect(text).toMatch(/had to check on its owner/);
});

test('a split is dated by the first replica that applied it', async () => {
  const text = await outputOf(
    'wait 3s; batch-put a 1 z 2; wait 500ms; split m; wait 2s; scan a zz; wait 1s; why op 2',
  );
  expect(text).toMatch(/3\.662 +Region 1 had split/);
});

test('a leader that PD chose for balance is not said to come from a split', async () => {
  const text = await outputOf(
    'wait 3s; batch-put a 1 z 2; wait 500ms; split m; wait 2s; scan a zz; wait 1s; merge r1001 r1; wait 4s; put a 3; wait 1s; why r1',
  );
  expect(text).toMatch(/^.*PD later moved the leadership to S2/);
});

test('a follower’s full disk is named', async () => {
  const text = await outputOf(
    'wait 3s; transfer-leader r1 s1; wait 1s; disk s2 full; disk s3 full; wait 1500ms; put a 1; wait 1s; why s2',
  );
  expect(text).toMatch(/^You filled the disk of S2/);
});

test('the backoff after a timeout is no wait for a leader if there is one by then', async () => {
  const text = await outputOf('wait 3s; put a 1; wait 1s; pause leader; get a; wait 4s; why op 2');
  expect(text).not.toMatch(/waited \d+ ms for a leader/);
});

test('of three slow disks, the one that was done first is not blamed', async () => {
  const text = await outputOf(
    'wait 3s; transfer-leader r1 s1; wait 1s; disk s1 slow 300ms; disk s2 slow 200ms; disk s3 slow 100ms; put b 1; wait 2s; why op 1',
  );
  expect(text).toMatch(/disk of S2[^]*disk of S1/);
  expect(text).not.toMatch(/disk of S3|had to wait for its own disk/);
});

test('a learner is not called a follower', async () => {
  const text = await outputOf(
    'wait 3s; transfer-leader r1 s1; wait 1s; demote r1 s2; wait 200ms; why s2',
  );
  expect(text).toMatch(/S2 is a learner[^]*S2 became a learner/);
  expect(text).not.toMatch(/is a follower/);
});

const LED_BY_S1 = 'wait 400ms; set-timer r1 s1 1000ms s2 1900ms s3 1900ms; wait 2s';

test('a lock statement’s timestamp is not called the transaction’s start', async () => {
  const text = await outputOf(
    `${LED_BY_S1}; begin pessimistic; lock a; c2: begin pessimistic; wait 1s; hold kv-acquire-pessimistic-lock from c2; c2: lock a; put a 1; commit; wait 800ms; release all; wait 2s; why op 4`,
    { clients: 2 },
  );
  expect(text).toMatch(/committed at \d+, after its lock statement’s timestamp, \d+\./);
  expect(text).not.toMatch(/began at/);
});

test.each([
  ['expired', 'pause c1; c2: begin pessimistic; c2: lock a; wait 7s; resume c1'],
  ['was collected', 'pause c1; wait 40s; c2: gc; wait 5s; resume c1'],
])('a lock that %s is called lost, and not forgotten', async (_, loss) => {
  const lab = await labOf(1);
  const script = `${LED_BY_S1}; begin pessimistic; lock a; wait 1s; ${loss}; put a 1; put b 1`;
  await runAll(lab, `${script}; wait 1s`.split('; '));
  const [locked, unlocked] = lab.world.clients['c1']?.ended.slice(-2) ?? [];
  expect((await whyOf(lab, `why op ${locked?.op}`)).text).toMatch(/has lost its lock on a/);
  expect([locked?.isUnlocked, unlocked?.isUnlocked]).toEqual([undefined, true]);
});

test('the explanation of a Region mentions its merge', async () => {
  const text = await outputOf(
    `${LED_BY_S1}; split m; wait 3s; operator add merge-region r1001 r1; wait 5s; why r1`,
  );
  expect(text).toMatch(/^.*\nRegion 1001 was merged into Region 1 at [^]*proposed CommitMerge/);
});

test.each([
  ['get ann; get ann', true],
  ['get ann; get zoe', false],
])('reports whether a single key prevents a split by load after `%s`', async (reads, isStuck) => {
  const seconds = `${reads}; wait 500ms; `.repeat(8);
  const text = await outputOf(`${LED_BY_S1}; config set split.qps-threshold 2; ${seconds}why r1`);
  expect(/100% of them are for ann, and a split cannot divide one key/.test(text)).toBe(isStuck);
  expect(text.includes('split by load')).toBe(isStuck);
});

test.each([
  ['busy', 'config set cpu.request-time 20; load traffic 90/s; wait 4s'],
  ['held up', 'pause s2; pause s3; put a 1; wait 900ms'],
])('a leader that is %s cites no rule about its election', async (state, lines) => {
  const lab = await labOf(1);
  await runAll(lab, `${LED_BY_S1}; ${lines}`.split('; '));
  const { brief, main, text } = await whyOf(lab, 'why s1');
  expect(brief.question).toContain(state);
  expect(main?.decision.rule ?? '').not.toMatch(/vote/);
  expect(text).not.toContain('vote_result');
});
