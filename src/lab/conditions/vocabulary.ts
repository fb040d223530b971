// Defines the names and functions, such as `leader()` and `seen()`, with which conditions query a cluster's state and
// journal. Conditions appear in `wait until`, `lab.until`, lesson scripts and challenge goals.

import { pdLeader, pdNode } from '../../projections/topics/cluster/pd-group.ts';
import { bytesOf, textOf, type Bytes } from '../../base/bytes.ts';
import { closestWord } from '../../base/closest-word.ts';
import {
  BadArgument,
  isPredicate,
  type CallArgument,
  type PredicateArg,
  type Value,
  type Vocabulary,
  type VocabularyFunction,
} from '../../base/expression.ts';
import { memoizeByText } from '../../base/memoize.ts';
import { inEnglish, paragraph, t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import type { ClientRequest, ClientResult } from '../../tikv/client/request.ts';
import { parseNodeId, type Micros, type NodeId } from '../../tikv/ids.ts';
import type { Operation } from '../../projections/state/clients.ts';
import { votersFor } from '../../projections/topics/raft/vote.ts';
import { shownContent } from '../../projections/topics/raft/shown-content.ts';
import { regionPairs } from '../../projections/topics/transactions/key-lookup.ts';
import { dataAt } from '../../projections/state/region-data.ts';
import { entryAt } from '../../projections/state/log-window.ts';
import {
  candidatesOf,
  commitOf,
  leaderOf,
  leadersOf,
  newestTerm,
  openOperations,
  operation,
  replicasOf,
  storesOf,
} from '../../projections/topics/cluster/selectors.ts';
import type { Flight } from '../../projections/state/messages.ts';
import type { Replica } from '../../projections/state/raft.ts';
import { isSettled } from '../../projections/topics/clients/client-status.ts';
import { zoneOf } from '../../projections/topics/cluster/zone.ts';
import type { World } from '../../projections/state/world.ts';
import { whyWords } from '../../projections/topics/clients/failure-words.ts';
import { messageLabel } from '../../projections/topics/network/message-label.ts';
import { type EventView, type JournalTail, viewOf } from './journal-tail.ts';
import { MATH_FUNCTIONS } from './math-functions.ts';
import { cpuView, trafficView } from './traffic-vocabulary.ts';
import {
  keyArgument,
  lockView,
  lockViews,
  newestVersion,
  positionView,
  txnView,
  txnViews,
  versionViews,
} from './txn-vocabulary.ts';

/** The state against which a condition is evaluated. */
export interface ConditionContext {
  readonly world: World;
  readonly journal: JournalTail;
  now(): Micros;
}

export function vocabularyOf(context: ConditionContext): Vocabulary {
  return {
    names: { now: () => context.now() / 1000 },
    functions: Object.assign(stateFunctions(context), MATH_FUNCTIONS, journalFunctions(context)),
  };
}

const arityOf = memoizeByText((usage) => {
  const names = usage.match(/[[\w]+(?=[\],)])/g) ?? [];
  return { min: names.filter((name) => !name.startsWith('[')).length, max: names.length };
});

/** Defines a function from its usage text, in which optional arguments are in brackets. */
const fn = (usage: string, call: (args: readonly CallArgument[]) => Value): VocabularyFunction => {
  const { min, max } = arityOf(usage);
  return { usage, min, max, call };
};

