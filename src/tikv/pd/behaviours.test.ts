// Tests the PD behaviors that other files do not cover. Each test covers one listed TiKV or PD behavior.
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
  rule,
} from '../../testing/harness/drivers/pd-setup.ts';
import type { StoreId } from '../ids.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';
import type { PlacementRule } from './placement-rules.ts';

describe('heartbeats', () => {
  test('store:E6 a reported size of 0 means unknown, so PD keeps the previous size', () => {
    const pd = startPd(3);
    const sizes = () =>
      pd.events.flatMap((event) =>
        event.type === 'pd/region-measured' ? [event.flow.approximateSize] : [],
      );
    expect(sizes()).toEqual([200]);
    const fake = pd.regions.get(1);
    if (fake === undefined) return expect.fail('no Region');
    fake.size = 0;
    pd.beat();
    expect(sizes()).toEqual([200]);
    fake.size = 1;
    pd.beat();
    expect(sizes()).toEqual([200, 1]);
  });

  test('store:E7 PD schedules nothing until 90 % of the Regions have reported', () => {
    const pd = startPd(4, {});
    splitRegions(pd, 9);
    pd.pass(20_000);
    const [first, ...others] = [...pd.regions.values()];
    if (first === undefined) return expect.fail('no Region');
    // Put a Region into a joint state, which PD would normally repair immediately.
    const peers = first.region.peers.map((peer, i) =>
      i === 2 ? ({ ...peer, role: 'IncomingVoter' } as const) : peer,
    );
    const epoch = { ...first.region.epoch, confVer: first.region.epoch.confVer + 1 };
    first.region = { ...first.region, peers, epoch };
    pd.reboot();
    const silent = others.slice(-2);
    for (const { region } of silent) pd.regions.delete(region.id);
    const before = createdOperators(pd).length;
    pd.pass(4000);
    expect(createdOperators(pd).length, '8 of 10').toBe(before);
    for (const fake of silent) pd.regions.set(fake.region.id, fake);
    pd.pass(2000);
    expect(createdOperators(pd).length, 'all').toBeGreaterThan(before);
  });
});

const EVERYWHERE = { from: null, to: null, space: 'raw' } as const;

