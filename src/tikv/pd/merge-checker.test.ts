// Tests which Regions PD merges, and how the two operators of a merge are linked. (tikv/README.md#ids-in-test-names)
import { must } from '../../base/assert.ts';
import { expect, test } from 'vitest';
import {
  setRoles,
  startPd,
  createdOperators,
  splitRegions,
  IDLE,
  rule,
} from '../../testing/harness/drivers/pd-setup.ts';
import type { PdHarness } from '../../testing/harness/drivers/pd-harness.ts';
import type { SettingChanges } from '../config.ts';
import { mergeStepOf } from './operator.ts';

const MERGING = {
  ...IDLE,
  'schedule.max-merge-region-keys': 1000,
  'schedule.split-merge-interval': 5000,
};

/** Creates Regions with these sizes, in key order. The last is Region 1. */
function withSizes(sizes: readonly number[], changes: SettingChanges = {}): PdHarness {
  const pd = startPd(4, { ...MERGING, ...changes });
  splitRegions(pd, sizes.length - 1);
  for (const [i, id] of idsOf(pd).entries())
    must(pd.regions.get(id), 'a Region').size = sizes[i] ?? 0;
  pd.beat();
  return pd;
}

const idsOf = (pd: PdHarness): number[] => [...[...pd.regions.keys()].slice(1), 1];

/** The first merge, as the indexes of its source and its target. */
function firstMerge(pd: PdHarness): number[] {
  const [merge] = createdOperators(pd).flatMap((plan) => mergeStepOf(plan) ?? []);
  return merge === undefined ? [] : [merge.from.id, merge.to.id].map((id) => idsOf(pd).indexOf(id));
}

test.each([
  [
    [900, 100, 600],
    [1, 2],
  ],
  [
    [600, 100, 900],
    [1, 0],
  ],
  [[900, 500, 600], []],
  [[13_000, 100, 13_000], []],
  // No merge here, because the result would be split again, leaving a part as small as this one.
  [[4100, 100, 4100], []],
])('store:Y1 given Regions with %j bytes, PD merges %j', (sizes, merge) => {
  const pd = withSizes(sizes, { 'coprocessor.region-max-keys': 100_000 });
  pd.pass(6000);
  expect(firstMerge(pd)).toEqual(merge);
});

test('a Region with exactly max-merge-region-keys keys is merged', () => {
  // The harness reports one key for each Region.
  const pd = withSizes([900, 100, 600], { 'schedule.max-merge-region-keys': 1 });
  pd.pass(6000);
  expect(firstMerge(pd)).toEqual([1, 2]);
});

test('PD merges nothing by default', () => {
  const pd = startPd(3, IDLE);
  splitRegions(pd, 2);
  pd.pass(70_000);
  expect(createdOperators(pd)).toEqual([]);
});

test('store:Y2 a split and a PD restart each postpone merges', () => {
  const pd = withSizes([900]);
  pd.pass(6000);
  must(pd.regions.get(1), 'a Region').size = 100;
  splitRegions(pd, 1);
  pd.pass(4000);
  pd.reboot();
  pd.pass(4000);
  expect(firstMerge(pd)).toEqual([]);
  pd.pass(2000);
  expect(firstMerge(pd)).toEqual([0, 1]);
});

test.each([
  {
    type: 'set-rules',
    group: 'g',
    rules: [rule('voter', 3)],
    from: 'k001',
    to: null,
    space: 'raw',
  },
  { type: 'pin-regions', id: 'p', from: null, to: null, space: 'raw' },
] as const)('store:Y2 C14 $type prevents a merge', (command) => {
  const pd = withSizes([100, 100]);
  expect(pd.ask(command)).toBeNull();
  pd.pass(7000);
  expect(firstMerge(pd)).toEqual([]);
});

test('store:Y2 a Region does not follow its neighbor to a store that is being emptied', () => {
  const pd = withSizes([100, 900], { 'schedule.replica-schedule-limit': 0 });
  setRoles(pd, { 1: 'Voter', 2: 'Voter', 4: 'Voter' }, 1);
  pd.beat();
  expect(pd.ask({ type: 'delete-store', store: 4 })).toBeNull();
  pd.pass(7000);
  expect(firstMerge(pd)).toEqual([]);
});

test.each([0, 1])(
  'store:Y3 replicas move first, the target only waits, and canceling operator %i cancels both',
  (place) => {
    const pd = withSizes([900, 900]);
    const [source = 0] = idsOf(pd);
    setRoles(pd, { 1: 'Voter', 2: 'Voter', 4: 'Voter' }, 1);
    pd.beat();
    expect(pd.ask({ type: 'merge-region', region: source, target: 1 })).toBeNull();
    pd.pass(3000);
    expect(
      createdOperators(pd).map(({ steps }) => steps.map(({ type }) => type).join(' ')),
    ).toEqual([
      'AddLearner ChangePeerV2Enter ChangePeerV2Leave RemovePeer MergeRegion',
      'MergeRegion',
    ]);
    expect(pd.orders.at(-1)).toMatchObject({ regionId: source, order: { type: 'Merge' } });
    expect(pd.orders.every(({ regionId }) => regionId === source)).toBe(true);
    expect(pd.ask({ type: 'transfer-leader', region: 1, store: 2 })).toMatch(
      /already has an operator/,
    );
    pd.ask({ type: 'remove-operator', region: idsOf(pd)[place] ?? 0 });
    expect(
      pd.events.flatMap((event) => (event.type === 'pd/operator-ended' ? [event.status] : [])),
    ).toEqual(['CANCELED', 'CANCELED']);
  },
);

test('PD refuses a merge of Regions that are not neighbors, and names those that are', () => {
  const pd = withSizes([900, 900, 900]);
  const [first = 0, second] = idsOf(pd);
  for (const target of [1, first])
    expect(pd.ask({ type: 'merge-region', region: first, target })).toBe(
      `Region ${first} can merge only into a Region next to it. Choose Region ${second}.`,
    );
  expect(pd.ask({ type: 'merge-region', region: first, target: 77 })).toBe(
    'PD knows no Region 77.',
  );
});
