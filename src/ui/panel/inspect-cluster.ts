// Clients, operations, PD, Regions and links under the inspector.

import { assertNever } from '../../base/assert.ts';
import { t } from '../../language/translate.ts';
import { mapped } from '../../projections/cluster/region-map.ts';
import { isPdGroup, pdMembers } from '../../projections/cluster/pd-group.ts';
import { journalWords } from '../../projections/journal/journal-sentences.ts';
import { memberSentence, memberWords } from '../../projections/pd/pd-group-words.ts';
import { printRequest } from '../../lab/commands/clients.ts';
import { callErrorWords } from '../../projections/clients/failure-words.ts';
import { answerWords, endedSentence } from '../../projections/clients/outcome-words.ts';
import { requestWords } from '../../projections/clients/request-words.ts';
import {
  capital,
  clock,
  commas,
  duration,
  longName,
  nameIn,
  nodeName,
  nodeNames,
  percent,
  shown,
} from '../../projections/state/format.ts';
import {
  planWords,
  reasonWords,
  rejectionWords,
  stateWords,
} from '../../projections/pd/operator-words.ts';
import type { Operation } from '../../projections/state/clients.ts';
import type { NodeState } from '../../projections/state/cluster.ts';
import { storeCounts } from '../../projections/state/pd.ts';
import { commitOf, operation as operationOf } from '../../projections/cluster/questions.ts';
import { momentOf } from '../../projections/status/moment.ts';
import { operationStatus } from '../../projections/clients/operation-status.ts';
import { linkKey, type World } from '../../projections/state/world.ts';
import { messageLabel } from '../../projections/network/message-label.ts';
import { microsOf } from '../../tikv/config.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../tikv/ids.ts';
import { elsewhereWord, servedWord } from '../kit/words.ts';
import {
  field,
  fieldsOf,
  NOTHING,
  realOf,
  type Field,
  type Inspected,
  type InspectedTable,
  type Way,
} from './inspected.ts';

export function inspectClient(world: World, node: NodeState): Inspected {
  const client = world.clients[node.id];
  const operations = [...(client?.ended ?? []), ...(client?.open ?? [])].slice(-8).toReversed();
  const cached = Object.values(client?.cache ?? {})[0];
  return {
    ...NOTHING,
    node: node.id,
    title: longName(node.id),
    under:
      cached === undefined
        ? 'has not cached a Region yet, so it will ask PD first'
        : `cached leader of Region ${cached.region.id}: ${cached.leader === null ? 'none' : nodeName(cached.leader)}`,
    tables: [
      {
        title: 'Operations, newest first',
        heads: ['Operation', 'Result'],
        numeric: [],
        rows: operations.map((each) => ({
          key: String(each.op),
          cells: [printRequest(each.request), toldWords(each)],
          to: { type: 'operation', op: each.op },
        })),
      },
    ],
    remark: operations.length === 0 ? 'It has not sent a request yet.' : null,
  };
}

function toldWords(operation: Operation): string {
  const status = operationStatus(operation);
  switch (status.kind) {
    case 'asking-pd':
      return status.wants === 'timestamp' ? 'waiting for a timestamp' : 'waiting for PD';
    case 'waiting':
      return `waiting for ${nodeName(status.store)}`;
    case 'retrying':
      return 'waiting to retry';
    case 'abandoned':
      return 'no answer: the client lost power';
    case 'ok':
    case 'failed':
    case 'unknown': {
      const served = servedWord(operation);
      const answer = `${answerWords(status.outcome, operation.setback)}${elsewhereWord(operation)}`;
      return served === null ? answer : `${answer} (${served})`;
    }
  }
  return assertNever(status);
}

/** RPCs that serve a request, by its type; a transaction's own steps are its two phases. */
const RPC_OF: Readonly<Record<string, string>> = {
  put: 'RawPut',
  get: 'RawGet',
  delete: 'RawDelete',
  scan: 'RawScan',
  cas: 'RawCompareAndSwap',
  begin: 'Tso',
  'txn-get': 'KvGet',
  'txn-scan': 'KvScan',
  'txn-put': 'none before the commit',
  'txn-delete': 'none before the commit',
  commit: 'KvPrewrite, Tso, KvCommit',
  rollback: 'KvBatchRollback',
};

const OF_OPERATION = {
  rpc: 'What TiKV’s client calls for this operation.',
  started: 'When the client started it.',
  took: 'The time from the client’s request to its answer.',
  'waits for': 'The time since the client’s request.',
  attempts: 'How often the client sent it. It tries again after a rejection or a timeout.',
  region: 'The Region that it was last sent to, from the client’s cache or from PD.',
  to: 'The store that it was last sent to.',
};

