// Tests the narrator under faults: it kills each node at each step of a two-Region transfer, and mixes faults at random.
// LOOM_NARRATOR_RUNS sets the number of mixes.

import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { below, newRng } from '../../../base/rng.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import {
  hearFor,
  listener,
  narrationText,
  type TimedNarration,
  type NarrationListener,
} from '../../../testing/harness/drivers/listener.ts';
import { nodeName } from '../../state/format.ts';
import { leaderOfKey } from '../../topics/transactions/key-lookup.ts';
import { lockedKeys } from '../../topics/transactions/transaction.ts';
import { everyNth, sampled } from '../../../testing/harness/whole-matrix.ts';
import { storyOf } from '../story/story.ts';
import { faultStory } from './faults.ts';
import { narrate } from './narrate.ts';

/**
 * Starts a cluster with two Regions. S1 leads the one with `ann`, `joesLeader` leads the one with `joe`, and S3 leads
 * neither.
 */
async function twoRegions(joesLeader: string): Promise<NarrationListener> {
  const session = await listener(2);
  const { lab } = session;
  await runAll(lab, ['config set schedule.leader-schedule-limit 0', 'try split joe', 'wait 1s']);
  await lab.run('transfer-leader r1001 s1');
  await lab.run(`transfer-leader r1 ${joesLeader}`);
  await runAll(lab, ['wait 1s', 'read ann joe', 'wait 1s']);
  expect(['ann', 'joe'].map((key) => leaderOfKey(lab.world, key))).toEqual(['s1', joesLeader]);
  return session;
}

/** Each step is interrupted at its start, and again when its messages are halfway to their destination. */
const STEPS = ['reading', 'locking', 'locked', 'committed'].flatMap((step) =>
  [0, 80].map((ms) => ({ step, ms })),
);
const CASES = ['s1', 's2'].flatMap((leader) =>
  ['s1', 's2', 's3', 'pd1', 'c1'].flatMap((victim) =>
    [...STEPS, { step: 'locked', ms: 160 }].map((step) => ({ leader, victim, ...step })),
  ),
);

test.each(everyNth(7, CASES))(
  '$leader leads joe, and $victim dies $ms ms into $step',
  async ({ leader, victim, step, ms }) => {
    const { lab, hear, problems } = await twoRegions(leader);
    await hear(['move 30 ann joe'], ({ kind }) => kind === step);
    await lab.pass(ms * 1000);
    const isHonest = ({ then, pace }: TimedNarration): boolean => {
      const txn = lab.world.transactions.list.at(-1);
      const orphans = ['ann', 'joe'].filter((key) => leaderOfKey(lab.world, key) === null);
      if (then?.includes('in the log, so'))
        expect(txn && lockedKeys(txn)).toEqual(expect.arrayContaining(orphans));
      return pace === 'rest';
    };
    const heard = await hear([`kill ${victim}`], isHonest);
    const ending = (await hear(['wait 1s'])).at(-1);
    expect(problems).toEqual([]);
    expect(narrationText(heard[0])).toMatch(
      RegExp(`${nodeName(victim)}|’s leader died|lost their leader`),
    );
    expect(
      heard[0]?.claims.some((claim) =>
        'node' in claim ? claim.node === victim : claim.type === 'pd-out',
      ),
    ).toBe(true);
    if (victim === 'c1') expect(ending?.kind).toBe('abandoned');
    else if (victim === 'pd1')
      expect(narrationText(ending)).toMatch(/^(Both changed|c1 could not move).*PD/);
    // After its commit, the transfer needs only joe's leader, so the election for ann outlasts it.
    else if (step === 'committed' && victim === 's1' && leader === 's2')
      expect(ending?.kind).toBe('taken-over');
    else expect(narrationText(ending)).toMatch(/^Both changed\. No money is lost\. \/ .*S\d/);
  },
);

