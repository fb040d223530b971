// Tests that each “Why?” explanation of a store, an entry or a Region says only what the records prove.
// @ci
import { expect, test } from 'vitest';
import { recordsOf, type RecordOf } from '../../topics/journal/search.ts';
import { reasonSentence } from './answer/summary.ts';
import { why } from './why.ts';
import { statusPhrase } from '../../topics/status/status-words.ts';
import { leaderGaps } from './replicas/leader-gaps.ts';
import { messageKindOf } from '../../../sim/network.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../../testing/harness/drivers/why-of.ts';
import type { ClusterLab } from '../../../lab/lab.ts';

/** Runs the lines on a cluster in which S1 leads the only Region, with splits and balancing off. */
async function labAfter(lines: string): Promise<ClusterLab> {
  const lab = await labOf(7, {
    settings: {
      'coprocessor.region-max-keys': 1000,
      'coprocessor.region-max-size': 100_000,
      'schedule.leader-schedule-limit': 0,
      'schedule.region-schedule-limit': 0,
    },
  });
  await runAll(lab, `wait 300ms; set-timer s1 1s s2 2s s3 2s; wait 2s; ${lines}`.split('; '));
  return lab;
}

const explain = async (lab: ClusterLab, line: string): Promise<string> =>
  plainSpaces((await whyOf(lab, line)).text);

const whyNewestEntry = (lab: ClusterLab): string =>
  `why entry ${lab.world.replicas['s1']?.[1]?.log.lastIndex}`;

const S3_NEEDS_SNAPSHOT =
  'kill s3; load uniform 20/s for 3s; wait 5s; hold snapshot-chunk; restart s3';

test('a voter that waits for a snapshot is listed as unavailable', async () => {
  const lab = await labAfter(`${S3_NEEDS_SNAPSHOT}; wait 1s; kill s2; put ann 1; wait 600ms`);
  const answer = await explain(lab, whyNewestEntry(lab));
  expect(answer).toContain('S2 is down, S3 is waiting for a snapshot.');
  expect(answer).toContain('S1 needed a majority, and S2 and S3 were slow or silent.');
  expect(answer).toMatch(
    /S3 has waited .* for a snapshot.*\n.*You started to hold back snapshot-chunk/,
  );
});

test('blames a hold only if it affects the awaited messages', async () => {
  const lab = await labAfter(
    'get ann; wait 1s; hold MsgHeartbeat to s2; disk s1 slow 1ms; hold MsgAppend to s3; hold MsgAppendResponse from s2; put ann 1; wait 600ms',
  );
  const answer = await explain(lab, whyNewestEntry(lab));
  expect(answer).toContain('hold back MsgAppendResponse');
  expect(answer).not.toContain('MsgHeartbeat');
});

test('does not blame a fault that begins just as the wait ends', async () => {
  const lab = await labAfter(
    "get ann; wait 1s; kill s3; put ann 1; wait until {peer('s1').commit == 7}; kill s2",
  );
  expect(await explain(lab, 'why entry 7')).not.toContain('You killed');
});

test('a node that was paused and then killed is down because of the kill alone', async () => {
  const answer = await explain(await labAfter('pause s2; wait 1s; kill s2; wait 1s'), 'why s2');
  expect(answer).toMatch(/^You killed S2, and it has been down for 1.0 s/);
  expect(answer).not.toContain('paused');
});

test('reports how long a follower has waited for a snapshot, until it arrives', async () => {
  const lab = await labAfter(`${S3_NEEDS_SNAPSHOT}; wait 8s`);
  expect(await explain(lab, 'why s3')).toMatch(
    /^You started to hold back snapshot-chunk, and S3 has waited 7\.\d s for a snapshot\./,
  );
  await runAll(lab, ['release all', 'wait 3s']);
  const after = await explain(lab, 'why s3');
  expect(after).toMatch(/^You killed S3, and the leader dropped entries/);
  expect(after).not.toMatch(/waited|hold back|rejected/);
});

