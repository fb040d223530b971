// What the inspector shows about the selected thing: a title, fields with TiKV's names, a table, a sentence. Plain data,
// made from a world; inspector.tsx draws it.

import { t } from '../../../language/translate.ts';
import { flightById } from '../../../projections/state/flights.ts';
import { assertNever } from '../../../base/assert.ts';
import { contentWords, entryStateWords } from '../../../projections/topics/raft/entry-words.ts';
import {
  capital,
  clock,
  duration,
  longName,
  nodeName,
  nodeNames,
  shown,
} from '../../../projections/state/format.ts';
import { replicaStatus } from '../../../projections/topics/raft/replica-status.ts';
import { standingWord } from '../../../projections/topics/raft/replica-words.ts';
import { newestEntry } from '../../../projections/topics/raft/entry.ts';
import { votersFor } from '../../../projections/topics/raft/vote.ts';
import type { NodeState } from '../../../projections/state/cluster.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import {
  isAlive,
  leaseOf,
  replicasOf,
  termSpans,
  type Lease,
} from '../../../projections/topics/cluster/questions.ts';
import { mapRegions, regionAt } from '../../../projections/topics/cluster/region-map.ts';
import { storeStatus } from '../../../projections/topics/cluster/store-status.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { microsOf } from '../../../tikv/config.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { progressCells } from '../../drawing/progress-words.ts';
import { entryLabel } from '../../../projections/pictures/cluster/entry-label.ts';
import { isCut } from '../../state/cluster/readings.ts';
import type { KeyThing, Selection } from '../../state/selection/viewer-store.ts';
import { inspectMessage } from './inspect-message.ts';
import { txnOf } from '../../../projections/topics/transactions/transaction.ts';
import {
  inspectClient,
  inspectLink,
  inspectOperation,
  inspectPd,
  inspectRegion,
} from './inspect-cluster.ts';
import {
  field,
  NOTHING,
  realOf,
  type Field,
  type Inspected,
  type InspectedTable,
  type Way,
} from './inspected.ts';
import { culpritOf } from '../../../projections/topics/rules/written-words.ts';
import { ageWords } from '../../../projections/topics/transactions/staleness.ts';

/** Null where the selected thing no longer exists. */
export function inspect(
  world: World,
  region: RegionId,
  selection: Selection,
  now: Micros,
): Inspected | null {
  switch (selection.type) {
    case 'node':
      return inspectNode(world, region, selection.node, now);
    case 'entry':
      return inspectEntry(world, region, selection.index);
    case 'message': {
      const flight = flightById(world, selection.id);
      const loss = world.losses.find((each) => each.flight.id === selection.id);
      if (flight !== undefined) return inspectMessage(world, flight, null, now);
      return loss === undefined ? null : inspectMessage(world, loss.flight, loss.at, now);
    }
    case 'operation':
      return inspectOperation(world, selection.op, now);
    case 'region':
      return inspectRegion(world, selection.region);
    case 'link':
      return inspectLink(world, selection.from, selection.to);
    case 'transaction': {
      const txn = txnOf(world, selection.startTs);
      return txn && { ...NOTHING, title: t('Transaction {name}', { name: txn.name }), under: '' };
    }
    case 'key':
      return inspectKey(world, selection);
    // A dying client has a panel of its own, and an event has none.
    case 'dying':
    case 'event':
      return null;
  }
  return assertNever(selection);
}

function inspectNode(world: World, region: RegionId, id: NodeId, now: Micros): Inspected | null {
  const node = world.nodes[id];
  if (node === undefined) return null;
  if (node.kind === 'client') return inspectClient(world, node);
  if (node.kind === 'pd') return inspectPd(world, node);
  const replica = world.replicas[id]?.[region];
  const base = { ...NOTHING, node: id };
  if (replica === undefined)
    return { ...base, title: longName(id), under: statusWords(world, node, now) };
  return {
    ...base,
    title: t('{store}, Region {region}', { store: longName(id), region }),
    under: node.status === 'up' ? roleWords(world, replica) : statusWords(world, node, now),
    fields: isAlive(world, id)
      ? [...timingFields(world, replica, now), ...safeTsFields(world, replica, now)]
      : [],
    ways: waysOf(world, replica),
    tables: isAlive(world, id) && replica.role === 'leader' ? [progressTable(world, replica)] : [],
    remark: storeRemark(world, node, replica),
  };
}