export function inspectOperation(world: World, op: number, now: Micros): Inspected | null {
  const found = operationOf(world, op);
  if (found === null) return null;
  const { request, client, startedAt, endedAt, region, to } = found;
  const known = found.cached ? 'from its cache' : 'asked PD';
  const fields = fieldsOf(OF_OPERATION, {
    rpc: RPC_OF[request.type] ?? request.type,
    started: `${clock(startedAt)}\u00a0s`,
    [endedAt === null ? 'waits for' : 'took']: duration((endedAt ?? now) - startedAt),
    attempts: commas(found.attempts),
    region: region === null ? 'none yet' : `${region}, ${known}`,
    to: to === null ? 'not sent yet' : nodeName(to),
  });
  const ways: Way[] = [{ words: longName(client), to: { type: 'node', node: client } }];
  if (to !== null) ways.push({ words: nodeName(to), to: { type: 'node', node: to } });
  if (region !== null) ways.push({ words: `Region ${region}`, to: { type: 'region', region } });
  if ('key' in request && request.type.startsWith('txn-'))
    ways.push({ words: `key ${shown(request.key)}`, to: { type: 'key', key: request.key } });
  return {
    ...NOTHING,
    title: `Operation ${op}`,
    under: `${longName(client)} asked to ${requestWords(request)}`,
    fields: [...fields, ...timestampFields(world, found)],
    ways,
    remark: endWords(found, now),
  };
}

function endWords(operation: Operation, now: Micros): string {
  const status = operationStatus(operation);
  switch (status.kind) {
    case 'asking-pd':
    case 'waiting':
      return 'It has no answer yet.';
    case 'retrying': {
      const { error, until, kind } = status.backoff;
      return `${capital(callErrorWords(error))}. The client will retry in ${duration(until - now)} (backoff ${kind}).`;
    }
    case 'abandoned':
      return 'The client lost power, so no one is waiting for the answer.';
    case 'ok':
    case 'failed':
    case 'unknown':
      return endedSentence(longName(operation.client), { ...operation, outcome: status.outcome });
  }
  return assertNever(status);
}

/** The timestamps of the transaction that the operation belongs to. */
function timestampFields(world: World, { client, startedAt, outcome }: Operation): Field[] {
  const result = outcome?.status === 'ok' ? outcome.result : null;
  const startTs = result !== null && 'startTs' in result ? result.startTs : null;
  const txn = world.transactions.list.find(
    (each) =>
      each.startTs === startTs ||
      (startTs === null &&
        each.client === client &&
        each.begunAt <= startedAt &&
        each.endedAt === null),
  );
  if (txn === undefined) return [];
  const fields = [
    field('start_ts', commas(txn.startTs), 'The transaction reads the data as of this timestamp.'),
  ];
  if (txn.commitTs !== null)
    fields.push(
      field('commit_ts', commas(txn.commitTs), 'Reads from this timestamp on see its writes.'),
    );
  return fields;
}

const OF_PD = {
  tso: 'Timestamps that it has issued.',
  regions: 'Regions that stores have reported to it.',
  'store heartbeat': 'How often each store reports to PD.',
};

/** Each store, as PD knows it. */
export const pdStores = ({ pd }: World): InspectedTable => ({
  title: 'Stores, as PD sees them',
  heads: ['Store', 'state', 'leaders', 'Regions'],
  numeric: [2, 3],
  rows: Object.values(pd.stores).map(({ id, state }) => {
    const { leaders, regions } = storeCounts(pd, id);
    return {
      key: String(id),
      cells: [`S${id}`, state, commas(leaders), commas(regions)],
      to: { type: 'node', node: storeNode(id) },
    };
  }),
});

/** What PD wants of Regions, why, and what came of it. */
const pdOrders = ({ pd }: World): InspectedTable => ({
  title: 'Orders, newest first',
  heads: ['Region', 'order', 'state'],
  numeric: [],
  rows: [...pd.ended, ...Object.values(pd.operators)]
    .slice(-ORDERS_SHOWN)
    .toReversed()
    .map((state) => {
      const { id, regionId: region, steps, reason } = state.plan;
      const what = `${capital(planWords(region, steps))}, because ${reasonWords(reason)}`;
      const ending = state.why === null ? null : `It ended because ${journalWords(state.why)}`;
      const order = [what, ending, rejectionWords(state)].filter((part) => part !== null);
      return {
        key: String(id),
        cells: [`R${region}`, order.join('. '), stateWords(state)],
        to: { type: 'region', region },
      };
    }),
});

const ORDERS_SHOWN = 6;

const membersTable = (world: World): Inspected['tables'][number] => ({
  title: 'Members',
  heads: ['member', 'role', 'term'],
  numeric: [2],
  rows: pdMembers(world).map((node) => ({
    key: node,
    cells: [
      nameIn(world, node),
      memberWords(world, node),
      String(world.pd.group.roles[node]?.term ?? ''),
    ],
    to: { type: 'node', node },
  })),
});

