// Builds the model for “Look inside”, which shows one replica's in-memory state and its vote, log and rows on disk. The
// view draws this model, and the console and handouts print it.

import { bytesOf } from '../../../base/bytes.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { Cf } from '../../../tikv/kv/engine.ts';
import type { HardState } from '../../../tikv/raft/message.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import { peerById } from '../../../tikv/raftstore/region.ts';
import { isAlive, leaderOf, replicasOf, storesOf } from '../../topics/cluster/selectors.ts';
import { storeStatus } from '../../topics/cluster/store-status.ts';
import { rangeNames } from '../cluster/ranges.ts';
import { STATE_WORDS } from '../../topics/raft/entry-state-words.ts';
import type { EntryState } from '../../topics/raft/entry-state.ts';
import { entryDisplay, type EntryDisplay } from '../cluster/entry-label.ts';
import { roleOf } from '../../topics/raft/replica-status.ts';
import { roleLabel } from '../../topics/raft/replica-words.ts';
import { listed, nodeName, series } from '../../state/format.ts';
import type { Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { regionOfKey } from '../../topics/transactions/key-lookup.ts';
import { insideRow, type InsideRow } from './inside-rows.ts';
import type { DiskEntry, DiskRow, ReplicaDisk } from './replica-disk.ts';

export interface InsideEntry extends Omit<DiskEntry, 'content'>, EntryDisplay {
  readonly state: EntryState | 'undone';
  readonly stateWord: string;
}

export interface InsideFamily {
  readonly cf: Cf;
  readonly about: string;
  readonly rows: readonly InsideRow[];
  /** The number of rows left out of `rows`. */
  readonly unlisted: number;
  /** Rows that exist only in unapplied log entries, and are not in the column family yet. */
  readonly logged: readonly InsideRow[];
}

export interface ReplicaInside {
  readonly store: NodeId;
  readonly region: RegionId;
  readonly keys: string | null;
  readonly isDown: boolean;
  /** A message that replaces all the fields below when there is nothing to show. */
  readonly emptyMessage: string | null;
  /** A one-sentence summary, which a lesson shows below the picture. */
  readonly verdict: string;
  readonly role: string;
  /** Describes what a power cut would lose now, or what a store that is down has lost and must reapply. */
  readonly waiting: string | null;
  readonly vote: string;
  readonly isVoteSynced: boolean;
  /** The commit index and the applied index, in words. */
  readonly progress: string | null;
  /** The log's first cell represents all entries up to this index. */
  readonly before: { readonly index: number; readonly label: string } | null;
  readonly log: readonly InsideEntry[];
  readonly families: readonly InsideFamily[];
}

const FAMILIES: readonly (readonly [Cf, () => string])[] = [
  ['lock', () => t('who is changing a key')],
  ['write', () => t('versions, newest first')],
  ['default', () => t('long and raw values')],
];

/** Returns the store that “Look inside” opens by default. */
export const storeToOpen = (world: World, region: RegionId): NodeId =>
  (leaderOf(world, region) ?? replicasOf(world, region)[0])?.store ??
  storesOf(world)[0] ??
  storeNode(1);

/**
 * Picks the replica that a lesson step shows: the first highlighted store, and the first highlighted Region or else the
 * Region of the first highlighted key or lock.
 */
export function replicaHighlighted(world: World, highlight: readonly string[], region: RegionId) {
  const first = (pattern: RegExp): string | undefined =>
    highlight.map((ref) => pattern.exec(ref)?.[1]).find(Boolean);
  const key = first(/^(?:lock|key):(.+)$/);
  const keyRegion = key === undefined ? null : regionOfKey(world, bytesOf(key));
  return {
    store: first(/^(?:store|log|timer):(s\d+)$/) ?? null,
    region: Number(first(/^region:r(\d+)$/) ?? keyRegion ?? region),
  };
}

export function insideOf(world: World, disk: ReplicaDisk): ReplicaInside {
  const { store, region, described, hardState, applyState, log } = disk;
  const isDown = !isAlive(world, store);
  const replica = isDown ? undefined : world.replicas[store]?.[region];
  const applied = applyState?.appliedIndex ?? 0;
  const truncated = applyState?.truncatedState.index ?? 0;
  const commit = Math.max(applied, hardState.written?.commit ?? 0);
  const stateOf = ({ index, durability }: DiskEntry): InsideEntry['state'] => {
    if (index <= truncated) return 'compacted';
    if (durability !== 'synced') return durability === 'removed' ? 'undone' : 'memory';
    if (index <= applied) return 'applied';
    return index <= commit ? 'committed' : 'disk';
  };
  const before = (log[0]?.index ?? truncated + 1) - 1;
  return {
    store,
    region,
    keys: described && (rangeNames(described)[0] ?? null),
    isDown,
    emptyMessage: emptyMessageOf(world, disk),
    verdict: emptyMessageOf(world, disk) ?? verdictOf(disk),
    role: roleWords(world, store, replica),
    waiting: isDown ? downWords(world, disk) : unsyncedWords(disk),
    vote: voteWords(world, disk, hardState.written),
    isVoteSynced: isVoteSynced(disk),
    progress:
      described &&
      (commit === applied
        ? t('committed and applied up to {applied}', { applied })
        : t('committed up to {commit}, applied up to {applied}', { commit, applied })),
    // A new log starts at an index with no real entries before it, so it gets no cell for earlier entries.
    before:
      before <= RAFT_INIT_LOG_INDEX
        ? null
        : { index: before, label: disk.earlier > 0 ? t('not listed') : STATE_WORDS.compacted() },
    log: log.map((entry) => {
      const { index, term, durability } = entry;
      const state = stateOf(entry);
      const stateWord = state === 'undone' ? t('removed') : STATE_WORDS[state]();
      return { index, term, durability, ...entryDisplay(world, region, entry), state, stateWord };
    }),
    families: FAMILIES.map(([cf, about]) => {
      const { rows, unlisted, logged } = disk.families[cf];
      const decoded = (row: DiskRow): InsideRow => insideRow(world, cf, row);
      return { cf, about: about(), rows: rows.map(decoded), unlisted, logged: logged.map(decoded) };
    }),
  };
}

const isVoteSynced = ({ hardState: { written, durable } }: ReplicaDisk): boolean =>
  written?.term === durable?.term && written?.vote === durable?.vote;

function verdictOf(disk: ReplicaDisk): string {
  const name = nodeName(disk.store);
  if (!isVoteSynced(disk) || disk.unsynced.entries + disk.unsynced.rows > 0)
    return t('A power cut now would undo what {name} has not synced yet.', { name });
  const logged = Object.values(disk.families).flatMap((family) => family.logged);
  const index = Math.max(...logged.map(({ entry }) => entry ?? 0));
  return logged.length === 0
    ? t('{name}’s vote, log and rows are all on disk.', { name })
    : t('Entry {index} is in {name}’s log, but not in its rows yet.', { index, name });
}

function emptyMessageOf(world: World, { store, region, described }: ReplicaDisk): string | null {
  const name = nodeName(store);
  if (storeStatus(world, store).kind === 'destroyed') return t('{name} lost its disk.', { name });
  return described === null && world.replicas[store]?.[region] === undefined
    ? t('{name} has no replica of Region {region}.', { name, region })
    : null;
}

function roleWords(world: World, store: NodeId, replica: Replica | undefined): string {
  if (!isAlive(world, store))
    return t('Nothing, because {name} is down.', { name: nodeName(store) });
  if (replica === undefined) return t('No role yet');
  const { arriving, installing, leader } = replica;
  if (installing !== null)
    return t('installing a snapshot up to entry {index}', { index: installing.index });
  if (arriving !== null)
    return t('receiving a snapshot up to entry {index}', { index: arriving.index });
  const role = roleOf(replica);
  if (role === 'empty') return t('waiting for its first snapshot');
  if (role !== 'follower') return roleLabel(role);
  return leader === null
    ? t('follower, with no leader')
    : t('follower of {leader}', { leader: nodeName(leader) });
}

/** Describes what a downed store has lost, by comparing its disk with the replica's last known in-memory state. */
function downWords(world: World, { store, region, applyState, log }: ReplicaDisk): string | null {
  const before = world.replicas[store]?.[region];
  if (before === undefined || applyState === null) return null;
  const applied = applyState.appliedIndex;
  const last = Math.max(applied, log.at(-1)?.index ?? 0);
  const logLoss =
    before.log.lastIndex > last
      ? t('It lost the unsynced end of its log, after entry {last}.', { last })
      : null;
  if (last === applied) return logLoss;
  return paragraph([
    logLoss,
    before.applied > applied
      ? t('It lost what it had applied after entry {applied}.', { applied })
      : t('Its rows end at entry {applied}.', { applied }),
    t('After a restart, it applies the log from there.'),
  ]);
}

function unsyncedWords(disk: ReplicaDisk): string {
  const { entries, rows } = disk.unsynced;
  const items = [
    isVoteSynced(disk) ? [] : t('its term and vote'),
    entries === 0 ? [] : t('{entries, plural, one {# entry} other {# entries}}', { entries }),
    rows === 0
      ? []
      : t('{rows, plural, one {# change of a row} other {# changes of rows}}', { rows }),
  ].flat();
  return items.length === 0
    ? t('Nothing is waiting for the disk')
    : t('Not synced yet: {things}', { things: listed(items) });
}

function voteWords(
  world: World,
  { region, described }: ReplicaDisk,
  state: HardState | null,
): string {
  const { term = 0, vote = 0 } = state ?? {};
  if (vote === 0) return t('term {term}, no vote', { term });
  const peer = described === null ? undefined : peerById(described, vote);
  const store = peer
    ? storeNode(peer.storeId)
    : replicasOf(world, region).find((each) => each.peer === vote)?.store;
  const name = store === undefined ? t('peer {id}', { id: vote }) : nodeName(store);
  return t('term {term}, voted for {name}', { term, name });
}

const unappliedWords = (index: number): string => t('entry {index} is not applied yet', { index });

/** Returns the label for the line that links an entry to its rows. */
export function linkWords(entry: number, rows: readonly InsideRow[]): string {
  if (rows[0]?.durability === 'logged') return unappliedWords(entry);
  const wrote = rows.filter(({ durability }) => durability !== 'removed').length;
  const removed = rows.length - wrote;
  if (removed === 0)
    return t('entry {entry} wrote {wrote, plural, one {this row} other {these rows}}', {
      entry,
      wrote,
    });
  return wrote === 0
    ? t('entry {entry} removed {removed, plural, one {this row} other {these rows}}', {
        entry,
        removed,
      })
    : t('entry {entry} wrote {wrote, plural, one {# row} other {# rows}} and removed {removed}', {
        entry,
        wrote,
        removed,
      });
}

/** Explains why a selected entry has no rows to show. */
export const rowlessWords = ({ index, state }: InsideEntry): string =>
  state === 'disk' || state === 'committed'
    ? unappliedWords(index)
    : t('none of these rows comes from entry {index}', { index });

/** Describes how far a row is from being durable. Returns null if it is safely on disk. */
export function durabilityWords({ durability }: Pick<InsideRow, 'durability'>): string | null {
  if (durability === 'synced') return null;
  if (durability === 'logged') return t('only in the log so far');
  return durability === 'unsynced' ? t('not synced yet') : t('removed, but still on disk');
}

export type InsideSection = readonly [head: string, beside: string, lines: readonly string[]];

/** Converts the model to text sections, in the same order as the picture. */
export function insideSections(inside: ReplicaInside): InsideSection[] {
  const { store, region, keys, emptyMessage, role, waiting, vote, progress, before } = inside;
  const title = t('Inside {name}', { name: nodeName(store) });
  if (emptyMessage !== null) return [[title, '', [emptyMessage]]];
  const nonNull = (...parts: (string | null)[]): string[] => parts.filter((part) => part !== null);
  const rowLine = (row: InsideRow): string => {
    const from = row.entry === null ? null : t('entry {index}', { index: row.entry });
    const facts = nonNull(durabilityWords(row), from);
    const suffix = facts.length > 0 ? ` (${series(facts)})` : '';
    return `${row.name} = ${row.says}${suffix}`;
  };
  return [
    [title, series(nonNull(t('Region {region}', { region }), keys)), []],
    [t('In memory'), '', nonNull(role, waiting)],
    [
      t('Raft log'),
      series(nonNull(vote, progress)),
      [
        ...nonNull(
          before && [t('up to {index}', { index: before.index }), before.label].join('  '),
        ),
        ...inside.log.map(
          (entry) => `${entryCaption(entry)}  ${entry.label}  (${entry.stateWord})`,
        ),
      ],
    ],
    ...inside.families.map(({ cf, about, rows, unlisted, logged }): InsideSection => [
      cf,
      about,
      nonNull(...rows.map(rowLine), unlistedWords(rows.length, unlisted), ...logged.map(rowLine)),
    ]),
  ];
}

export const entryCaption = ({ index, term }: InsideEntry): string =>
  t('{index} · term {term}', { index, term });

/** Returns the note below a column family's rows, if any. */
export function unlistedWords(rows: number, more: number): string | null {
  if (rows === 0) return t('empty');
  return more === 0 ? null : t('and {more} more', { more });
}

export const insideText = (inside: ReplicaInside): string =>
  insideSections(inside)
    .flatMap(([head, beside, lines]) => [
      `${head}  ${beside}`.trim(),
      ...lines.map((line) => `  ${line}`),
    ])
    .join('\n');
