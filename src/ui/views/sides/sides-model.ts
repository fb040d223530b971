// A partition as two sides: who is on each, what each can still do, and the newest entries of every log with their values.

import { assertNever } from '../../../base/assert.ts';
import { clippedToLetters } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { adminCommandWord, txnStepWord } from '../../../projections/raft/entry-kinds.ts';
import { entryState, lastIndexOf } from '../../../projections/raft/entry.ts';
import {
  leadersOf,
  leaseOf,
  replicasOf,
  storesOf,
  termSpans,
  votingReplicas,
} from '../../../projections/cluster/questions.ts';
import { groupsOf, holdsMajority, isTornInTwo } from '../../../projections/cluster/region-map.ts';
import { operationStatus } from '../../../projections/clients/operation-status.ts';
import { standingOf, type Standing } from '../../../projections/raft/replica-status.ts';
import { canServe, storeStatus } from '../../../projections/cluster/store-status.ts';
import { hasEntry, type HasWrite } from '../../../projections/raft/writes.ts';
import { duration, nodeName, shown } from '../../../projections/state/format.ts';
import type { Operation } from '../../../projections/state/clients.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import type { LogEntry, Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { shortStandingWord, standingWord } from '../../../projections/raft/replica-words.ts';
import { requestWords } from '../../../projections/clients/request-words.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { isCut, statusOf } from '../../state/cluster/readings.ts';
import { nodeStatusWord } from '../../drawing/node-status.ts';

export interface EntryBox {
  readonly index: number;
  readonly has: HasWrite;
  readonly top: string;
  readonly bottom: string;
  /** Two lines that replace `top` and `bottom` in a box that is too narrow for `top`. */
  readonly narrow?: readonly [top: string, bottom: string];
  /** The lines are a key and a value, and not words. */
  readonly isWrite: boolean;
}

export interface SideStore {
  readonly node: NodeId;
  readonly look: Standing | 'spare' | 'destroyed';
  readonly word: string;
  /** The word for a card that is one row high. */
  readonly shortWord: string;
  readonly wasLeader: boolean;
  readonly boxes: readonly EntryBox[];
  /** A write that a new leader has replaced in this log. */
  readonly struck: string | null;
}

export interface SideClient {
  readonly node: NodeId;
  readonly does: string;
  readonly state: string;
  /** The state for a card that is one row high, if it has a shorter form. */
  readonly shortState?: string;
  readonly tone: 'waits' | 'ok' | 'bad' | 'idle';
  readonly to: NodeId | null;
}

export interface Callout {
  readonly tone: 'waits' | 'ok';
  readonly index: number;
  readonly title: string;
  readonly lines: readonly string[];
}

export interface Side {
  readonly title: string;
  /** Null while the network is whole. */
  readonly verdict: string | null;
  readonly abilities: readonly {
    readonly can: boolean;
    readonly long: string;
    readonly short: string;
  }[];
  readonly clients: readonly SideClient[];
  readonly stores: readonly SideStore[];
  readonly callout: Callout | null;
}

export interface SidesModel {
  readonly isTorn: boolean;
  readonly indexes: readonly number[];
  readonly sides: readonly Side[];
}

/** While the network is whole, nodes stay where the last partition put them, or share the room evenly. */
function arrange(world: World, region: RegionId): { stores: NodeId[]; clients: NodeId[] }[] {
  const clients = Object.keys(world.clients);
  if (isTornInTwo(world)) {
    const groups = groupsOf(world);
    const talks = (client: NodeId, group: NodeId[]) =>
      group.some((store) => !isCut(world, client, store) && !isCut(world, store, client));
    const strong = groups.find((group) => holdsMajority(world, region, group)) ?? groups[0];
    const homeOf = (client: NodeId) => {
      const reached = groups.filter((group) => talks(client, group));
      return reached.length === 1 ? reached[0] : strong;
    };
    return groups.map((stores) => ({
      stores,
      clients: clients.filter((each) => homeOf(each) === stores),
    }));
  }
  const stores = storesOf(world);
  const last = world.timeline.faults.findLast(
    ({ command }) => command.type === 'partition',
  )?.command;
  const halves = [...stores.slice(0, stores.length >> 1), ...clients.slice(0, clients.length >> 1)];
  const named =
    last?.type === 'partition'
      ? last.groups.find((group) => group.includes(stores[0] ?? ''))
      : undefined;
  const left = named ?? halves;
  return [true, false].map((isLeft) => {
    const isHere = (node: NodeId) => left.includes(node) === isLeft;
    return { stores: stores.filter(isHere), clients: clients.filter(isHere) };
  });
}