function statusWords(world: World, node: NodeState, now: Micros): string {
  const status = storeStatus(world, node.id);
  if (!('since' in status)) return t('running since {since}', { since: clock(node.bootedAt) });
  return t(
    '{kind, select, destroyed {destroyed with its disk} paused {paused} other {down}} since {since}, for {time}',
    { kind: status.kind, since: clock(status.since), time: duration(now - status.since) },
  );
}

function roleWords(world: World, replica: Replica): string {
  const since = clock(replica.since);
  const status = replicaStatus(replica, true);
  if (status === 'leader') return t('leader since {since}', { since });
  if (status === 'learner' || status === 'empty') return standingWord(status);
  if (replica.campaign !== null)
    return t('{role} since {since}, votes from {voters}', {
      role: standingWord(status),
      since,
      voters: nodeNames(votersFor(replica.campaign)),
    });
  if (replica.leader !== null && isAlive(world, replica.leader)) {
    const elected = termSpans(world, replica.region).findLast(({ term }) => term === replica.term);
    const from = Math.max(replica.since, elected?.leaderFrom ?? 0);
    return t('follower of {leader} since {since}', {
      leader: nodeName(replica.leader),
      since: clock(from),
    });
  }
  return t('follower since {since}, without a leader', { since });
}

/** Timers and leases, with the values of a real TiKV. */
function timingFields(world: World, replica: Replica, now: Micros): Field[] {
  const { settings } = world;
  const { timer, role } = replica;
  const lease = leaseOf(world, replica, now);
  const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
  const tickField = field(
    'tick',
    duration(tick),
    t('raft-base-tick-interval: the unit of all Raft timers.'),
    realOf('raftstore.raft-base-tick-interval'),
  );
  if (role === 'leader') {
    const heartbeat = field(
      t('heartbeat'),
      duration(tick * settings['raftstore.raft-heartbeat-ticks']),
      t('How often it sends heartbeats. They keep its followers from starting an election.'),
      '2\u00a0s',
    );
    return [heartbeat, ...(lease ? [leaseField(lease, now)] : []), tickField];
  }
  if (timer === null) return [tickField];
  const waits = duration(timer.ticks * timer.tickMicros);
  const means = t(
    'Random each time (now {ticks} ticks), so that stores rarely ask for votes together. It ends in {time} unless a leader sends something.',
    { ticks: timer.ticks, time: duration(timer.endsAt - now) },
  );
  return [field(t('election timeout'), waits, means, t('10 to 20\u00a0s')), tickField];
}

function safeTsFields(world: World, { safeTs }: Replica, now: Micros): Field[] {
  if (!world.settings['resolved-ts.enable']) return [];
  const means = t(
    'It has every commit up to this moment, so it answers stale reads up to there alone.',
  );
  return [field('safe-ts', ageWords(world, safeTs, now), means)];
}

function leaseField({ state, until }: Lease, now: Micros): Field {
  return field(
    t('lease'),
    state === 'valid'
      ? duration(until - now)
      : t('{state, select, expired {expired} other {suspect}}', { state }),
    t(
      'How long it may still answer reads alone. Each heartbeat that a majority answers renews it.',
    ),
    realOf('raftstore.raft-store-max-leader-lease'),
  );
}

function waysOf(world: World, replica: Replica): Way[] {
  const ways: Way[] = [
    {
      words: t('Region {region}', { region: replica.region }),
      to: { type: 'region', region: replica.region },
    },
  ];
  const { leader } = replica;
  if (leader !== null && leader !== replica.store)
    ways.push({
      words: t('{store}, its leader', { store: nodeName(leader) }),
      to: { type: 'node', node: leader },
    });
  if (replica.log.lastIndex >= replica.log.firstIndex)
    ways.push({
      words: t('entry {index}, its last', { index: replica.log.lastIndex }),
      to: { type: 'entry', index: replica.log.lastIndex },
    });
  const cut = Object.keys(world.nodes).find((other) => isCut(world, replica.store, other));
  if (cut !== undefined)
    ways.push({
      words: t('cut link to {node}', { node: nodeName(cut) }),
      to: { type: 'link', from: replica.store, to: cut },
    });
  return ways;
}

