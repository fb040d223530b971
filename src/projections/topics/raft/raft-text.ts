// Formats the output of the console commands `raft region`, `raft log` and `history`.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { Operation } from '../../state/clients.ts';
import { operationStatus } from '../clients/operation-status.ts';
import { regionRangeWords } from '../cluster/region.ts';
import { entryAt } from '../../state/log-window.ts';
import { isAlive, isPaused, leaderOf, replicasOf } from '../cluster/selectors.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { contentWords, entryStateWords } from './entry-words.ts';
import { endedWords } from '../clients/outcome-words.ts';
import { requestWords } from '../clients/request-words.ts';
import { capital, clock, listedClauses, nodeName, series, shown } from '../../state/format.ts';
import { ageWords, isStaleRead } from '../transactions/staleness.ts';
import { roleLabel } from './replica-words.ts';

const noReplicaText = (region: RegionId): string =>
  t('No store has a replica of Region {region}.', { region });

/** The output of `raft region REGION`: the Raft group's state on every store. tikv-ctl prints this for only one store. */
export function raftRegionText(world: World, region: RegionId): string {
  const replicas = replicasOf(world, region);
  if (replicas.length === 0) return noReplicaText(region);
  const known = world.regions[region]?.region;
  const leader = leaderOf(world, region);
  return [
    known === undefined
      ? t('Region {region}', { region })
      : t('Region {region}, keys {range}, epoch {confVer}/{version}', {
          region,
          range: regionRangeWords(known),
          confVer: known.epoch.confVer,
          version: known.epoch.version,
        }),
    ...replicas.map((replica) => replicaLine(world, replica)),
    ...(leader === null ? [] : progressLines(leader)),
  ].join('\n');
}

function replicaLine(world: World, replica: Replica): string {
  const { store, peer, role, term, vote, log, commit, applied, persistedIndex, disk } = replica;
  const name = nodeName(store);
  if (!isAlive(world, store))
    return t('{store}, peer {peer}: down; its disk has term {term} and the log up to {lastIndex}', {
      store: name,
      peer,
      term: disk.term,
      lastIndex: disk.lastIndex,
    });
  const facts = [
    roleLabel(role),
    ...(isPaused(world, store) ? [t('paused')] : []),
    t('term {term}', { term }),
    vote === 0
      ? t('no vote')
      : t('voted for {candidate}', { candidate: nodeName(replica.votedFor ?? `${vote}`) }),
    t('log {first} to {last}', { first: log.firstIndex, last: log.lastIndex }),
    t('on disk up to {index}', { index: persistedIndex }),
    t('commit {index}', { index: commit }),
    t('applied {index}', { index: applied }),
  ];
  if (world.settings['resolved-ts.enable'])
    facts.push(t('safe-ts {age}', { age: ageWords(world, replica.safeTs) }));
  return t('{store}, peer {peer}: {facts}', { store: name, peer, facts: series(facts) });
}

const progressLines = ({ store, progress }: Replica): string[] =>
  progress
    .filter((line) => line.store !== store)
    .map((line) =>
      t(
        "{leader}'s progress of {follower}: {state}, matched {matched}, next {next}, {inflight} in flight",
        {
          leader: nodeName(store),
          follower: nodeName(line.store),
          state: capital(line.state),
          matched: line.matched,
          next: line.next,
          inflight: line.inflight,
        },
      ),
    );

/** The number of recent entries that `raft log` lists. */
const ENTRIES_LISTED = 12;

/** The output of `raft log REGION [INDEX]`: one entry or the newest ones, with their state on each store. */
export function raftLogText(world: World, region: RegionId, index: number | null): string {
  const replicas = replicasOf(world, region);
  if (replicas.length === 0) return noReplicaText(region);
  const last = Math.max(...replicas.map(({ log }) => log.lastIndex));
  const first = Math.min(...replicas.map(({ log }) => log.firstIndex));
  const from = index ?? Math.max(first, last - ENTRIES_LISTED + 1);
  const indexes = Array.from({ length: (index ?? last) - from + 1 }, (_, i) => from + i);
  const lines = indexes.flatMap((at) => entryLines(world, replicas, at));
  if (lines.length > 0) return lines.join('\n');
  return t('No store has entry {index} of Region {region}. The log goes from {first} to {last}.', {
    index: from,
    region,
    first,
    last,
  });
}

/** Returns one line for each term that the entry has on any store. More than one indicates a conflict. */
function entryLines(world: World, replicas: readonly Replica[], index: number): string[] {
  const copies = replicas.flatMap((replica) => {
    const entry = entryAt(replica.log, index);
    return entry === null ? [] : [{ replica, entry }];
  });
  const terms = [...new Set(copies.map(({ entry }) => entry.term))].toSorted((a, b) => a - b);
  return terms.map((term) => {
    const ofTerm = copies.filter(({ entry }) => entry.term === term);
    const content = ofTerm[0] === undefined ? '' : contentWords(world, ofTerm[0].entry.content);
    const where = ofTerm.map(({ replica }) =>
      t('{store} {state}', {
        store: nodeName(replica.store),
        state: entryStateWords(world, replica, index),
      }),
    );
    return t('{index}, term {term}: {content}; {stores}', {
      index,
      term,
      content,
      stores: listedClauses(where),
    });
  });
}

/** The number of recent operations that `history` lists. */
const OPERATIONS_LISTED = 20;

/** The output of `history [KEY]`: the clients' requests and their results, in the order they were made. */
export function operationHistoryText(world: World, key: Bytes | null): string {
  const all = Object.values(world.clients)
    .flatMap(({ ended, open }) => [...ended, ...open])
    .filter(
      ({ request }) =>
        key === null ||
        ('key' in request && request.key === key) ||
        (isStaleRead(request) && request.keys.includes(key)),
    )
    .toSorted((a, b) => a.op - b.op);
  if (all.length === 0)
    return key === null
      ? t('No client has sent a request yet.')
      : t('No client has asked for {key}.', { key: shown(key) });
  const recent = all.slice(-OPERATIONS_LISTED);
  const earlier = all.length - recent.length;
  return [
    ...(earlier === 0 ? [] : [t('({earlier} earlier)', { earlier })]),
    ...recent.map(operationLine),
  ].join('\n');
}

function operationLine(operation: Operation): string {
  const { op, startedAt, endedAt } = operation;
  const status = operationStatus(operation);
  const start = clock(startedAt);
  const when = endedAt === null ? start : t('{start} to {end}', { start, end: clock(endedAt) });
  const client = nodeName(operation.client);
  if ('outcome' in status) {
    const what = endedWords(client, { ...operation, outcome: status.outcome });
    return t('{op}. {when} {what}.', { op, when, what });
  }
  const request = requestWords(operation.request);
  return status.kind === 'abandoned'
    ? t('{op}. {when} {client} asked to {request}, then lost its power.', {
        op,
        when,
        client,
        request,
      })
    : t('{op}. {when} {client} asked to {request}, and has no answer yet.', {
        op,
        when,
        client,
        request,
      });
}
