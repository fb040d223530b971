// Clients, operations, PD, Regions and links under the inspector.

import { assertNever } from '../../../base/assert.ts';
import { t } from '../../../language/translate.ts';
import { mapped } from '../../../projections/topics/cluster/region-map.ts';
import { isPdGroup, pdMembers } from '../../../projections/topics/cluster/pd-group.ts';
import { journalWords } from '../../../projections/topics/journal/journal-sentences.ts';
import { memberSentence, memberWords } from '../../../projections/topics/pd/pd-group-words.ts';
import { printRequest } from '../../../lab/commands/clients.ts';
import { callErrorWords } from '../../../projections/topics/clients/failure-words.ts';
import { answerWords, endedSentence } from '../../../projections/topics/clients/outcome-words.ts';
import { requestWords } from '../../../projections/topics/clients/request-words.ts';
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
} from '../../../projections/state/format.ts';
import {
  planWords,
  reasonWords,
  rejectionWords,
  stateWords,
} from '../../../projections/topics/pd/operator-words.ts';
import type { Operation } from '../../../projections/state/clients.ts';
import type { LinkState, NodeState } from '../../../projections/state/cluster.ts';
import { storeCounts } from '../../../projections/state/pd.ts';
import {
  commitOf,
  operation as operationOf,
} from '../../../projections/topics/cluster/questions.ts';
import { isSetupOp } from '../../../projections/state/samples.ts';
import { statusPhrase } from '../../../projections/topics/status/status-words.ts';
import { operationStatus } from '../../../projections/topics/clients/operation-status.ts';
import { linkKey, type World } from '../../../projections/state/world.ts';
import { messageLabel } from '../../../projections/topics/network/message-label.ts';
import { microsOf } from '../../../tikv/config.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { elsewhereWord, servedWord } from '../../drawing/words.ts';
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
import { ageWords } from '../../../projections/topics/transactions/staleness.ts';

export function inspectClient(world: World, node: NodeState): Inspected {
  const client = world.clients[node.id];
  const operations = [...(client?.ended ?? []), ...(client?.open ?? [])]
    .filter(({ op }) => !isSetupOp(world, op))
    .slice(-8)
    .toReversed();
  const cached = Object.values(client?.cache ?? {})[0];
  return {
    ...NOTHING,
    node: node.id,
    title: longName(node.id),
    under:
      cached === undefined
        ? t('has not cached a Region yet, so it will ask PD first')
        : t('cached leader of Region {region}: {leader}', {
            region: cached.region.id,
            leader: cached.leader === null ? t('none') : nodeName(cached.leader),
          }),
    tables: [
      {
        title: t('Operations, newest first'),
        heads: [t('Operation'), t('Result')],
        numeric: [],
        rows: operations.map((each) => ({
          key: String(each.op),
          cells: [printRequest(each.request), toldWords(each)],
          to: { type: 'operation', op: each.op },
        })),
      },
    ],
    remark: operations.length === 0 ? t('It has not sent a request yet.') : null,
  };
}

function toldWords(operation: Operation): string {
  const status = operationStatus(operation);
  switch (status.kind) {
    case 'asking-pd':
      return status.wants === 'timestamp' ? t('waiting for a timestamp') : t('waiting for PD');
    case 'waiting':
      return t('waiting for {store}', { store: nodeName(status.store) });
    case 'retrying':
      return t('waiting to retry');
    case 'abandoned':
      return t('no answer: the client lost power');
    case 'ok':
    case 'failed':
    case 'unknown': {
      const served = servedWord(operation);
      const answer = `${answerWords(status.outcome, operation.setback)}${elsewhereWord(operation)}`;
      return served === null ? answer : t('{answer} ({served})', { answer, served });
    }
  }
  return assertNever(status);
}

/** RPCs that serve a request, by its type; a transaction's own steps are its two phases. */
const rpcs = (): Readonly<Record<string, string>> => ({
  put: 'RawPut',
  get: 'RawGet',
  delete: 'RawDelete',
  scan: 'RawScan',
  cas: 'RawCompareAndSwap',
  // Untranslated: this is the name of an RPC.
  begin: 'Tso',
  'txn-get': 'KvGet',
  'txn-scan': 'KvScan',
  'txn-put': t('none before the commit'),
  'txn-delete': t('none before the commit'),
  // Untranslated: these are the names of RPCs.
  commit: 'KvPrewrite, Tso, KvCommit',
  rollback: 'KvBatchRollback',
});