describe('placement rules', () => {
  test('store:C11 after a manual replacement, PD removes the leftover learner', () => {
    const pd = startPd(4);
    setRoles(pd, { 1: 'Learner', 2: 'Voter', 3: 'Voter', 4: 'Voter' }, 2);
    pd.pass(10_000);
    expect(pd.storesOf(1)).toEqual([2, 3, 4]);
    expect(pd.ended).toEqual(['remove-orphan-peer: SUCCESS']);
  });

  test('store:C11 a leftover learner is removed before an offline replica is replaced', () => {
    const pd = startPd(5);
    setRoles(pd, { 1: 'Voter', 2: 'Voter', 3: 'Voter', 4: 'Learner' }, 1);
    pd.beat();
    pd.ask({ type: 'delete-store', store: 3 });
    pd.pass(10_000);
    expect(descs(pd)).toEqual(['remove-orphan-peer', 'replace-rule-offline-peer']);
    expect(pd.storesOf(1)).not.toContain(3);
  });

  test('store:C12 leadership moves to a store that the rules allow to lead', () => {
    const pd = startPd(3);
    labelled(pd, 'role', ['voter', 'follower', 'follower']);
    ledBy(pd, 2);
    const rules = [rule('voter', 1, 'role=voter'), rule('follower', 2, 'role!=voter')];
    expect(pd.ask({ type: 'set-rules', group: 'a', rules, ...EVERYWHERE })).toBeNull();
    pd.pass(3000);
    expect(createdOperators(pd).map(({ desc, steps }) => [desc, steps])).toEqual([
      ['fix-follower-role', [{ type: 'TransferLeader', fromStore: 2, toStore: 1 }]],
    ]);
    expect(pd.ask({ type: 'transfer-leader', region: 1, store: 3 })).toMatch(/follower/);
  });

  test('store:C13 PD splits at a rule’s boundaries, and each Region follows its own rules', () => {
    const pd = startPd(5);
    labelled(pd, 'zone', ['a', 'a', 'a', 'b', 'b']);
    pd.ask({ type: 'location-labels', labels: [] });
    const rules = [rule('voter', 2, 'zone=b')];
    const ask = { type: 'set-rules', group: 'b', rules, space: 'raw', from: 'b', to: 'm' } as const;
    expect(pd.ask(ask)).toBeNull();
    pd.pass(1000);
    expect(descs(pd)).toEqual(['rule-split-region']);
    expect(pd.orders.at(-1)?.order).toEqual({
      type: 'SplitRegion',
      policy: 'usekey',
      keys: [encodeRawKey('b'), encodeRawKey('m')],
    });
    for (const key of ['b', 'm']) pd.split(1, encodeRawKey(key));
    pd.pass(20_000);
    const stores = [...pd.regions.values()]
      .toSorted((a, b) => (a.region.startKey < b.region.startKey ? -1 : 1))
      .map(({ region }) => pd.storesOf(region.id));
    expect(stores).toEqual([
      [1, 2, 3],
      [4, 5],
      [1, 2, 3],
    ]);
  });

  test.each([
    ['', [1, 2, 3]],
    ['zone', [1, 3, 4]],
  ])('store:C7 with isolation level "%s" a dead replica is moved, or stays', (label, stores) => {
    const pd = startPd(5);
    labelled(pd, 'zone', ['z1', 'z1', 'z2', 'z3', 'z3']);
    setRoles(pd, { 1: 'Voter', 3: 'Voter', 4: 'Voter' }, 1);
    if (label !== '') expect(pd.ask({ type: 'isolation-level', label })).toBeNull();
    pd.beat();
    pd.kill(4);
    pd.kill(5);
    pd.pass(30_000);
    expect(pd.storesOf(1)).toEqual(stores);
  });

  test('store:C13 C14 Regions labeled schedule=deny are split off and repaired, and no balancer moves them', () => {
    const pd = startPd(4, {});
    const range = { from: null, to: 'k003', space: 'raw' } as const;
    expect(pd.ask({ type: 'pin-regions', id: 'archive', ...range })).toBeNull();
    pd.pass(600);
    expect(descs(pd)).toEqual(['labeler-split-region']);
    splitRegions(pd, 6);
    const pinned = [...pd.regions.values()].filter(
      ({ region }) => region.startKey < encodeRawKey('k003'),
    );
    pd.pass(20_000);
    expect(pd.bytesOn(4)).toBeGreaterThan(0);
    for (const { region } of pinned) expect(pd.storesOf(region.id)).toEqual([1, 2, 3]);
    pd.kill(3);
    pd.pass(60_000);
    for (const { region } of pinned) expect(pd.storesOf(region.id)).toEqual([1, 2, 4]);
    expect(pd.ask({ type: 'unpin-regions', id: 'archive' })).toBeNull();
    expect(pd.ask({ type: 'unpin-regions', id: 'archive' })).toMatch(/No Regions/);
  });

  test('a learner rule adds a replica besides the voters, until the rule is removed', () => {
    const pd = startPd(4);
    const rules = [rule('learner', 1)];
    pd.ask({ type: 'set-rules', group: 'copy', rules, ...EVERYWHERE });
    pd.pass(5000);
    expect(pd.storesOf(1)).toEqual([1, 2, 3, 4]);
    const roles = () => pd.regions.get(1)?.region.peers.map(({ role }) => role);
    expect(roles()).toEqual(['Voter', 'Voter', 'Voter', 'Learner']);
    expect(pd.ask({ type: 'remove-rules', group: 'copy' })).toBeNull();
    pd.pass(5000);
    expect(pd.storesOf(1)).toEqual([1, 2, 3]);
    expect(pd.ask({ type: 'remove-rules', group: 'copy' })).toMatch(/no placement rules/);
  });

  test('rules that allow no leader, or require two, are rejected', () => {
    const pd = startPd(3);
    const set = (group: string, ...rules: PlacementRule[]) =>
      pd.ask({ type: 'set-rules', group, rules, ...EVERYWHERE });
    expect(set('a', rule('follower', 2))).toMatch(/a lets no replica lead/);
    expect(set('a', rule('leader', 1), rule('follower', 2))).toBeNull();
    expect(set('b', rule('leader', 1))).toMatch(/one leader, and a and b want more/);
  });
});

