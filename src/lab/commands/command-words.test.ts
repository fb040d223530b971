// Tests how a console command is described in the event list and marked on the timeline.

import { expect, test } from 'vitest';
import { LONE_PD } from '../../projections/state/format.ts';
import { commandMark, commandText } from '../../projections/topics/commands/command-words.ts';
import { readLine } from '../console/console.ts';

const names = { nodes: ['s1', 's2', 's3', 'pd1', 'pd2', 'c1'], regions: [1, 5] };

test.each([
  ['member leader resign', /change its leader/, 'PD resigns'],
  ['member leader transfer pd2', /make PD2 its leader/, 'PD lead to PD2'],
  ['operator add transfer-leader r5 s2', /S2 the leader of Region 5/, 'R5 lead to S2'],
  ['operator add add-peer r5 s2', /add a replica of Region 5 on S2/, 'R5 +S2'],
  ['operator add add-learner r5 s2', /add a learner of Region 5 on S2/, 'R5 + learner S2'],
  ['operator add remove-peer r5 s2', /remove .* Region 5 on S2/, 'R5 −S2'],
  ['operator add transfer-peer r5 s2 s3', /Region 5 from S2 to S3/, 'R5 S2 to S3'],
  ['operator add transfer-region r5 s2 leader s3 voter', /S2 \(leader.*S3 \(voter/, 'R5 to S2 S3'],
  ['operator add split-region r5 --keys m', /split Region 5 at m/, 'split R5'],
  ['operator remove r5', /cancel .* Region 5/, 'R5 cancel'],
  ['merge r5 r1', /Region 5 into Region 1/, 'merge R5'],
  ['store delete s2', /everything off S2/, 'drain S2'],
  ['store cancel-delete s2', /keep S2/, 'keep S2'],
  ['store limit s2 7 add-peer', /to add at most 7 .* S2/, 'store limit'],
  ['store limit all none remove-peer', /to remove any number .* each store/, 'store limit'],
  ['scheduler add evict-leader s2', /start evict-leader\S* for S2/, 'scheduler'],
  ['scheduler config evict-leader delete-store s2', /stop evict-leader\S* for S2/, 'scheduler'],
  ['scheduler remove balance-leader', /stop balance-leader\S*$/, 'scheduler'],
  ['scheduler pause balance-region 7s', /pause balance-region\S* for 7\.0\ss/, 'scheduler'],
  ['scheduler resume balance-region', /resume balance-region/, 'scheduler'],
  ['transfer-leader r5 s2 at s3', /S3 to transfer .* to S2/, 'lead to S2'],
  ['add-peer r5 s2 at s3', /S3 to add S2 as a voter/, '+S2'],
  ['add-learner r5 s2 at s3', /S3 to add S2 as a learner/, '+ learner S2'],
  ['promote r5 s2 at s3', /S3 to promote S2/, 'promote S2'],
  ['remove-peer r5 s2 at s3', /S3 to remove .* S2/, '−S2'],
  ['joint r5 +s1,-s2 at s3', /add S1 as a voter and demote S2/, '+S1 demote S2'],
  ['joint r5 leave at s3', /S3 to leave/, 'leave joint'],
  ['compact r5 8 at s3', /S3 to compact .* entry 8/, 'compact'],
  ['split-at-leader r5 at s3', /S3 to split .* middle/, 'split'],
  ['consistency-check r5 at s3', /S3 to check/, 'check'],
  ['snapshot s2 r5', /S2 to request a snapshot/, 'snapshot'],
])('%s is described with its arguments in the right places', (line, sentence, mark) => {
  const read = readLine(line, names);
  if (!read.ok || read.action.type !== 'command') return expect.fail(JSON.stringify(read));
  const { command } = read.action;
  const given = { ...LONE_PD, command, pd: 'pd1', standing: null, flight: null };
  expect(commandText(given)).toMatch(sentence);
  expect(commandMark(command).text).toBe(mark);
});
