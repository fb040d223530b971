// Tests the one-sentence summary that opens a “Why?” explanation.
import { expect, test } from 'vitest';
import { reasonSentence } from './summary.ts';
import { stepInPerspective } from './command-clauses.ts';
import { partsOf } from '../../../topics/trace/parts.ts';
import type { Perspective } from '../../../topics/wording/perspective.ts';
import type { ClusterConfig } from '../../../../sim/cluster-config.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { plainSpaces, whyOf } from '../../../../testing/harness/drivers/why-of.ts';
import type { ClusterLab } from '../../../../lab/lab.ts';

const DONE = 'wait until {ops().every(o => o.ended)} within 60s';

/** Runs the lines on a cluster in which S1 leads and operation 1 has written ann. */
async function labAfter(
  lines: readonly string[],
  cluster: Partial<ClusterConfig> = {},
): Promise<ClusterLab> {
  const lab = await labOf(7, cluster);
  await runAll(lab, ['wait 300ms', 'set-timer s1 1s s2 2s s3 2s', 'wait 2s', 'put ann 1', DONE]);
  await runAll(lab, lines);
  return lab;
}

/** The first line of the console's answer. */
const summaryOf = async (lab: ClusterLab, line: string): Promise<string> =>
  plainSpaces((await whyOf(lab, line)).text.split('\n')[0] ?? '');

test('a write after a kill names the kill, its wait and five steps', async () => {
  const lab = await labAfter(['kill s1', 'wait 500ms', 'put a 1', 'wait 200ms']);
  expect(await summaryOf(lab, 'why c1')).toBe(
    'You killed S1, the leader, and the Region has had no leader for 700 ms.',
  );
  await runAll(lab, [DONE]);
  const { brief } = await whyOf(lab, 'why op 2');
  const { question, trace, steps, symptom } = brief;
  const total = trace === null ? 0 : trace.to - trace.from;
  expect(plainSpaces(question)).toBe(`Why did this write take ${(total / 1e6).toFixed(2)} s?`);
  expect(trace && partsOf(trace)[0]?.label).toBe('waiting for a leader');
  expect(plainSpaces(steps.map(({ sentence }) => sentence).join('\n'))).toMatch(
    /^You killed S1\.\nS\d turned c1 away, and c1 kept retrying\.\n(S\d) started an election, because it had heard from no leader for 1\.\d s\.\n\1 became the leader in term 7, with the vote of S\d\.\nc1’s \w+ attempt worked\.$/,
  );
  expect(steps[symptom ?? -1]?.exchange).toMatchObject({ words: '“I am not the leader.”' });
  expect(await summaryOf(lab, 'why r1')).toMatch(
    /^You killed S1, the leader, and S\d won the election in term 7/,
  );
  expect(await summaryOf(lab, 'why op 1')).toMatch(/^Nothing went wrong: S1 had to get it onto a/);
});

test('kills that destroy the majority are named together, along with what remains', async () => {
  const lab = await labOf(7, { stores: 4, settings: { 'replication.max-replicas': 4 } });
  await runAll(lab, ['wait 300ms', 'set-timer s1 1s s2 2s s3 2s s4 2s', 'wait 2s']);
  await runAll(lab, ['kill s3', 'kill s4', 'put ann 1', DONE]);
  expect(await summaryOf(lab, 'why op 1')).toBe(
    'You killed S3 and S4, and the Region lost its majority: only 2 of 4 replicas were left.',
  );
});

test('an expression can refer to a PD member', async () => {
  const group = await labAfter([], { settings: { 'pd.members': 3 } });
  expect(await group.run('why {pdLeader()}')).toMatchObject({ ok: true });
  expect(await (await labAfter([])).run('why {pdLeader()}')).toMatchObject({
    reason: expect.stringContaining('PD has only one member'),
  });
});

test('the costliest cause is named, and the others are counted', async () => {
  const lab = await labAfter(['kill s2', 'put a 1', DONE, 'disk s3 slow 600ms', 'put a 2', DONE]);
  expect(await summaryOf(lab, 'why op 2')).toMatch(/^Nothing went wrong/);
  expect(await summaryOf(lab, 'why op 3')).toMatch(
    /^You slowed down the disk of S3 by 600 ms, and c1 waited 0\.6\d s for a disk write \(and one more cause\)\.$/,
  );
});

