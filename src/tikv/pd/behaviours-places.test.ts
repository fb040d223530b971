// Tests where PD places replicas and leaders, and how it treats stores. Each test covers one listed TiKV or PD behavior.
import { describe, expect, test } from 'vitest';
import type { PdHarness } from '../../testing/harness/drivers/pd-harness.ts';
import {
  setRoles,
  startPd,
  createdOperators,
  splitRegions,
  descs,
  IDLE,
  labelled,
  ledBy,
} from '../../testing/harness/drivers/pd-setup.ts';
import type { StoreId } from '../ids.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';

/** The store to which the last operator moves a replica. */
const target = (pd: PdHarness): StoreId | undefined =>
  createdOperators(pd)
    .at(-1)
    ?.steps.flatMap((step) => (step.type === 'AddLearner' ? [step.toStore] : []))[0];

describe('replicas', () => {
  /** Creates three Regions on S1 to S3, then moves replicas so that S4 has one and S5 has two. */
  const uneven = (): PdHarness => {
    const pd = startPd(5, { ...IDLE, 'schedule.replica-schedule-limit': 0 });
    splitRegions(pd, 2);
    const [, second, third] = [...pd.regions.keys()];
    for (const [region, from, to] of [
      [second ?? 0, 3, 5],
      [third ?? 0, 3, 5],
      [third ?? 0, 2, 4],
    ] as const) {
      expect(pd.ask({ type: 'transfer-peer', region, from, to })).toBeNull();
      pd.pass(1000);
    }
    setRoles(pd, { 1: 'Voter', 2: 'Voter' }, 1);
    pd.beat();
    return pd;
  };

  test.each([
    ['the emptiest store', () => undefined, 3],
    ['the next store if the emptiest is dead', (pd: PdHarness) => pd.kill(3), 4],
    [
      'the next store if the emptiest is busy with snapshots',
      (pd: PdHarness) => void (pd.snapshots = (store) => (store === 3 ? 99 : 0)),
      4,
    ],
  ])('store:C1 a missing replica goes to %s', (_, prepare, store) => {
    const pd = uneven();
    prepare(pd);
    pd.pass(4000);
    pd.settings['schedule.replica-schedule-limit'] = 2;
    pd.pass(600);
    expect(target(pd)).toBe(store);
  });

  test('store:C3 a dead replica is removed without replacement if there are enough others', () => {
    const pd = startPd(5);
    setRoles(pd, { 1: 'Voter', 2: 'Voter', 3: 'Voter', 4: 'Voter' }, 1);
    pd.kill(2);
    pd.pass(1500);
    expect(descs(pd)).toEqual(['remove-orphan-peer']);
    expect(pd.storesOf(1)).toEqual([1, 3, 4]);
  });

  test('among surplus replicas, an unresponsive one is removed first', () => {
    const pd = startPd(5);
    setRoles(pd, { 1: 'Voter', 2: 'Voter', 3: 'Voter', 4: 'Voter', 5: 'Voter' }, 1);
    pd.kill(5);
    pd.pass(1500);
    expect(createdOperators(pd)[0]?.steps).toMatchObject([{ type: 'RemovePeer', fromStore: 5 }]);
  });

  test('store:C4 a deleted store loses its leadership first, and then its replica', () => {
    const pd = startPd(4);
    pd.ask({ type: 'delete-store', store: 1 });
    pd.pass(6000);
    expect(
      createdOperators(pd).map(({ desc, steps }) => [desc, steps.map(({ type }) => type)]),
    ).toEqual([
      [
        'replace-rule-offline-leader-peer',
        ['AddLearner', 'TransferLeader', 'ChangePeerV2Enter', 'ChangePeerV2Leave', 'RemovePeer'],
      ],
    ]);
    expect(pd.storesOf(1)).toEqual([2, 3, 4]);
  });

  test('store:C8 a store that is more than 80 % full gets no replica, even if it has the best location', () => {
    const pd = startPd(5);
    labelled(pd, 'zone', ['a', 'b', 'c', 'd', 'a']);
    pd.free = (store) => (store === 4 ? 190_000 : 900_000);
    pd.beat();
    pd.ask({ type: 'delete-store', store: 3 });
    pd.pass(4000);
    expect(pd.storesOf(1)).toEqual([1, 2, 5]);
  });

  test('store:C9 a learner that has caught up is promoted if a voter is missing', () => {
    const pd = startPd(3);
    setRoles(pd, { 1: 'Voter', 2: 'Voter', 3: 'Learner' }, 1);
    pd.lags = ({ storeId }) => storeId === 3;
    pd.pass(3000);
    expect(descs(pd)).toEqual([]);
    pd.lags = () => false;
    pd.pass(3000);
    expect(pd.ended).toEqual(['fix-peer-role: SUCCESS']);
  });

  test('store:C10 a leader that is being demoted transfers leadership before the joint configuration is left', () => {
    const pd = startPd(4);
    setRoles(pd, { 1: 'DemotingVoter', 2: 'Voter', 3: 'Voter', 4: 'IncomingVoter' }, 1);
    pd.beat();
    pd.pass(600);
    const [first] = createdOperators(pd);
    expect(first?.desc).toBe('leave-joint-state');
    expect(first?.steps.map(({ type }) => type)).toEqual(['TransferLeader', 'ChangePeerV2Leave']);
  });
});

