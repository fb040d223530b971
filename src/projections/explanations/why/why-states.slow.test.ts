// Tests that “Why?” explanations use a store's actual role at the time, rather than inferring it from a request or error
// type. The oracle also checks each one.

// @ci
import { expect, test } from 'vitest';
import { plainSpaces, whyOf } from '../../../testing/harness/drivers/why-of.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { flawsOf } from '../../../testing/harness/oracles/why-oracle.ts';
import { GroundTruth } from '../../../testing/harness/oracles/why-oracle-truth.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { queryOf } from '../../../lab/explain/why-context.ts';
import { traceLines } from '../../topics/trace/trace-text.ts';
import type { WhySubject } from './answer/subject.ts';
import { why, whyText } from './why.ts';

const WAIT_FOR_OPS = 'wait until {ops().every(o => o.ended)} within 60s';
const LEARNER = ['join s4 zone=east', 'config placement-rules set g learner=1 zone=east'];
const S4 = { store: 's4', region: 1 } as const;

/** Runs the lines and asks “Why?”, by default about the last operation. S1 leads. C1 is in S1's zone, C2 in S2's, and so on. */
async function explainAfter(lines: readonly string[], about?: WhySubject) {
  const records: JournalRecord[] = [];
  const settings = {
    'network.zones': 3,
    'resolved-ts.enable': true,
    'schedule.leader-schedule-limit': 0,
  };
  const lab = await labOf(5, { clients: 3, settings }, (more) => void records.push(...more));
  await runAll(lab, ['wait 400ms', 'set-timer r1 s1 1000ms s2 1900ms s3 1900ms', 'wait 2s']);
  await runAll(lab, [
    'begin',
    'put amy 1',
    'put tom 2',
    'commit',
    'wait 7s',
    'c3: read amy',
    WAIT_FOR_OPS,
  ]);
  await runAll(lab, [...lines, WAIT_FOR_OPS]);
  const truth = new GroundTruth().follow(records);
  const subject = about ?? { type: 'operation', op: Math.max(...truth.operations.keys()) };
  const { now } = lab.conductor;
  const answer = why(queryOf(lab.world, lab.journal, now), subject);
  expect(flawsOf(subject, answer, truth, now)).toEqual([]);
  const { trace } = answer.brief;
  const text = plainSpaces([whyText(answer), ...(trace ? traceLines(trace) : [])].join('\n'));

  return { lab, answer, text, lead: text.split('\n')[0] };
}

test('a leader that serves a replica read is not called a follower', async () => {
  const { text, lead } = await explainAfter(['get kim --path replica --store s1']);
  expect(lead).toMatch(/S1 had to confirm that it is still the leader/);
  expect(text).not.toMatch(/follower,|its leader/);
});

test.each(['--path replica', '--stale 0s'])(
  'a learner that serves a read with %s is not called a follower',
  async (path) => {
    const { text } = await explainAfter([...LEARNER, 'wait 8s', `c2: read amy ${path} --store s4`]);
    expect(text).toMatch(/learner/);
    expect(text).not.toMatch(/follower/);
  },
);

test.each([
  ['kill s3', /^You killed S3/],
  ['pause s3', /^You paused S3/],
  ['cut s1 s3', /^You cut the link from S1 to S3/],
  ['disk s3 stuck', /^You .*disk/],
])('a transfer that stalls after `%s` is what a write waits for', async (fault, root) => {
  const transfer = ['transfer-leader r1 s3', "wait until {seen('raft/transfer-started')}"];
  const { text, lead } = await explainAfter([...transfer, fault, 'put kim 1']);
  expect(lead).toMatch(root);
  expect(text).toMatch(/for a leader transfer[^]*waited for S3 to take over/);
  expect(text).not.toMatch(/S1 rejected.*not the leader|not the leader · S1|the right store/);
});

test('a wait for a majority ends when the leader steps down', async () => {
  const { text } = await explainAfter(['cut s2 s1', 'cut s3 s1', 'wait 900ms', 'put kim 1']);
  expect(text).toMatch(/S1 waits for a majority\n.*S1 no longer leads/);
});

test('explains what keeps a store from finishing its start', async () => {
  const lines = ['kill s3', 'cut s3 pd1', 'restart s3', 'wait 2s', 'c3: read amy --stale 4s'];
  const { text, lab } = await explainAfter(lines);
  expect(text).toMatch(/S3 rejected the request: it was still starting[^]*You cut/);
  expect(text).not.toMatch(/no replica|no such Region|out of date/);
  for (const line of ['why s3', 'why safe-ts s3'])
    expect((await whyOf(lab, line)).text).toMatch(/^You cut.*starting/);
});

test.each([
  ['hold snapshot-chunk', /hold back snapshot-chunk/],
  ['cut s4 s1', /cut the link/],
  ['config set server.snap-io-max-bytes-per-sec 4', /snap-io-max-bytes-per-sec/],
])('`%s` is why a new replica has no data', async (fault, root) => {
  const lines = [...LEARNER, fault, 'wait 6s'];
  const { lead, lab } = await explainAfter(lines, { type: 'safe-ts', ...S4 });
  expect(lead).toMatch(root);
  expect((await whyOf(lab, 'why s4')).text).not.toMatch(/S4 is a follower/);
  expect((await explainAfter([...lines, 'c2: read amy --stale 3s --store s4'])).text).toMatch(root);
});

