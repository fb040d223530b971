// Builds the side panel's details for a selected store: its role in each Region, and the focused replica's Raft state.

import { paragraph, t } from '../../../language/translate.ts';
import { heldRegions, type HeldRegion } from '../../../projections/pictures/inside/held-regions.ts';
import { clock, duration, longName } from '../../../projections/state/format.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { hasManyRegions, isAlive, leaseOf } from '../../../projections/topics/cluster/selectors.ts';
import { storeStatus } from '../../../projections/topics/cluster/store-status.ts';
import { roleLabel } from '../../../projections/topics/raft/replica-words.ts';
import { culpritOf } from '../../../projections/topics/rules/written-words.ts';
import { measureTraffic } from '../../../projections/topics/traffic/measure.ts';
import { ageWords } from '../../../projections/topics/transactions/staleness.ts';
import { TERMS } from '../../../projections/topics/wording/terms.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { nodeStatusWord } from '../../drawing/node-status.ts';
import { progressCells } from '../../drawing/progress-words.ts';
import {
  field,
  firstRows,
  tikvDefaultOf,
  ROWS_SHOWN,
  toEntry,
  toNode,
  toRegion,
  type SelectionFacts,
  type Field,
  type FactTable,
  type FactCell,
} from './facts.ts';

export function storeFacts(
  world: World,
  store: NodeId,
  focus: RegionId,
  now: Micros,
): SelectionFacts {
  const replicas = heldRegions(world, store);
  const replica =
    world.replicas[store]?.[focus] ?? world.replicas[store]?.[replicas[0]?.region ?? focus];
  const status = storeStatus(world, store);
  const panic = status.kind === 'down' ? status.panic : null;
  return {
    title: longName(store),
    state: stateWords(world, store, replicas),
    remark:
      panic && t('Stopped because of {culprit}: {panic}', { culprit: culpritOf(world), panic }),
    parts: [
      ...queueParts(world, store),
      rolesTable(replicas, focus),
      ...(replica && isAlive(world, store) ? replicaParts(world, replica, now) : []),
    ],
    links: ['panel-messages', 'panel-links'],
  };
}

/** The simplified details for newcomers, which explain the store's role instead of showing Raft's numbers. */
export function plainStoreFacts(world: World, store: NodeId, focus: RegionId): SelectionFacts {
  const replicas = heldRegions(world, store);
  const term = TERMS[soleRole(world, store)]?.();
  return {
    title: longName(store),
    state: stateWords(world, store, replicas),
    remark: term ? paragraph([term.is, term.why]) : null,
    parts: hasManyRegions(world) ? [rolesTable(replicas, focus)] : [],
  };
}

/** The glossary term for the store's role, or an empty string if its replicas have different roles. */
export function soleRole(world: World, store: NodeId): string {
  const status = world.nodes[store]?.status ?? 'down';
  if (status !== 'up') return status;
  const [role = '', other] = new Set(heldRegions(world, store).map((held) => held.status));
  if (other !== undefined) return '';
  return role === 'pre-candidate' ? 'candidate' : role;
}

/** Describes how long a node has been down or paused, or returns null if it is running. */
export function stoppedWords(world: World, id: NodeId): string | null {
  const node = world.nodes[id];
  if (node === undefined || node.status === 'up') return null;
  return t('{status} since {time}', {
    status: nodeStatusWord(node.status),
    time: clock(node.since),
  });
}

function stateWords(world: World, store: NodeId, replicas: readonly HeldRegion[]): string {
  const stopped = stoppedWords(world, store);
  const [first] = replicas;
  if (stopped !== null || first === undefined) return stopped ?? t('no replica');
  if (!hasManyRegions(world)) return roleLabel(first.status);
  return t(
    '{count, plural, one {# replica} other {# replicas}}, {led, plural, =0 {no leaders} one {# leader} other {# leaders}}',
    {
      count: replicas.length,
      led: replicas.filter(({ status }) => status === 'leader').length,
    },
  );
}

