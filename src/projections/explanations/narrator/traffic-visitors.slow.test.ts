// Simulates users who mix the Traffic view's controls, suggested steps and faults in any order, while an oracle checks
// the picture, charts and headline every second. Each remedy that a user applies must help. To simulate more users:
// `LOOM_VISITORS=200 LOOM_VISITOR_SEED=1000 npm run unit -- traffic-visitors`.

import { expect, test } from 'vitest';
import { below, pick, newRng, type Rng } from '../../../base/rng.ts';
import { printCommand } from '../../../lab/commands/print-command.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import {
  trafficDriver,
  type TrafficDriver,
} from '../../../testing/harness/drivers/traffic-driver.ts';
import { sampled } from '../../../testing/harness/whole-matrix.ts';
import type { Load } from '../../../tikv/client/load.ts';
import type { World } from '../../state/world.ts';
import { storesOf } from '../../topics/cluster/selectors.ts';
import { changedLoad } from '../../topics/traffic/changed-load.ts';
import { trafficLoad } from '../../topics/traffic/loads.ts';
import { FIRST_TRAFFIC } from '../../topics/traffic/traffic-cluster.ts';

const VISITORS = Number(process.env['LOOM_VISITORS'] ?? sampled(3, 12));
const FIRST_SEED = Number(process.env['LOOM_VISITOR_SEED'] ?? 1);
/** With these seeds, the user cuts a link during a write, or kills a store during follower reads. */
const KNOWN_SEEDS = [13, 48, 115];
const CLICKS = 10;

function randomCommand(world: World, rng: Rng): string {
  const store = pick(rng, storesOf(world));
  const change = pick<Partial<Load>>(rng, [
    { rate: 10 * (1 + below(rng, 20)) },
    { rate: pick(rng, [100, 200]) },
    { reads: pick(rng, [0, 100, 100, 50]), path: pick(rng, ['leader', 'any'] as const) },
    { keys: pick(rng, ['all', 'growing', 'one'] as const) },
  ]);
  const load = changedLoad(trafficLoad(world)?.load ?? FIRST_TRAFFIC, change);
  const control = printCommand({ type: 'load', client: 'c1', load });
  const action = `try ${pick(rng, ['divide', 'grow', 'store', 'split', 'write', 'move'])}`;
  const fault = pick(rng, [
    'try kill',
    `kill ${store}`,
    `restart ${store}`,
    `pause ${store}`,
    `isolate ${store}`,
    'load stop',
    'kill c1',
  ]);
  return pick(rng, [control, control, control, action, action, fault]);
}

/** Within this many seconds, a remedy must let the cluster keep up or raise its throughput by 10%. */
const HELPS_WITHIN = 25;

async function takeStep(
  { lab, narration, watch }: TrafficDriver,
  line: string,
  story: string,
): Promise<void> {
  const diagnosis = () => narration().claims.find((claim) => 'limit' in claim);
  const before = diagnosis();
  await runAll(lab, [line]);
  if (
    !before ||
    ['keeps-up', 'stopped'].includes(before.limit.type) ||
    /^(restart|resume|heal)/.test(line)
  )
    return;
  const hasHelped = (): boolean => {
    const after = diagnosis();
    return (
      after !== undefined &&
      after.limit.type !== 'moving' &&
      (after.limit.type === 'keeps-up' || after.done >= 1.1 * before.done)
    );
  };
  await watch(HELPS_WITHIN, hasHelped);
  expect
    .soft(
      hasHelped(),
      `${story}, from ${before.limit.type} at ${before.done} to “${narration().then}”`,
    )
    .toBe(true);
}

test.each([...KNOWN_SEEDS, ...Array.from({ length: VISITORS }, (_, place) => FIRST_SEED + place)])(
  'user %i sees only what the journal confirms, and each remedy helps',
  async (seed) => {
    const visit = await trafficDriver(seed);
    const { lab, step, watch, problems } = visit;
    const rng = newRng(seed, 'traffic visitor');
    const lines: string[] = [];
    for (let click = 0; click < CLICKS; click++) {
      await watch(pick(rng, [0.5, 2, 4, 5, 7, 10]));
      const offered = below(rng, 2) === 0 ? step() : null;
      const line = offered?.line ?? randomCommand(lab.world, rng);
      lines.push(`${line} (${(lab.conductor.now / 1e6).toFixed(1)})`);
      await (offered ? takeStep(visit, line, lines.join('; ')) : lab.run(line));
    }
    await watch(5);
    expect(problems.slice(0, 3), lines.join('; ')).toEqual([]);
  },
);
