// Tests the traces of operations and transactions, and the “Why?” explanations that are built from them.

import { expect, test } from 'vitest';
import { callsIn, leavesOf, partsOf } from './parts.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../../testing/harness/drivers/why-of.ts';
import type { ClusterLab } from '../../../lab/lab.ts';

const WAIT_FOR_OPS = 'wait until {ops().every(o => o.ended)} within 60s';

/** Runs the script on a cluster where S1 is the leader and operations 1 to 4 have already created two accounts. */
async function labAfter(script: string): Promise<ClusterLab> {
  const settings = { 'schedule.leader-schedule-limit': 0 };
  const lab = await labOf(7, { settings });
  await runAll(lab, ['wait 300ms', 'set-timer s1 1s s2 2s s3 2s', 'wait 2s']);
  await runAll(lab, ['begin', 'put ann 50', 'put zoe 50', 'commit', WAIT_FOR_OPS, 'wait 1s']);
  await runAll(lab, script.split('; '));
  return lab;
}

/** Returns the trace of an operation or transaction, after checking that its spans cover its duration without gaps. */
async function traceOf(lab: ClusterLab, subject: string) {
  const answer = await lab.run(`trace ${subject}`);
  if (!answer.ok || answer.kind !== 'text' || answer.look?.type !== 'trace')
    throw new Error(JSON.stringify(answer));
  const {
    text,
    look: { trace },
  } = answer;
  const leaves = leavesOf(trace);
  expect([...leaves.map(({ from }) => from), trace.to]).toEqual([
    trace.from,
    ...leaves.map(({ to }) => to),
  ]);
  const times = Object.fromEntries(partsOf(trace).map(({ cost, time }) => [cost, time]));
  return { ...trace, times, text: plainSpaces(text), rows: trace.spans.map(({ label }) => label) };
}

const whyText = async (lab: ClusterLab, subject: string) =>
  plainSpaces((await whyOf(lab, `why ${subject}`)).text);
const timesOf = (lab: ClusterLab, type: string) => lab.journal.ofType(type).map(({ at }) => at);

test('a transfer’s trace goes down to Raft and disks, and does not blame a kill that did not delay it', async () => {
  const lab = await labAfter(
    `split m --txn; wait 2s; move 5 ann zoe as A; wait until {txn('A').phase == 'committing'}; kill pd1; ${WAIT_FOR_OPS}`,
  );
  const { rows, spans, times, text, marks } = await traceOf(lab, 'op 5');
  expect(rows).toEqual(
    expect.arrayContaining([
      'Get a start timestamp',
      'Read ann and zoe: refused, the Region has split',
      'Lock ann and zoe',
      'Get a commit timestamp',
      'Commit zoe: in the background, still waiting',
    ]),
  );
  const commit = spans.find(({ label }) => label === 'Commit ann');
  expect(commit?.children.map(({ kind }) => kind).join(' ')).toBe(
    'travel confirm replicate disk replicate travel',
  );
  expect(Object.keys(times)).toEqual(['network', 'disk']);
  expect(marks).toHaveLength(1);
  expect(text).toContain('nearly all on the network');
  expect(text).toContain('You killed PD meanwhile, but the answer was no longer waiting for PD.');
  expect(await whyText(lab, 'txn A')).not.toContain('killed');
  expect((await traceOf(lab, 'txn A')).rows).toEqual(rows);
});

test('a lock wait that spans several calls is measured in full, and blamed on the request that took the lock', async () => {
  const lab = await labAfter(
    'begin pessimistic as A; lock zoe; put zoe 1; wait 1s; c2: begin pessimistic as B; wait 200ms; c2: lock zoe; wait 1300ms',
  );
  expect(await traceOf(lab, 'op 9')).toMatchObject({ end: 'open' });
  await runAll(lab, ['commit', WAIT_FOR_OPS, 'wait 1s']);
  const { times, rows } = await traceOf(lab, 'op 9');
  expect(times['lock']).toBe(
    timesOf(lab, 'txn/lock-wait-ended').at(-1)! - timesOf(lab, 'txn/lock-wait-started')[0]!,
  );
  expect(rows).toContain('Retries: zoe is locked');
  expect(await whyText(lab, 'op 9')).toMatch(
    /^B locked zoe.* c2 waited 1\.\d\d s for the lock on zoe, because of c1’s request to lock zoe\./,
  );
  const whole = await traceOf(lab, 'txn A');
  expect(whole.rows).toContain('c1 has no request');
  expect(whole.text).toContain('between its requests');
});