function stateFunctions(context: ConditionContext): Record<string, VocabularyFunction> {
  const { world } = context;
  const store = (arg: CallArgument | undefined) => nodeId(world, arg, 'store');
  const region = (id: CallArgument | undefined) => regionId(id, oldestRegion(world));
  return {
    region: fn('region(id)', ([id]) => regionView(context, regionId(id))),
    regions: fn('regions()', () =>
      Object.keys(world.regions).map((id) => regionView(context, Number(id))),
    ),
    store: fn('store(id)', ([id]) => storeView(world, store(id))),
    stores: fn('stores()', () => storesOf(world).map((each) => storeView(world, each))),
    node: fn('node(id)', ([id]) => nodeView(world, nodeId(world, id, null))),
    leader: fn('leader([region])', ([id]) => leaderOf(world, region(id))?.store ?? null),
    leaders: fn('leaders([region])', ([id]) => leadersOf(world, region(id)).map(peerStore)),
    peer: fn('peer(store, [region])', ([at, id]) => peerView(world, store(at), region(id))),
    // Untranslated: the usage string is code.
    entry: fn('entry(store, region, index)', ([at, id, index]) =>
      entryView(world, store(at), regionId(id), index),
    ),
    safeTs: fn(
      'safeTs(store, [region])',
      ([at, id]) => world.replicas[store(at)]?.[region(id)]?.safeTs ?? null,
    ),
    client: fn('client(id)', ([id]) => clientView(world, nodeId(world, id, 'client'))),
    op: fn('op(number)', ([number]) => operationView(opOf(world, number))),
    ops: fn('ops([client])', ([id]) => operationsOf(world, id)),
    key: fn('key(k)', ([key]) => keyView(world, key)),
    txn: fn('txn(name)', ([name]) => txnView(world, name)),
    txns: fn('txns()', () => txnViews(world)),
    lock: fn('lock(k)', ([key]) => lockView(world, key)),
    locks: fn('locks()', () => lockViews(world)),
    versions: fn('versions(k)', ([key]) => versionViews(world, key)),
    position: fn('position(timestamp)', ([ts]) => positionView(world, ts)),
    // Untranslated: the usage string is code.
    link: fn('link(from, to)', ([from, to]) =>
      linkView(world, nodeId(world, from, null), nodeId(world, to, null)),
    ),
    messages: fn('messages()', () => world.flights.map(messageView)),
    operators: fn('operators()', () => operatorViews(world)),
    schedulers: fn('schedulers()', () => schedulerViews(world)),
    pdLeader: fn('pdLeader()', () => pdLeader(world)),
    traffic: fn('traffic([seconds])', ([seconds]) => trafficView(world, seconds)),
    cpu: fn('cpu(store, [seconds])', ([at, seconds]) => cpuView(world, store(at), seconds)),
    settled: fn('settled()', () => isSettled(world)),
    quiet: fn('quiet()', () => isQuiet(world)),
  };
}

const messageView = (flight: Flight): Value => {
  const { id, from, to, kind, region, term, beads } = flight;
  // Conditions may compare against the label, so it must not depend on the UI language.
  const label = inEnglish(() => messageLabel(flight.message));
  return { id, from, to, kind, label, region, term, entries: beads };
};

function journalFunctions({ journal }: ConditionContext): Record<string, VocabularyFunction> {
  const overJournal = (
    name: string,
    call: (type: string, predicate: PredicateArg | null) => Value,
  ): VocabularyFunction => ({
    usage: `${name}('chapter/event', e => …)`,
    min: 1,
    max: 2,
    call: ([type, predicate]) => {
      if (predicate !== undefined && !isPredicate(predicate))
        throw new BadArgument(
          t(
            "The second argument must be a predicate, such as {name}('raft/became-leader', e => e.term > 5).",
            { name },
          ),
        );
      return call(eventType(journal, type), predicate ?? null);
    },
    instead: (type) => similarEvents(journal, type),
  });
  return {
    seen: overJournal('seen', (type, predicate) => journal.matches(type, predicate).count > 0),
    count: overJournal('count', (type, predicate) => journal.matches(type, predicate).count),
    first: overJournal('first', (type, predicate) => journal.matches(type, predicate).first),
    last: overJournal('last', (type, predicate) => journal.matches(type, predicate).last),
    ev: overJournal('ev', (type, predicate) => {
      const views = journal.ofType(type).map((record): EventView => viewOf(record));
      return predicate === null ? views : views.filter((view) => Boolean(predicate.test(view)));
    }),
  };
}

/** If an event type never occurred, returns a hint listing the types with the same prefix (such as `raft/`) that did. */
function similarEvents(journal: JournalTail, type: Value): { text: string; value: string } | null {
  if (typeof type !== 'string' || journal.types().includes(type)) return null;
  const chapter = type.replace(/\/.*/, '/');
  const others = journal.types().filter((each) => each.startsWith(chapter));
  return others.length === 0
    ? null
    : { text: t('All that happened of {chapter}', { chapter }), value: series(others.toSorted()) };
}

