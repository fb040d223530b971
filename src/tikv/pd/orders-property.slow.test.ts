// Tests that PD converges after any user requests, even contradictory ones. Nothing moves back and forth forever.
// @ci
import { expect, test } from 'vitest';
import { below, between, newRng, pick } from '../../base/rng.ts';
import { PdHarness } from '../../testing/harness/drivers/pd-harness.ts';
import { splitRegions, rule } from '../../testing/harness/drivers/pd-setup.ts';
import type { PdCommand } from './command.ts';
import type { PlacementRule } from './placement-rules.ts';

/** The default seeds once made PD loop forever. Set `LOOM_SEEDS=400` for a longer run. */
const SEEDS =
  process.env['LOOM_SEEDS'] === undefined
    ? [14, 21, 62, 68, 133, 285]
    : Array.from({ length: Number(process.env['LOOM_SEEDS']) }, (_, i) => i + 1);

test.each(SEEDS)('PD eventually stops scheduling, seed %i', (seed) => {
  const rng = newRng(seed, 'fuzz');
  const pd = new PdHarness({ 'replication.max-replicas': 3 }, seed);
  pd.copiesTakeTime = true;
  pd.begin(3);
  splitRegions(pd, between(rng, 1, 12));
  for (const fakeRegion of pd.regions.values()) fakeRegion.size = between(rng, 0, 600);
  const stores = between(rng, 3, 7);
  for (let id = 4; id <= stores; id++) pd.addStore(id);
  const accepted: string[] = [];
  const ask = (command: PdCommand) => {
    const refused = pd.ask(command);
    if (refused === null) accepted.push(JSON.stringify(command));
  };
  const store = () => between(rng, 1, stores);
  const region = () => pick(rng, [...pd.regions.keys()]);
  const zone = () => pick(rng, ['a', 'b', 'c']);
  const rules = (group: string, ...some: PlacementRule[]) =>
    ask({ type: 'set-rules', group, from: null, to: null, space: 'raw', rules: some });
  let areAllStoresUp = true;
  const events = [
    () => {
      for (let id = 1; id <= stores; id++)
        ask({ type: 'label-store', store: id, labels: [{ key: 'zone', value: zone() }] });
    },
    () => ask({ type: 'isolation-level', label: pick(rng, ['', 'zone']) }),
    () =>
      rules(
        'g',
        rule('leader', 1, `zone=${zone()}`),
        rule(pick(rng, ['follower', 'voter'] as const), 2),
      ),
    () => rules('h', rule('learner', 1, `zone=${zone()}`)),
    () => rules('i', rule('voter', between(rng, 1, 3), `zone=${zone()}`), rule('voter', 1)),
    () => ask({ type: 'delete-store', store: store() }),
    () => {
      if (areAllStoresUp) pd.kill(store());
      areAllStoresUp = false;
    },
    () => ask({ type: 'add-scheduler', name: 'evict-leader', store: store() }),
    () => ask({ type: 'add-scheduler', name: 'grant-leader', store: store() }),
    () => ask({ type: 'transfer-peer', region: region(), from: store(), to: store() }),
    () => {
      const type = pick(rng, ['add-peer', 'add-learner', 'remove-peer'] as const);
      ask({ type, region: region(), store: store() });
    },
    () => {
      for (const fakeRegion of pd.regions.values())
        if (below(rng, 4) === 0) fakeRegion.writes = between(rng, 0, 3000);
    },
    () => ask({ type: 'remove-rules', group: pick(rng, ['g', 'h', 'i']) }),
  ];
  for (let left = between(rng, 1, 7); left > 0; left--) {
    pick(rng, events)();
    pd.pass(between(rng, 0, 20_000));
  }
  for (let round = 0; round < 40; round++) {
    const before = pd.ended.length;
    pd.pass(10_000);
    if (pd.ended.length === before) return;
  }
  expect.fail(`${pd.ended.slice(-4).join(', ')} after\n${accepted.join('\n')}`);
});
