// Tests the `what-if` command, which replays a run with one change and describes how the outcome differs.
import { expect, test } from 'vitest';
import { rebase } from '../../sim/rebase.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';
import { whatIf } from './what-if.ts';

const START = [
  'wait 300ms',
  'set-timer s1 1100ms s2 1900ms s3 1900ms',
  "wait until {leader('r1') == 's1'}",
  'wait 300ms',
];

async function labAfter(...lines: string[]): Promise<ClusterLab> {
  const lab = await labOf(2);
  await runAll(lab, [...START, ...lines]);
  return lab;
}

async function outputOf(lab: ClusterLab, line: string): Promise<string> {
  const answer = await lab.run(line);
  const text = answer.ok ? (answer.kind === 'text' ? answer.text : '') : answer.reason;
  return text.replaceAll('\u00a0', ' ');
}

test('removing a kill speeds up the write, avoids the election, and drops the restart', async () => {
  const lab = await labAfter(
    'kill s1',
    'wait 300ms',
    'put ann 130',
    'wait 4s',
    'restart s1',
    'wait 1s',
  );
  const hash = lab.hash();
  const text = await outputOf(lab, 'what-if without 2');
  expect(text).toMatch(/^What if you had not killed S1\?\nWithout command 2 at .* \(kill s1\)\n/);
  expect(text).toMatch(/Left out: Command 4 at .* \(restart s1\): S1 is already running\.\n/);
  expect(text).toMatch(
    /The data would be the same\. But c1 would have waited only 0\.\d\d s to write ann = 130, not [1-3]\.\d\d s\./,
  );
  expect(text).toMatch(
    /No new leader would have been elected\.\n +S1 would be the leader, not S[23]\./,
  );
  expect(lab.hash()).toBe(hash);

  const { yours, other, fork } = await whatIf(lab.conductor.recording(), {
    type: 'remove',
    index: 1,
  });
  expect(yours.rebased.hash).toBe(hash);
  expect(fork).toBe(lab.conductor.recording().commands[1]?.at);
  expect(other.rebased.conductor.now).toBe(lab.conductor.now);
  expect(await rebase(other.rebased.recording)).toMatchObject({
    hash: other.rebased.hash,
    fits: true,
  });
});

test('operations are matched by command even when their numbers shift', async () => {
  const lab = await labAfter('put a 1', 'wait 1s', 'put a 2', 'wait 1s', 'get a', 'wait 1s');
  expect(await outputOf(lab, 'what-if without 3')).toMatch(
    /\na would be 1 instead of 2\.\n +c1’s request to read a would have found 1 instead of 2\./,
  );
  const moved = await outputOf(lab, 'what-if 4 at 2400ms');
  expect(moved).toMatch(/read a \d.* earlier\?/);
  expect(moved).toContain('But c1’s request to read a would have found 1 instead of 2.');
  expect(await outputOf(lab, 'what-if without 4')).toContain(
    'It would have made no difference to the clients.',
  );
  await runAll(lab, ['get a']);
  expect(await outputOf(lab, 'what-if without 4')).toContain(
    'So far it would have made no difference',
  );
});

test('killing a client one step earlier leaves the balances unchanged', async () => {
  const lab = await labAfter(
    'begin',
    'wait 500ms',
    'put ann 100',
    'put joe 30',
    'commit',
    'wait 1s',
    'kill c1 at before-answer',
    'move 10 ann joe',
    'wait 2s',
  );
  const text = await outputOf(lab, 'what-if 6 at before-primary-commit');
  expect(text).toContain('ann would be 100 instead of 90 and joe would be 30 instead of 40.');
  // The transfer commits in both histories, so the only difference is whether the client gets a response.
  expect(await outputOf(lab, 'what-if without 6')).toContain(
    'request to move 10 from ann to joe would have been answered',
  );
});

test('a violated invariant is reported first, and data that replicas disagree on is not compared', async () => {
  const lab = await labAfter(
    'mutate M01 on',
    'cut s1 s3',
    'put joe 30',
    'wait 400ms',
    'kill s1',
    'wait 1050ms',
    'campaign s3',
    'wait 1s',
    'get joe',
    'wait 2s',
  );
  const text = await outputOf(lab, 'what-if without 2');
  expect(text).toMatch(
    /\nThe safety check .* would have passed\. In your run, a leader lacks a committed entry\./,
  );
  expect(text).not.toContain('data would be the same');
});

test('commands are listed by number, and an impossible change is rejected', async () => {
  const lab = await labAfter('kill s2', 'wait 1s');
  expect(await outputOf(lab, 'what-if')).toMatch(/^ +1 +0\.300 +set-timer.*\n +2 +[\d.]+ +kill s2/);
  expect(await outputOf(lab, 'what-if without 3')).toContain('This run has 2 commands');
  expect(await outputOf(lab, 'what-if 2 at 60s')).toContain('cannot move to 60.000 s');
  expect(await outputOf(lab, 'what-if 2 at before-locks')).toContain('does not kill a client');
});

test('under traffic, the rate is reported before the values', async () => {
  const lab = await labAfter('load traffic 10/s', 'config set cpu.request-time 200', 'wait 4s');
  expect(await outputOf(lab, 'what-if without 3')).toMatch(
    /The cluster would now do 10 a second instead of 5\.\n.* would be /,
  );
});

test('with a rule disabled, a store that is missing a write is elected', async () => {
  const lab = await labAfter(
    'isolate s3',
    'put ann 1',
    'wait 1s',
    'kill s1',
    'heal',
    'set-timer s3 1400ms s2 1900ms',
    'wait 4s',
  );
  const text = await outputOf(lab, 'what-if mutate raft/vote-log at 2s');
  expect(text).toContain('With one more command at 2.000 s (mutate raft/vote-log on)');
  expect(text).toMatch(/a leader lacks a committed entry/i);
  expect(await outputOf(lab, 'what-if mutate raft/vote-log at 6s')).toContain(
    'This run did not need the rule',
  );
  expect(await outputOf(lab, 'what-if mutate raft/vote-log at 60s')).toMatch(/^This run ends at/);
  await runAll(lab, ['mutate M02 on', 'wait 3s']);
  expect(await outputOf(lab, 'what-if mutate M02 at 8s')).toMatch(/^M02 is already switched off/);
});

test('two requests that differ in the same way share one sentence', async () => {
  const reading = ['get a', 'wait 1s'];
  const lab = await labAfter('put a 1', 'wait 1s', 'put a 2', 'wait 1s', ...reading, ...reading);
  expect((await outputOf(lab, 'what-if without 3')).match(/would have found/g)).toHaveLength(1);
});

test('a snapshot that no client notices is listed below the verdict', async () => {
  const writes = ['put a 1', 'put b 2', 'put c 3', 'wait 2s', 'compact r1 8', 'wait 1s'];
  const lab = await labAfter('kill s2', ...writes, 'restart s2', 'wait 3s');
  expect(await outputOf(lab, 'what-if without 2')).toMatch(
    /no difference to the clients\.\n +S2 would not have received a snapshot\./,
  );
});
