// Tests that PD reassigns existing replicas among placement rules when that is needed to satisfy all of them.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { newFlow } from './flow.ts';
import { fitRegion, isSatisfied } from './region-fit.ts';
import { storeFromRow } from './stores.ts';

const RULE = 'pd/refit-replicas';

/** The roles on S1 to S4 after these lines, in a cluster whose first Region starts on S1 to S3. */
async function rolesAfter(stores: number, lines: readonly string[], broken: readonly string[]) {
  const settings = {
    'replication.max-replicas': 3,
    'pd.max-store-down-time': 4000,
    'schedule.region-schedule-limit': 0,
  };
  const lab = await labOf(1, { stores, settings, broken });
  await lab.pass(3_000_000);
  for (const line of lines) {
    await runAll(lab, [line]);
    await lab.pass(2_000_000);
  }
  await lab.pass(12_000_000);
  const peers = lab.world.regions[1]?.region.peers ?? [];
  return [1, 2, 3, 4]
    .map((id) => peers.find(({ storeId }) => storeId === id)?.role[0] ?? '-')
    .join('');
}

test('replicas trade roles when a rule needs a store that serves another rule', async () => {
  const lines = [
    'store label s1 zone=z1',
    'config placement-rules set a voter=2',
    'config placement-rules set b learner=1',
    'config placement-rules set b learner=1 zone=z1',
  ];
  expect(await rolesAfter(3, lines, [])).toBe('LVV-');
  expect(await rolesAfter(3, lines, [RULE])).toBe('VVL-');
});

test('a voter takes over the role of a dead learner, and a free store takes its vote', async () => {
  const lines = [
    'store label s1 zone=z1',
    'store label s4 zone=z1',
    'config placement-rules set a voter=2',
    'config placement-rules set b learner=1 zone=z1',
    'destroy s4',
  ];
  expect(await rolesAfter(4, lines, [])).toBe('LVV-');
  expect(await rolesAfter(4, lines, [RULE])).toBe('VV-L');
});

test('a demotion that a dead voter blocks does not keep PD from replacing that voter', async () => {
  const lines = [
    'config set schedule.replica-schedule-limit 0',
    'store label s3 zone=z1',
    'destroy s1',
    'config placement-rules set a learner=1 zone=z1',
    'config placement-rules set b voter=2',
    'config set schedule.replica-schedule-limit 2',
  ];
  expect(await rolesAfter(4, lines, [])).toBe('-VLV');
  // Also disable `try-every-repair`, which would otherwise find the same replacement.
  expect(await rolesAfter(4, lines, [RULE, 'pd/try-every-repair'])).toBe('VVV-');
});

test('an earlier rule leaves a replica to a later rule that cannot do without it', () => {
  // S4 and S7 are in z1, and S3 and S6 in z0. If only isolation mattered, the first rule would take a z1 store that the
  // second needs.
  const ids = [3, 4, 5, 6, 7];
  const zone = (id: number) => ({ key: 'zone', value: `z${id % 3}` });
  const peers = ids.map((id) => ({ id, storeId: id, role: 'Voter' }) as const);
  const region = { id: 1, startKey: '', endKey: '', epoch: { version: 1, confVer: 1 }, peers };
  const known = { region, leader: null, term: 1, pending: [], down: [], flow: newFlow() };
  const rules = [
    { role: 'voter', count: 3, constraints: [] },
    { role: 'voter', count: 2, constraints: [{ ...zone(1), op: 'in' }] },
  ] as const;
  const store = (id: number) => storeFromRow({ id, state: 'Up', labels: [zone(id)] }, 0);
  const place = { store, locationLabels: ['zone'] };
  expect(isSatisfied(fitRegion(known, rules, place, true))).toBe(true);
  expect(isSatisfied(fitRegion(known, rules, place, false))).toBe(false);
});