test('cites the commit-current-term rule for an entry of an earlier term', async () => {
  const onAll = "wait until {peer('s2').persisted == 7 && peer('s3').persisted == 7}";
  const lab = await labAfter(`put ann 1; ${onAll}`);
  expect(await explain(lab, 'why entry 7')).toMatch(/^Nothing has gone wrong so far: S1 appended/);
  await runAll(lab, ['kill s1', 'wait 300ms']);
  expect(await explain(lab, 'why s2')).toContain('S2 last heard from S1 about');
  await runAll(lab, ['wait 5s']);
  const answer = await explain(lab, 'why entry 7');
  expect(answer).toContain('committed it only along with entry 8');
  expect(answer).toContain('rule raft/commit-current-term');
});

test('does not mention refused entries once the store has caught up', async () => {
  const lab = await labAfter('isolate s1; put ann 1; wait 4s; heal; wait 3s');
  expect(await explain(lab, 'why entry 500')).toMatch(/^There is no entry 500/);
  await runAll(lab, ['kill s1', 'c2: put ann 2', 'wait 4s', 'restart s1', 'wait 3s']);
  expect(await explain(lab, 'why s1')).not.toMatch(/rejected|ignored|refused/);
});

test('mentions the split vote before the first election', async () => {
  const lab = await labOf(3, { settings: { 'raftstore.prevote': false } });
  await runAll(lab, ['wait 300ms', 'set-timer s1 1500ms s2 1500ms s3 1500ms', 'wait 5s']);
  const answer = await explain(lab, 'why r1');
  expect(answer).toMatch(/^You .* won the election after a split vote/);
  expect(answer).toMatch(/\d {2}S\d, S\d and S\d asked for votes in the same term/);
});

test('explains a frozen, merged or abandoned Region, and reports no leaderless gap afterward', async () => {
  const gaps = (lab: ClusterLab): unknown[] =>
    leaderGaps({ world: lab.world, records: lab.journal }, 1001, {
      from: lab.world.at - 1,
      to: lab.world.at,
    });
  const merging = await labAfter(
    "split m; wait 1s; merge r1001 r1; wait until {seen('raftstore/merge-prepared')}",
  );
  expect(await explain(merging, 'why r1001')).toMatch(
    /^You asked PD to merge .* was frozen for a merge/,
  );
  await runAll(merging, ['wait 3s', 'kill s1', 'wait 1s']);
  expect(await explain(merging, 'why r1001')).toMatch(
    /^You asked PD to merge .* was merged into Region 1/,
  );
  const recovered = await labAfter(
    'isolate s3; split m; wait 1s; destroy s1; destroy s2; heal; wait 4s; unsafe remove-failed-stores s1,s2; wait 6s',
  );
  expect(await explain(recovered, 'why r1001')).toMatch(
    /^You .* the unsafe recovery gave up Region 1001/,
  );
  expect([...gaps(merging), ...gaps(recovered)]).toEqual([]);
});

test('traces a response back to its request, even across a disk write', async () => {
  const lab = await labAfter("put ann 1; wait until {peer('s1').commit == 7}");
  const sent = lab.journal.ofType('network/sent') as RecordOf<'network/sent'>[];
  const ack = sent.findLast(({ event }) => messageKindOf(event.message) === 'MsgAppendResponse');
  expect(await explain(lab, `why event ${ack?.n}`)).toMatch(
    /^S\d had finished the disk write for MsgAppend from S1\.[^]*You asked c1 to write ann = 1/,
  );
});

test('a link with a hold counts as impaired before any message is held', async () => {
  const lab = await labAfter('hold MsgRequestVote from s2');
  expect(await explain(lab, 'why link s2 s3')).toMatch(/^You started to hold back MsgRequestVote/);
  expect(await explain(lab, 'why link s3 s2')).toMatch(/^Nothing is wrong/);
});

test('a commit counts the copies that the leader knew of, not the copies on disk', async () => {
  const lab = await labAfter('hold MsgAppendResponse from s3; put ann 1; wait 1s');
  expect(lab.world.replicas['s3']?.[1]?.persistedIndex).toBe(7);
  expect(await explain(lab, 'why entry 7')).toContain(
    'the leader knew that 2 of 3 voters had entry 7',
  );
});

test('a held response is described as not yet received', async () => {
  const lab = await labAfter('kill s3; hold MsgAppendResponse from s2; put ann 1; wait 500ms');
  expect(await explain(lab, 'why entry 7')).toContain('S1 has no answer from S2 yet');
});

test('a count of lost messages says which ones it counts', async () => {
  const lab = await labAfter('get ann; wait 1s; kill s3; loss s1 s2 100%; put ann 1; wait 600ms');
  expect(await explain(lab, 'why entry 7')).toMatch(/lost (a message|\d messages) that this wait/);
});