describe('operators', () => {
  test('store:Z3 PD does not repeat the order to add a learner that is still catching up', () => {
    const pd = startPd(4);
    pd.lags = ({ storeId }) => storeId === 4;
    pd.ask({ type: 'add-peer', region: 1, store: 4 });
    pd.pass(5000);
    expect(pd.orders.map(({ order }) => order.type)).toEqual(['ChangePeerV2']);
    pd.lags = () => false;
    pd.pass(1000);
    expect(pd.orders[1]?.order).toMatchObject({
      type: 'ChangePeerV2',
      changes: [{ type: 'AddNode' }],
    });
    expect(pd.ended).toContain('admin-add-peer: SUCCESS');
  });

  test('store:Z5 a step that copies data has ten times the timeout, and an operator’s timeout is the sum of its steps’', () => {
    const pd = startPd(4);
    pd.broken.rules = ['pd/step-makes-progress'];
    pd.obeys = false;
    const secondsUntilTimeout = (command: Parameters<PdHarness['ask']>[0]): number => {
      const from = pd.now;
      const ended = pd.ended.length;
      expect(pd.ask(command)).toBeNull();
      while (pd.ended.length === ended) pd.pass(1000);
      expect(pd.ended.at(-1)).toMatch(/: TIMEOUT$/);
      return Math.round((pd.now - from) / 1_000_000);
    };
    const transfer = secondsUntilTimeout({ type: 'transfer-leader', region: 1, store: 2 });
    expect(transfer).toBeCloseTo(20, -1);
    const learner = secondsUntilTimeout({ type: 'add-learner', region: 1, store: 4 });
    expect(learner).toBeCloseTo(200, -1);
    const voter = secondsUntilTimeout({ type: 'add-peer', region: 1, store: 4 });
    expect(voter).toBeCloseTo(learner + transfer, -1);
  });
});

describe('store limits', () => {
  test('store:Z6 at 60 replicas a minute, a store gets at most five small ones at once, and the rest later', () => {
    const pd = startPd(4);
    splitRegions(pd, 9);
    for (const fake of pd.regions.values()) fake.size = 50;
    expect(pd.ask({ type: 'store-limit', store: 4, limit: 'add-peer', rate: 60 })).toBeNull();
    pd.settings['schedule.replica-schedule-limit'] = 64;
    pd.settings['schedule.max-snapshot-count'] = 64;
    pd.beat();
    const operatorCount = () => createdOperators(pd).length;
    pd.ask({ type: 'delete-store', store: 1 });
    pd.pass(400);
    const first = operatorCount();
    expect(first).toBeGreaterThan(0);
    expect(first).toBeLessThanOrEqual(5);
    pd.pass(30_000);
    expect(operatorCount()).toBe(10);
    expect(pd.stateOf(1)).toBe('Tombstone');
  });

  test('manual operators ignore store limits', () => {
    const pd = startPd(4);
    splitRegions(pd, 3);
    pd.ask({ type: 'store-limit', store: null, limit: null, rate: 1 });
    for (const region of pd.regions.keys())
      expect(pd.ask({ type: 'transfer-peer', region, from: 1, to: 4 })).toBeNull();
  });
});

describe('balance', () => {
  test('store:B7 a Region with a pending peer on the fullest store is moved before all others', () => {
    const pd = startPd(5);
    splitRegions(pd, 5);
    ledBy(pd, 2);
    const lagging = [...pd.regions.keys()][2];
    pd.lags = ({ storeId }, region) => storeId === 1 && region === lagging;
    pd.beat();
    pd.settings['schedule.region-schedule-limit'] = 1;
    pd.pass(5000);
    expect(createdOperators(pd)[0]?.regionId).toBe(lagging);
  });
});