/** Lists a store's mean queue wait and rejections. Queue length and CPU usage are omitted, because the diagram shows them. */
function queueParts(world: World, store: NodeId): SelectionFacts['parts'] {
  if (world.settings['cpu.request-time'] === 0 || !isAlive(world, store)) return [];
  const { waited = null, refused = 0 } = measureTraffic(world, 1).stores[store] ?? {};
  const fields = [
    field(
      t('mean wait'),
      waited === null ? '–' : duration(waited),
      t('From a request’s arrival until the store has served it.'),
    ),
    field(
      'ServerIsBusy',
      String(refused),
      t('How many requests the store turned away because it was busy.'),
    ),
  ];
  return [{ title: t('Its queue in the last second'), fields }];
}

function rolesTable(replicas: readonly HeldRegion[], focus: RegionId): FactTable {
  const row = ({ region, keys, status }: HeldRegion): FactCell[] => [
    toRegion(region),
    keys,
    roleLabel(status),
  ];
  // A truncated list must still include the Region in focus, followed by those that the store leads.
  const rank = ({ region, status }: HeldRegion): number => {
    if (region === focus) return 0;
    return status === 'follower' ? 2 : 1;
  };
  const listed =
    replicas.length > ROWS_SHOWN ? replicas.toSorted((a, b) => rank(a) - rank(b)) : replicas;
  return { heads: [t('Region'), t('keys'), t('role')], ...firstRows(listed, row) };
}

function replicaParts(world: World, replica: Replica, now: Micros): SelectionFacts['parts'] {
  const { region, store, role, term, log, safeTs, progress } = replica;
  const fields = [field(t('term'), String(term)), ...timerFields(world, replica, now)];
  if (log.lastIndex >= log.firstIndex)
    fields.push(field('last_index', toEntry(region, log.lastIndex)));
  if (world.settings['resolved-ts.enable']) {
    const means = t(
      'It has every commit up to this moment, so it answers stale reads up to there alone.',
    );
    fields.unshift(field('safe-ts', ageWords(world, safeTs, now), means));
  }
  const followers = role === 'leader' ? progress.filter((peer) => peer.store !== store) : [];
  return [
    {
      title: hasManyRegions(world) ? t('Its part in Region {region}', { region }) : undefined,
      fields,
    },
    {
      title: t('Progress of its followers'),
      heads: [t('Store'), t('state'), 'matched', 'next', 'inflight', 'active'],
      rows: followers.map((peer) => [toNode(peer.store), ...progressCells(world, peer)]),
    },
  ];
}

function timerFields(world: World, replica: Replica, now: Micros): Field[] {
  const { settings } = world;
  const { timer, role } = replica;
  const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
  const lease = leaseOf(world, replica, now);
  const fields: Field[] = [];
  if (role === 'leader') {
    const interval = duration(tick * settings['raftstore.raft-heartbeat-ticks']);
    fields.push(field(t('heartbeat'), interval, TERMS['heartbeat']?.().is, '2\u00a0s'));
  } else if (timer !== null) {
    const timeout = duration(timer.ticks * timer.tickMicros);
    // Untranslated: this is a glossary key.
    const meaning = TERMS['election timeout']?.().is;
    fields.push(field(t('election timeout'), timeout, meaning, t('10 to 20\u00a0s')));
  }
  if (role === 'leader' && lease) {
    const { state, until } = lease;
    const left =
      state === 'valid'
        ? duration(until - now)
        : t('{state, select, expired {expired} other {suspect}}', { state });
    const real = tikvDefaultOf('raftstore.raft-store-max-leader-lease');
    fields.push(field(t('lease'), left, TERMS['lease']?.().is, real));
  }
  const means = t('raft-base-tick-interval: the unit of all Raft timers.');
  return [
    ...fields,
    field('tick', duration(tick), means, tikvDefaultOf('raftstore.raft-base-tick-interval')),
  ];
}