const regionNumber = memoizeByText((text) => Number(/^r?(\d+)$/i.exec(text)?.[1] ?? NaN));

function regionId(value: CallArgument | undefined, fallback?: number): number {
  if (value === undefined && fallback !== undefined) return fallback;
  const isNamed = typeof value === 'number' || typeof value === 'string';
  const id = isNamed ? regionNumber(`${value}`) : NaN;
  if (Number.isNaN(id)) throw new BadArgument(t("Name a Region as 'r1' or 1."));
  return id;
}

/** @throws BadArgument if there is no such node. */
function nodeId(
  world: World,
  value: CallArgument | undefined,
  kind: 'store' | 'client' | null,
): NodeId {
  let text = '';
  if (typeof value === 'number') text = `s${value}`;
  if (typeof value === 'string') text = value.toLowerCase();
  const node = world.nodes[text === 'pd' ? pdNode(world) : text];
  if (node !== undefined && (kind === null || node.kind === kind)) return node.id;
  const known = Object.values(world.nodes).filter((each) => kind === null || each.kind === kind);
  throw new BadArgument(
    paragraph([
      noSuchNode(kind ?? 'node', text),
      t('Use one of: {words}.', { words: series(known.map((each) => each.id)) }),
    ]),
  );
}

const noSuchNode = (kind: string, name: string): string =>
  name === ''
    ? t('There is no {kind, select, store {store} client {client} other {node}} of that name.', {
        kind,
      })
    : t('There is no {kind, select, store {store} client {client} other {node}} {name}.', {
        kind,
        name,
      });

/** Validates only the prefix of an event name, because a valid event may not have appeared in the journal yet. */
const EVENT =
  /^(?:raft|raftstore|pd|client|network|disk|cpu|node|command|world|mvcc|txn|resolved-ts)\/./;

function eventType(journal: JournalTail, value: CallArgument | undefined): string {
  const text = typeof value === 'string' ? value : '';
  if (EVENT.test(text)) return text;
  const near = closestWord(text, journal.types());
  const hint =
    near === null
      ? t('An event has a chapter and a name, such as raft/became-leader.')
      : t("Did you mean ''{event}''?", { event: near });
  throw new BadArgument(paragraph([t("''{text}'' is not an event.", { text }), hint]));
}

const peerStore = (replica: Replica) => replica.store;

/** Detects a removed replica that lingers in the state because its store is gone for good and never saw the removal. */
function isGhost(world: World, { store, region }: Replica): boolean {
  const id = parseNodeId(store)?.number ?? 0;
  const isGone =
    world.nodes[store]?.status === 'destroyed' ||
    (world.nodes[store]?.status === 'down' && world.pd.stores[id]?.state === 'Tombstone');
  return isGone && !world.regions[region]?.region.peers.some(({ storeId }) => storeId === id);
}

function regionView({ world }: ConditionContext, id: number): Value {
  const state = world.regions[id];
  if (state === undefined) return null;
  const leader = leaderOf(world, id);
  const replicas = replicasOf(world, id);
  return {
    id,
    leader: leader?.store ?? null,
    term: newestTerm(world, id),
    commit: commitOf(world, id),
    applied: state.applied,
    lastIndex: Math.max(0, ...replicas.map((replica) => replica.log.lastIndex)),
    candidates: candidatesOf(world, id).map(peerStore),
    stores: replicas.filter((replica) => !isGhost(world, replica)).map(peerStore),
    voters: state.region.peers
      .filter(({ role }) => role !== 'Learner')
      .map(({ storeId }) => `s${storeId}`),
    keys: (world.dialect.api === 'raw' ? state.data : regionPairs(world, id)).length,
    version: state.region.epoch.version,
    confVer: state.region.epoch.confVer,
  };
}

function nodeView(world: World, id: NodeId): Value {
  const node = world.nodes[id];
  if (node === undefined) return null;
  const { kind, status, incarnation, generation } = node;
  return {
    id,
    kind,
    status,
    up: status === 'up',
    incarnation,
    generation,
    writes: node.writes.length,
    since: node.since / 1000,
  };
}