test('a lost write names the disabled rule and who disabled it, unless that is a secret', async () => {
  const lab = await labAfter(['mutate M01 on', 'isolate s3', 'put a 1', DONE, 'kill s1', 'heal']);
  await runAll(lab, ['campaign s3', 'wait 2s', 'get a', DONE]);
  expect(await summaryOf(lab, 'why op 3')).toBe(
    'You switched off the rule M01, and c1 did not see the confirmed write a = 1.',
  );
  expect(await summaryOf(lab, 'why vote s2')).toBe(
    'You switched off the rule M01, and S2 voted for S3.',
  );
  expect(await summaryOf(lab, 'why op 1')).toMatch(/^Nothing went wrong/);
  const { reason, steps, question } = (await whyOf(lab, 'why op 2')).brief;
  expect(question).toBe('Why was this write lost?');
  const told = (perspective: Perspective): string =>
    [
      reasonSentence(reason, () => perspective),
      ...steps.map((step) => stepInPerspective(step, perspective)),
    ].join();
  expect(told({ actor: 'storm', isRuleSecret: false })).toMatch(/^The storm switched off the rule/);
  expect(told({ actor: 'lesson', isRuleSecret: true })).toMatch(/^One rule is switched off, and/);
  expect(told({ actor: 'lesson', isRuleSecret: true })).not.toMatch(/M01|any log|You/);
});

test('a custom rule that rejects every vote is blamed ahead of the kill', async () => {
  const lab = await labAfter(['rule vote {false}', 'kill s1', 'put a 1', 'wait 3s']);
  for (const line of ['why op 2', 'why r1'])
    expect(await summaryOf(lab, line)).toMatch(
      /^You rewrote the rule “vote”, which said no where TiKV/,
    );
});

test('a setting is blamed for a slow write, a long election and a split', async () => {
  const far = await labOf(7, {
    settings: { 'network.latency': 200, 'raftstore.raft-election-timeout-ticks': 25 },
  });
  await runAll(far, ['put a 1', DONE, 'put a 2', DONE, 'kill leader', 'put a 3', DONE]);
  expect(await summaryOf(far, 'why op 2')).toMatch(/^The setting network\.latency is 200 ms, and/);
  expect(await summaryOf(far, 'why op 3')).toMatch(
    /because the election timeout is set to 2\.5 s\.$/,
  );
  const grown = await labAfter(['load append 40/s for 1s', 'wait 2s']);
  const split = grown.journal.ofType('raftstore/region-split')[0];
  expect(await summaryOf(grown, `why event ${split?.n}`)).toBe(
    'The setting coprocessor.region-max-keys is 24, and Region 1 had reached that size.',
  );
});

test('when chance is the cause, “What if” has no command to remove', async () => {
  const lab = await labOf(7);
  await runAll(lab, ['wait until {leader()}']);
  const { reason } = (await whyOf(lab, 'why leader')).brief;
  expect(reason.root.kind).toBe('chance');
  expect(reasonSentence(reason)).toMatch(/^By chance, /);
});

test('a lock wait names the request that took the lock, not the holder’s later request', async () => {
  const lab = await labAfter(['begin pessimistic', 'c2: begin pessimistic', DONE, 'lock x', DONE]);
  await runAll(lab, ['c2: lock x', 'wait 400ms', 'lock y', 'wait 400ms', 'rollback', DONE]);
  expect(await summaryOf(lab, 'why c2')).toMatch(
    /^B locked x\. .* c2 waited [\d.]+ s for the lock on x, because of c1’s request to lock x\.$/,
  );
});

test('the explanation of a conflicting transfer begins with its own client', async () => {
  const lab = await labAfter(['begin', 'put x 100', 'put y 100', 'commit', DONE, 'wait 1s']);
  await runAll(lab, ['move 30 x y', 'wait 60ms', 'c2: move 20 x y', DONE]);
  expect(await summaryOf(lab, 'why c2')).toMatch(
    /^c2 lost .* start over \(WriteConflict\), because of c1’s request to move 30 from x to y\.$/,
  );
});