const ACTIONS = ['write', 'split', 'move', 'move', 'conflict', 'kill', 'store'].map(
  (request) => `try ${request}`,
);
const TYPED = [
  'begin',
  'begin pessimistic',
  'lock ann',
  'put ann 50',
  'get bob',
  'commit',
  'commit',
  'rollback',
  'read ann bob',
];
const MODES = ['async', '1pc', 'pessimistic'].map((mode) => `move 1 bob ann ${mode}`);
const FAULTS = ['kill', 'kill', 'pause', 'isolate'];
const NODES = ['s1', 's2', 's3', 'pd1', 'c1'];
const SEEDS = Array.from(
  { length: Number(process.env['LOOM_NARRATOR_RUNS'] ?? sampled(3, 10)) },
  (_, i) => i + 1,
);

test.each(SEEDS)('every claim holds in random mix %i', async (seed) => {
  const { lab, hear, problems } = await listener(seed);
  const rng = newRng(seed, 'mix');
  const one = <T>(list: readonly T[]): T => list[below(rng, list.length)] as T;
  const repairs = ['heal', ...NODES.flatMap((node) => [`restart ${node}`, `resume ${node}`])];
  for (let turn = 0; turn < 30; turn++) {
    const fault = `${one(FAULTS)} ${one(NODES)}`;
    const lines = one([
      [one(ACTIONS)],
      [one(ACTIONS)],
      [one([...TYPED, ...MODES])],
      [fault],
      repairs,
    ]);
    for (const line of lines) await lab.run(line);
    if (below(rng, 30) === 0) await lab.give({ type: 'power-cut', kept: [] });
    const end = lab.conductor.now + below(rng, one([300_000, 800_000, 4_000_000]));
    await hear([], ({ at }) => at >= end);
  }
  for (const line of repairs) await lab.run(line);
  await hear([]);
  expect(problems.slice(0, 3)).toEqual([]);
});

test('the store that ended an outage keeps the credit after PD moves the leader on', async () => {
  const session = await listener(2);
  const { lab, problems } = session;
  await runAll(lab, ['tune replicas 5', 'wait 8s']);
  await hearFor(session, 4, 'try kill');
  const winner = must(leaderOfKey(lab.world, 'ann'), 'a new leader');
  const next = must(
    ['s4', 's5'].find((store) => store !== winner),
    'another store',
  );
  const issued = must(lab.world.deeds.list.at(-1), 'the kill');
  const credit = () => faultStory(lab.world, issued)?.narration.then;
  expect(credit()).toContain(`${nodeName(winner)} took over`);
  await hearFor(session, 2, `transfer-leader r1 ${next}`);
  expect(leaderOfKey(lab.world, 'ann')).toBe(next);
  expect(credit()).toContain(`${nodeName(winner)} took over`);
  expect(problems).toEqual([]);
});

test.each([
  ['s1', 'S1, the leader, is down.', /^It led every Region/],
  ['s2', 'S1, a leader, is down.', /Only those Regions have to wait\.$/],
])('other leaders are implied only if there are any: %s leads joe', async (leader, what, then) => {
  const { lab } = await twoRegions(leader);
  await runAll(lab, ['kill s1', 'wait 100ms']);
  expect(narrate(lab.world, lab.conductor.now)).toMatchObject({
    what,
    then: expect.stringMatching(then),
  });
});

test('no Region is said to carry on when two dead stores led them all', async () => {
  const { lab } = await listener(2);
  await runAll(lab, ['tune replicas 5', 'wait 8s', 'config set schedule.leader-schedule-limit 0']);
  await runAll(lab, ['try split joe', 'wait 1s', 'transfer-leader r1003 s1']);
  await runAll(lab, ['transfer-leader r1 s2', 'wait 1s', 'kill s1', 'kill s2', 'wait 100ms']);
  expect(narrate(lab.world, lab.conductor.now).then).toMatch(/^They led every Region/);
});

test('among several Regions, the rows of a takeover and of a split vote name theirs', async () => {
  const { lab } = await twoRegions('s2');
  const rows = (): string[] => storyOf(lab.world).map(({ text }) => text);
  await runAll(lab, ['kill s1', 'wait 1s', 'campaign s2 r1001', 'campaign s3 r1001', 'wait 300ms']);
  expect(rows()).toContain('S2 and S3 split the vote in Region 1001.');
  await runAll(lab, ['wait 6s']);
  expect(rows()).toContainEqual(expect.stringMatching(/^S\d took over Region 1001 after /));
});
