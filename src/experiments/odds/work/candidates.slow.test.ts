// Tests which elections the odds count as split votes, and that Why says the same.

import { expect, test } from 'vitest';
import { why } from '../../../projections/explanations/why/why.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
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
  ['has its links back', `isolate s3; heal; kill s1; ${BOTH_ASK}`, true],
] as const)('whether a vote is split with a rival that %s', async ([, lines, isSplit]) => {
  const lab = await labOf(7, { settings: { 'raftstore.prevote': false } });
  await runAll(lab, `${S1_LEADS}; ${lines}; wait 4s`.split('; '));
  const { world, journal } = lab;
  const records = journal.since(0);
  const stood = records.filter(
    ({ event }) => event.type === 'raft/became-candidate' && event.term === 7,
  );
  expect(stood).toHaveLength(2);
  const { outcome, at } = votesIn(records, world).find(
    (vote) => 'term' in vote.outcome && vote.outcome.term === 7,
  )!;
  if (outcome.kind !== 'split-vote') throw new Error('This is not a vote.');
  const rerun = voteWatcher(outcome);
  rerun.take(records);
  const { brief } = why({ world, records: journal }, { type: 'tie', region: 1, term: 7 });
  expect({
    listed: at !== null,
    rerun: rerun.known === true,
    why: brief.question === 'Why did the vote split?',
  }).toEqual({ listed: isSplit, rerun: isSplit, why: isSplit });
});
