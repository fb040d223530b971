// Builds the side panel's details for a selected Region or key.

import { t } from '../../../language/translate.ts';
import { capital, commas, shown } from '../../../projections/state/format.ts';
import { operatorOn } from '../../../projections/state/pd.ts';
import type { World } from '../../../projections/state/world.ts';
import { valueIn } from '../../../projections/topics/clients/other-key-space.ts';
import { commitOf, leaderOf, replicasOf } from '../../../projections/topics/cluster/selectors.ts';
import { regionFill } from '../../../projections/topics/cluster/region-fill.ts';
import { mapped, mapRegions, regionAt } from '../../../projections/topics/cluster/region-map.ts';
import { settingDescription } from '../../../projections/topics/cluster/setting-words.ts';
import { progressWords } from '../../../projections/topics/pd/operator-words.ts';
import { lastIndexOf } from '../../../projections/topics/raft/entry-state.ts';
import { detailedStatusOf } from '../../../projections/topics/raft/replica-status.ts';
import { roleLabel } from '../../../projections/topics/raft/replica-words.ts';
import { statusPhrase } from '../../../projections/topics/status/status-words.ts';
import { versionsOfKey } from '../../../projections/topics/transactions/key-lookup.ts';
import { regionLimitWords } from '../../../projections/topics/wording/region-limit-words.ts';
import { storeNode, type RegionId } from '../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { entityName } from '../../actions/table/entity-name.ts';
import type { KeyEntity } from '../../state/selection/viewer-store.ts';
import {
  field,
  tikvDefaultOf,
  toEntry,
  toNode,
  toRegion,
  toTransaction,
  protoField,
  type SelectionFacts,
  type Field,
  type FactCell,
} from './facts.ts';

const FIGURES = ['logs', 'election', 'majority', 'merge', 'freshness'];

export function regionFacts(world: World, id: RegionId): SelectionFacts | null {
  const state = world.regions[id];
  if (state === undefined) return null;
  const { region, applied } = state;
  const { from, to } = mapped(region);
  const operator = operatorOn(world.pd, id);
  const fields = [
    ...(operator === null ? [] : [field(operator.plan.desc, progressWords(operator))]),
    field('start_key', from ?? '−∞'),
    field('end_key', to ?? '+∞'),
    protoField('epoch.conf_ver', commas(region.epoch.confVer)),
    protoField('epoch.version', commas(region.epoch.version)),
    field('commit', commas(commitOf(world, id))),
    field('applied', commas(applied)),
  ];
  const last = Math.max(...replicasOf(world, id).map((replica) => lastIndexOf(world, replica)));
  if (last > RAFT_INIT_LOG_INDEX) fields.push(field('last_index', toEntry(id, last)));
  const rows = region.peers.map((peer): FactCell[] => {
    const store = storeNode(peer.storeId);
    const replica = world.replicas[store]?.[id];
    const role = replica ? roleLabel(detailedStatusOf(world, replica)) : t('no replica');
    return [toNode(store), role, String(replica?.term ?? '–'), `${peer.id} ${peer.role}`];
  });
  return {
    title: t('Region {region}', { region: id }),
    state: statusPhrase(world, id, world.at),
    remark: regionFill(world, id)?.isHeldBack ? regionLimitWords(id) : null,
    parts: [
      { fields },
      { heads: [t('Store'), t('role'), t('term'), t('peer')], rows },
      { title: t('As last reported to PD'), fields: reportedFields(world, id) },
    ],
    links: FIGURES.map((name) => `figure-${name}`),
  };
}

function reportedFields({ pd, settings }: World, id: RegionId): Field[] {
  const reported = pd.regions[id];
  const flow = pd.flow[id];
  if (reported === undefined) return [];
  const leaderFields = [
    field(t('leader'), toNode(storeNode(reported.leader.storeId))),
    field(t('term'), commas(reported.term)),
  ];
  if (flow === undefined) return leaderFields;
  const splitSize = 'coprocessor.region-split-size';
  return [
    ...leaderFields,
    field('approximate_keys', commas(flow.approximateKeys)),
    field('approximate_size', t('{count, number} bytes', { count: flow.approximateSize })),
    field(
      'region-split-size',
      commas(settings[splitSize]),
      settingDescription(splitSize),
      tikvDefaultOf(splitSize),
    ),
    field('written_bytes/s', commas(flow.writtenBytesRate)),
    field('read_bytes/s', commas(flow.readBytesRate)),
    field('is_hot', flow.hot ? t('yes') : t('no')),
  ];
}

export function keyFacts(world: World, entity: KeyEntity): SelectionFacts | null {
  const { key, space = 'txn' } = entity;
  const region = regionAt(mapRegions(world), boundOf(space, key));
  if (region === null) return null;
  const value = valueIn(world, space, key);
  const leader = leaderOf(world, region);
  const lock = space === 'raw' ? null : versionsOfKey(world, key)?.lock;
  const fields = [
    field(t('Region'), toRegion(region)),
    field(t('leader'), leader === null ? t('none') : toNode(leader.store)),
  ];
  if (lock)
    fields.unshift(
      field(t('lock'), toTransaction(world, Number(lock.startTs))),
      protoField('primary', shown(lock.primary)),
    );
  return {
    title: capital(entityName(world, entity)),
    // Do not call the key absent if its value is missing, because the page keeps only some of a large Region's values.
    state: value === null ? '' : `${shown(key)} = ${shown(value)}`,
    parts: [{ fields }],
  };
}
