// Tests the fields documented in manual/conditions.md, each in a state that distinguishes it from similar fields.

import { expect, test } from 'vitest';
import { labAfter, type ClusterLab } from '../../testing/harness/drivers/lab-after.ts';
import { runAll } from '../../testing/harness/drivers/lab-of.ts';

const STEADY = { 'network.latency': 20, 'network.jitter': 0, 'disk.fsync-jitter': 0 };

/** Runs the lines starting at 2700 ms, when S1 is the leader in term 6 and its empty entry is at index 6. */
const labAfterLines = (
  lines: string,
  settings: Parameters<typeof labAfter>[2] = {},
): Promise<ClusterLab> => labAfter(lines.split('; '), [], { ...STEADY, ...settings });

const run = (lab: ClusterLab, lines: string): Promise<void> => runAll(lab, lines.split('; '));

function expectValues(lab: ClusterLab, values: Record<string, unknown>): void {
  for (const [text, value] of Object.entries(values))
    expect.soft(lab.evaluate(text), text).toMatchObject({ value });
}

test('an entry is appended, persisted, committed and applied, in that order', async () => {
  const lab = await labAfterLines("kill s3; put ann 43; wait until {entry('s1', 1, 7)}");
  expectValues(lab, {
    "entry('s1', 'r1', 7)": { index: 7, term: 6, type: 'put', key: 'ann', value: '43' },
    "[6, 7].map(i => entry('s1', 1, i).persisted)": [true, false],
    "peer('s1')": { role: 'leader', firstIndex: 6, lastIndex: 7, persisted: 6, commit: 6 },
    "region('r1')": { id: 1, leader: 's1', term: 6, lastIndex: 7, commit: 6, applied: 6, keys: 0 },
    "key('ann')": { key: 'ann', exists: false, value: null, region: null },
    "[entry('s2', 1, 7), peer('s1', 'r9'), region(9), quiet()]": [null, null, null, false],
    'stores().map(s => s.writes)': [1, 0, 0],
    "messages().find(m => m.kind == 'append')": {
      from: 's1',
      to: 's2',
      region: 1,
      term: 6,
      entries: 1,
    },
  });

  await run(lab, 'wait 10ms');
  expectValues(lab, {
    "entry('s1', 1, 7)": { persisted: true, committed: false, applied: false },
    "peer('s1')": { persisted: 7, commit: 6, applied: 6 },
  });

  await run(lab, 'wait until {quiet()}');
  expectValues(lab, {
    "entry('s2', 1, 7)": { persisted: true, committed: true, applied: true },
    "peer('s2')": { store: 's2', peer: 102, role: 'follower', vote: 's1', leader: 's1' },
    "peer('s1').progress.filter(p => p.store != 's1').map(p => p.matched)": [7, 6],
    "key('ann')": { exists: true, value: '43', region: 1 },
    'region(1)': { commit: 7, applied: 7, keys: 1 },
  });
});

test('a follower with a stuck disk knows of a commit that it cannot apply', async () => {
  expectValues(await labAfterLines('disk s3 stuck; put ann 1; wait 500ms; put bob 2; wait 500ms'), {
    "entry('s3', 1, 7)": { persisted: false, committed: true, applied: false },
    "peer('s3')": { lastIndex: 8, commit: 7, applied: 6 },
  });
});

test('a paused leader that is replaced still thinks that it leads', async () => {
  const lab = await labAfterLines(
    "pause s1; set-timer s2 1500ms s3 1900ms; wait until {peer('s2').role == 'candidate'}",
  );
  expectValues(lab, {
    'region(1)': { candidates: ['s2'], term: 7 },
    "peer('s2')": { vote: 's2', leader: null, votes: ['s2'] },
  });

  await run(lab, 'wait 200ms');
  expectValues(lab, {
    '[leader(), leaders().sort()]': ['s2', ['s1', 's2']],
    'stores().map(s => s.leads)': [[1], [1], []],
    "[first('raft/became-leader').node, last('raft/became-leader').node]": ['s1', 's2'],
    "ev('raft/became-leader').map(e => e.term)": [6, 7],
    "ev('raft/became-leader', e => e.term > 6).map(e => e.node)": ['s2'],
    "[5, 6, 7].map(n => count('raft/became-leader', e => e.term > n))": [2, 1, 0],
    "[6, 7].map(n => seen('raft/became-leader', e => e.term > n))": [true, false],
  });
});