function operationFields(operation: Operation, now: Micros): Field[] {
  const { request, startedAt, endedAt, attempts, to } = operation;
  const time = duration((endedAt ?? now) - startedAt);
  return [
    field(
      'rpc',
      rpcs()[request.type] ?? request.type,
      t('What TiKV’s client calls for this operation.'),
    ),
    field(
      t('started (context: at a time)'),
      `${clock(startedAt)}\u00a0s`,
      t('When the client started it.'),
    ),
    endedAt === null
      ? field(t('waits for (context: a duration)'), time, t('The time since the client’s request.'))
      : field(t('took'), time, t('The time from the client’s request to its answer.')),
    field(
      t('attempts'),
      commas(attempts),
      t('How often the client sent it. It tries again after a rejection or a timeout.'),
    ),
    field(
      'region',
      routeWords(operation),
      t('The Region that it was last sent to, from the client’s cache or from PD.'),
    ),
    field(
      t('to (context: a receiver)'),
      to === null ? t('not sent yet') : nodeName(to),
      t('The store that it was last sent to.'),
    ),
  ];
}

function routeWords({ region, cached }: Operation): string {
  if (region === null) return t('none yet');
  return cached ? t('{region}, from its cache', { region }) : t('{region}, asked PD', { region });
}

export function inspectOperation(world: World, op: number, now: Micros): Inspected | null {
  const found = operationOf(world, op);
  if (found === null) return null;
  const { request, client, region, to } = found;
  const ways: Way[] = [{ words: longName(client), to: { type: 'node', node: client } }];
  if (to !== null) ways.push({ words: nodeName(to), to: { type: 'node', node: to } });
  if (region !== null)
    ways.push({ words: t('Region {region}', { region }), to: { type: 'region', region } });
  if ('key' in request && request.type.startsWith('txn-'))
    ways.push({
      words: t('key {key}', { key: shown(request.key) }),
      to: { type: 'key', key: request.key },
    });
  return {
    ...NOTHING,
    title: t('Operation {op}', { op }),
    under: t('{client} asked to {operation}', {
      client: longName(client),
      operation: requestWords(request),
    }),
    fields: [...operationFields(found, now), ...timestampFields(world, found)],
    ways,
    remark: endWords(found, now),
  };
}

function endWords(operation: Operation, now: Micros): string {
  const status = operationStatus(operation);
  switch (status.kind) {
    case 'asking-pd':
    case 'waiting':
      return t('It has no answer yet.');
    case 'retrying': {
      const { error, until, kind } = status.backoff;
      return t('{error}. The client will retry in {time} (backoff {kind}).', {
        error: capital(callErrorWords(error)),
        time: duration(until - now),
        kind,
      });
    }
    case 'abandoned':
      return t('The client lost power, so no one is waiting for the answer.');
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
    field(
      'start_ts',
      commas(txn.startTs),
      t('The transaction reads the data as of this timestamp.'),
    ),
  ];
  if (txn.commitTs !== null)
    fields.push(
      field('commit_ts', commas(txn.commitTs), t('Reads from this timestamp on see its writes.')),
    );
  return fields;
}

/** Each store, as PD knows it. */
export const pdStores = ({ pd }: World): InspectedTable => ({
  title: t('Stores, as PD sees them'),
  heads: [t('Store'), t('state'), t('leaders'), t('Regions')],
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
  title: t('Orders, newest first'),
  heads: [t('Region'), t('order (context: of PD)'), t('state')],
  numeric: [],
  rows: [...pd.ended, ...Object.values(pd.operators)]
    .slice(-ORDERS_SHOWN)
    .toReversed()
    .map((state) => {
      const { id, regionId: region, steps, reason } = state.plan;
      const what = t('{plan}, because {reason}', {
        plan: capital(planWords(region, steps)),
        reason: reasonWords(reason),
      });
      const ending =
        state.why === null
          ? null
          : t('It ended because {reason}', { reason: journalWords(state.why) });
      const order = [ending, rejectionWords(state)]
        .filter((part) => part !== null)
        .reduce((before, next) => t('{before}. {next}', { before, next }), what);
      return {
        key: String(id),
        cells: [`R${region}`, order, stateWords(state)],
        to: { type: 'region', region },
      };
    }),
});

const ORDERS_SHOWN = 6;

