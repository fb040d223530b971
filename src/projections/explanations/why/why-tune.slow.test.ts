// Tests that Why names a change in Tune where it is the cause, and only there. The oracle checks every answer.

import { expect, test } from 'vitest';
import { queryOf } from '../../../lab/explain/why-context.ts';
import type { JournalRecord, LoomEvent } from '../../../sim/record.ts';
import { runAll, txnLabOf } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces } from '../../../testing/harness/drivers/why-of.ts';
import { GroundTruth } from '../../../testing/harness/oracles/why-oracle-truth.ts';
import { flawsOf } from '../../../testing/harness/oracles/why-oracle.ts';
import { PAGE_SETTINGS } from '../../../tikv/config.ts';
import { reasonSentence } from './answer/summary.ts';
import { why } from './why.ts';

const SETUP = 'wait 300ms; set-timer s1 1s s2 2s s3 2s; wait 3s; put ann 1; wait 1s';

/** Runs the lines, and explains the newest event of this type. Returns the summary, and all the steps behind it. */
async function explainLast(type: LoomEvent['type'], lines: string) {
  const records: JournalRecord[] = [];
  const lab = await txnLabOf(1, { settings: PAGE_SETTINGS }, (more) => void records.push(...more));
  await runAll(lab, `${SETUP}; ${lines}`.split('; '));
  const { now } = lab.conductor;
  const subject = {
    type: 'event',
    n: records.findLast((each) => each.event.type === type)!.n,
  } as const;
  const answer = why(queryOf(lab.world, lab.journal, now), subject);
  const truth = new GroundTruth();
  truth.follow(records);
  expect(flawsOf(subject, answer, truth, now)).toEqual([]);
  const summary = plainSpaces(reasonSentence(answer.brief.reason));
  return { summary, steps: plainSpaces(answer.chain.map(({ sentence }) => sentence).join('\n')) };
}

const EIGHT_KEYS = Array.from({ length: 7 }, (_, i) => `put k${i} 1; wait 400ms`).join('; ');

test.each<[LoomEvent['type'], string, string]>([
  ['raftstore/region-changed', 'tune replicas 5; wait 3s', 'the number of replicas to 5'],
  ['raftstore/peer-destroyed', 'tune replicas 1; wait 3s', 'the number of replicas to 1'],
  ['raft/became-follower', 'tune timeout 40ms; wait 45ms', 'the election timeout to 40 ms'],
  ['raft/became-leader', 'tune timeout 40ms; wait 3s', 'the election timeout to 40 ms'],
  [
    'raft/became-pre-candidate',
    'tune timeout 300ms; wait 1s; tune delay 500ms; wait 2s',
    'the network delay to 500 ms',
  ],
  ['client/op-ended', 'tune delay 200ms; put ann 2; wait 3s', 'the network delay to 200 ms'],
  [
    'raftstore/region-split',
    `${EIGHT_KEYS}; tune region-size 6; wait 2s`,
    'the Region size to 6 rows',
  ],
  [
    'raftstore/region-merged',
    `config set schedule.split-merge-interval 0; ${EIGHT_KEYS}; tune region-size 6; wait 2s; tune region-size 48; wait 5s`,
    'the Region size to 48 rows',
  ],
])('%s is blamed on the change in: %s', async (type, lines, change) => {
  expect((await explainLast(type, lines)).summary).toContain(`You set ${change}`);
});

test.each<[LoomEvent['type'], string]>([
  ['raft/became-leader', 'tune timeout 300ms; wait 1s; kill s1; wait 2s'],
  ['raft/became-leader', 'tune delay 200ms; wait 1s; kill s1; wait 5s'],
  ['raft/became-leader', 'tune timeout 40ms; wait 1s; tune timeout 1s; wait 3s; try kill; wait 5s'],
  ['raft/became-follower', 'tune timeout 300ms; wait 1s; isolate s1; wait 2s'],
  ['raftstore/region-split', 'tune region-size 12; try split joe; wait 2s'],
  ['client/op-ended', 'tune delay 200ms; tune delay 30ms; put ann 2; wait 1s'],
  [
    'raftstore/region-merged',
    'try split joe; wait 2s; tune region-size 48; config set schedule.split-merge-interval 0; wait 5s',
  ],
])('%s is not blamed on Tune in: %s', async (type, lines) => {
  const { summary, steps } = await explainLast(type, lines);
  expect(`${summary}\n${steps}`).not.toContain('You set the');
});
