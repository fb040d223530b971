// Tests which elections the odds count as split votes, and that Why says the same.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../../lab/lab.ts';
import { why } from '../../../projections/explanations/why/why.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import { votesIn } from './candidates.ts';
import { voteWatcher } from './outcome-watchers.ts';

const S1_LEADS = 'wait 300ms; set-timer s1 1s s2 2s s3 2s; wait 2s';
const S3_ASKS_ALONE = 'isolate s3; campaign s3; wait 200ms';
const S2_ASKS_ALONE = 'kill s1; campaign s2; wait 300ms; heal';
const BOTH_ASK = 'campaign s2; campaign s3';

test.for([
  ['stands at the same time', `kill s1; ${BOTH_ASK}`, true],
  ['has been restarted', `${S3_ASKS_ALONE}; kill s3; restart s3; ${S2_ASKS_ALONE}`, false],
  ['is paused', `${S3_ASKS_ALONE}; pause s3; ${S2_ASKS_ALONE}; resume s3`, false],
  ['is cut off', `isolate s3; kill s1; ${BOTH_ASK}`, false],
  ['was cut off when it began', `${S3_ASKS_ALONE}; heal; kill s1; campaign s2`, false],
  ['is cut off after it began', `kill s1; campaign s3; isolate s3; campaign s2`, false],
  ['has its requests held', `kill s1; hold MsgRequestVote; ${BOTH_ASK}`, false],
  ['has its requests released', `hold MsgRequestVote; release all; kill s1; ${BOTH_ASK}`, true],
  ['has its links back', `isolate s3; heal; kill s1; ${BOTH_ASK}`, true],
] as const)('whether a vote is split with a rival that %s', async ([, lines, isSplit]) => {
  const lab = await labOf(7, { settings: { 'raftstore.prevote': false } });
  await runAll(lab, `${S1_LEADS}; ${lines}; wait 4s`.split('; '));
  expectVerdicts(lab, 1, isSplit);
});

test('a voter that has not applied the split helps no candidate of the new Region', async () => {
  const lab = await labOf(7, { settings: { 'raftstore.prevote': false } });
  const lines = [
    `${S1_LEADS}; hold MsgAppend to s3; split m; wait 1s`,
    'cut s1 s2; cut s2 s1; kill s1; restart s1; wait 400ms; campaign s1 r1001; campaign s2 r1001; wait 4s',
  ];
  await runAll(lab, lines.join('; ').split('; '));
  expectVerdicts(lab, 1001, false);
});

/** Checks what the odds and Why say about term 7, in which two stores stood. */
function expectVerdicts({ world, journal }: ClusterLab, region: RegionId, isSplit: boolean): void {
  const records = journal.since(0);
  const stood = records.filter(
    ({ event }) =>
      event.type === 'raft/became-candidate' && event.region === region && event.term === 7,
  );
  expect(stood).toHaveLength(2);
  const { outcome, at } = votesIn(records, world).find(
    ({ outcome: vote }) => 'term' in vote && vote.region === region && vote.term === 7,
  )!;
  if (outcome.kind !== 'split-vote') throw new Error('This is not a vote.');
  const rerun = voteWatcher(outcome);
  rerun.take(records);
  const { brief } = why({ world, records: journal }, { type: 'tie', region, term: 7 });
  expect({
    listed: at !== null,
    rerun: rerun.known === true,
    why: brief.question.startsWith('Why did the vote split'),
  }).toEqual({ listed: isSplit, rerun: isSplit, why: isSplit });
}
