// Tests that “Why?” identifies what holds a safe-ts back, and gives the same reason for a stale read blocked as a result.
import { expect, test } from 'vitest';
import { why, whyText } from '../why.ts';
import { labAfter, type ClusterLab } from '../../../../testing/harness/drivers/lab-after.ts';
import { runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../../../testing/harness/drivers/why-of.ts';
import { GroundTruth } from '../../../../testing/harness/oracles/why-oracle-truth.ts';
import { flawsOfClaim } from '../../../../testing/harness/oracles/why-oracle.ts';
import { completions } from '../../../../lab/console/completions.ts';
import { queryOf } from '../../../../lab/explain/why-context.ts';

const ON = 'config set resolved-ts.enable true';
const OFF = 'config set resolved-ts.enable false';
const WRITE = 'begin as T; put ann 2; commit';
const DIES = `kill c1 at before-primary-commit; ${WRITE}; wait 5s`;
const READ = 'c2: read ann --stale 2500ms --store s3';

const clusterAfter = (lines: string, zones = 1): Promise<ClusterLab> =>
  labAfter(
    `${ON}; begin; put ann 1; commit; wait 2s; c2: read ann; wait 3500ms; ${lines}`.split('; '),
    [],
    { 'network.zones': zones },
  );

/** Returns the explanation's summary sentence and remarks, after the oracle has confirmed their claims. */
async function summaryOf(lab: ClusterLab, line: string): Promise<string> {
  const { text, brief, claims } = await whyOf(lab, line);
  const truth = new GroundTruth().follow(lab.journal.since(0));
  expect(claims.flatMap((claim) => flawsOfClaim(claim, truth, lab.conductor.now))).toEqual([]);
  return plainSpaces(text.split('\n', 1 + brief.remarks.length).join(' '));
}

test.each([
  [DIES, /c1.*T had a prewrite lock on ann.*and died afterward/],
  [`hold kv-commit; ${WRITE}; wait 4s`, /^You .*kv-commit.*lock on ann.*c1 took that lock\./],
  ['hold MsgAppend; begin async; put bob 2; commit; wait 4s', /MsgAppend.*bob in S1’s memory/],
  ['kill s1; kill s2; wait 4s', /^You killed S1.*no working leader/],
  ['transfer-leader r1 s2; wait 1400ms', /^You .*S2 had only just become the leader/],
  ['kill pd1; wait 4s', /^You killed PD.*S1 got no timestamp from PD/],
  ['hold tso from s1; wait 4s', /^You .*tso.*S1 got no timestamp from PD/],
  ['latency s1 pd1 2s; wait 9s', /^You .*S1 got no timestamp from PD/],
  ['hold check-leader-response; wait 4s', /^You .*S2 and S3 did not answer/],
  ['config set resolved-ts.advance-ts-interval 100ms; lag s1 200ms; wait 4s', /^You .*no majority/],
  ['skew s1 -900ms; wait 1100ms', /^You .*S1 began its round late/],
  ['cut s1 s3; wait 4s', /^You cut .*CheckLeader from S1 had not reached S3/],
  ['partition s1,s2|s3; wait 4s', /^You cut S3 off.*had not reached S3/],
  ['hold check-leader to s3; wait 4s', /^You .*check-leader.*had not reached S3/],
  ['latency s1 s3 3s; wait 6s', /^You .*had not reached S3/],
  ['loss s1 s3 100%; wait 4s', /^You .*had not reached S3/],
  [`hold MsgAppend to s3; ${WRITE}; wait 4s`, /^You .*MsgAppend.*S3 had not applied entry/],
  [`disk s3 stuck; ${WRITE}; wait 4s`, /^You .*disk.*S3 had not applied entry/],
  ['kill s3; wait 1s; restart s3; wait 200ms', /^You killed S3.*just restarted/],
  [`${OFF}; wait 4s; ${ON}; wait 300ms`, /only just been switched on/],
])('a replica and its rejected read give the same reason after %s', async (lines, reason) => {
  const lab = await clusterAfter(lines);
  expect(await summaryOf(lab, 'why safe-ts s3')).toMatch(reason);
  await runAll(lab, [READ, 'wait 90ms']);
  expect(await summaryOf(lab, 'why')).toMatch(reason);
  await runAll(lab, ['heal', 'wait 5s']);
  expect(await summaryOf(lab, 'why')).toMatch(reason);
});

const SPLIT = 'split m --txn; wait 5s';

test.each([
  ['wait 1s', 's3', /^S3’s safe-ts is 1.\d s behind.*one to two rounds of 1.0 s/],
  ['kill s2; wait 5s', 's1', /^S1’s.*healthy leader/],
  ['begin pessimistic; lock ann; wait 4s', 's3', /healthy follower/],
  [DIES, 's3', /Try: c2: read ann --stale 0s$/],
  [DIES.replace('ann 2', 'ann 2; put "b b" 2'), 's3', /Try: c2: read ann 'b b' --stale 0s$/],
  [`${DIES}; c2: read ann --stale 0s; wait 4s`, 's3', /healthy follower/],
  [`${OFF}; wait 3s`, 's3', /^You set resolved-ts.enable to false.*Switch it on/],
  ['kill s2; latency s1 s3 400ms; wait 5s', 's1', /^You .*wait for a majority to confirm/],
  [
    'config set replication.max-replicas 2; isolate s3; operator add remove-peer r1 s3; wait 4s',
    's3',
    /S3 had been removed from Region 1/,
  ],
  [`disk s3 full; wait 1s; ${WRITE}; wait 4s; disk s3 ok`, 's3', /^You filled.*had not applied/],
  ['kill s3', 's3', /^You killed S3, and it has been down/],
  [
    'hold MsgAppend to s3; hold check-leader to s2; split m --txn; wait 4s',
    's1',
    /S2 did not answer.*S3 had an older epoch/,
  ],
  ['split m --txn; wait 500ms', 's3 r1005', /^You .*applied the split/],
  [
    `${SPLIT}; hold MsgAppend; begin async; put ann 2; commit; wait 4s`,
    's3 r1',
    /ann in S1’s memory.*every Region/,
  ],
  [
    `${SPLIT}; ${DIES}; merge r1005 r1; wait until {count('raftstore/region-merged') == 3}`,
    's3 r1',
    /just merged/,
  ],
  [
    `${SPLIT}; transfer-leader r1 s2; wait 2s; disk s2 stuck; merge r1005 r1; wait 3s`,
    's1 r1005',
    /being merged/,
  ],
  [
    "snapshot s3 r1; wait until {seen('raftstore/snapshot-installing')}; disk s3 stuck; wait 1s",
    's3',
    /disk.*installing a snapshot/,
  ],
  [
    "kill s1; kill s2; wait 25s; unsafe remove-failed-stores s1,s2; wait until {seen('raftstore/leader-forced')}; hold store-heartbeat; wait 2s",
    's3',
    /unsafe recovery/,
  ],
])('after %s, why safe-ts %s', async (lines, replica, reason) => {
  expect(await summaryOf(await clusterAfter(lines), `why safe-ts ${replica}`)).toMatch(reason);
});

test.each([
  [READ, /^Nothing went wrong: S3 answered alone/],
  ['c2: read ann --max-stale 3s --store s3', /^Nothing went wrong: S3 answered alone/],
  ['c2: read ann --stale 0s --store s3', /^S3 refused the stale read, because even a healthy/],
  [`${DIES}; c2: read bob --stale 2s --store s1`, /S1 needed its lease.*lock on ann/],
  [`${OFF}; ${READ}`, /^You set resolved-ts.enable to false/],
  [`kill s3; ${READ}`, /^You killed S3/],
  ['kill s3; c2: read ann --max-stale 3s --store s3', /^You killed S3/],
])('`why` gives the reason after %s', async (lines, reason) => {
  expect(
    await summaryOf(
      await clusterAfter(`config set client.lease-reads true; ${lines}; wait 1s`),
      'why',
    ),
  ).toMatch(reason);
});

test('a trace names the stages of a stale read that falls back', async () => {
  const lab = await clusterAfter('c2: read ann --max-stale 0s --store s3; wait 1s');
  const { brief, text } = await whyOf(lab, 'why');
  expect(brief.trace?.spans.map(({ label }) => label)).toEqual([
    'Ask for the safe-ts (GetStoreSafeTS)',
    'Stale read of ann: refused, newer than the safe-ts',
    'Check the timestamp with PD',
    'Read ann',
  ]);
  expect(text).toContain('S3 rejected the request: the read is newer than its safe-ts.');
});

test('distance between zones is not a fault, even if it changes, but a slow link within a zone is', async () => {
  const far = 'latency zone=central zone=east';
  const lab = await clusterAfter(`${far} 200ms; ${READ}; ${far} 100ms; wait 1s; ${far} 5ms`, 3);
  expect(await summaryOf(lab, 'why')).toMatch(
    /^Nothing went wrong.*300 ms, between zones central and east/,
  );
  await runAll(lab, ['latency c2 s2 60ms', 'c2: read ann --stale 3s', 'wait 1s']);
  expect(await summaryOf(lab, 'why')).toMatch(/^You .*for the network\.$/);
});

test('records from idle rounds have explanations, and none is treated as an operation', async () => {
  const { world, journal, conductor } = await clusterAfter('wait 1s');
  const asked = queryOf(world, journal, conductor.now);
  const text = journal
    .since(0)
    .filter(
      ({ at, event }) =>
        at > conductor.now - 1e6 && /-ts|check-leader|tso|get-all/.test(JSON.stringify(event)),
    )
    .map(({ n }) => whyText(why(asked, { type: 'event', n })))
    .join('\n');
  expect(text).toContain('c2 asks PD on a timer');
  expect(text).toContain('In each round, S1 gets a timestamp');
  expect(text).not.toMatch(/cannot tell|You asked/);
});

test.each([
  'kill s1',
  'kill pd1',
  'isolate s1',
  'pause s1',
  'hold check-leader',
  'transfer-leader r1 s2',
])('every moment after %s has an explanation', async (line) => {
  const lab = await clusterAfter(line);
  for (let i = 0; i < 100; i++) {
    await lab.pass(50_000);
    for (const store of ['s1', 's2', 's3'])
      expect((await whyOf(lab, `why safe-ts ${store}`)).text).toMatch(/^You |^.*even a healthy/);
  }
});

test('the console autocompletes the question, and `why safe-ts` alone still refers to a key', async () => {
  const lab = await clusterAfter('put safe-ts 1; wait 1s');
  expect(JSON.stringify(completions('why sa', 6, lab.world))).toContain('safe-ts');
  expect(JSON.stringify(completions('why safe-ts ', 12, lab.world))).toContain('s3');
  expect((await whyOf(lab, 'why safe-ts')).claims.map(({ type }) => type)).toContain('wrote');
});