export function sidesModel(world: World, now: Micros, region: RegionId): SidesModel {
  const isTorn = isTornInTwo(world);
  const indexes = indexesOf(world, region);
  const voters = votingReplicas(world, region).map(({ store }) => store);
  const sides = arrange(world, region).map(({ stores, clients }): Side => {
    const count = stores.filter((store) => voters.includes(store) && canServe(world, store)).length;
    const can = holdsMajority(world, region, stores);
    return {
      title:
        voters.length === storesOf(world).length
          ? t('{count} of {all, plural, one {# store} other {# stores}}', {
              count,
              all: voters.length,
            })
          : t('{count} of {all, plural, one {# voter} other {# voters}}', {
              count,
              all: voters.length,
            }),
      verdict: isTorn
        ? can
          ? t('{count, plural, one {carries} other {carry}} on', { count })
          : t('can only wait')
        : null,
      abilities: isTorn ? abilitiesOf(can, hasLease(world, region, stores, now)) : [],
      clients: clients.map((client) => clientOf(world, client, now)),
      stores: stores.map((store) => storeOf(world, region, store, indexes)),
      callout: calloutOf(world, region, stores, indexes),
    };
  });
  return { isTorn, indexes, sides };
}

function hasLease(world: World, region: RegionId, stores: readonly NodeId[], now: Micros): boolean {
  return leadersOf(world, region).some((leader) => {
    const lease = leaseOf(world, leader);
    return stores.includes(leader.store) && lease?.state === 'valid' && lease.until > now;
  });
}

function abilitiesOf(can: boolean, isLeased: boolean): Side['abilities'] {
  return [
    { can, long: can ? t('Can elect a leader') : t('Can’t elect a leader'), short: t('Elect') },
    { can, long: can ? t('Can commit writes') : t('Can’t commit writes'), short: t('Write') },
    isLeased && !can
      ? { can: true, long: t('Can read until the lease ends'), short: t('Read for now') }
      : { can, long: can ? t('Can answer reads') : t('Can’t answer reads'), short: t('Read') },
  ];
}

/** Whether another entry is committed at this one's index. */
const isDoomed = (replicas: readonly Replica[], { index, term }: LogEntry): boolean =>
  replicas.some(
    ({ commit, log }) => commit >= index && (entryAt(log, index)?.term ?? term) !== term,
  );

/** Three entries: the newest ones, but the first that is in dispute stays in sight. */
function indexesOf(world: World, region: RegionId): number[] {
  const replicas = replicasOf(world, region).filter(({ initialized }) => initialized);
  if (replicas.length === 0) return [];
  const last = Math.max(...replicas.map((replica) => lastIndexOf(world, replica)));
  const first = Math.max(last - 2, Math.min(...replicas.map(({ log }) => log.firstKept)));
  const disputed = replicas.flatMap(({ log, commit }) =>
    log.entries.filter((entry) => entry.index > commit && isDoomed(replicas, entry)),
  );
  return [Math.min(first, ...disputed.map(({ index }) => index)), first + 1, first + 2];
}

const writeWords = ({ content }: LogEntry): string | null =>
  content.type === 'put'
    ? `${clippedToLetters(shown(content.key), 10)} = ${clippedToLetters(shown(content.value), 8)}`
    : null;

function storeOf(
  world: World,
  region: RegionId,
  node: NodeId,
  indexes: readonly number[],
): SideStore {
  const replica = world.replicas[node]?.[region];
  const { kind } = storeStatus(world, node);
  if (kind === 'destroyed') return emptyStore(node, kind, t('disk gone'));
  if (replica === undefined)
    return kind === 'down' || kind === 'paused'
      ? emptyStore(node, kind, standingWord(kind))
      : emptyStore(node, 'spare', t('no replica'));
  const standing = standingOf(world, replica);
  const led = termSpans(world, region).find(({ term }) => term === replica.term)?.leader;
  const { removed } = replica.log;
  const torn = world.timeline.faults.findLast(
    ({ command }) => command.type === 'partition' || command.type === 'isolate',
  );
  const lost = removed !== null && removed.at >= (torn?.at ?? 0) ? removed.entries : [];
  const wasLeader = led === node && replica.role !== 'leader';
  return {
    node,
    look: standing === 'pre-candidate' ? 'follower' : standing,
    word: standingWord(standing),
    shortWord: wasLeader && standing === 'follower' ? t('was leader') : shortStandingWord(standing),
    wasLeader,
    boxes: indexes.map((index) => boxOf(world, replica, index)),
    struck: lost.map(writeWords).find((words) => words !== null) ?? null,
  };
}

function emptyStore(node: NodeId, look: SideStore['look'], word: string): SideStore {
  return { node, look, word, shortWord: word, wasLeader: false, boxes: [], struck: null };
}