test.each([
  [['skew c3 4s'], /the clock of c3 put.*later/],
  [['skew c3 -30s', 'wait 4s'], /the clock of c3 put.*earlier/],
  [['skew pd1 30s', 'wait 1100ms'], /the clock of PD put.*later/],
  [['skew pd1 -30s', 'wait 4s'], /the clock of PD put.*earlier/],
])('explains that %j shifts the timestamp of a stale read', async (lines, reason) => {
  const { lead } = await explainAfter([...lines, 'c3: read amy --stale 4s']);
  expect(lead).toMatch(reason);
});

test('does not mention a clock skew from long ago', async () => {
  const { text } = await explainAfter([
    'skew c3 9s',
    'skew pd1 5s',
    'wait 9s',
    'c3: read amy --stale 4s',
  ]);
  expect(text).not.toMatch(/clock/);
});

test('names the store whose response arrived, not the one whose response was lost', async () => {
  const { text } = await explainAfter(['kill s3', 'cut s1 c3', 'c3: read amy --stale 4s']);
  expect(text).toMatch(/S2 served this read, because[^]*S2 answered it/);
});

test('blames a replica that missed a split, not the client’s cache', async () => {
  const { text, lead } = await explainAfter([
    'hold MsgAppend to s3',
    'split n --txn',
    'wait 3s',
    'c3: read tom',
    WAIT_FOR_OPS,
    'c3: read tom --stale 4s',
  ]);
  expect(lead).toMatch(/hold back MsgAppend.*S3 rejected the request: it had not caught up/);
  expect(text).not.toMatch(/out of date/);
});

test('explains why a read skipped the replica in its zone', async () => {
  const read = 'c3: read amy --stale 4s';
  const { lead } = await explainAfter(['kill s3', read, WAIT_FOR_OPS, read]);
  expect(lead).toMatch(/^You killed S3, and c3 was avoiding S3/);
});

test('a stale read that meets a dead leader does not wait for the next one', async () => {
  const { text } = await explainAfter(['kill s1', 'read amy --stale 4s']);
  expect(text).not.toMatch(/no leader|for a leader/);
});

test('each store that served a part of a read is named', async () => {
  const split = ['split n --txn', 'wait 3s', 'transfer-leader r1 s2', 'wait 3s'];
  const { text } = await explainAfter([...split, 'read amy tom']);
  expect(text).toMatch(/S1 answered/);
  expect(text).toMatch(/S2 answered/);
});

test('the cost of distance includes the messages sent during a wait', async () => {
  const { text } = await explainAfter(['kill s1', 'c3: put kim 1']);
  const crossings = [
    ...text.matchAll(/(\d+) ms .* · \w(\d) to (?:\w(?!\2)\d|PD)|(\d+) ms .* · PD to/g),
  ];
  const time = crossings.reduce((sum, [, there, , back]) => sum + Number(there ?? back), 0);
  const [, amount, unit] = /Distance alone cost ([\d.]+) (m?s)/.exec(text) ?? [];
  expect(Number(amount) * (unit === 's' ? 1000 : 1)).toBeCloseTo(time, -2);
});

test.each([
  ['delete amy', /removed its tombstone and 1 older version/],
  ['put amy 5', /removed 1 older version/],
])(
  'the explanation of a key says what garbage collection removed after `%s`',
  async (write, removed) => {
    const lines = ['begin', write, 'commit', 'wait 25s', 'gc'];
    expect((await explainAfter(lines, { type: 'key', key: 'amy' })).text).toMatch(removed);
  },
);

test('a split vote is a separate step that links to the Election figure', async () => {
  const tie = ['kill s1', 'campaign s2 r1', 'campaign s3 r1'];
  const lines = [...tie, "wait until {leader('r1') != null}"];
  const { answer, lead, lab } = await explainAfter(lines, { type: 'region', region: 1 });
  expect(lead).toMatch(/won the election after a split vote/);
  const steps = answer.brief.steps.filter(({ election }) => election !== undefined);
  expect(steps).toMatchObject([{ sentence: expect.stringMatching(/S2 and S3.*split the vote/) }]);
  expect(lab.world.history.findLast(({ type }) => type === 'tie')).toMatchObject({ term: 8 });
  const write = await explainAfter([...tie, 'c2: put kim 1']);
  expect(write.answer.brief.steps.some(({ election }) => election !== undefined)).toBe(true);
});

test('a replica that the client has not heard of is not called unavailable', async () => {
  const { text } = await explainAfter([
    ...LEARNER,
    'wait 8s',
    'c3: read amy --path replica --store s4',
  ]);
  expect(text).toMatch(/the client did not know of the replica on S4/);
});

test('an old election is not why a cut-off follower knows no leader', async () => {
  const { text } = await explainAfter([
    'cut s1 s3',
    'wait 5s',
    'c3: read amy --path replica --store s3',
  ]);
  expect(text).toMatch(/knew no leader to ask\.\n.*You cut/);
});

test('PD’s clock is named when a bounded read has to choose its timestamp again', async () => {
  const { text } = await explainAfter([
    'skew pd -5s',
    'wait 1000ms',
    'c3: read amy --max-stale 0s',
  ]);
  expect(text).toMatch(/clock of PD put the read .* earlier/);
  expect(text).toMatch(/so c3 chose an earlier one/);
});

test('a Region lookup names the starting store that made the client drop its cache entry', async () => {
  const read = 'c3: read amy --stale 3s';
  const { text } = await explainAfter([
    'kill pd',
    'kill s3',
    'restart s3',
    'wait 500ms',
    read,
    WAIT_FOR_OPS,
    read,
  ]);
  expect(text).toMatch(/^You killed PD/);
  expect(text).toMatch(/c3 dropped Region 1 from its cache, because S3 was still starting/);
});