const membersTable = (world: World): Inspected['tables'][number] => ({
  title: t('Members'),
  heads: [t('member'), t('role'), t('term')],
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
  const resolved = field(
    'min-resolved-ts',
    ageWords(world, pd.minResolvedTs),
    t(
      'The oldest timestamp that the stores with leaders have reported. Nothing more can commit up to it.',
    ),
  );
  return {
    ...NOTHING,
    node: node.id,
    title: isPdGroup(world)
      ? t('Placement driver {name}', { name: nameIn(world, node.id) })
      : t('Placement driver'),
    under: isPdGroup(world)
      ? memberSentence(world, node.id)
      : pd.bootstrapped
        ? t('knows where every Region is, from the latest heartbeats')
        : t('waiting for the first store'),
    fields: [
      field(
        'tso',
        commas(pd.given),
        t('Timestamps that it has issued, without the routine ones for stale reads.'),
      ),
      ...(settings['resolved-ts.enable'] ? [resolved] : []),
      field(
        'regions',
        commas(Object.keys(pd.regions).length),
        t('Regions that stores have reported to it.'),
      ),
      field(
        t('store heartbeat'),
        duration(microsOf(settings[heartbeat])),
        t('How often each store reports to PD.'),
        realOf(heartbeat),
      ),
    ],
    tables: [
      ...(isPdGroup(world) ? [membersTable(world)] : []),
      pdStores(world),
      ...(pd.ended.length + Object.keys(pd.operators).length === 0 ? [] : [pdOrders(world)]),
      {
        title: t('Regions, as last reported'),
        heads: [t('Region'), t('leader'), t('term')],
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

const ofRegion = () => ({
  start_key: t('The first key in this Region.'),
  end_key: t('The first key after this Region. None means that it has all keys to the end.'),
  conf_ver: t('Grows with every membership change, so that stores recognize outdated messages.'),
  version: t(
    'Grows with every split or merge, so that stores reject requests for the old borders.',
  ),
  commit: t('The highest commit index on any store.'),
  applied: t('The data shown here includes all entries up to this one.'),
  keys: t('Raw keys in its applied data.'),
  'region-split-size': t('A Region larger than this many bytes is split.'),
});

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
    title: t('Region {region}', { region: id }),
    under: statusPhrase(world, id, world.at),
    fields: fieldsOf(ofRegion(), values, real),
    tables: [
      {
        title: t('Peers'),
        heads: [t('Store'), t('peer'), t('role')],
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

const linkFields = (link: LinkState): Field[] => [
  field(
    t('latency'),
    duration(link.latency),
    t('How long a message takes in this direction.'),
    t('under 1\u00a0ms in one data center'),
  ),
  field(
    t('jitter'),
    `± ${duration(link.jitter)}`,
    t('How much the latency of a message can vary, up or down.'),
  ),
  field(
    t('loss (context: a rate)'),
    percent(link.lossPerMillion),
    t('How many messages never arrive.'),
  ),
  field(
    t('duplicate (context: a rate)'),
    percent(link.duplicatePerMillion),
    t('How many Raft messages arrive twice.'),
  ),
  field(
    t('reorder (context: a rate)'),
    percent(link.reorderPerMillion),
    t('How many Raft messages a later one overtakes.'),
  ),
  field(t('sent'), commas(link.sent), t('Messages sent since the start.')),
  field(t('delivered'), commas(link.delivered), t('Messages that arrived.')),
  field(t('lost'), commas(link.lost), t('Messages that never arrived.')),
  field(
    t('rate'),
    t('{count, number} a second', { count: link.rateBefore }),
    t('In the last full second of virtual time.'),
  ),
];

export function inspectLink(world: World, from: NodeId, to: NodeId): Inspected | null {
  const link = world.links[linkKey(from, to)];
  if (link === undefined) return null;
  const under = world.flights.filter((each) => each.from === from && each.to === to);
  return {
    ...NOTHING,
    title: t('Link {from} to {to}', { from: nodeName(from), to: nodeName(to) }),
    under: link.cut
      ? t('cut since {time}', { time: clock(link.cutSince ?? 0) })
      : link.changed
        ? t('changed by you')
        : t('with the cluster’s default values'),
    fields: linkFields(link),
    tables: [
      {
        title: t('Messages in flight'),
        heads: [t('Message'), t('sent (context: at a time)')],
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
      {
        words: t('back: {nodes}', { nodes: nodeNames([to, from]) }),
        to: { type: 'link', from: to, to: from },
      },
    ],
  };
}