test('a lossy link is reported even between dropped messages', async () => {
  const lab = await labAfter(['loss s1 s2 10%']);
  expect(await summaryOf(lab, 'why link s1 s2')).toMatch(
    /^You made the link between S1 and S2 lose 10%/,
  );
});

test('of two slow disks, the one that completed the majority is named', async () => {
  const lab = await labAfter(['disk s2 slow 400ms', 'disk s3 slow 800ms', 'put a 1', DONE]);
  expect(await summaryOf(lab, 'why op 2')).toMatch(/^You slowed down the disk of S2 by 400 ms/);
});

test('a disk that is slower by a millisecond does not hold up a Region', async () => {
  const lab = await labAfter(['kill s2', 'disk s3 slow 1ms', 'wait 100ms']);
  expect((await whyOf(lab, 'why r1')).brief.question).toBe('Why is S1 the leader of Region 1?');
});

test('a read queued behind its client’s transfer is reported as waiting its turn', async () => {
  const lab = await labAfter(['begin', 'put x 5', 'put y 5', 'commit', DONE]);
  await runAll(lab, ['move 1 x y &', 'get ann &', DONE]);
  expect(await summaryOf(lab, 'why op 7')).toMatch(
    /^You asked c1 to move 1 .* its earlier request/,
  );
});

/** Each client locks its own key and then requests the next client's, so that the last request closes the cycle. */
const inDeadlock = (keys: readonly string[]): Promise<ClusterLab> =>
  labAfter([
    ...keys.slice(2).map((_, i) => `join c${i + 3}`),
    ...keys.flatMap((key, i) => [
      `c${i + 1}: begin pessimistic as ${'ABC'[i]}`,
      `c${i + 1}: lock ${key}`,
      DONE,
    ]),
    ...keys.flatMap((_, i) => [`c${i + 1}: lock ${keys[(i + 1) % keys.length]}`, 'wait 250ms']),
    'wait 300ms',
  ]);

test('a deadlock is identified, along with who holds which lock', async () => {
  const lab = await inDeadlock(['ann', 'bob']);
  expect(await summaryOf(lab, 'why c2')).toBe(
    'It is a deadlock, so B has to give way. A waits for B’s lock on bob, so B may not wait for A’s on ann. B should roll back, which frees its locks.',
  );
  const { brief, text } = await whyOf(lab, 'why c2');
  expect(brief.steps.map(({ sentence }) => sentence)).toContain(
    'Transaction A held ann, and was waiting for bob.',
  );
  expect(brief.steps.at(-2)?.sentence).toBe(
    'Transaction B’s wait for ann closed the cycle, so B had to give way.',
  );
  expect(brief.isTimeIrrelevant).toBe(true);
  expect(text).toContain('waiting for ann would be a deadlock');
  expect(text).toMatch(/ann was locked by transaction A\.\n.*You asked c1 to lock ann\./);
  // Neither the store's check of the lock nor the later cleanup counts as a read by the client.
  expect(text).not.toContain('answered it');
  expect(await summaryOf(await inDeadlock(['ann', 'bob', 'eve']), 'why c3')).toMatch(
    /on bob and B waits for C’s lock on eve, so C may not wait for A’s on ann/,
  );
});

test('requests sent after an operation ends are not used to explain it', async () => {
  const lab = await labAfter([
    'split bob --txn',
    'wait 2s',
    'begin',
    'put ann 1',
    'put bob 2',
    DONE,
  ]);
  await runAll(lab, ['commit', DONE]);
  const cited = async () =>
    (await whyOf(lab, 'why c1')).text.match(/answered it at \S+|[Ee]ntry \d+/g);
  const atOnce = await cited();
  await runAll(lab, ['wait 2s']);
  expect(atOnce).not.toBeNull();
  expect(await cited()).toEqual(atOnce);
});

test('a leader transfer after a split is put down to PD’s reason, not to the Region’s size', async () => {
  const lab = await labAfter(['load append 40/s for 1s', 'wait 8s']);
  const ended = lab.journal.ofType('pd/operator-ended')[0];
  const summary = await summaryOf(lab, `why event ${ended?.n}`);
  expect(summary).not.toMatch(/size|region-max-keys/);
  expect(summary).toMatch(/S1 (has|had) \d leaders/);
});