describe('balance', () => {
  /** `counts` gives the number of Regions that each store leads, in order. */
  const withLeaders = (stores: number, counts: readonly number[]): PdHarness => {
    const pd = startPd(stores);
    splitRegions(pd, counts.reduce((sum, count) => sum + count, 0) - 1);
    const ids = [...pd.regions.keys()];
    for (const [i, count] of counts.entries())
      for (const id of ids.splice(0, count)) ledBy(pd, i + 1, id);
    return pd;
  };
  const transfers = (pd: PdHarness) =>
    createdOperators(pd).flatMap(({ steps }) =>
      steps.flatMap((step) =>
        step.type === 'TransferLeader' ? [`${step.fromStore} to ${step.toStore}`] : [],
      ),
    );

  test.each([
    [[1, 0, 0], 0],
    [[9, 0, 0], 1],
    [[3, 2, 2], 0],
    [[4, 2, 2], 1],
  ])('store:B1 leaders %j: %i transfers at a time', (counts, moves) => {
    const pd = withLeaders(3, counts);
    pd.obeys = false;
    pd.settings['schedule.leader-schedule-limit'] = 1;
    pd.pass(4000);
    expect(transfers(pd)).toHaveLength(moves);
  });

  test.each([
    ['is S1', () => undefined, '3 to 1'],
    [
      'is S2 if S1 must not lead',
      (pd: PdHarness) => void pd.ask({ type: 'add-scheduler', name: 'evict-leader', store: 1 }),
      '3 to 2',
    ],
  ])(
    'store:B2 B3 leadership moves from the store with the most leaders to the follower with the fewest, which %s',
    (_, prepare, first) => {
      const pd = withLeaders(3, [0, 1, 8]);
      prepare(pd);
      pd.pass(3500);
      pd.settings['schedule.leader-schedule-limit'] = 1;
      pd.pass(4000);
      expect(transfers(pd)[0]).toBe(first);
    },
  );

  test('store:B2 a store that is being emptied still gives leaders away', () => {
    const pd = withLeaders(4, [1, 1, 8]);
    pd.settings['schedule.replica-schedule-limit'] = 0;
    expect(pd.ask({ type: 'delete-store', store: 3 })).toBeNull();
    pd.obeys = false;
    pd.settings['schedule.leader-schedule-limit'] = 1;
    pd.pass(4000);
    expect(transfers(pd)).toEqual(['3 to 1']);
  });

  test('store:B5 a store that is being emptied still gives replicas away', () => {
    const pd = startPd(4, { ...IDLE, 'schedule.replica-schedule-limit': 0 });
    splitRegions(pd, 5);
    expect(pd.ask({ type: 'delete-store', store: 1 })).toBeNull();
    pd.settings['schedule.region-schedule-limit'] = 1;
    pd.pass(15_000);
    const from = createdOperators(pd).flatMap(({ steps }) =>
      steps.flatMap((step) => (step.type === 'RemovePeer' ? [step.fromStore] : [])),
    );
    expect(from).toContain(1);
  });

  test('leader balancing does not move the leader of a hot Region', () => {
    const pd = withLeaders(3, [3, 3, 5]);
    for (const fake of pd.regions.values()) if (fake.leader.storeId === 3) fake.writes = 5000;
    pd.pass(10_000);
    pd.obeys = false;
    pd.settings['schedule.leader-schedule-limit'] = 1;
    pd.pass(4000);
    expect(transfers(pd)).toEqual([]);
  });

  test('store:B4 leader balancing counts pending transfers, and creates only the three that are needed', () => {
    const pd = withLeaders(3, [2, 3, 7]);
    pd.obeys = false;
    pd.settings['schedule.leader-schedule-limit'] = 20;
    pd.pass(6000);
    expect(transfers(pd).toSorted()).toEqual(['3 to 1', '3 to 1', '3 to 2']);
  });

  test('store:B5 a replica moves from the fullest store to the emptiest, unless its Region needs repair', () => {
    const pd = startPd(4);
    splitRegions(pd, 3);
    pd.settings['schedule.region-schedule-limit'] = 1;
    pd.pass(1500);
    expect(createdOperators(pd)[0]?.desc).toBe('balance-region-scheduler');
    expect(target(pd)).toBe(4);
    const lacking = startPd(4, { ...IDLE, 'schedule.replica-schedule-limit': 0 });
    setRoles(lacking, { 1: 'Voter', 2: 'Voter' }, 1);
    lacking.settings['schedule.region-schedule-limit'] = 1;
    lacking.pass(4000);
    expect(descs(lacking)).toEqual([]);
  });

  test('store:B6 balancing never puts two replicas of a Region in the same zone', () => {
    const pd = startPd(5);
    labelled(pd, 'zone', ['a', 'b', 'c', 'b', 'a']);
    splitRegions(pd, 5);
    ledBy(pd, 2);
    pd.settings['schedule.region-schedule-limit'] = 4;
    pd.pass(60_000);
    const zones = ['', 'a', 'b', 'c', 'b', 'a'];
    for (const id of pd.regions.keys())
      expect(new Set(pd.storesOf(id).map((store) => zones[store])).size).toBe(3);
    expect(pd.bytesOn(4)).toBeGreaterThan(0);
  });
});

