// The details of a raw key: its Region, and the value that each replica has applied.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import { replicasOf } from '../../../projections/cluster/questions.ts';
import { mapRegions, regionAt } from '../../../projections/cluster/region-map.ts';
import { heldKey } from '../../../projections/picture/replica-keys.ts';
import { capital, nodeName, shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { NOTHING, type Inspected } from './inspected.ts';

export function inspectRawKey(world: World, key: Bytes, now: Micros): Inspected | null {
  const region = regionAt(mapRegions(world), boundOf('raw', key));
  if (region === null) return null;
  const name = shown(key);
  const rows = replicasOf(world, region).map((replica) => {
    const { state, value } = heldKey(world, replica, { space: 'raw', key }, now);
    const none = state === 'not-kept' ? t('not kept') : t('absent');
    return {
      key: replica.store,
      cells: [nodeName(replica.store), value === null ? none : shown(value)],
      to: { type: 'node', node: replica.store } as const,
    };
  });
  return {
    ...NOTHING,
    title: capital(t('raw key {name}', { name })),
    under: t('{name} is a raw key, so it has no versions.', { name }),
    tables: [{ title: t('Replicas'), heads: [t('store'), t('value')], rows, numeric: [] }],
    ways: [{ words: t('Region {region}', { region }), to: { type: 'region', region } }],
  };
}
