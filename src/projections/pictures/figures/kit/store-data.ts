// Finds the value of one key in each store's applied data, and describes whether the stores agree.

import type { Bytes } from '../../../../base/bytes.ts';
import { rich, t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { nodeName, nodeNames, series, shown } from '../../../state/format.ts';
import type { Replica } from '../../../state/raft.ts';
import type { World } from '../../../state/world.ts';
import { replicaKey } from '../../cluster/replica-keys.ts';
import { asSuccess, asWarning, verdict, type FigureVerdict } from './figure.ts';
import type { MapKey } from '../../../topics/pd/ordered-map.ts';

export interface StoreValue {
  readonly store: NodeId;
  readonly applied: number;
  /** The key's value on this store. It is null if the key is absent, and false if `World` no longer keeps the value. */
  readonly value: Bytes | null | false;
}

export interface StoreData {
  readonly key: Bytes | null;
  readonly stores: readonly StoreValue[];
}

export function storeValueOf(world: World, replica: Replica, name: MapKey | null): StoreValue {
  const { state, value } = replicaKey(world, replica, name ?? { space: 'raw', key: '' }, world.at);
  return { store: replica.store, applied: replica.applied, value: state !== 'not-kept' && value };
}

export function dataOf(world: World, replicas: readonly Replica[], name: MapKey | null): StoreData {
  const stores = replicas.map((replica) => storeValueOf(world, replica, name));
  return { key: name?.key ?? null, stores };
}

export function dataWords({ key }: StoreData, { value, applied }: StoreValue): string {
  if (key === null || value === false) return t('as of entry {applied}', { applied });
  return value === null ? t('no {key}', { key: shown(key) }) : `${shown(key)} = ${shown(value)}`;
}

export const distinctData = (data: StoreData): string[] => [
  ...new Set(data.stores.map((each) => dataWords(data, each))),
];

export function dataVerdict(all: StoreData): FigureVerdict {
  const kinds = distinctData(all);
  const [only, other] = all.stores;
  if (only !== undefined && other === undefined) {
    const store = nodeName(only.store);
    const data = dataWords(all, only);
    const parts = rich('{store}’s data: <strong>{data}</strong>.', { store, data });
    return verdict(parts, only.value === null ? 'lock' : 'commit');
  }
  if (kinds.length <= 1) {
    const data = kinds[0] ?? '';
    return asSuccess(rich('The stores’ data <strong>agrees</strong>: {data}.', { data }));
  }
  const groups = kinds.map((data) => {
    const stores = all.stores.filter((each) => dataWords(all, each) === data);
    return t('{data} on {stores}', { data, stores: nodeNames(stores.map(({ store }) => store)) });
  });
  const parts = rich('The stores’ data <strong>differs</strong>: {groups}.', {
    groups: series(groups),
  });
  return asWarning(parts);
}
