// Tests the chain of causes in a “Why?” explanation, from an event back to the command or fault behind it.
import { expect, test } from 'vitest';
import { setLanguage } from '../../../../language/translate.ts';
import { CHAIN_STEPS_MAX } from './chain.ts';
import { why } from '../why.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { detailsOf as ask } from '../../../../testing/harness/drivers/why-of.ts';
import type { ClusterLab } from '../../../../lab/lab.ts';

const DONE = 'wait until {ops().every(o => o.ended)}';

async function startCluster(stores = 3): Promise<ClusterLab> {
  const lab = await labOf(7, { stores });
  await runAll(lab, ['wait 300ms', 'set-timer s1 1s s2 2s s3 2s', 'wait 3s', 'put ann 1', DONE]);
  return lab;
}

test('an election traces back to the last heartbeat and the kill, and a slow write to that election', async () => {
  const lab = await startCluster();
  await runAll(lab, ['kill s1', 'wait 50ms', 'put ann 2']);
  await lab.pass(400_000);
  expect(await ask(lab, 'why op 2')).toMatch(
    /has waited \S+ ms for a leader\.\n +\S+ {2}You killed S1\./,
  );
  expect(await ask(lab, 'why r1')).toMatch(
    /^Region 1 has no leader\.\n.*\n  rule raft\/election-timeout\n.*\nBecause:\n.*You killed S1/,
  );
  await runAll(lab, [DONE]);
  for (const line of ['why leader', 'why r1', 'why op 2'])
    expect(await ask(lab, line)).toMatch(
      /became the leader[^]*last heartbeat or entry from S1[^]*By chance/,
    );
  expect(await ask(lab, 'why leader')).toContain('You killed S1.');
  expect(await ask(lab, 'why entry 8')).toMatch(/empty entry 8[^]*You killed S1/);
  expect(await ask(lab, 'why entry 9')).toMatch(
    /committed entry 9[^]*acknowledgment arrived[^]*You asked c1 to write ann = 2/,
  );
});

test('a chain keeps its steps in a language that translates them all identically', async () => {
  const lab = await startCluster();
  await runAll(lab, ['kill s1', 'cut s2 s3', 'put ann 2', 'wait 3s', 'heal', DONE]);
  const steps = () =>
    why({ world: lab.world, records: lab.journal }, { type: 'operation', op: 2 }).chain.map(
      ({ depth, n, origin }) => [depth, n, origin],
    );
  const inEnglish = steps();
  setLanguage({ locale: 'en', translate: () => 'so' });
  expect(steps()).toEqual(inEnglish);
});

test('an election mentions the split vote before it', async () => {
  const lab = await labOf(7);
  await runAll(lab, ['wait 3s', 'pause leader', "wait until {count('raft/became-leader') >= 2}"]);
  expect(await ask(lab, 'why r1')).toMatch(/You paused S3[^]*S\d and S\d .* split the vote/);
});

test('a blocked write names the unreachable stores, but not a fault that leaves a majority', async () => {
  const lab = await startCluster();
  await runAll(lab, ['pause s2', 'put ann 2', DONE]);
  expect(await ask(lab, 'why op 2')).not.toContain('You paused');
  await runAll(lab, ['cut s3 s1', 'put ann 3', 'wait 300ms']);
  expect(await ask(lab, 'why op 3')).toMatch(
    /S2 and S3 were slow or silent[^]*You paused S2[^]*You cut the link S3 to S1/,
  );
  expect(await ask(lab, 'why link s3 s1')).toMatch(/is cut[^]*You cut the link S3 to S1/);
  expect(await ask(lab, 'why link')).toBe(await ask(lab, 'why key link'));
});