describe('scattering', () => {
  test('store:V1 fifty Regions, each scattered once, are spread evenly', () => {
    const pd = startPd(5);
    splitRegions(pd, 49);
    for (const region of pd.regions.keys()) {
      pd.ask({ type: 'scatter-region', region });
      pd.pass(1100);
    }
    pd.pass(5000);
    const spread = (counts: readonly number[]) => Math.max(...counts) - Math.min(...counts);
    const stores = [1, 2, 3, 4, 5];
    const replicasOn = (store: StoreId) =>
      [...pd.regions.keys()].filter((id) => pd.storesOf(id).includes(store)).length;
    expect(spread(stores.map(replicasOn))).toBeLessThanOrEqual(1);
    expect(spread(stores.map(pd.leadersOn))).toBeLessThanOrEqual(2);
  });

  test('store:V2 a Region that lacks a replica, or has one too many, is repaired first', () => {
    const pd = startPd(4, { ...IDLE, 'schedule.replica-schedule-limit': 0 });
    setRoles(pd, { 1: 'Voter', 2: 'Voter' }, 1);
    pd.beat();
    const scatter = () => pd.ask({ type: 'scatter-region', region: 1 });
    expect(scatter()).toMatch(/repairs it first/);
    setRoles(pd, { 1: 'Voter', 2: 'Voter', 3: 'Voter', 4: 'Voter' }, 1);
    pd.beat();
    expect(scatter()).toMatch(/repairs it first/);
  });
});

describe('leaders', () => {
  test('store:V4 grant-leader makes a store lead all its Regions, and balancing does not move them away', () => {
    const pd = startPd(3, { 'schedule.region-schedule-limit': 0 });
    splitRegions(pd, 5);
    ledBy(pd, 1);
    expect(pd.ask({ type: 'add-scheduler', name: 'grant-leader', store: 3 })).toBeNull();
    pd.pass(20_000);
    expect([1, 2, 3].map(pd.leadersOn)).toEqual([0, 0, 6]);
    expect(pd.ask({ type: 'add-scheduler', name: 'evict-leader', store: 3 })).toMatch(
      /^grant-leader-scheduler runs for S3\./,
    );
    pd.ask({ type: 'remove-scheduler', name: 'grant-leader', store: 3 });
    pd.pass(20_000);
    expect([1, 2, 3].map(pd.leadersOn)).toEqual([2, 2, 2]);
  });

  test.each([
    ['lacks a part of the log', 2, 0, 3],
    ['does not answer', 0, 3, 2],
  ])('store:V3 evict-leader skips a follower that %s', (_, behind, dead, to) => {
    const pd = startPd(3);
    pd.lags = ({ storeId }) => storeId === behind;
    if (dead !== 0) pd.kill(dead);
    pd.beat();
    pd.ask({ type: 'add-scheduler', name: 'evict-leader', store: 1 });
    pd.pass(2000);
    expect(createdOperators(pd)[0]?.steps).toEqual([
      { type: 'TransferLeader', fromStore: 1, toStore: to },
    ]);
  });

  test('store:V3 evict-leader waits if no follower is healthy, and balancing gives the store no leader', () => {
    const pd = startPd(3, { 'schedule.region-schedule-limit': 0 });
    splitRegions(pd, 5);
    ledBy(pd, 2);
    pd.ask({ type: 'add-scheduler', name: 'evict-leader', store: 1 });
    pd.pass(10_000);
    expect(pd.leadersOn(1)).toBe(0);
    const lagging = startPd(3);
    lagging.lags = ({ storeId }) => storeId !== 1;
    lagging.beat();
    lagging.ask({ type: 'add-scheduler', name: 'evict-leader', store: 1 });
    lagging.pass(10_000);
    expect(createdOperators(lagging)).toEqual([]);
  });
});
