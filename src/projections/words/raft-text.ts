// The answers to `raft region`, `raft log` and `history`: a Raft group, its log, and what clients asked and got.

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId } from '../../tikv/ids.ts';
import type { Operation } from '../state/clients.ts';
import { rangeWords } from '../facts/region.ts';
import { entryAt } from '../state/log-window.ts';
import { isAlive, isPaused, leaderOf, replicasOf } from '../facts/questions.ts';
import type { Replica } from '../state/raft.ts';
import type { World } from '../state/world.ts';
import { contentWords, entryStateWords } from './entry-words.ts';
import { endedWords } from './outcome-words.ts';
import { requestWords } from './request-words.ts';
import { capital, clock, listed, nodeName, shown } from '../state/format.ts';

const unknown = (region: RegionId): string => `No store has a replica of Region ${region}.`;

/** The answer to `raft region REGION`: the state of its group on each store, as tikv-ctl prints it of one. */
export function raftRegionText(world: World, region: RegionId): string {
  const replicas = replicasOf(world, region);
  if (replicas.length === 0) return unknown(region);
  const known = world.regions[region]?.region;
  const leader = leaderOf(world, region);
  return [
    known === undefined
      ? `Region ${region}`
      : `Region ${region}, keys ${rangeWords(known)}, epoch ${known.epoch.confVer}/${known.epoch.version}`,
    ...replicas.map((replica) => replicaLine(world, replica)),
    ...(leader === null ? [] : progressLines(leader)),
  ].join('\n');
}

function replicaLine(world: World, replica: Replica): string {
  const { store, peer, role, term, vote, log, commit, applied, persistedIndex, disk } = replica;
  const who = `${nodeName(store)}, peer ${peer}`;
  if (!isAlive(world, store))
    return `${who}: down; its disk has term ${disk.term} and the log up to ${disk.lastIndex}`;
  const voted = vote === 0 ? 'no vote' : `voted for ${nodeName(replica.votedFor ?? `${vote}`)}`;
  return `${who}: ${role}${isPaused(world, store) ? ', paused' : ''}, term ${term}, ${voted}, log ${log.firstIndex} to ${log.lastIndex}, on disk up to ${persistedIndex}, commit ${commit}, applied ${applied}`;
}

const progressLines = ({ store, progress }: Replica): string[] =>
  progress
    .filter((line) => line.store !== store)
    .map(
      (line) =>
        `${nodeName(store)}'s progress of ${nodeName(line.store)}: ${capital(line.state)}, matched ${line.matched}, next ${line.next}, ${line.inflight} in flight`,
    );

/** The newest entries that an answer lists. */
const ENTRIES_LISTED = 12;

/** The answer to `raft log REGION [INDEX]`: one entry, or the newest ones, and its state on each store. */
export function raftLogText(world: World, region: RegionId, index: number | null): string {
  const replicas = replicasOf(world, region);
  if (replicas.length === 0) return unknown(region);
  const last = Math.max(...replicas.map(({ log }) => log.lastIndex));
  const first = Math.min(...replicas.map(({ log }) => log.firstIndex));
  const from = index ?? Math.max(first, last - ENTRIES_LISTED + 1);
  const indexes = Array.from({ length: (index ?? last) - from + 1 }, (_, i) => from + i);
  const lines = indexes.flatMap((at) => entryLines(world, replicas, at));
  if (lines.length > 0) return lines.join('\n');
  return `No store has entry ${from} of Region ${region}. The log goes from ${first} to ${last}.`;
}

/** One line for each term that the entry has on some store: several are a conflict. */
function entryLines(world: World, replicas: readonly Replica[], index: number): string[] {
  const having = replicas.flatMap((replica) => {
    const entry = entryAt(replica.log, index);
    return entry === null ? [] : [{ replica, entry }];
  });
  const terms = [...new Set(having.map(({ entry }) => entry.term))].toSorted((a, b) => a - b);
  return terms.map((term) => {
    const those = having.filter(({ entry }) => entry.term === term);
    const content = those[0] === undefined ? '' : contentWords(world, those[0].entry.content);
    const where = those.map(
      ({ replica }) => `${nodeName(replica.store)} ${entryStateWords(world, replica, index)}`,
    );
    return `${index}, term ${term}: ${content}; ${listed(where)}`;
  });
}

/** The newest operations that an answer lists. */
const OPERATIONS_LISTED = 20;

/** The answer to `history [KEY]`: what clients asked for and got, in the order in which they asked. */
export function historyText(world: World, key: Bytes | null): string {
  const all = Object.values(world.clients)
    .flatMap(({ ended, open }) => [...ended, ...open])
    .filter(({ request }) => key === null || ('key' in request && request.key === key))
    .toSorted((a, b) => a.op - b.op);
  if (all.length === 0)
    return key === null
      ? 'No client has sent a request yet.'
      : `No client has asked for ${shown(key)}.`;
  const listedOnes = all.slice(-OPERATIONS_LISTED);
  const earlier = all.length - listedOnes.length;
  return [
    ...(earlier === 0 ? [] : [`(${earlier} earlier)`]),
    ...listedOnes.map(operationLine),
  ].join('\n');
}

function operationLine(operation: Operation): string {
  const { op, client, request, startedAt, endedAt, outcome, abandoned } = operation;
  const until = endedAt === null ? '' : ` to ${clock(endedAt)}`;
  const me = nodeName(client);
  const head = `${op}. ${clock(startedAt)}${until}`;
  if (outcome !== null) return `${head} ${endedWords(me, { ...operation, outcome })}.`;
  const rest = abandoned ? 'then lost its power' : 'and has no answer yet';
  return `${head} ${me} asked to ${requestWords(request)}, ${rest}.`;
}
