import { expect, test } from 'vitest';
import { drawMix, INGREDIENT_NAMES, type IngredientName } from './swarm-mix.ts';
import { runSwarm, swarmBreach } from './swarm-storm.ts';

const SEEDS = Array.from({ length: 2000 }, (_, i) => i + 1);

const seedsWith = (names: readonly IngredientName[]): number[] =>
  SEEDS.filter((seed) => {
    const { drawn } = drawMix(seed);
    return names.every((name) => drawn.includes(name));
  });

/** A change to the engine moves every schedule. Then the known seed is followed by others that drew the same ingredients. */
const startingAt = (known: number, names: readonly IngredientName[]): number[] => [
  known,
  ...seedsWith(names).slice(0, 60),
];

test('every ingredient is drawn by some storms and left out by others', () => {
  const mixes = SEEDS.slice(0, 200).map(drawMix);
  for (const name of INGREDIENT_NAMES) {
    const count = mixes.filter(({ drawn }) => drawn.includes(name)).length;
    expect(count, name).toBeGreaterThan(0);
    expect(count, name).toBeLessThan(150);
  }
});

test.each<IngredientName[]>([
  ['async', 'lost-answers', 'splits', 'short-backoff'],
  ['gc', 'clock-jumps', 'pd-crashes'],
  ['members', 'placement-rules', 'hibernation', 'deleted-stores'],
])('a storm with %s, %s, %s and more breaks nothing, and replays to its hash', async (...names) => {
  const [seed = Infinity] = seedsWith(names);
  expect(seed).toBeLessThan(200);
  const { breaches, counts } = await runSwarm(seed, drawMix(seed));
  expect(breaches).toEqual([]);
  expect(counts.ok).toBeGreaterThan(10);
});

test.each<[rule: string, judge: string, known: number, needs: IngredientName[]]>([
  [
    'client/certain-outcome',
    'inv:true-failure',
    42,
    ['hounded-retries', '1pc', 'short-backoff', 'pd-crashes'],
  ],
  ['client/certain-outcome', 'inv:true-commit', 5, ['hounded-retries', '1pc']],
  ['client/options-in-transactions', 'replica-reads', 2, ['2pc', 'follower-reads']],
  ['client/outwait-lock-wait', 'no lock', 13, ['pessimistic', 'short-timeout', 'client-crashes']],
  ['pd/liveness-by-heartbeat', 'progress:', 56, ['lost-stores', 'deleted-stores']],
  [
    'pd/step-makes-progress',
    'progress:operators',
    1,
    ['lost-stores', 'operators', 'placement-rules'],
  ],
  ['pd/refit-replicas', 'progress:replicas', 54, ['lost-stores', 'placement-rules']],
])(
  'without %s, a storm ends with "%s"',
  async (rule, judge, known, needs) => {
    for (const seed of startingAt(known, needs))
      if ((await swarmBreach(seed, [rule]))?.startsWith(judge) === true) return;
    expect.fail('no storm found it');
  },
  120_000,
);

test.each<['lateTimeoutNow' | 'missingLock', number, IngredientName[]]>([
  ['lateTimeoutNow', 3, ['stalled-transfers', 'lease-reads', 'cut-off-leaders']],
  ['missingLock', 21, ['pessimistic', 'unlocked-keys']],
])(
  'storms produce %s, and count it apart',
  async (cause, known, needs) => {
    for (const seed of startingAt(known, needs)) {
      const { breaches, counts } = await runSwarm(seed, drawMix(seed));
      expect(breaches).toEqual([]);
      if (counts[cause] > 0) return;
    }
    expect.fail('no storm produced it');
  },
  120_000,
);