describe('stores', () => {
  test('store:X1 only the deletion of an Offline store can be canceled', () => {
    const pd = startPd(6);
    const keep = (store: StoreId) => pd.ask({ type: 'cancel-delete-store', store });
    pd.obeys = false;
    expect(pd.ask({ type: 'delete-store', store: 1 })).toBeNull();
    expect(pd.stateOf(1)).toBe('Offline');
    expect(pd.ask({ type: 'delete-store', store: 1 })).toBe('S1 is already Offline.');
    expect(keep(1)).toBeNull();
    expect(pd.stateOf(1)).toBe('Up');
    expect(keep(1)).toMatch(/is Up/);
    expect(pd.ask({ type: 'delete-store', store: 6 })).toBeNull();
    expect(pd.stateOf(6)).toBe('Tombstone');
    expect(keep(6)).toMatch(/is Tombstone/);
  });
});

test.each([
  ['the new left part', [1, 0]],
  ['the old right part', [0, 1]],
])(
  'store:E4 until both halves of a split have reported, some keys have no Region: first %s',
  (_, order) => {
    const pd = startPd(3);
    const fake = pd.regions.get(1);
    if (fake === undefined) return expect.fail('no Region');
    const { region, leader } = fake;
    const epoch = { ...region.epoch, version: 2 };
    const key = encodeRawKey('m');
    const right = { ...region, startKey: key, epoch };
    const left = { ...region, id: 900, endKey: key, epoch };
    const parts = [right, left];
    const beat = (at: number) =>
      pd.call({
        type: 'region-heartbeat',
        region: parts[at] ?? right,
        leader,
        term: 6,
        pendingPeers: [],
        downPeers: [],
        writtenBytes: 0,
        writtenKeys: 0,
        readBytes: 0,
        readKeys: 0,
        approximateSize: 1,
        approximateKeys: 1,
      });
    const owner = (name: string) => {
      const answer = pd.call({ type: 'get-region', key: encodeRawKey(name) });
      return answer?.type === 'get-region' ? (answer.region?.id ?? null) : undefined;
    };
    const [first = 0, second = 0] = order;
    beat(first);
    expect([owner('a'), owner('z')].filter((id) => id === null)).toHaveLength(1);
    beat(second);
    expect([owner('a'), owner('z')]).toEqual([left.id, right.id]);
  },
);

describe('operators', () => {
  test('store:Z2 an operator is canceled if a later heartbeat invalidates it', () => {
    const pd = startPd(4);
    pd.obeys = false;
    pd.ask({ type: 'remove-peer', region: 1, store: 2 });
    ledBy(pd, 2);
    expect(pd.ended).toEqual(['admin-remove-peer: CANCELED']);
    const other = startPd(4);
    other.obeys = false;
    other.ask({ type: 'transfer-leader', region: 1, store: 2 });
    other.kill(2);
    other.pass(5000);
    expect(other.ended).toEqual(['admin-transfer-leader: CANCELED']);
  });

  test('store:Z7 leadership can be transferred only to another voter', () => {
    const pd = startPd(5);
    pd.obeys = false;
    setRoles(pd, { 1: 'Voter', 2: 'Voter', 3: 'Voter', 4: 'Learner' }, 1);
    pd.beat();
    const to = (store: StoreId) => pd.ask({ type: 'transfer-leader', region: 1, store });
    expect(to(1)).toMatch(/already the leader/);
    expect(to(5)).toMatch(/no replica on S5/);
    expect(to(4)).toMatch(/learner/);
    expect(to(2)).toBeNull();
  });
});
