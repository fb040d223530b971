// Tests that the Race figure matches its lessons' text, and copes with a disabled safety rule and an empty cluster.

import { expect, test } from 'vitest';
import type { FigureOptions } from '../kit/figure.ts';
import type { FigureRun } from '../kit/run.ts';
import { RACE } from './race-figure.ts';
import { newWorld } from '../../../state/world.ts';
import type { SceneSource } from '../../../../scenes/scene-format.ts';
import {
  atEachStep,
  playTry,
  sceneOf,
  scenesWith,
} from '../../../../testing/harness/drivers/figure-runs.ts';
import { txnLockFirst } from '../../../../lessons/scenes/txn-lock-first.ts';
import {
  RACE_DEADLOCK,
  RACE_READER,
  RACE_SKEW,
  RACE_UNCHECKED,
} from '../../../../testing/fixtures/race-scenes.ts';
import { byHand } from '../../../../testing/harness/drivers/by-hand.ts';

const plainSpaces = (text: string): string => text.replaceAll('\u00a0', ' ').trim();

/** The figure's text. `secret` is the text while a question is open, which must not reveal the answer. */
function wordsOf(run: FigureRun, ask: FigureOptions) {
  const facts = RACE.facts(run, ask);
  return {
    verdict: plainSpaces(RACE.verdict(facts).parts.reduce((all, { text }) => all + text, '')),
    text: plainSpaces(RACE.text(facts, false).join('\n')),
    secret: plainSpaces(RACE.text(facts, true).join('\n')),
    stages: facts.rounds.map(({ attempts }) =>
      attempts.map(({ client, stages }) => [client, ...stages.map(({ does }) => does)].join(' ')),
    ),
  };
}

async function stepsOf(source: SceneSource) {
  const steps: Record<string, ReturnType<typeof wordsOf>> = {};
  await atEachStep(sceneOf(source), 'race', ({ where, run, ask }) => {
    steps[where.slice(source.id.length + 1)] = wordsOf(run, ask);
  });
  return steps;
}

test('checking at the end wastes work, and locking first waits', async () => {
  const steps = await stepsOf(txnLockFirst);
  expect(steps['checks']?.verdict).toBe('c2 throws away 0.70 s of work. Now ann = 40.');
  expect(steps['locks']?.verdict).toBe('c2 waits 0.38 s, and need not start over. Now ann = 40.');
  expect(steps['twice-or-wait']).toMatchObject({
    verdict: 'Either way, ann = 40 in the end. The price is wasted work or a wait.',
    stages: [
      ['c1 read prewrite commit', 'c2 read prewrite', 'c2 read prewrite commit'],
      ['c1 lock prewrite commit', 'c2 request wait lock prewrite commit'],
    ],
  });
  expect(steps['locks']?.text).toContain('Lock, read 70');
  expect(steps['no-conflict']?.verdict).toBe(
    'c1 takes 0.62 s if it checks at the end, and 0.75 s if it locks first.',
  );
  // The heading is hidden while the first question is open, because it would give away the answer.
  expect(steps['two-clients']?.text).toContain('Check at the end');
  expect(steps['two-clients']?.secret).not.toMatch(/end|optimistic/);
});

test('a wait becomes a deadlock, and the deadlock ends', async () => {
  expect(Object.values(await stepsOf(RACE_DEADLOCK)).map(({ verdict }) => verdict)).toEqual([
    'At the start, ann = 100 and bob = 100.',
    'ann and bob are locked, so no other transaction can change them.',
    'c1 waits for the lock on bob.',
    'Deadlock: c1 waits for c2, and c2 would wait for c1. So c2 is refused.',
    'c2 has given up its locks, so the deadlock is over.',
  ]);
});

test('a client that waits for its first lock closes no cycle', async () => {
  const { tried } = await playTry(sceneOf(RACE_DEADLOCK), 3, [{ name: '$late', value: 0.5 }]);
  expect(wordsOf(tried.run, { region: 1, show: ['keys'], highlight: [] }).verdict).toBe(
    'c2 waits 0.19 s, but holds no lock yet. So nobody waits for it: no cycle.',
  );
});

test('without the check for conflicts, both commit and one withdrawal is lost', async () => {
  const steps = await stepsOf(RACE_UNCHECKED);
  expect(steps['forgotten']?.verdict).toBe('c1 and c2 commit without a conflict. Now ann = 70.');
});

test('the reader’s timestamp lies between the refused commit and the next', async () => {
  const { released } = await stepsOf(RACE_READER);
  expect(released?.text).toMatch(/commit timestamp 6.*commit timestamp 9.*\nc2.*start timestamp 7/);
});

test('a cleanup lasts until the last lock is gone', async () => {
  const open: Record<string, boolean[] | undefined> = {};
  for (const scene of scenesWith('race').filter(({ id }) => id === 'story-transfer'))
    await atEachStep(scene, 'race', ({ where, run, ask }) => {
      const lane = RACE.facts(run, ask).rounds[0]?.clients[0];
      open[where.slice(scene.id.length + 1)] = lane?.cleanups.map(({ to }) => to === null);
    });
  expect(open).toMatchObject({ lost: [], back: [true], race: [false] });
});