export function inspectPd(world: World, node: NodeState): Inspected {
  const { pd, settings } = world;
  const heartbeat = 'raftstore.pd-store-heartbeat-tick-interval';
  return {
    ...NOTHING,
    node: node.id,
    title: isPdGroup(world) ? `Placement driver ${nameIn(world, node.id)}` : 'Placement driver',
    under: isPdGroup(world)
      ? memberSentence(world, node.id)
      : pd.bootstrapped
        ? 'knows where every Region is, from the latest heartbeats'
        : 'waiting for the first store',
    fields: fieldsOf(
      OF_PD,
      {
        tso: commas(pd.given),
        regions: commas(Object.keys(pd.regions).length),
        'store heartbeat': duration(microsOf(settings[heartbeat])),
      },
      { 'store heartbeat': realOf(heartbeat) },
    ),
    tables: [
      ...(isPdGroup(world) ? [membersTable(world)] : []),
      pdStores(world),
      ...(pd.ended.length + Object.keys(pd.operators).length === 0 ? [] : [pdOrders(world)]),
      {
        title: 'Regions, as last reported',
        heads: ['Region', 'leader', 'term'],
        numeric: [2],
        rows: Object.values(pd.regions)
          .slice(0, 12)
          .map(({ region, leader, term }) => ({
            key: String(region.id),
            cells: [`R${region.id}`, `S${leader.storeId}`, commas(term)],
            to: { type: 'region', region: region.id },
          })),
      },
    ],
  };
}

const OF_REGION = {
  start_key: 'The first key in this Region.',
  end_key: 'The first key after this Region. None means that it has all keys to the end.',
  conf_ver: 'Grows with every membership change, so that stores recognize outdated messages.',
  version: 'Grows with every split or merge, so that stores reject requests for the old borders.',
  commit: 'The highest commit index on any store.',
  applied: 'The data shown here includes all entries up to this one.',
  keys: 'Raw keys in its applied data.',
  'region-split-size': 'A Region larger than this many bytes is split.',
};

export function inspectRegion(world: World, id: RegionId): Inspected | null {
  const state = world.regions[id];
  if (state === undefined) return null;
  const { region, applied, data } = state;
  const values = {
    start_key: mapped(region).from ?? t('none'),
    end_key: mapped(region).to ?? t('none'),
    conf_ver: commas(region.epoch.confVer),
    version: commas(region.epoch.version),
    commit: commas(commitOf(world, id)),
    applied: commas(applied),
    keys: commas(data.length),
    'region-split-size': commas(world.settings['coprocessor.region-split-size']),
  };
  const real = { 'region-split-size': realOf('coprocessor.region-split-size') };
  return {
    ...NOTHING,
    title: `Region ${id}`,
    under: momentOf(world, id, world.at).chip,
    fields: fieldsOf(OF_REGION, values, real),
    tables: [
      {
        title: 'Peers',
        heads: ['Store', 'peer', 'role'],
        numeric: [1],
        rows: region.peers.map((peer) => ({
          key: String(peer.id),
          cells: [`S${peer.storeId}`, String(peer.id), peer.role],
          to: { type: 'node', node: storeNode(peer.storeId) },
        })),
      },
    ],
  };
}

const OF_LINK = {
  latency: 'How long a message takes in this direction.',
  jitter: 'How much the latency of a message can vary, up or down.',
  loss: 'How many messages never arrive.',
  duplicate: 'How many Raft messages arrive twice.',
  reorder: 'How many Raft messages a later one overtakes.',
  sent: 'Messages sent since the start.',
  delivered: 'Messages that arrived.',
  lost: 'Messages that never arrived.',
  rate: 'In the last full second of virtual time.',
};

export function inspectLink(world: World, from: NodeId, to: NodeId): Inspected | null {
  const link = world.links[linkKey(from, to)];
  if (link === undefined) return null;
  const under = world.flights.filter((each) => each.from === from && each.to === to);
  return {
    ...NOTHING,
    title: `Link ${nodeName(from)} to ${nodeName(to)}`,
    under: link.cut
      ? `cut since ${clock(link.cutSince ?? 0)}`
      : link.changed
        ? 'changed by you'
        : 'with the cluster’s default values',
    fields: fieldsOf(
      OF_LINK,
      {
        latency: duration(link.latency),
        jitter: `± ${duration(link.jitter)}`,
        loss: percent(link.lossPerMillion),
        duplicate: percent(link.duplicatePerMillion),
        reorder: percent(link.reorderPerMillion),
        sent: commas(link.sent),
        delivered: commas(link.delivered),
        lost: commas(link.lost),
        rate: `${commas(link.rateBefore)} a second`,
      },
      { latency: 'under 1\u00a0ms in one data center' },
    ),
    tables: [
      {
        title: 'Messages in flight',
        heads: ['Message', 'sent'],
        numeric: [1],
        rows: under.slice(0, 8).map((each) => ({
          key: each.id,
          cells: [messageLabel(each.message), clock(each.sentAt)],
          to: { type: 'message', id: each.id },
        })),
      },
    ],
    ways: [
      { words: nodeName(from), to: { type: 'node', node: from } },
      { words: nodeName(to), to: { type: 'node', node: to } },
      { words: `back: ${nodeNames([to, from])}`, to: { type: 'link', from: to, to: from } },
    ],
  };
}