function progressTable(world: World, leader: Replica): InspectedTable {
  return {
    title: t('Progress: what {store} knows about its followers', { store: nodeName(leader.store) }),
    heads: [t('Store'), t('state'), 'matched', 'next_idx', 'inflight', 'active'],
    numeric: [2, 3, 4],
    rows: leader.progress
      .filter((line) => line.store !== leader.store)
      .map((line) => ({
        key: line.store,
        cells: [nodeName(line.store), ...progressCells(world, line)],
      })),
  };
}

function storeRemark(world: World, node: NodeState, replica: Replica): string | null {
  const status = storeStatus(world, node.id);
  switch (status.kind) {
    case 'destroyed':
      return null;
    case 'down':
      return status.panic === null
        ? t(
            'It lost power, and what was only in its memory is gone. {store} will restart from its disk.',
            { store: nodeName(node.id) },
          )
        : t('Stopped because of {culprit}: {panic}', {
            culprit: culpritOf(world),
            panic: status.panic,
          });
    case 'paused':
      return t('It processes nothing. Its clock runs on, and messages wait for it.');
    case 'disk-trouble':
      return t(
        'Its disk is {fault, select, full {full} other {stuck}}, so it stores no new entries.',
        { fault: status.fault },
      );
    case 'retiring':
      return t('It is retiring: PD moves its replicas to other stores.');
    case 'retired':
      return t('It has retired: PD no longer counts it as part of the cluster.');
    case 'cut-off':
    case 'running':
      return runningRemark(world, node, replica);
  }
  return assertNever(status);
}

function runningRemark(world: World, node: NodeState, replica: Replica): string | null {
  if (node.writes.length > 0)
    return t(
      '{count, plural, one {# synced write} other {# synced writes}} on the way to its disk.',
      { count: node.writes.length },
    );
  const cut = Object.keys(world.nodes).filter(
    (other) => other !== node.id && isCut(world, node.id, other),
  );
  if (cut.length > 0) return t('Cannot reach {nodes}: the link is cut.', { nodes: nodeNames(cut) });
  return replica.role === 'leader'
    ? t('It commits an entry of its own term as soon as a majority has it on disk.')
    : null;
}

function inspectKey(world: World, { key, space }: KeyThing): Inspected | null {
  const region = regionAt(mapRegions(world), boundOf(space ?? 'txn', key));
  if (region === null) return null;
  const name = shown(key);
  return {
    ...NOTHING,
    title: space === 'raw' ? capital(t('raw key {name}', { name })) : t('Key {name}', { name }),
    under: t('Each replica of Region {region} keeps its rows.', { region }),
    ways: [{ words: t('Region {region}', { region }), to: { type: 'region', region } }],
  };
}

function inspectEntry(world: World, region: RegionId, index: number): Inspected | null {
  const replicas = replicasOf(world, region);
  const entry = newestEntry(world, region, index);
  if (entry === null) return null;
  return {
    ...NOTHING,
    title: t('Entry {index, number}', { index }),
    under: t('term {term}: {content}', {
      term: entry.term,
      content:
        entry.content.type === 'admin'
          ? entryLabel(entry.content)
          : contentWords(world, entry.content),
    }),
    tables: [
      {
        title: t('Where it is'),
        heads: [t('Store'), t('term'), t('state')],
        numeric: [1],
        rows: replicas.map((replica) => ({
          key: replica.store,
          cells: [
            nodeName(replica.store),
            String(entryAt(replica.log, index)?.term ?? '–'),
            entryStateWords(world, replica, index),
          ],
        })),
      },
    ],
    entry: index,
  };
}