test.each([[[]], [['compare', 'keys']]])('an empty cluster has a verdict with %j', (show) => {
  const run = { world: newWorld(), records: [], now: 0 };
  expect(wordsOf(run, { region: 1, show, highlight: [] }).verdict).toBe(
    'No transaction has begun yet.',
  );
});

test('outside a lesson, every key that a transfer has locked gets a lane', async () => {
  const accounts = ['ann', 'bob', 'eve', 'joe', 'kim'].map((key) => `put ${key} 90`);
  const steps: [lines: string[], until: string][] = [
    [['begin as setup', ...accounts, 'commit setup'], '5s'],
    [['move 1 ann bob'], 'locks().length == 2'],
    [['c2: move 1 ann eve'], '5s'],
    [['move 1 joe kim'], 'locks().length == 2'],
  ];
  const scene = sceneOf({
    format: 'loom/1',
    id: 'lanes',
    title: 'Lanes',
    seed: 1,
    cluster: { stores: 3, clients: 2 },
    picture: 'race',
    script: steps.map(([lines, until], i) => ({ id: `step-${i}`, do: lines, until, say: 'Look.' })),
  });
  const lanes: unknown[] = [];
  await atEachStep(scene, 'race', ({ run, ask }) => {
    lanes.push(
      RACE.facts(run, { ...ask, isUnscripted: true }).rounds[0]?.keys.map(({ key }) => key),
    );
  });
  expect([lanes[1], lanes[3]]).toEqual([
    ['ann', 'bob'],
    ['ann', 'joe', 'kim'],
  ]);
});

test('a round is not blamed for the write skew of an earlier one', async () => {
  const steps = await stepsOf(RACE_SKEW);
  expect(steps['remedy']?.verdict).toMatch(/^c2 throws away .* Now amy = off and ben = on\.$/);
});

test('a lost update is named', async () => {
  const { world, conductor } = await byHand(
    '1 read ann, 2 read ann, 1 write ann +10, 2 write ann +10, 1 commit, 2 commit',
    'pessimistic',
  );
  const run = { world, records: [], now: conductor.now };
  const ask = { region: 1, show: [], highlight: [] };
  expect(wordsOf(run, ask).verdict).toMatch(/^Lost update: B overwrote A’s/);
});

const PAUSED_COMMIT = '1 write ann 5, 1 write bob 6, 1 commit --step, continue';
const CROSSED_LOCKS = '1 lock ann, 2 lock bob, 1 lock bob';

test.each([
  ['optimistic', '2 read ann', /^A has read ann = 100\./],
  ['optimistic', '1 write ann 5, 1 commit, 1 write ann 6, 1 commit', /^A and B commit without/],
  ['optimistic', '1 write ann 5, 2 write ann 6, 2 commit, 1 commit', /^A throws away/],
  ['pessimistic', CROSSED_LOCKS, /^A waits for the lock on bob\.$/],
  ['pessimistic', `${CROSSED_LOCKS}, 2 commit`, /^A waits [\d.]+ s, and need not start over/],
  [
    'pessimistic',
    `${CROSSED_LOCKS}, 2 lock ann`,
    /^Deadlock: A waits for B, .* So B is refused\.$/,
  ],
  ['optimistic', `${PAUSED_COMMIT}, kill c1`, /^c1 is dead/],
  ['optimistic', `${PAUSED_COMMIT}, kill c1, wait 25s, 2 read ann, 2 read bob`, /^A is undone\./],
] as const)(
  'outside a lesson, the verdict uses the steps table’s transaction names: %s, %s',
  async (mode, steps, words) => {
    const { world, conductor, journal } = await byHand(steps, mode);
    const run = { world, records: journal.since(0), now: conductor.now };
    const ask = { region: 1, show: [], highlight: [], isUnscripted: true };
    expect(wordsOf(run, ask).verdict).toMatch(words);
  },
);

test.each([
  ['', 'c1 begin prewrite held', false],
  [', continue', 'c1 begin prewrite held prewrite held', false],
  [', continue, continue', 'c1 begin prewrite held prewrite held commit held', true],
  [', continue --all', 'c1 begin prewrite held prewrite commit', true],
])('the time for which a commit is paused is no part of its work%s', async (more, stages, is) => {
  const { world, conductor } = await byHand(`${PAUSED_COMMIT}${more}`);
  const run = { world, records: [], now: conductor.now };
  const ask = { region: 1, show: [], highlight: [], isUnscripted: true };
  expect(wordsOf(run, ask).stages).toEqual([[stages]]);
  expect(wordsOf(run, ask).text).toContain('Commit paused');
  expect(RACE.facts(run, ask).rounds[0]?.attempts[0]?.isCommitted).toBe(is);
});