test('a fault of the lock’s holder counts only while the holder waits for that node', async () => {
  const lab = await labAfter(
    'begin pessimistic as A; lock ann; wait 1s; cut c1 s1; c2: begin pessimistic; c2: lock ann; wait 1500ms',
  );
  expect(await whyText(lab, 'c2')).not.toContain('You cut');
  await runAll(lab, ['rollback', 'wait 2s']);
  expect(await whyText(lab, 'c2')).toMatch(/^You cut the link from c1 to S1, and c2 /);
});

test('all of a discarded attempt counts as the conflict', async () => {
  const lab = await labAfter(
    `c2: read ann; wait 1s; move 1 ann zoe &; c2: move 2 ann zoe &; ${WAIT_FOR_OPS}`,
  );
  const traces = [await traceOf(lab, 'op 6'), await traceOf(lab, 'op 7')];
  const { spans, times, op } = traces.find((each) => 'conflict' in each.times)!;
  expect(spans[0]).toMatchObject({ kind: 'attempt', label: 'Attempt 1, discarded' });
  expect(times['conflict']).toBeGreaterThan(200_000);
  expect(await whyText(lab, `op ${op}`)).toContain('came first');
});

test('a queued request waits for the one that was running', async () => {
  const lab = await labAfter(`begin as A; put ann 1; commit; ${WAIT_FOR_OPS}`);
  expect(await whyText(lab, 'op 7')).toMatch(
    /^It took .*, mostly on the network\. You asked c1 to begin transaction A, and c1 waited/,
  );
  expect(Object.keys((await traceOf(lab, 'txn A')).times)).not.toContain('queue');
});

test('a write without a leader, a paused client and a dead client each have a complete trace', async () => {
  const lab = await labAfter('kill s1; put a 1; wait 600ms');
  const open = await traceOf(lab, 'op 5');
  expect(open.times).toEqual({ leader: 600_000 });
  expect(open.spans.at(-1)?.isOpen).toBe(true);
  await runAll(lab, [WAIT_FOR_OPS, 'put a 2', 'pause c1', 'wait 1s', 'resume c1', WAIT_FOR_OPS]);
  expect(callsIn(await traceOf(lab, 'op 5')).at(-1)?.kind).toBe('write');
  expect((await traceOf(lab, 'op 6')).times['paused']).toBeGreaterThan(800_000);
  await runAll(lab, ['put a 3', 'wait 40ms', 'kill c1', 'wait 1s']);
  expect(await traceOf(lab, 'op 7')).toMatchObject({ end: 'abandoned' });
  expect(await whyText(lab, 'op 7')).toMatch(/^You killed c1, and the operation died with it/);
  expect(await lab.run('trace op 99')).toMatchObject({
    text: expect.stringContaining('99 is unknown'),
  });
});

test.each(['cas k 7 8', 'read ann', 'begin; insert ann 1; rollback'])(
  '`%s` adds no entry, so no disk is said to have it',
  async (script) => {
    const lab = await labAfter(`${script}; ${WAIT_FOR_OPS}`);
    expect(await whyText(lab, 'c1')).not.toMatch(/majority of the disks|committed entry/);
  },
);

test('garbage collection names the transaction that held the safe point back', async () => {
  const lab = await labAfter(`begin as R; wait 40s; c2: gc; ${WAIT_FOR_OPS}`);
  expect(await whyText(lab, 'op 6')).toMatch(
    /^You asked c1 to begin transaction R, and the safe point/,
  );
});

test('a paused follower is named as the node that was waited for', async () => {
  const lab = await labAfter(`kill s2; pause s3; put a 1; wait 600ms; resume s3; ${WAIT_FOR_OPS}`);
  expect(await whyText(lab, 'op 5')).toMatch(
    /^You paused S3, and c1 waited [\d.]+ s for S3 to resume/,
  );
});

test('an insert of an existing key is not a write conflict, and a scan of two Regions is not a retry', async () => {
  const lab = await labAfter(
    `begin as B; insert ann 1; commit; ${WAIT_FOR_OPS}; split m; wait 2s; scan a; ${WAIT_FOR_OPS}`,
  );
  expect(await whyText(lab, 'txn B')).toMatch(
    /^.* transaction \w+ wrote ann before this one could insert it/,
  );
  expect(await whyText(lab, 'txn B')).not.toContain('txn/write-conflict');
  await runAll(lab, ['scan a', WAIT_FOR_OPS]);
  expect(await whyText(lab, 'c1')).not.toContain('attempts');
});

test('blames the hold for a lock whose background commit is held', async () => {
  const lab = await labAfter(
    `hold kv-commit from c1; begin async; put ann 1; commit; ${WAIT_FOR_OPS}; c2: move 1 ann zoe; ${WAIT_FOR_OPS}`,
  );
  expect(await whyText(lab, 'c2')).toMatch(/^You started to hold back kv-commit/);
});

