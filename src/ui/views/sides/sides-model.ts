// A partition as two sides: who is on each, what each can still do, and the newest entries of every log with their values.

import { canServe } from '../../../projections/facts/availability.ts';
import { entryState, lastIndexOf } from '../../../projections/facts/entry.ts';
import {
  canDecide,
  leadersOf,
  leaseOf,
  replicasOf,
  storesOf,
  termSpans,
  votingReplicas,
} from '../../../projections/facts/questions.ts';
import { groupsOf, isTornInTwo } from '../../../projections/facts/region-map.ts';
import { statusWord } from '../../../projections/facts/replica-status.ts';
import { hasEntry, type HasWrite } from '../../../projections/facts/writes.ts';
import { duration, nodeName, plural, shown } from '../../../projections/state/format.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import type { LogEntry, Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { requestWords } from '../../../projections/words/request-words.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { clipped } from '../../kit/words.ts';
import { isCut, statusOf } from '../../session/readings.ts';

export interface EntryBox {
  readonly index: number;
  readonly has: HasWrite;
  readonly top: string;
  readonly bottom: string;
  /** It holds a key and a value; else two lines of words. */
  readonly isWrite: boolean;
}

export interface SideStore {
  readonly node: NodeId;
  readonly look: string;
  readonly word: string;
  readonly wasLeader: boolean;
  readonly boxes: readonly EntryBox[];
  /** A write that a new leader has replaced in this log. */
  readonly struck: string | null;
}

export interface SideClient {
  readonly node: NodeId;
  readonly does: string;
  readonly state: string;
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
    const strong = groups.find((group) => canWork(world, region, group)) ?? groups[0];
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

const canWork = (world: World, region: RegionId, stores: readonly NodeId[]): boolean =>
  canDecide(world, region, (store) => stores.includes(store) && canServe(world, store));

export function sidesModel(world: World, now: Micros, region: RegionId): SidesModel {
  const isTorn = isTornInTwo(world);
  const indexes = indexesOf(world, region);
  const voters = votingReplicas(world, region).map(({ store }) => store);
  const sides = arrange(world, region).map(({ stores, clients }): Side => {
    const count = stores.filter((store) => voters.includes(store) && canServe(world, store)).length;
    const can = canWork(world, region, stores);
    return {
      title: `${count} of ${plural(voters.length, voters.length === storesOf(world).length ? 'store' : 'voter')}`,
      verdict: isTorn ? (can ? `${count === 1 ? 'carries' : 'carry'} on` : 'can only wait') : null,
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
  const verb = can ? 'Can' : 'Can’t';
  return [
    { can, long: `${verb} elect a leader`, short: 'Elect' },
    { can, long: `${verb} commit writes`, short: 'Write' },
    isLeased && !can
      ? { can: true, long: 'Can read until the lease ends', short: 'Read for now' }
      : { can, long: `${verb} answer reads`, short: 'Read' },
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
    ? `${clipped(shown(content.key), 10)} = ${clipped(shown(content.value), 8)}`
    : null;

function storeOf(
  world: World,
  region: RegionId,
  node: NodeId,
  indexes: readonly number[],
): SideStore {
  const replica = world.replicas[node]?.[region];
  const status = statusOf(world, node);
  if (replica === undefined || status === 'destroyed') {
    const word = { up: 'no replica', down: 'down', paused: 'paused', destroyed: 'disk gone' }[
      status
    ];
    return { node, look: status, word, wasLeader: false, boxes: [], struck: null };
  }
  const word = statusWord(world, replica);
  const led = termSpans(world, region).find(({ term }) => term === replica.term)?.leader;
  const { removed } = replica.log;
  const torn = world.timeline.faults.findLast(
    ({ command }) => command.type === 'partition' || command.type === 'isolate',
  );
  const lost = removed !== null && removed.at >= (torn?.at ?? 0) ? removed.entries : [];
  return {
    node,
    look: word === 'pre-candidate' ? 'follower' : word,
    word,
    wasLeader: led === node && replica.role !== 'leader',
    boxes: indexes.map((index) => boxOf(world, replica, index)),
    struck: lost.map(writeWords).find((words) => words !== null) ?? null,
  };
}

function boxOf(world: World, replica: Replica, index: number): EntryBox {
  const state = entryState(world, replica, index);
  const entry = entryAt(replica.log, index);
  const words = { index, isWrite: false };
  if (state === 'missing') return { ...words, has: 'no', top: '', bottom: '' };
  if (entry === null) return { ...words, has: 'yes', top: 'applied,', bottom: 'compacted' };
  const has = hasEntry(world, replica, entry);
  const { content, term } = entry;
  switch (content.type) {
    case 'put':
    case 'cas':
      return { index, has, top: shown(content.key), bottom: shown(content.value), isWrite: true };
    case 'delete':
      return { ...words, has, top: 'delete', bottom: shown(content.key) };
    case 'batch':
      return { ...words, has, top: 'batch', bottom: `${content.writes.length} keys` };
    case 'delete-range':
      return { ...words, has, top: 'delete', bottom: 'a range' };
    case 'txn':
      return { ...words, has, top: content.does, bottom: content.keys.map(shown).join(', ') };
    case 'admin':
      return { ...words, has, top: content.command, bottom: 'no data' };
    case 'empty': {
      const leader = termSpans(world, replica.region).find((span) => span.term === term)?.leader;
      return {
        ...words,
        has,
        top: leader ? `${nodeName(leader)} elected` : 'new leader',
        bottom: 'no data',
      };
    }
  }
}

function clientOf(world: World, node: NodeId, now: Micros): SideClient {
  const { open = [], ended = [] } = world.clients[node] ?? {};
  const operation = open.at(-1) ?? ended.at(-1);
  const idle = { node, does: '', tone: 'idle', to: null } as const;
  if (statusOf(world, node) !== 'up') return { ...idle, state: statusOf(world, node), tone: 'bad' };
  const isAlone = storesOf(world).every((store) => isCut(world, node, store));
  if (isAlone) return { ...idle, state: 'Cut off from both sides', tone: 'bad' };
  if (operation === undefined || operation.abandoned) return { ...idle, state: 'Idle' };
  const { request, outcome, startedAt, to } = operation;
  const asked = requestWords(request);
  const does = (verb: string) => (request.type === 'put' ? asked.replace('write', verb) : asked);
  if (outcome === null) {
    const waited = now - startedAt - ((now - startedAt) % 100_000);
    const state = waited <= 0 ? 'Waiting' : `Still waiting after ${duration(waited)}`;
    return { node, does: does('writes'), state, tone: 'waits', to };
  }
  if (outcome.status !== 'ok') {
    const state = outcome.status === 'failed' ? 'Failed' : 'Outcome unknown';
    return { node, does: does('tried'), state, tone: 'bad', to: null };
  }
  const { result } = outcome;
  const read =
    result.type === 'get' && (result.value === null ? 'Not found' : `Got ${shown(result.value)}`);
  return { node, does: does('wrote'), state: read || 'Confirmed', tone: 'ok', to };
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
    const lines = [
      `Only ${count} of ${all.length} stores ${count === 1 ? 'has' : 'have'} it, and`,
      `the majority has a different entry ${index}.`,
    ];
    return { tone: 'waits', index, title: `${doomed.words} will be replaced`, lines };
  }
  const won = writes.findLast(
    ({ entry, has }) =>
      has === 'yes' && holders(entry).every(({ store }) => stores.includes(store)),
  );
  return won === undefined || !isTornInTwo(world)
    ? null
    : { tone: 'ok', index: won.entry.index, title: `${won.words} is committed`, lines: [] };
}