test('a node has its status, the time of that status, and its number of starts', async () => {
  const lab = await labAfterLines(
    'kill s1; pause s2; wait 100ms; restart s1; destroy s3; kill c2 at before-answer; wait 4s',
  );
  expectValues(lab, {
    now: 6800,
    'stores()': [
      { id: 's1', status: 'up', up: true, since: 2800, incarnation: 2, generation: 1, pd: 'Up' },
      { id: 's2', status: 'paused', up: false, since: 2700, incarnation: 1, pd: 'Disconnected' },
      { id: 's3', status: 'destroyed', up: false },
    ],
    "['S1', 'pd', 'c2'].map(id => node(id).kind)": ['store', 'pd', 'client'],
    "[client('c1').trap, client('c2').trap, pdLeader()]": [null, 'before-answer', 'pd1'],
  });
});

test('splits raise a Region’s version, and membership changes its confVer', async () => {
  const lab = await labAfterLines(
    'put ann 1; split m; wait 1s; split t; wait 1s; demote r1 s3; transfer-leader r1001 s2; wait 1s',
    { 'schedule.replica-schedule-limit': 0 },
  );
  expectValues(lab, {
    'region(1)': { version: 3, confVer: 2, stores: ['s1', 's2', 's3'], voters: ['s1', 's2'] },
    'regions().map(r => r.keys)': [0, 1, 0],
    "[leader(), leader(1001), leaders(1001), peer('s2', 1001).role]": [
      's1',
      's2',
      ['s2'],
      'leader',
    ],
    "[store('s2').leads, store('s2').regions.length, key('ann').region]": [[1001], 3, 1001],
  });
});

test('an operation has its request, its times and its result', async () => {
  const lines = [
    'batch-put a 5 b -2 c x',
    'c2: get a',
    'scan a c',
    'scan a',
    'cas a 4 6',
    'cas a 5 6',
    'batch-get b',
    'batch-get a b',
    'commit',
    'c2: put d 1',
  ];
  const lab = await labAfterLines(lines.join('; wait 500ms; '));
  expectValues(lab, {
    'op(2)': { op: 2, client: 'c2', type: 'get', key: 'a', value: '5', ok: true, status: 'ok' },
    // A read takes one round trip from the client to the leader, plus one from the leader to a follower.
    'op(3)': { started: 3700, at: 3780, attempts: 1, to: 's1', sum: 3, reason: null },
    "[op(4).pairs.map(p => p.join('=')), op(4).sum]": [['a=5', 'b=-2', 'c=x'], null],
    '[4, 5, 6].map(n => op(n).succeeded)': [null, false, true],
    '[op(7).value, op(8).value, op(11)]': ['-2', null, null],
    'op(9)': { ended: true, ok: false, status: 'failed' },
    'op(10)': { ended: false, at: null, ok: null, status: null, waiting: false },
    "[ops().map(o => o.op).slice(0, 3), ops('c2').map(o => o.op)]": [
      [1, 2, 3],
      [2, 10],
    ],
    "client('c2')": { open: [{ op: 10 }], last: { op: 10 }, cached: [{ region: 1, leader: 's1' }] },
    "client('c1')": { open: [], last: { op: 9 } },
  });

  await run(lab, 'kill c2; kill s1; get a; wait until {op(11).waiting}');
  expectValues(lab, { 'op(10).status': 'abandoned', 'op(11)': { ended: false, waiting: true } });
});