test('blames the cut link for a read at a follower that is cut off from its leader', async () => {
  const lab = await labAfter(`cut s1 s3; get a --store s3; ${WAIT_FOR_OPS}`);
  expect(await whyText(lab, 'op 5')).toMatch(/^You cut the link from S1 to S3, and c1 waited/);
});

test('a held response to a follower is not a wait for a majority', async () => {
  const lab = await labAfter('hold MsgReadIndexResp; get a --store s2; wait 600ms');
  expect(await whyText(lab, 'op 5')).toMatch(/^You started to hold back MsgReadIndexResp/);
  expect(await whyText(lab, 'op 5')).not.toContain('majority');
});

test('a transaction is explained before it has a timestamp, and after its client has died', async () => {
  const lab = await labAfter('pause pd1; begin as A; wait 500ms');
  expect(await whyText(lab, 'txn A')).toMatch(/^You paused PD/);
  await runAll(lab, ['resume pd1', 'put ann 1', 'kill c1 at before-answer', 'commit', 'wait 2s']);
  expect(await whyText(lab, 'txn A')).toContain('A is committed, but c1 never heard that');
});

test('a transaction’s explanation starts with its real wait, never with the queue behind its own requests', async () => {
  const lab = await labAfter(`begin as A; put ann 1; commit; ${WAIT_FOR_OPS}`);
  expect(await whyText(lab, 'txn A')).toMatch(/^It took [\d.]+ s, nearly all on the network/);
  await runAll(
    lab,
    `kill pd1; begin as B; put ann 2; commit; wait 2s; restart pd1; ${WAIT_FOR_OPS}`.split('; '),
  );
  expect(await whyText(lab, 'txn B')).toMatch(/^You killed PD, and c1 waited 2\.\d\d s for PD\./);
  for (const name of 'AB')
    expect(await whyText(lab, `txn ${name}`)).not.toMatch(/earlier request|was busy/);
});

test('a discarded attempt is reported once and in full, and names the attempt that followed', async () => {
  const lab = await labAfter(
    `c2: read ann; wait 1s; move 1 ann zoe as M &; c2: move 2 zoe ann as N &; ${WAIT_FOR_OPS}`,
  );
  const traces = [await traceOf(lab, 'txn M'), await traceOf(lab, 'txn N')];
  const loser = traces.findIndex(({ times }) => 'conflict' in times);
  const attempts = traces[loser]!.spans.filter(({ kind }) => kind === 'attempt');
  const { text, claims } = await whyOf(lab, `why txn ${'MN'[loser]}`);
  expect(claims.filter((claim) => claim.type === 'waited' && claim.wait === 'conflict')).toEqual(
    attempts.map(({ from, to }) => expect.objectContaining({ from, to })),
  );
  expect(text).toMatch(/started over, and its newest attempt is transaction [MN]-\d/);
});

test('an open transaction’s explanation starts with its deadlock, and lists its locks', async () => {
  const lab = await labAfter(
    `begin pessimistic as A; lock ann; c2: begin pessimistic as B; c2: lock zoe; ${WAIT_FOR_OPS}; c2: lock ann; wait 400ms; lock zoe; wait 600ms`,
  );
  expect(await whyText(lab, 'txn A')).toMatch(/^It is a deadlock[^]*It holds a lock on ann\./);
});

test('a held acknowledgment is one wait for a majority, also after its release', async () => {
  const lab = await labAfter(
    `hold MsgAppendResponse; put a 1; wait 500ms; release all; ${WAIT_FOR_OPS}`,
  );
  expect(await whyText(lab, 'op 5')).toMatch(/^.* c1 waited 0\.4\d s for S1 to reach a majority\./);
  expect(await whyText(lab, 'op 5')).not.toContain('A message from');
});

test('does not blame a hung disk on the other side of a partition', async () => {
  const lab = await labAfter('disk s3 stuck; partition s1,c1|s2,s3; put a 1; wait 500ms');
  expect(await whyText(lab, 'op 5')).toMatch(/^You cut/);
  expect(await whyText(lab, 'op 5')).not.toContain('You blocked');
});

test('a client that first calls PD’s dead leader names that kill, even after the next election', async () => {
  const lab = await labOf(7, { settings: { 'pd.members': 3 } });
  await runAll(lab, ['wait 3s', 'begin', 'rollback', WAIT_FOR_OPS, 'kill {pdLeader()}', 'wait 5s']);
  await runAll(lab, ['begin', WAIT_FOR_OPS]);
  expect(await whyText(lab, 'op 3')).toMatch(/^You killed PD\d, PD’s leader, and c1 waited/);
});
