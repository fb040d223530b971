// Tests that the invariant checkers detect each resolved-ts rule being switched off.

import { RULE_NAMES } from '../broken-rules.ts';
import { expect, test } from 'vitest';
import { labAfter, problemsOf, type ScriptStep } from '../../testing/harness/drivers/lab-after.ts';
import { getAt, OutsideProgram } from '../../testing/harness/drivers/outside-program.ts';
import { InvariantMonitor } from './invariant-monitor.ts';

const SETTINGS = {
  'resolved-ts.enable': true,
  'resolved-ts.advance-ts-interval': 300,
  // Disable CheckQuorum, so that an isolated leader keeps believing that it is the leader.
  'raftstore.check-quorum': false,
};

const write = (mode = ''): ScriptStep[] => [`begin ${mode}`, 0.2, 'put ann 1', 'commit'];
const LOCKED = ['hold kv-commit', ...write()];
const RELEASE = ['release all', 2];
const SPLIT = ['split m --txn', 2];
const MERGE = 'operator add merge-region r1001 r1';

/** For each rule, a script that goes wrong without it. */
const SCRIPTS: Record<string, readonly ScriptStep[]> = {
  'resolved-ts/raise-max-ts': ['hold kv-prewrite', ...write('1pc'), 1, ...RELEASE],
  'resolved-ts/count-memory-locks': ['hold MsgAppend', ...write('1pc'), 1, ...RELEASE],
  'resolved-ts/confirm-leader': ['partition s1 | s2 s3', 5, ...write(), 2],
  'resolved-ts/scan-before-resolving': [
    ...LOCKED,
    "wait until {count('txn/prewritten') > 0}",
    'hold MsgAppendResponse',
    'partition s1 | s2 s3',
    5,
    'heal',
    ...RELEASE,
    'read ann',
    2,
  ],
  'resolved-ts/stop-at-locks': [...LOCKED, 1, ...RELEASE],
  'resolved-ts/freeze-source': [
    ...SPLIT,
    'transfer-leader r1 s2',
    2,
    'begin 1pc',
    MERGE,
    "wait until {count('raftstore/merge-prepared') >= 3}",
    'cut s2 s3',
    "wait until {count('raftstore/region-merged') >= 1}",
    // Only S2 has finished the merge, so S1 and S3 keep confirming the source Region's leader.
    'cut s2 s1',
    'put ann 1',
    'commit',
    0.1,
    'cut pd s2',
    0.8,
    'mend s2 s1',
    3,
  ],
  'resolved-ts/wait-for-index': ['hold MsgAppend to s3', ...write(), 2],
  'resolved-ts/merge-takes-minimum': [...SPLIT, ...LOCKED, 0.8, MERGE, 1, ...RELEASE],
  'resolved-ts/pause-for-snapshot': [
    'isolate s3',
    ...write(),
    1,
    'compact r1 7',
    1,
    'disk s3 slow 500ms',
    'heal',
    4,
  ],
  'resolved-ts/forget-lost-indexes': [
    'hold kv-commit',
    ...write('async'),
    1,
    'hold MsgAppend to s3',
    'release kv-commit',
    1,
    'destroy s1',
    'destroy s2',
    6,
    'unsafe remove-failed-stores s1,s2',
    10,
    'read ann',
    5,
  ],
  'resolved-ts/read-within-safe-ts': [
    'hold MsgAppend to s3',
    ...write(),
    2,
    'read ann --stale 500ms --store s3',
    1,
  ],
};

const SAFE_TS_RULES = RULE_NAMES.filter((id) => id.startsWith('resolved-ts/'));

test.each(SAFE_TS_RULES)(
  'a run violates an invariant without %s, and none with it',
  async (rule) => {
    const judge = rule === 'resolved-ts/read-within-safe-ts' ? 'snapshot-read' : 'safe-ts';
    expect(problemsOf(await labAfter(SCRIPTS[rule]!, [], SETTINGS))).toEqual([]);
    expect(problemsOf(await labAfter(SCRIPTS[rule]!, [rule], SETTINGS))).toEqual([judge]);
  },
);

test('the judge remembers each safe-ts when it is saved and loaded', async () => {
  const rule = 'resolved-ts/stop-at-locks';
  const records = (await labAfter(SCRIPTS[rule]!, [rule], SETTINGS)).journal.since(0);
  const commit = records.findIndex(({ event }) => event.type === 'mvcc/write-written');
  const before = new InvariantMonitor();
  before.observe(records.slice(0, commit));
  const after = new InvariantMonitor();
  after.load(structuredClone(before.save()));
  expect(after.observe(records.slice(commit))).toEqual(new InvariantMonitor().observe(records));
});

test('the stale read of an outside program may miss later commits, but no earlier one', async () => {
  const broken = ['resolved-ts/read-within-safe-ts'];
  const program = await OutsideProgram.start({ settings: SETTINGS, broken });
  const problems = () => new InvariantMonitor().observe(program.records).map(({ name }) => name);
  const old = await program.tso();
  await program.run('wait 1s', 'hold MsgAppend to s3', 'begin', 'put ann 1', 'commit', 'wait 1s');
  await program.ask('s3', getAt('ann', old), 'stale');
  expect(problems()).toEqual([]);
  await program.ask('s3', getAt('ann', await program.tso()), 'stale');
  expect(problems()).toEqual(['snapshot-read']);
});