test('a failed transaction traces back to the one that won, and a lock wait to the owner’s death', async () => {
  const lab = await startCluster();
  for (const line of ['begin', 'c2: begin', 'put x 1', 'c2: put x 2', 'c2: commit', 'commit'])
    await runAll(lab, [line, DONE]);
  expect(await ask(lab, 'why txn A')).toMatch(
    /Transaction B came first: it committed x[^]*You asked c2 to commit/,
  );
  await runAll(lab, [
    'begin',
    DONE,
    'put x 3',
    DONE,
    'kill c1 at before-primary-commit',
    'commit',
    'wait 1s',
  ]);
  await runAll(lab, ['c2: begin', 'wait 300ms', 'c2: get x', 'wait 500ms']);
  for (const line of ['why c2', 'why key x'])
    expect(await ask(lab, line)).toMatch(/locked by[^]*c1 died[^]*You set c1 to die/);
});

test('a retired store that is still running is not described as having a replica', async () => {
  const lab = await startCluster();
  await runAll(lab, [
    'join s4',
    'wait 2s',
    'store delete s3',
    "wait until {store('s3').pd == 'Tombstone'} within 90s",
    'wait 2s',
  ]);
  expect(await ask(lab, 'why pd')).toContain('every running store in the cluster already has one');
});

test('PD explains why it does not move a Region', async () => {
  const lab = await startCluster();
  expect(await ask(lab, 'why pd')).toContain('every running store in the cluster already has one');
  await runAll(lab, ['kill s3']);
  expect(await ask(lab, 'why pd')).toMatch(/until S3 has been silent for[^]*You killed S3/);
  await runAll(lab, [
    "wait until {seen('pd/store-changed', e => e.store.state == 'Disconnected')}",
  ]);
  expect(await ask(lab, 'why pd')).toMatch(/until S3 has been silent for[^]*You killed S3/);
  await runAll(lab, [
    "wait until {seen('pd/store-changed', e => e.store.state == 'Down')} within 120s",
  ]);
  expect(await ask(lab, 'why pd')).toMatch(/Add a store[^]*You killed S3/);
  await runAll(lab, ['join s4', "wait until {seen('pd/operator-started')}"]);
  expect(await ask(lab, 'why pd')).toMatch(/is working on its plan[^]*silent for[^]*You killed S3/);
  await runAll(lab, [
    'wait 10s',
    'join s5',
    'wait 2s',
    'scheduler pause balance-region-scheduler 60',
    'wait 1s',
  ]);
  expect(await ask(lab, 'why pd')).toMatch(
    /balance-region-scheduler is paused[^]*You asked PD to pause/,
  );
});

test('every event in a busy run has a bounded explanation that cites no later action', async () => {
  const lab = await startCluster(4);
  const lines = [
    'load append 20/s for 3s',
    'wait 1s',
    'kill s2',
    'split m',
    'wait 2s',
    'loss s1 s3 20%',
    'c2: begin',
    'wait 1s',
    'c2: put x 1',
    'wait 1ms',
    'c2: commit',
    'restart s2',
    'wait 2s',
    'isolate s1',
    'wait 3s',
    'heal',
    'wait 2s',
  ];
  await runAll(lab, lines);
  const asked = { world: lab.world, records: lab.journal };
  for (let n = 0; n < lab.journal.total; n += 7) {
    const { reasons, chain } = why(asked, { type: 'event', n });
    const { event, at } = lab.journal.numbered(n)!;
    expect(reasons.length + chain.length).toBeGreaterThan(0);
    expect(chain.length).toBeLessThanOrEqual(CHAIN_STEPS_MAX);
    expect(chain.map(({ sentence }) => sentence).join()).not.toMatch(/undefined|null|NaN/);
    // Exempt an operation's events, because their explanation covers the whole operation, including later steps.
    const isOfOperation =
      'op' in event || chain.some(({ sentence }) => /You (asked c|started a load)/.test(sentence));
    if (!isOfOperation)
      expect(
        chain.filter((step) => step.at > at),
        `${n} ${event.type}`,
      ).toEqual([]);
  }
});