test('locks name their holder and those who wait, and expire after their client dies', async () => {
  const lab = await labAfterLines(
    'begin pessimistic; lock ann bob cy; put bob 1; wait 1s; c2: begin pessimistic; c2: lock bob; wait 400ms',
  );
  expectValues(lab, {
    "txn('A')": { client: 'c1', primary: 'ann', keys: ['bob'], locked: ['ann', 'bob', 'cy'] },
    "txn('B')": { phase: 'waiting', waits: 'A', conflict: null, committed: false, ended: false },
    "lock('bob')": {
      key: 'bob',
      region: 1,
      txn: 'A',
      client: 'c1',
      primary: 'ann',
      expired: false,
    },
    'locks().map(l => l.waiting)': [[], ['B'], []],
    "[lock('dee'), txn('C')]": [null, null],
  });
  expect(await lab.run('locks bob cy')).toMatchObject({ text: expect.stringMatching(/^bob: .*$/) });
  expect(await lab.run('locks bob')).toMatchObject({
    text: expect.stringMatching(/^bob: .*\ncy: .*$/),
  });

  await run(lab, "kill c1; kill c2; wait until {lock('bob').expired}");
  expectValues(lab, { "[lock('bob').expired, txn('A').phase]": [true, 'abandoned'] });
});

test('versions come newest first, with long values and deletes but without the loser of a conflict', async () => {
  const long = 'x'.repeat(300);
  const lab = await labAfterLines(
    `begin; put ann ${long}; wait 100ms; c2: begin; c2: put ann 2; commit; wait 1s; c2: commit; wait 1s`,
  );
  expectValues(lab, {
    "key('ann')": { exists: true, value: long, region: 1 },
    "txn('B')": { phase: 'failed', conflict: 'A', waits: null, committed: false, ended: true },
    // Timestamp ranks start at 2, because the leader used the first timestamp to sync its max_ts.
    "[txn('A').startTs, txn('B').startTs, txn('A').commitTs].map(ts => position(ts))": [2, 3, 4],
    "versions('ann').map(v => [position(v.startTs), position(v.commitTs)])": [[2, 4]],
  });

  await run(lab, 'begin 1pc; delete ann; commit; wait 1s');
  expectValues(lab, {
    "versions('ann').map(v => v.value)": [null, long],
    "key('ann')": { exists: false, value: null, region: null },
    'txns()': [
      { name: 'A', path: '2pc' },
      { name: 'B' },
      { path: '1pc', phase: 'done', committed: true },
    ],
  });
});

test('each direction of a link has its own settings and counts', async () => {
  const lab = await labAfterLines(
    'link s1 s2 40ms jitter 5ms loss 10%; put a 1; wait 1s; get a; wait 1s; cut c1 s1; get a; wait 100ms',
  );
  expectValues(lab, {
    "link('s1', 's2')": { from: 's1', to: 's2', latency: 40, jitter: 5, lossPerMillion: 100_000 },
    "link('s2', 's1')": { latency: 20, jitter: 0, lossPerMillion: 0, cut: false },
    "link('c1', 's1')": { cut: true, sent: 3, delivered: 2, lost: 1 },
  });
});

test('an operator has its steps, and the index of the current one', async () => {
  const lab = await labAfterLines('join s4; wait 2s; operator add add-peer r1 s4');
  const steps = ['AddLearner', 'PromoteLearner'];
  expectValues(lab, {
    'operators()': [{ region: 1, desc: 'admin-add-peer', step: 0, steps, since: 4700 }],
  });

  await run(lab, "wait until {seen('pd/operator-ended') || operators()[0].step > 0}");
  expectValues(lab, { 'operators()': [{ step: 1, since: 4700 }] });
});

test('a scheduler is paused only until its pause ends', async () => {
  const lab = await labAfterLines(
    'scheduler add evict-leader s2; scheduler pause evict-leader 1s; wait 900ms',
  );
  const paused = 'schedulers().filter(s => s.paused)';
  expectValues(lab, { [paused]: [{ name: 'evict-leader-scheduler', stores: ['s2'] }] });

  await run(lab, 'wait 2s');
  expectValues(lab, { [paused]: [] });
});