function boxOf(world: World, replica: Replica, index: number): EntryBox {
  const state = entryState(world, replica, index);
  const entry = entryAt(replica.log, index);
  const words = { index, isWrite: false };
  if (state === 'missing') return { ...words, has: 'no', top: '', bottom: '' };
  if (entry === null) return { ...words, has: 'yes', top: t('applied,'), bottom: t('compacted') };
  const has = hasEntry(world, replica, entry);
  const { content, term } = entry;
  switch (content.type) {
    case 'put':
    case 'cas':
      return { index, has, top: shown(content.key), bottom: shown(content.value), isWrite: true };
    case 'delete':
      return { ...words, has, top: t('delete'), bottom: shown(content.key) };
    case 'batch':
      return {
        ...words,
        has,
        top: t('batch'),
        bottom: t('{count} keys', { count: content.writes.length }),
      };
    case 'delete-range':
      return { ...words, has, top: t('delete'), bottom: t('a range') };
    case 'txn':
      return {
        ...words,
        has,
        top: txnStepWord(content.does),
        bottom: content.keys.map(shown).join(', '),
      };
    case 'admin':
      return { ...words, has, top: adminCommandWord(content.command), bottom: t('no data') };
    case 'empty': {
      const leader = termSpans(world, replica.region).find((span) => span.term === term)?.leader;
      const top = leader ? t('{store} elected', { store: nodeName(leader) }) : t('new leader');
      const narrow = leader
        ? ([nodeName(leader), t('elected')] as const)
        : ([t('new'), t('leader')] as const);
      return { ...words, has, top, bottom: t('no data'), narrow };
    }
  }
}

function clientOf(world: World, node: NodeId, now: Micros): SideClient {
  const { open = [], ended = [] } = world.clients[node] ?? {};
  const operation = open.at(-1) ?? ended.at(-1);
  const idle = idleClient(node);
  if (statusOf(world, node) !== 'up')
    return { ...idle, state: nodeStatusWord(statusOf(world, node)), tone: 'bad' };
  const isAlone = storesOf(world).every((store) => isCut(world, node, store));
  if (isAlone) return { ...idle, state: t('Cut off from both sides'), tone: 'bad' };
  return operation === undefined ? idleClient(node) : busyClient(operation, now);
}

function idleClient(node: NodeId): SideClient {
  return { node, does: '', state: t('Idle'), tone: 'idle', to: null };
}

function busyClient(operation: Operation, now: Micros): SideClient {
  const { client: node, request, startedAt } = operation;
  const does = (verb: 'writes' | 'tried' | 'wrote') =>
    request.type === 'put'
      ? t('{verb, select, writes {writes} tried {tried} other {wrote}} {key} = {value}', {
          verb,
          key: shown(request.key),
          value: shown(request.value),
        })
      : requestWords(request);
  const status = operationStatus(operation);
  const to = status.kind === 'asking-pd' ? null : operation.to;
  switch (status.kind) {
    case 'asking-pd':
    case 'waiting':
    case 'retrying': {
      const waited = now - startedAt - ((now - startedAt) % 100_000);
      const waiting = {
        node,
        does: does('writes'),
        state: t('Waiting'),
        tone: 'waits',
        to,
      } as const;
      if (waited <= 0) return waiting;
      const time = duration(waited);
      return {
        ...waiting,
        state: t('Still waiting after {time}', { time }),
        shortState: t('Waiting {time}', { time }),
      };
    }
    case 'abandoned':
      return idleClient(node);
    case 'failed':
      return { node, does: does('tried'), state: t('Failed'), tone: 'bad', to: null };
    case 'unknown':
      return { node, does: does('tried'), state: t('Outcome unknown'), tone: 'bad', to: null };
    case 'ok': {
      const { result } = status.outcome;
      const read =
        result.type === 'get' &&
        (result.value === null ? t('Not found') : t('Got {value}', { value: shown(result.value) }));
      return { node, does: does('wrote'), state: read || t('Confirmed'), tone: 'ok', to };
    }
  }
  return assertNever(status);
}

/** The write that this side will lose, or the newest one that only this side has committed. */
function calloutOf(
  world: World,
  region: RegionId,
  stores: readonly NodeId[],
  indexes: readonly number[],
): Callout | null {
  const all = replicasOf(world, region);
  const holders = ({ index, term }: LogEntry) =>
    all.filter(({ log }) => entryAt(log, index)?.term === term);
  const writes = all
    .filter(({ store }) => stores.includes(store))
    .flatMap((replica) =>
      indexes.flatMap((index) => {
        const entry = entryAt(replica.log, index);
        const words = entry && writeWords(entry);
        return entry && words ? [{ entry, words, has: hasEntry(world, replica, entry) }] : [];
      }),
    );
  const doomed = writes.find(({ entry }) => isDoomed(all, entry));
  if (doomed !== undefined) {
    const { index } = doomed.entry;
    const count = holders(doomed.entry).length;
    const lines = t(
      'Only {count} of {all} stores {count, plural, one {has} other {have}} it, and\nthe majority has a different entry {index}.',
      { count, all: all.length, index },
    ).split('\n');
    return {
      tone: 'waits',
      index,
      title: t('{write} will be replaced', { write: doomed.words }),
      lines,
    };
  }
  const won = writes.findLast(
    ({ entry, has }) =>
      has === 'yes' && holders(entry).every(({ store }) => stores.includes(store)),
  );
  return won === undefined || !isTornInTwo(world)
    ? null
    : {
        tone: 'ok',
        index: won.entry.index,
        title: t('{write} is committed', { write: won.words }),
        lines: [],
      };
}
