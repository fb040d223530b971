// Tests how the headline, “Why?” explanations and the activity log describe manually stepped transactions. An oracle
// checks every headline, and the transcripts in testdata show the wording.

import { expect, test } from 'vitest';
import { stepper } from '../../../testing/harness/drivers/stepper.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { leaderOfKey } from '../../topics/transactions/key-lookup.ts';
import { storyOf } from '../story/story.ts';

const BOTH = 'c1: begin as A; c2: begin as B';
const LOCKING = 'c1: begin pessimistic as A; c2: begin pessimistic as B';
const HELD = 'c1: begin as A; c1: put ann 70; c1: put bob 130; c1: commit --step';
const NEXT = 'c1: continue';
const LOCKED = `${HELD}; ${NEXT}; ${NEXT}`;

const RUNS: Readonly<Record<string, readonly (readonly string[])[]>> = {
  reads: [
    [
      `${BOTH}; c1: get ann`,
      'c2: put bob 120',
      'c2: get bob',
      'c1: get bob',
      'c2: delete ann',
      'c2: insert cat 1; c2: commit',
      'c1: get bob',
      'c1: get ann',
      'c1: get cat',
      'c1: scan c z',
      'c1: scan a z',
      'c1: scan x z',
      'c1: commit',
      'read ann',
      'read bob cat',
      'read bob at 3',
    ],
    [
      'c1: begin read-committed as A; c1: get ann',
      'c2: begin as B; c2: put ann 1; c2: commit; c1: get ann',
      'c1: lock ann',
      'c2: read ann',
      'c1: commit',
    ],
  ],
  conflicts: [
    [`${BOTH}; c1: put ann 1; c2: put ann 2; c1: commit`, 'c2: commit'],
    [`${BOTH}; c1: lock ann`, 'c2: put ann 2; c1: commit; c2: commit'],
    ['c1: begin as A; c2: begin pessimistic as B; c2: lock ann; c1: put ann 1; c1: commit'],
    [
      `c2: begin as B; ${LOCKED}; kill c1; restart c1; wait 4s; c1: read ann bob; c2: put ann 1; c2: commit`,
    ],
    [`${LOCKING}; c1: lock ann; c2: lock bob; c1: lock bob`, 'c2: lock ann', 'c2: rollback'],
    [`${LOCKING}; c1: lock ann; kill c1`, 'c2: lock ann', 'wait 25s'],
  ],
  held: [
    [HELD, NEXT, NEXT, 'c2: begin as B; c2: get bob', NEXT, 'c2: get bob', NEXT, NEXT],
    [`${LOCKED}; ${NEXT}; kill c1`, 'c2: begin as B; c2: get bob'],
    [`${LOCKED}; wait 4s`, 'c2: begin as B; c2: get bob', 'c1: continue --all'],
    [`${LOCKED}; c2: begin as B; c2: put ann 1; c2: commit`, 'c1: continue --all; wait 1s'],
    [`${LOCKED}; c2: begin as B; c2: get ann; kill c1`, 'c2: put ann 1; c2: commit', 'wait 5s'],
    ['c1: begin pessimistic as A; c1: lock ann bob; c1: put ann 1; c1: commit --step', NEXT, NEXT],
  ],
};

test.each(Object.entries(RUNS))('the transcript of %s', async (name, runs) => {
  const lines: string[] = [];
  for (const run of runs) {
    const { say, why } = await stepper();
    for (const given of run)
      lines.push(`> ${given}`, await say(given), `why: ${(await why()).split('\n')[0]}`);
    lines.push('');
  }
  await expect(lines.join('\n')).toMatchFileSnapshot(`testdata/by-hand-${name}.txt`);
});

test('a paused commit survives the death of its key’s leader', async () => {
  const { lab, say } = await stepper();
  await say(`${LOCKED}; c2: read ann`);
  expect(await say(`kill ${leaderOfKey(lab.world, 'bob')}`)).toMatch(/bob.* leader.* in the log/);
  expect(await say('wait 4s')).toMatch(/took over.* still there/);
  expect(await say('c1: continue --all; wait 3s')).toMatch(/had the locks? too/);
});

const begin = (name: string): ClientRequest => ({ type: 'begin', name });
const beginLocking = (name: string): ClientRequest => ({ type: 'begin', name, pessimistic: true });
const LOCK: ClientRequest = { type: 'lock', keys: ['ann'], wait: null };
const GET: ClientRequest = { type: 'txn-get', key: 'ann' };
const PUT: ClientRequest = { type: 'txn-put', key: 'ann', value: '70' };
const COMMIT: ClientRequest = { type: 'commit', name: null };

test('a step without a transaction is not described as a commit', async () => {
  const { lab, step, why } = await stepper();
  expect(await step('A', 'none', 'read', begin('A'), GET, COMMIT)).toMatch(/^A read ann = 100/);
  expect(await why()).toMatch(/^A read ann = 100/);
  expect(await why('c1')).toMatch(/^A read ann = 100/);
  expect(await step('A', 'none', 'write', begin('A'), PUT, COMMIT)).toMatch(
    /^A wrote ann = 70, for all/,
  );
  expect(await step('A', 'none', 'rollback', begin('A'), { type: 'rollback', name: null })).toMatch(
    /^A has nothing to roll back/,
  );
  const actions = storyOf(lab.world).filter(({ kind }) => kind === 'action');
  expect(actions.slice(0, 3).map(({ text }) => text)).toEqual([
    'You asked A to roll back.',
    'You asked A to write ann = 70.',
    'You asked A to read ann.',
  ]);
});

test('a commit’s headline mentions the step that it unblocked', async () => {
  const { step, why } = await stepper();
  await step('A', 'lock-reads', 'read', beginLocking('A'), LOCK);
  expect(await step('B', 'lock-reads', 'read', beginLocking('B'), LOCK)).toMatch(
    /^B waits for A’s lock on ann.* shared locks/,
  );
  expect(await step('A', 'lock-reads', 'write', LOCK, PUT)).toMatch(/^A locked ann, then wrote 70/);
  expect(await why()).toMatch(/^A locked ann, then wrote 70/);
  expect(await step('A', 'lock-reads', 'commit', COMMIT)).toBe(
    'A committed ann = 70. / That ended B’s wait. B locked ann and read 70.',
  );
});

test('a step that the cluster cannot serve explains why', async () => {
  const { lab, step, say } = await stepper();
  await say(`kill ${leaderOfKey(lab.world, 'ann')}`);
  expect(await step('A', 'pessimistic', 'write', beginLocking('A'), LOCK, PUT)).toMatch(
    /^A is waiting to write ann = 70\. \/ S\d is down/,
  );
  await say('wait 5s; kill pd1');
  expect(await step('B', 'optimistic', 'read', begin('B'), GET)).toMatch(
    /^B is waiting to read ann\. \/ PD is down.* a timestamp/,
  );
  expect(await say('wait 40s')).toMatch(/^B could not read ann\. \/ It gave up/);
});

test('a wait ended by a paused commit is not attributed to a later kill', async () => {
  const { lab, say } = await stepper();
  await say('c1: try step write ann 1 --mode pessimistic; c1: try step write bob 1');
  expect(storyOf(lab.world)[0]?.text).toMatch(/^You asked \w to write bob = 1/);
  await say('c2: try step write ann 2 --mode pessimistic; c1: try step commit --step');
  expect(await say(`${NEXT}; ${NEXT}; ${NEXT}`)).toContain('That ended');
  expect(await say('kill c1')).not.toContain('That ended');
});
