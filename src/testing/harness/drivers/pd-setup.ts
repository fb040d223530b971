// Helpers for PD tests. They create a harness with idle schedulers, split Regions, choose their leaders, and read PD's
// results.

import type { SettingChanges } from '../../../tikv/config.ts';
import type { RegionId, StoreId } from '../../../tikv/ids.ts';
import type { PlacementRule } from '../../../tikv/pd/placement-rules.ts';
import { encodeRawKey } from '../../../tikv/raftstore/raw-codec.ts';
import { peerOn, type Peer } from '../../../tikv/raftstore/region.ts';
import { PdHarness } from './pd-harness.ts';

export const IDLE: SettingChanges = {
  'schedule.leader-schedule-limit': 0,
  'schedule.region-schedule-limit': 0,
  'schedule.hot-region-schedule-limit': 0,
};

export function startPd(stores: number, changes: SettingChanges = IDLE): PdHarness {
  const pd = new PdHarness({ 'replication.max-replicas': 3, ...changes });
  pd.begin(stores);
  return pd;
}

export const splitRegions = (pd: PdHarness, count: number): void => {
  for (let i = 1; i <= count; i++) pd.split(1, encodeRawKey(`k${String(i).padStart(3, '0')}`));
};

export const createdOperators = (pd: PdHarness) =>
  pd.events.flatMap((event) => (event.type === 'pd/operator-created' ? [event.operator] : []));

/** Makes this store the leader of one Region, or of all Regions. */
export function ledBy(pd: PdHarness, store: StoreId, region?: RegionId): void {
  for (const [id, fake] of pd.regions) {
    if (region !== undefined && id !== region) continue;
    fake.leader = peerOn(fake.region, store) ?? fake.leader;
    fake.term += 1;
  }
  pd.beat();
}

/** Sets the replicas that Region 1's leader reports, as if they had changed without PD's involvement. */
export function setRoles(
  pd: PdHarness,
  roles: Readonly<Record<StoreId, Peer['role']>>,
  leader: StoreId,
): void {
  const fake = pd.regions.get(1);
  if (fake === undefined) throw new Error('no Region');
  const { epoch } = fake.region;
  const peers = Object.entries(roles).map(([store, role]) => {
    const storeId = Number(store);
    return { id: peerOn(fake.region, storeId)?.id ?? 700 + storeId, storeId, role };
  });
  fake.region = { ...fake.region, peers, epoch: { ...epoch, confVer: epoch.confVer + 2 } };
  fake.leader = peerOn(fake.region, leader) ?? fake.leader;
  fake.term += 1;
}

/** The description of each operator that PD has created. */
export const descs = (pd: PdHarness): string[] => createdOperators(pd).map(({ desc }) => desc);

/** Sets the label `key` on stores 1, 2 and so on, with one value for each store. */
export const labelled = (pd: PdHarness, key: string, values: readonly string[]): void => {
  for (const [i, value] of values.entries())
    pd.ask({ type: 'label-store', store: i + 1, labels: [{ key, value }] });
};

/** Builds a placement rule. Each label is written as `zone=z1` or `zone!=z1`. */
export const rule = (
  role: PlacementRule['role'],
  count: number,
  ...labels: string[]
): PlacementRule => ({
  role,
  count,
  constraints: labels.map((label) => {
    const [key = '', value = ''] = label.split(/!?=/);
    return { key, value, op: label.includes('!') ? 'notIn' : 'in' };
  }),
});
