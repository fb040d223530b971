// Checks `why pd` predictions against what happens next in random clusters with labels, rules, schedulers and faults.

import { expect, test } from 'vitest';
import { below, between, newRng, pick, type Rng } from '../../../../base/rng.ts';
import type { WhyClaim } from '../answer/claims.ts';
import { why } from '../why.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import { labOf, runAll } from '../../../../testing/harness/drivers/lab-of.ts';
import { mergeStepOf } from '../../../../tikv/pd/operator.ts';
import { sampled } from '../../../../testing/harness/whole-matrix.ts';

/** The seeds to test. Set `LOOM_SEEDS=200` for a longer run. */
const SEEDS = Array.from(
  { length: Number(process.env['LOOM_SEEDS'] ?? sampled(2, 5)) },
  (_, i) => i + 1,
);
const ROUNDS = 8;
const DUE_WITHIN = 15_000_000;

function randomCommand(rng: Rng, stores: number): string {
  const store = `s${between(rng, 1, stores)}`;
  const zone = `zone=${pick(rng, ['a', 'b', 'c'])}`;
  const balancer = pick(rng, ['balance-leader', 'balance-region']);
  return pick(rng, [
    `store label ${store} ${zone}`,
    `store label ${store} ${zone}`,
    `config placement-rules set g voter=${between(rng, 2, 3)} ${zone}`,
    `config placement-rules set g leader=1 ${zone} follower=2`,
    `config placement-rules set g leader=1 voter=2 ${zone} --from f`,
    `config placement-rules set h learner=1 ${zone}`,
    'config set isolation-level zone',
    `config set max-replicas ${between(rng, 2, 5)}`,
    `config set schedule.${pick(rng, ['leader', 'region', 'replica'])}-schedule-limit 0`,
    `config set schedule.enable-${pick(rng, ['make-up', 'remove-extra', 'remove-down'])}-replica false`,
    'config set schedule.max-merge-region-keys 3',
    'config region-label set p schedule=deny --to m',
    `scheduler add evict-leader ${store}`,
    `scheduler add grant-leader ${store}`,
    `scheduler pause ${balancer} 20`,
    `scheduler remove ${balancer}`,
    `store limit ${store} 1`,
    `store delete ${store}`,
    `join s${stores + 1} ${zone}`,
    `disk ${store} full`,
    `kill ${store}`,
    `restart ${store}`,
    `cut ${store} pd1`,
    `split ${pick(rng, ['b', 'h', 'q', 'w'])}`,
    'load uniform 10/s for 2s',
  ]);
}

const CHANGES = [
  'command/given',
  'pd/store-changed',
  'pd/store-measured',
  'pd/region-learned',
  'pd/region-measured',
  'pd/schedulers-changed',
  'pd/state-loaded',
];

/** Checks a prediction about PD against `later`, the records after the question was asked at time `at`. */
function checkPrediction(claim: WhyClaim, later: readonly JournalRecord[], at: number): string {
  if (claim.type !== 'pd-idle' && claim.type !== 'pd-due') return claim.type;
  const plans = later.flatMap(({ at: time, event }) => {
    if (event.type !== 'pd/operator-created') return [];
    const merge = mergeStepOf(event.operator);
    return [{ time, regions: [event.operator.regionId, merge?.from.id, merge?.to.id] }];
  });
  const own = plans.find(({ regions }) => regions.includes(claim.region))?.time ?? Infinity;
  const other = plans.find(({ regions }) => !regions.includes(claim.region))?.time ?? Infinity;
  const change = Math.min(
    other,
    later.find(({ event }) => CHANGES.includes(event.type))?.at ?? Infinity,
  );
  if (claim.type === 'pd-due') return Math.min(own, change) - at <= DUE_WITHIN ? 'due' : 'false';
  if (own < change) return 'false';
  return change - at >= DUE_WITHIN ? 'rested' : 'changed';
}

async function play(
  seed: number,
  isAsking: boolean,
): Promise<{ hash: string; verdicts: string[] }> {
  const rng = newRng(seed, 'why-pd');
  const stores = between(rng, 3, 6);
  const records: JournalRecord[] = [];
  const settings = { 'replication.max-replicas': 3 };
  const lab = await labOf(seed, { stores, settings }, (more) => void records.push(...more));
  await runAll(lab, [
    "wait until {leader('r1') && quiet()}",
    'split-at-leader r1 f m t',
    'wait 1s',
  ]);
  const verdicts: string[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    // Ignore the result, because a random line that is invalid for this cluster is rejected without effect.
    for (let i = between(rng, 1, 3); i > 0; i--) await lab.run(randomCommand(rng, stores));
    await lab.pass(pick(rng, [0, 500_000, 20_000_000]) + below(rng, 1000));
    const { now } = lab.conductor;
    const asked = { world: lab.world, records: lab.journal, now };
    const answers = (isAsking ? Object.values(lab.world.pd.regions) : []).map(({ region }) =>
      why(asked, { type: 'route', region: region.id }),
    );
    records.length = 0;
    await lab.pass(DUE_WITHIN);
    for (const { claims, reasons } of answers)
      for (const claim of claims) {
        const verdict = checkPrediction(claim, records, now);
        const said = reasons.map(({ sentence }) => sentence).join('\n');
        expect(verdict, `${claim.type} at ${now}: ${said}`).not.toBe('false');
        verdicts.push(verdict);
      }
  }
  return { hash: lab.conductor.hash(), verdicts };
}

test('PD does exactly what `why pd` predicts', async () => {
  const verdicts: string[] = [];
  for (const seed of SEEDS) verdicts.push(...(await play(seed, true)).verdicts);
  const count = (verdict: string): number => verdicts.filter((each) => each === verdict).length;
  expect(count('rested')).toBeGreaterThan(8 * SEEDS.length);
  expect(count('due')).toBeGreaterThan(0);
});

test('`why pd` does not change the hash', async () => {
  expect((await play(3, true)).hash).toBe((await play(3, false)).hash);
});
