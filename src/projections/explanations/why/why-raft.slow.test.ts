// Tests that each “Why?” explanation of a store, an entry or a Region says only what the records prove.
// @ci
import { expect, test } from 'vitest';
import type { RecordOf } from '../../topics/journal/search.ts';
import { statusPhrase } from '../../topics/status/status-words.ts';
import { leaderGaps } from './replicas/leader-gaps.ts';
import { messageKindOf } from '../../../sim/network.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../../testing/harness/drivers/why-of.ts';
import type { ClusterLab } from '../../../lab/lab.ts';

/** Runs the lines on a cluster in which S1 leads the only Region, with splits and balancing off. */
async function after(lines: string): Promise<ClusterLab> {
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

const told = async (lab: ClusterLab, line: string): Promise<string> =>
  plainSpaces((await whyOf(lab, line)).text);

const newestEntry = (lab: ClusterLab): string =>
  `why entry ${lab.world.replicas['s1']?.[1]?.log.lastIndex}`;

const S3_NEEDS_SNAPSHOT =
  'kill s3; load uniform 20/s for 3s; wait 5s; hold snapshot-chunk; restart s3';

test('a voter that waits for a snapshot is out of reach', async () => {
  const lab = await after(`${S3_NEEDS_SNAPSHOT}; wait 1s; kill s2; put ann 1; wait 600ms`);
  const answer = await told(lab, newestEntry(lab));
  expect(answer).toContain('S2 is down, S3 is waiting for a snapshot.');
  expect(answer).toContain('S1 needed a majority, and S2 and S3 were slow or silent.');
  expect(answer).toMatch(
    /S3 has waited .* for a snapshot.*\n.*You started to hold back snapshot-chunk/,
  );
});

test('a hold counts only for the messages that were awaited', async () => {
  const lab = await after(
    'get ann; wait 1s; hold MsgHeartbeat to s2; disk s1 slow 1ms; hold MsgAppend to s3; hold MsgAppendResponse from s2; put ann 1; wait 600ms',
  );
  const answer = await told(lab, newestEntry(lab));
  expect(answer).toContain('hold back MsgAppendResponse');
  expect(answer).not.toContain('MsgHeartbeat');
});

test('a fault that begins as a wait ends is no reason for it', async () => {
  const lab = await after(
    "get ann; wait 1s; kill s3; put ann 1; wait until {peer('s1').commit == 7}; kill s2",
  );
  expect(await told(lab, 'why entry 7')).not.toContain('You killed');
});

test('a node that was paused and then killed is down because of the kill alone', async () => {
  const answer = await told(await after('pause s2; wait 1s; kill s2; wait 1s'), 'why s2');
  expect(answer).toMatch(/^You killed S2, and it has been down for 1.0 s/);
  expect(answer).not.toContain('paused');
});

test('a follower says how long it has waited for a snapshot, and then forgets it', async () => {
  const lab = await after(`${S3_NEEDS_SNAPSHOT}; wait 8s`);
  expect(await told(lab, 'why s3')).toMatch(
    /^You started to hold back snapshot-chunk, and S3 has waited 7\.\d s for a snapshot\./,
  );
  await runAll(lab, ['release all', 'wait 3s']);
  expect(await told(lab, 'why s3')).not.toMatch(/snapshot|rejected/);
});

test('an entry of an earlier term is committed by the rule about terms', async () => {
  const onAll = "wait until {peer('s2').persisted == 7 && peer('s3').persisted == 7}";
  const lab = await after(`put ann 1; ${onAll}`);
  expect(await told(lab, 'why entry 7')).toMatch(/^Nothing has gone wrong so far: S1 appended/);
  await runAll(lab, ['kill s1', 'wait 300ms']);
  expect(await told(lab, 'why s2')).toContain('S2 last heard from S1 about');
  await runAll(lab, ['wait 5s']);
  const answer = await told(lab, 'why entry 7');
  expect(answer).toContain('committed it only along with entry 8');
  expect(answer).toContain('rule raft/commit-current-term');
});

test('a store that refused entries no longer says so once it has caught up', async () => {
  const lab = await after('isolate s1; put ann 1; wait 4s; heal; wait 3s');
  expect(await told(lab, 'why entry 500')).toMatch(/^There is no entry 500/);
  await runAll(lab, ['kill s1', 'c2: put ann 2', 'wait 4s', 'restart s1', 'wait 3s']);
  expect(await told(lab, 'why s1')).not.toMatch(/rejected|ignored|refused/);
});

test('the first election names the tie before it', async () => {
  const lab = await labOf(3, { settings: { 'raftstore.prevote': false } });
  await runAll(lab, ['wait 300ms', 'set-timer s1 1500ms s2 1500ms s3 1500ms', 'wait 5s']);
  const answer = await told(lab, 'why r1');
  expect(answer).toMatch(/^You .* won the election after a split vote/);
  expect(answer).toMatch(/\d {2}S\d, S\d and S\d asked for votes in the same term/);
});

test('a Region that is frozen, merged away or given up says so, and has no gap afterward', async () => {
  const gaps = (lab: ClusterLab): unknown[] =>
    leaderGaps({ world: lab.world, records: lab.journal }, 1001, {
      from: lab.world.at - 1,
      to: lab.world.at,
    });
  const merging = await after(
    "split m; wait 1s; merge r1001 r1; wait until {seen('raftstore/merge-prepared')}",
  );
  expect(await told(merging, 'why r1001')).toMatch(
    /^You asked PD to merge .* was frozen for a merge/,
  );
  await runAll(merging, ['wait 3s', 'kill s1', 'wait 1s']);
  expect(await told(merging, 'why r1001')).toMatch(
    /^You asked PD to merge .* was merged into Region 1/,
  );
  const recovered = await after(
    'isolate s3; split m; wait 1s; destroy s1; destroy s2; heal; wait 4s; unsafe remove-failed-stores s1,s2; wait 6s',
  );
  expect(await told(recovered, 'why r1001')).toMatch(
    /^You .* the unsafe recovery gave up Region 1001/,
  );
  expect([...gaps(merging), ...gaps(recovered)]).toEqual([]);
});

test('an answer follows the request that caused it, also across a disk write', async () => {
  const lab = await after("put ann 1; wait until {peer('s1').commit == 7}");
  const sent = lab.journal.ofType('network/sent') as RecordOf<'network/sent'>[];
  const ack = sent.findLast(({ event }) => messageKindOf(event.message) === 'MsgAppendResponse');
  expect(await told(lab, `why event ${ack?.n}`)).toMatch(
    /^S\d had finished the disk write for MsgAppend from S1\.[^]*You asked c1 to write ann = 1/,
  );
});

test('a link that holds messages back is impaired before it has met one', async () => {
  const lab = await after('hold MsgRequestVote from s2');
  expect(await told(lab, 'why link s2 s3')).toMatch(/^You started to hold back MsgRequestVote/);
  expect(await told(lab, 'why link s3 s2')).toMatch(/^Nothing is wrong/);
});

test('a commit counts the copies that the leader knew of, and not the disks', async () => {
  const lab = await after('hold MsgAppendResponse from s3; put ann 1; wait 1s');
  expect(lab.world.replicas['s3']?.[1]?.persistedIndex).toBe(7);
  expect(await told(lab, 'why entry 7')).toContain(
    'the leader knew that 2 of 3 voters had entry 7',
  );
});

test('a store whose answer is held is not said to have given none', async () => {
  const lab = await after('kill s3; hold MsgAppendResponse from s2; put ann 1; wait 500ms');
  expect(await told(lab, 'why entry 7')).toContain('S1 has no answer from S2 yet');
});

test('a count of lost messages says which ones it counts', async () => {
  const lab = await after('get ann; wait 1s; kill s3; loss s1 s2 100%; put ann 1; wait 600ms');
  expect(await told(lab, 'why entry 7')).toMatch(/lost (a message|\d messages) that this wait/);
});

test('an entry is named with its Region when there are several', async () => {
  const lab = await after('split m; wait 2s; put zed 1; wait 1s');
  const { brief, text } = await whyOf(lab, newestEntry(lab));
  expect(brief.question).toMatch(/entry \d+ of Region 1 /);
  expect(text).toMatch(/appended entry \d+ of Region 1 for c1/);
  expect(await told(lab, 'why op 1')).toMatch(/committed entry \d+ of Region 1 at/);
});

test('a leader with nothing to commit is not said to wait', async () => {
  const lab = await after('kill s2; kill s3; wait 100ms');
  expect(await told(lab, 'why s1')).toMatch(/^You killed S2 and S3, and S1 has nothing to commit/);
  await runAll(lab, ['put ann 1', 'wait 200ms']);
  expect(await told(lab, 'why s1')).toMatch(/^You killed S2 and S3, and S1 is waiting for a maj/);
});

test('a store that joined after the election follows because it got a replica', async () => {
  const lab = await after('join s4; wait 2s; operator add transfer-peer r1 s2 s4; wait 5s');
  expect(await told(lab, 'why s4')).toMatch(
    /^You asked PD to move .* S4 got a replica of Region 1/,
  );
  expect(await told(lab, 'why s3')).toMatch(/^You set the election timers/);
});

test('full disks are called that', async () => {
  const { world } = await after('disk s2 full; disk s3 full; wait 1s');
  expect(statusPhrase(world, 1, world.at)).toBe('2 of 3 disks are full');
});