function storeView(world: World, id: NodeId): Value {
  const node = nodeView(world, id) as { readonly [field: string]: Value } | null;
  if (node === null) return null;
  const replicas = Object.values(world.replicas[id] ?? {});
  const pd = world.pd.stores[parseNodeId(id)?.number ?? 0];
  // Use `Object.assign`, which is many times faster than object spread, because goal checks call this after every input.
  return Object.assign(node, {
    leads: replicas.filter((replica) => replica.role === 'leader').map((replica) => replica.region),
    regions: replicas.map((replica) => replica.region),
    pd: pd?.state ?? null,
    zone: zoneOf(world, id),
  });
}

function peerView(world: World, store: NodeId, region: number): Value {
  const replica = world.replicas[store]?.[region];
  if (replica === undefined) return null;
  const { role, term, votedFor, leader, commit, applied, persistedIndex, log, peer } = replica;
  return {
    store,
    peer,
    role,
    term,
    vote: votedFor,
    leader,
    commit,
    applied,
    persisted: persistedIndex,
    firstIndex: log.firstIndex,
    lastIndex: log.lastIndex,
    votes: votersFor(replica.campaign),
    progress: replica.progress.map((each) => ({ ...each })) as unknown as Value,
  };
}

function entryView(
  world: World,
  store: NodeId,
  region: number,
  index: CallArgument | undefined,
): Value {
  const replica = world.replicas[store]?.[region];
  if (typeof index !== 'number')
    throw new BadArgument(t("The index of an entry must be a number: entry('s1', 'r1', 7)."));
  const entry = replica && entryAt(replica.log, index);
  if (!entry) return null;
  const content = shownContent(entry.content);
  const key = 'key' in content ? { key: textOf(content.key) } : {};
  const value = 'value' in content ? { value: textOf(content.value) } : {};
  return {
    index,
    term: entry.term,
    type: content.type,
    ...key,
    ...value,
    persisted: index <= replica.persistedIndex,
    committed: index <= replica.commit,
    applied: index <= replica.applied,
  };
}

function clientView(world: World, id: NodeId): Value {
  const client = world.clients[id];
  if (client === undefined) return null;
  const node = nodeView(world, id) as { readonly [field: string]: Value };
  return Object.assign(node, {
    trap: client.trap,
    open: client.open.map(operationView),
    last: operationView(client.open.at(-1) ?? client.ended.at(-1) ?? null),
    cached: Object.values(client.cache).map((cached) => ({
      region: cached.region.id,
      leader: cached.leader,
    })),
  });
}

function opOf(world: World, number: CallArgument | undefined): Operation | null {
  if (typeof number !== 'number')
    throw new BadArgument(t('Name an operation by its number: op(1).'));
  return operation(world, number);
}

function operationsOf(world: World, id: CallArgument | undefined): Value {
  const clients =
    id === undefined ? Object.values(world.clients) : [world.clients[nodeId(world, id, 'client')]];
  return clients
    .flatMap((client) => (client === undefined ? [] : [...client.ended, ...client.open]))
    .toSorted((a, b) => a.op - b.op)
    .map(operationView);
}

/** Returns the value that a single-key read found. Multi-key reads return null, because they expose `pairs` instead. */
function valueRead(request: ClientRequest, result: ClientResult): Bytes | null {
  if ('value' in result) return result.value;
  if (!('keys' in request) || request.keys.length !== 1) return null;
  if ('pairs' in result) return result.pairs[0]?.[1] ?? null;
  return 'values' in result ? (result.values[0]?.[1] ?? null) : null;
}

/** Returns a result's key-value pairs. Missing keys are omitted from a `lock` result, to match `read`. */
function pairsIn(result: ClientResult | null): readonly (readonly [Bytes, Bytes])[] | null {
  if (result?.type === 'lock')
    return result.values.flatMap(([key, value]) => (value === null ? [] : [[key, value] as const]));
  return result !== null && 'pairs' in result ? result.pairs : null;
}