test('an entry is named with its Region when there are several', async () => {
  const lab = await labAfter('split m; wait 2s; put zed 1; wait 1s');
  const { brief, text } = await whyOf(lab, whyNewestEntry(lab));
  expect(brief.question).toMatch(/entry \d+ of Region 1 /);
  expect(text).toMatch(/appended entry \d+ of Region 1 for c1/);
  expect(await explain(lab, 'why op 1')).toMatch(/committed entry \d+ of Region 1 at/);
});

test('a leader with nothing to commit is not said to wait', async () => {
  const lab = await labAfter('kill s2; kill s3; wait 100ms');
  expect(await explain(lab, 'why s1')).toMatch(
    /^You killed S2 and S3, and S1 has nothing to commit/,
  );
  await runAll(lab, ['put ann 1', 'wait 200ms']);
  expect(await explain(lab, 'why s1')).toMatch(
    /^You killed S2 and S3, and S1 is waiting for a maj/,
  );
});

test('explains that a store that joined after the election follows because it got a replica', async () => {
  const lab = await labAfter('join s4; wait 2s; operator add transfer-peer r1 s2 s4; wait 5s');
  expect(await explain(lab, 'why s4')).toMatch(
    /^You asked PD to move .* S4 got a replica of Region 1/,
  );
  expect(await explain(lab, 'why s3')).toMatch(/^You set the election timers/);
});

test('the Region’s status mentions full disks', async () => {
  const { world } = await labAfter('disk s2 full; disk s3 full; wait 1s');
  expect(statusPhrase(world, 1, world.at)).toBe('2 of 3 disks are full');
});

const CUT_OFF_WRITE = 'get ann; wait 1s; partition s1,c1|s2,s3; put ann 2; wait 5s';

test.each([
  ['while it is cut off', CUT_OFF_WRITE, 'no majority had answered it'],
  ['after it has caught up', `${CUT_OFF_WRITE}; heal; wait 2s`, 'no majority had answered it'],
  ['after a pause', 'pause s1; wait 4s; resume s1; wait 1s', 'told it of term 7'],
])('says that a former leader stepped down, and why, %s', async (_name, lines, reason) => {
  const { brief, text } = await whyOf(await labAfter(lines), 'why s1');
  const sentence = new RegExp(`S1 stepped down, because .*${reason}`);
  expect(brief.steps.map((step) => step.sentence)).toContainEqual(expect.stringMatching(sentence));
  expect(text).toMatch(sentence);
});

test('a step-down is left out once the store has restarted or followed another leader', async () => {
  for (const later of [
    'kill s1; restart s1',
    'transfer-leader r1 s2; wait 1s; transfer-leader r1 s3',
  ]) {
    const lab = await labAfter(`transfer-leader r1 s3; wait 1s; ${later}; wait 2s`);
    expect(await explain(lab, 'why s1')).not.toContain('S1 stepped down');
  }
});

test('discarded entries are explained by their write, and by the rule that deletes a conflict', async () => {
  const lab = await labAfter(`${CUT_OFF_WRITE}; heal; wait 2s`);
  const { record } = lab.world.history.find(({ type }) => type === 'discarded')!;
  const { brief, main } = await whyOf(lab, `why event ${record}`);
  expect(main?.decision.rule).toBe('raft/append-truncate');
  expect(plainSpaces(brief.remarks.join(' '))).toMatch(/entry 7 held c1’s request to .*ann = 2/i);
  expect(brief.steps.map(({ sentence }) => sentence).join('\n')).toMatch(
    /^You .*\nS1 appended entry 7 for c1[^]*S1 stepped down[^]*S1 deleted entry 7/,
  );
});

test('a lost majority with several causes has a plain summary, and a step for each cause', async () => {
  const lab = await labAfter('kill s3; wait 1s; kill s1; wait 3s');
  const query = { world: lab.world, records: recordsOf(lab.events().records) };
  const { brief } = why(query, { type: 'out', stores: ['s1', 's3'], stopped: 1 });
  expect(reasonSentence(brief.reason)).toBe('Without S1 and S3, too few voters are left.');
  expect(brief.steps.map(({ node }) => node)).toEqual(['s3', 's1']);
});
