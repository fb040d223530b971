// Tests how PD counts Regions against its limit, including the splits that it has allowed but not yet seen.

import { expect, test } from 'vitest';
import { PdHarness } from '../../testing/harness/drivers/pd-harness.ts';
import { boundOf } from '../raftstore/key-space.ts';
import type { Region } from '../raftstore/region.ts';
import { regionLimitReason, REGIONS_MAX } from './region-limit.ts';

const nameAt = (position: number): string => String(position).padStart(5, '0');
const startAt = (position: number): string => boundOf('raw', nameAt(position));
const PEER = { id: 2, storeId: 1, role: 'Voter' } as const;

/** A PD with one store, whose Regions leave room for `room` more. */
class NearLimit {
  readonly pd: PdHarness = new PdHarness();
  readonly regions: Region[];

  constructor(room: number) {
    this.pd.begin(1);
    this.pd.regions.clear();
    const length = REGIONS_MAX - room;
    this.regions = Array.from({ length }, (_, i) => ({
      id: i === 0 ? 1 : 100_000 + i,
      startKey: i === 0 ? '' : startAt(i),
      endKey: i === length - 1 ? '' : startAt(i + 1),
      epoch: { confVer: 1, version: 10 },
      peers: [PEER],
    }));
    for (const region of this.regions) this.report(region);
  }

  report(region: Region, term: number = 6): void {
    const flow = { writtenBytes: 0, writtenKeys: 0, readBytes: 0, readKeys: 0 };
    const size = { approximateSize: 200, approximateKeys: 1 };
    const peers = { leader: PEER, pendingPeers: [], downPeers: [] };
    this.pd.call({ type: 'region-heartbeat', region, term, ...peers, ...flow, ...size });
  }

  /** Asks for ids as the leader of the Region at this position, and returns the new Regions' ids, or null. */
  ask(position: number, count: number = 1): number[] | null {
    const answer = this.pd.call({
      type: 'ask-batch-split',
      region: this.regions[position]!,
      count,
    });
    return answer?.type === 'ask-batch-split' ? answer.ids.map(({ regionId }) => regionId) : null;
  }

  /** Splits the Region at this position, and returns both parts without reporting them. */
  split(position: number): [left: Region, right: Region] {
    const region = this.regions[position]!;
    const epoch = { confVer: 1, version: 11 };
    const key = boundOf('raw', `${nameAt(position)}m`);
    const left = { ...region, id: this.ask(position)![0]!, endKey: key, epoch };
    return [left, { ...region, startKey: key, epoch }];
  }

  command(position: number): string | null {
    const keys = [`${nameAt(position)}m`];
    return this.pd.ask({
      type: 'split-region',
      region: null,
      policy: 'usekey',
      keys,
      space: 'raw',
    });
  }
}

test('splits that are under way count, and a batch must fit as a whole', () => {
  const near = new NearLimit(3);
  expect(near.ask(1, 4)).toBeNull();
  expect(near.ask(1, 2)).toHaveLength(2);
  near.pd.moveOver();
  expect(near.ask(2, 2)).toBeNull();
  expect(near.ask(2)).toHaveLength(1);
  expect(near.ask(3)).toBeNull();
  expect(near.pd.answers).toMatchObject([{ reason: regionLimitReason(near.regions[3]!.id) }]);
});

test('a leader that repeats its request takes no more room', () => {
  const near = new NearLimit(2);
  for (let i = 0; i < 3; i++) expect(near.ask(1)).toHaveLength(1);
  expect(near.ask(2)).toHaveLength(1);
  expect(near.ask(1)).toHaveLength(1);
  expect(near.ask(1, 2)).toBeNull();
});

test.each([0, 1])('the count is exact while only part %i of a split has reported', (first) => {
  const near = new NearLimit(2);
  const parts = near.split(1);
  near.report(parts[first]!);
  expect(near.ask(2, 2)).toBeNull();
  expect(near.ask(2)).toHaveLength(1);
  near.report(parts[1 - first]!);
  expect(near.ask(2)).toHaveLength(1);
  expect(near.ask(3)).toBeNull();
});

test('a restarted PD counts the Regions on its disk, and the gaps between them', () => {
  const near = new NearLimit(1);
  near.report(near.split(1)[1]);
  near.pd.reboot();
  expect(near.ask(2)).toBeNull();
});

test('a merge makes room, and a waiting store hears of it', () => {
  const near = new NearLimit(0);
  const stats = {
    regionCount: 0,
    leaderCount: 0,
    usedBytes: 0,
    capacityBytes: 1,
    availableBytes: 1,
    sendingSnapCount: 0,
    receivingSnapCount: 0,
  };
  const beat = { type: 'store-heartbeat', store: 1, stats } as const;
  expect(near.pd.call(beat)).toEqual({ type: 'store-heartbeat' });
  expect(near.pd.call({ ...beat, awaitsRoom: true })).toMatchObject({ regionRoom: 0 });
  near.report({ ...near.regions[1]!, startKey: '', epoch: { confVer: 1, version: 12 } });
  expect(near.pd.call({ ...beat, awaitsRoom: true })).toMatchObject({ regionRoom: 1 });
  expect(near.ask(2)).toHaveLength(1);
});

test('a failed split gives its room back, but one that may still commit does not', () => {
  const near = new NearLimit(1);
  near.ask(1);
  near.pd.pass(30_000);
  near.report(near.regions[1]!, 7);
  expect(near.ask(2)).toBeNull();
  for (let i = 0; i < 10; i++) {
    near.pd.pass(2000);
    near.report(near.regions[1]!, 7);
  }
  expect(near.ask(2)).toHaveLength(1);
});

test('commands count from when PD accepts them, and one that loses its room is canceled', () => {
  const near = new NearLimit(1);
  expect(near.command(1)).toBeNull();
  expect(near.command(2)).toBe(`${regionLimitReason(near.regions[2]!.id)}.`);
  expect(near.ask(3)).toHaveLength(1);
  expect(near.ask(1)).toBeNull();
  expect(near.pd.ended).toEqual(['admin-split-region: CANCELED']);
});

test('PD plans a split for a placement rule only if the limit allows it', () => {
  const near = new NearLimit(0);
  const rules = [{ role: 'voter', count: 1, constraints: [] }] as const;
  const range = { space: 'raw', from: `${nameAt(0)}m`, to: nameAt(1) } as const;
  expect(near.pd.ask({ type: 'set-rules', group: 'a', rules, ...range })).toBeNull();
  const planned = () => near.pd.events.filter(({ type }) => type === 'pd/operator-created');
  near.pd.pass(500);
  expect(planned()).toEqual([]);
  near.pd.broken.rules = ['pd/region-limit'];
  near.pd.reboot();
  for (const region of near.regions) near.report(region);
  near.pd.pass(500);
  expect(planned()).toMatchObject([{ operator: { desc: 'rule-split-region' } }]);
});

test('without the rule, as before edition 7, there is no limit', () => {
  const near = new NearLimit(0);
  near.pd.broken.rules = ['pd/region-limit'];
  expect(near.command(1)).toBeNull();
  expect(near.ask(2, 3)).toHaveLength(3);
});