/** Exposes a client operation to conditions. Keys and values are strings, even if they look like numbers. */
function operationView(operation: Operation | null): Value {
  if (operation === null) return null;
  const { op, client, request, attempts, to, outcome, waiting } = operation;
  const result = outcome?.status === 'ok' ? outcome.result : null;
  const value = result && valueRead(request, result);
  return {
    op,
    client,
    type: request.type,
    key: 'key' in request ? textOf(request.key) : null,
    started: operation.startedAt / 1000,
    ended: operation.endedAt !== null,
    at: operation.endedAt === null ? null : operation.endedAt / 1000,
    attempts,
    to,
    waiting: waiting !== null,
    ok: outcome === null ? null : outcome.status === 'ok',
    status: operation.abandoned ? 'abandoned' : (outcome?.status ?? null),
    value: value === null ? null : textOf(value),
    pairs: pairsIn(result)?.map((pair) => pair.map(textOf)) ?? null,
    sum: result !== null && 'pairs' in result ? sumOf(result.pairs) : null,
    succeeded: result?.type === 'cas' ? result.succeeded : null,
    // Conditions may compare against the reason, so it must not depend on the UI language.
    reason:
      outcome !== null && outcome.status !== 'ok'
        ? inEnglish(() => whyWords(outcome, operation.setback))
        : null,
  };
}

/** Returns the sum of the values, or null if any is not an integer. */
const sumOf = (pairs: readonly (readonly [Bytes, Bytes])[]): number | null =>
  pairs.every(([, value]) => /^-?\d{1,15}$/.test(value))
    ? pairs.reduce((sum, [, value]) => sum + Number(value), 0)
    : null;

/** Returns the value that a key will have once every replica catches up, or a transactional key's committed value. */
function keyView(world: World, arg: CallArgument | undefined): Value {
  const key = keyArgument(arg, 'key');
  const bytes = bytesOf(key);
  for (const region of world.dialect.api === 'txn' ? [] : Object.values(world.regions)) {
    const value = dataAt(region, bytes);
    if (value !== null)
      return { key, exists: true, value: textOf(value), region: region.region.id };
  }
  const version = newestVersion(world, bytes);
  return { key, exists: version !== null, value: null, region: null, ...version };
}

function linkView(world: World, from: NodeId, to: NodeId): Value {
  const link = world.links[`${from}>${to}`];
  if (link === undefined) return null;
  const { cut, sent, delivered, lost, lossPerMillion } = link;
  return {
    from,
    to,
    cut,
    sent,
    delivered,
    lost,
    lossPerMillion,
    latency: link.latency / 1000,
    jitter: link.jitter / 1000,
  };
}

/** Whether the cluster is idle except for heartbeats: no open operation, pending write, uncommitted entry or election. */
export function isQuiet(world: World): boolean {
  if (openOperations(world).length > 0) return false;
  const stores = storesOf(world);
  if (stores.some((store) => (world.nodes[store]?.writes.length ?? 0) > 0)) return false;
  return Object.keys(world.regions).every((id) => {
    const region = Number(id);
    const leader = leaderOf(world, region);
    if (leader === null || candidatesOf(world, region).length > 0) return false;
    return replicasOf(world, region).every(
      (replica) =>
        world.nodes[replica.store]?.status !== 'up' || replica.applied === leader.log.lastIndex,
    );
  });
}

/** The running operators, oldest first. */
const operatorViews = (world: World): Value[] =>
  Object.values(world.pd.operators).map(({ plan, step, createdAt }) => ({
    id: plan.id,
    region: plan.regionId,
    desc: plan.desc,
    reason: plan.reason.type,
    step,
    steps: plan.steps.map(({ type }) => type),
    since: createdAt / 1000,
  }));

const schedulerViews = (world: World): Value[] =>
  world.pd.schedulers.map(({ name, pausedUntil, stores }) => ({
    name,
    paused: pausedUntil !== null,
    stores: stores.map((id) => `s${id}`),
  }));

/** Returns the lowest Region ID, which is 1 unless it was merged away. Relies on integer keys being iterated in order. */
const oldestRegion = ({ regions }: World): number =>
  1 in regions ? 1 : Number(Object.keys(regions)[0] ?? 1);
