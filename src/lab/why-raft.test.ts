// Each answer about a store, an entry or a Region says only what the records prove.
import { expect, test } from 'vitest';
import { labOf, runAll } from '../testing/harness/lab-of.ts';
import { plainSpaces, whyOf } from '../testing/harness/why-of.ts';
import type { Lab } from './lab.ts';

/** S1 leads the only Region, and PD leaves it alone. */
async function after(lines: string): Promise<Lab> {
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

const told = async (lab: Lab, line: string): Promise<string> =>
  plainSpaces((await whyOf(lab, line)).text);

const newestEntry = (lab: Lab): string =>
  `why entry ${lab.world.replicas['s1']?.[1]?.log.lastIndex}`;

const S3_NEEDS_SNAPSHOT =
  'kill s3; load uniform 20/s for 3s; wait 5s; hold snapshot-chunk; restart s3';

test('a voter that waits for a snapshot is out of reach', async () => {
  const lab = await after(`${S3_NEEDS_SNAPSHOT}; wait 1s; kill s2; put ann 1; wait 600ms`);
  const answer = await told(lab, newestEntry(lab));
  expect(answer).toContain('S1 needed a majority, and had to wait for S2 and S3.');
  expect(answer).toMatch(/S3 first needed a snapshot.*\n.*You started to hold back snapshot-chunk/);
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
