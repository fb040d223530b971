// Builds the contents of the cluster picture's open (expanded) rows. A row is a key range, usually one Region. Each
// replica gets a card, which shows its log and a tile for each key that fits.

import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { RAFT_INIT_LOG_INDEX } from '../../../tikv/raftstore/bootstrap.ts';
import { keyOfBound } from '../../../tikv/raftstore/key-space.ts';
import { covers } from '../../../tikv/raftstore/merge.ts';
import { regionHolds, type Bounds } from '../../../tikv/raftstore/region.ts';
import {
  snapshotReceivers,
  heartbeatDue,
  isAlive,
  leaderOf,
  leadersOf,
  leaseOf,
  newestTerm,
  replicasOf,
  termSpans,
} from '../../topics/cluster/selectors.ts';
import { cutFrom } from '../../topics/cluster/reach.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';
import { lastIndexOf } from '../../topics/raft/entry-state.ts';
import {
  asksForVotes,
  lagOf,
  replicaStatus,
  roleOf,
  type ReplicaStatus,
} from '../../topics/raft/replica-status.ts';
import { roleLabel } from '../../topics/raft/replica-words.ts';
import { nodeName } from '../../state/format.ts';
import type { Campaign, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { LAG_ALARM_THRESHOLD } from '../../topics/status/alarms.ts';
import { lastLeadership } from '../../topics/status/region-status.ts';
import { txnLabel } from '../../topics/transactions/txn-words.ts';
import { entryLabel } from './entry-label.ts';
import { type WriteOutcome, writeOutcomeOf } from './write-outcome.ts';
import type { ReplicaKey, ListedKey, Remark, TileCaption } from './parts.ts';
import { leavingStore } from './remarks.ts';
import { replicaKey, isListComplete, keysIn, mayBeLost } from './replica-keys.ts';
import { replicasOn, replicaTableOf, type RangeRow } from './rows.ts';
import { FRESH_FOR } from './store-keys.ts';
import { isNamesake } from './stored-key.ts';
import { txnNotes, type TxnNotes } from './txn-notes.ts';
import { cardLog, type LogCell } from './card-log.ts';

export interface TileModel extends MapKey, ReplicaKey, TxnNotes {
  /** The encoded key, which can be compared with Region bounds. */
  readonly bound: Bytes;
  /** The name of the transaction that holds the lock. */
  readonly owner: string | null;
  /** The Region is about to split just before this key. */
  readonly isAfterSplit: boolean;
  /** The placeholder to show if there is no value, such as “missing” on a replica that lags behind. */
  readonly instead: string | null;
  /** The tile's prominence. Transaction pictures enlarge the leader's tile, and shrink and fade a follower's. */
  readonly emphasis?: 'strong' | 'weak';
  readonly outcome: WriteOutcome | null;
  /** Whether to show only the new value, rather than `old→new`, for a write that is committed but not yet applied. */
  readonly isCalm?: boolean;
  /** The caption about the key's lock, commit record or rollback record. */
  readonly print?: TileCaption;
  /** The result of a reader's status check on this key's lock. */
  readonly check?: string | null;
  /** Whether the name alone, as in a highlight, means the key with the same name in the other key space. */
  readonly isNamesake?: boolean;
}

/** One replica's card in the cluster picture. It can span several adjacent open rows, and its bounds cover them all. */
export interface CardModel extends Bounds {
  readonly store: NodeId;
  readonly region: RegionId;
  readonly status: ReplicaStatus;
  readonly role: string;
  /** Set if the card is titled with its Region's name, in which case `role` holds that name. */
  readonly namesRegion?: true;
  /** Short notes on the replica's current state, the most important first. */
  readonly notes: readonly string[];
  readonly isFrozen: boolean;
  /** The text to show if the card has no tiles. */
  readonly instead: string;
  /** A quantity that summarizes the replica. Some variants of the picture show it instead of individual keys. */
  readonly amount?: Remark;
  /** Alternative labels for the replica's throughput. The card shows the first one that fits. */
  readonly rates?: readonly string[];
  /** The fraction of a snapshot that has arrived, from 0 to 1. */
  readonly received: number | null;
  /** The leader that sent the snapshot, once it has fully arrived and is being installed. */
  readonly snapshotFrom: NodeId | null;
  readonly log: readonly LogCell[];
  /** A warning that the replica needs entries that are no longer in the leader's log, or null. */
  readonly gap: string | null;
  readonly parts: readonly { readonly row: Bytes; readonly tiles: readonly TileModel[] }[];
}

export const withTiles = (
  card: CardModel,
  change: (tile: TileModel) => TileModel | [],
): CardModel => ({
  ...card,
  parts: card.parts.map(({ row, tiles }) => ({ row, tiles: tiles.flatMap(change) })),
});

export interface OpenRow extends RangeRow {
  /** The number of the row's keys that are hidden for lack of space. */
  readonly more: number;
  /** Whether all of the row's keys are known. If not, `more` is only a lower bound. */
  readonly isComplete: boolean;
  /** The store of the Region's current leader, or of its most recent leader if it has none now. */
  readonly lastLeader: NodeId | null;
  /** The nodes that cannot talk to `lastLeader`. */
  readonly cutOff: readonly NodeId[];
  /** The Region's key count, and the count at which it splits. */
  readonly size?: { readonly count: number; readonly limit: number };
}

export interface OpenRows {
  readonly rows: readonly OpenRow[];
  readonly cards: readonly CardModel[];
}

/**
 * A card's level of detail. `plain` uses no Raft terminology except the roles. `logs` gives the log priority over the
 * keys. `numbers` also shows terms, indexes and timers at all times.
 */
export type CardDetail = 'plain' | 'usual' | 'logs' | 'numbers';

export interface CardOptions {
  /** The start keys of the open rows. */
  readonly open: readonly Bytes[];
  /** The number of tiles and log cells that fit on a card. */
  readonly tiles: number;
  readonly cells: number;
  /** How many tiles' worth of space each pending split marker takes up. */
  readonly perCut?: number;
  /** The encoded keys that have the highest priority when a card cannot show all of its keys. */
  readonly chosen: readonly Bytes[];
  /** The encoded keys that clients are using. They take priority over idle keys when a card cannot show them all. */
  readonly inUse: readonly Bytes[];
  readonly detail: CardDetail;
  /** Whether tiles show committed writes differently until they are applied. The default is true. */
  readonly marksNews?: boolean;
  /** Hides the warnings on writes that will be lost, which would give away the answer to a later lesson question. */
  readonly hidesDoom?: boolean;
  /** Shows only the replica's state, with no notes. Set while a lesson asks a question written for another picture. */
  readonly isBare?: boolean;
}

export function openRowsOf(world: World, now: Micros, options: CardOptions): OpenRows {
  const table = replicaTableOf(world);
  const rows: OpenRow[] = [];
  const cards: CardModel[] = [];
  for (const [i, row] of table.rows.entries()) {
    if (!options.open.includes(row.startKey)) continue;
    const all = listedKeys(world, row, options);
    const pendingSplitKeys = splitKeys(world, row.region);
    const keys = keysThatFit(all, pendingSplitKeys, options);
    const namesakes = keys.filter((key) => isNamesake(world, key));
    const leader = leaderOf(world, row.region) ?? lastLeadership(world, row.region);
    rows.push({
      ...row,
      more: all.length - keys.length,
      isComplete: isListComplete(world, row),
      lastLeader: leader?.store ?? null,
      cutOff: leader ? cutFrom(world, leader.store) : [],
    });
    for (const [store, column] of table.replicas) {
      const replica = column[i];
      if (replica === undefined) continue;
      const tiles = (replica.initialized ? keys : []).map((key, k): TileModel => {
        const before = keys[k - 1]?.bound ?? key.bound;
        const isAfterSplit = pendingSplitKeys.some((cut) => before < cut && cut <= key.bound);
        const tile = subdued({ ...tileOf(world, now, replica, key), isAfterSplit }, options);
        return namesakes.includes(key) ? { ...tile, isNamesake: true } : tile;
      });
      const part = { row: row.startKey, tiles };
      const aboveIndex = cards.findLastIndex((card) => card.store === store);
      const above = cards[aboveIndex];
      const { startKey, endKey } = row;
      if (above?.region === replica.region && above.endKey === startKey)
        cards[aboveIndex] = { ...above, endKey, parts: [...above.parts, part] };
      else cards.push({ ...cardBaseOf(world, replica, options), startKey, endKey, parts: [part] });
    }
  }
  return { rows, cards };
}

/**
 * Lists the keys that a row could show. At the detail level `plain`, this includes one key from `chosen` that no store
 * has, so that the user can see that it was lost.
 */
function listedKeys(world: World, row: RangeRow, { tiles, detail, chosen }: CardOptions) {
  const storedKeys = tiles === 0 ? [] : keysIn(world, row);
  const bound = chosen.find(
    (it) => regionHolds(row, it) && storedKeys.every((key) => key.bound !== it),
  );
  const name = bound && detail === 'plain' && row.space === null && keyOfBound(bound);
  if (!name) return storedKeys;
  const lost = { ...name, bound, isLocked: false, isChanging: false, changedAt: 0 };
  return [...storedKeys, lost].toSorted((a, b) => (a.bound < b.bound ? -1 : 1));
}

/** Removes the details that `options` hides from a tile. */
function subdued(tile: TileModel, options: CardOptions): TileModel {
  const { marksNews = true, hidesDoom, isBare } = options;
  const { state, outcome, lock } = tile;
  if (isBare) return { ...tile, outcome: null, news: [], role: [], isNextRead: false };
  if (hidesDoom && outcome === 'doomed' && !lock) return { ...tile, outcome: null };
  if (marksNews) return tile;
  if (state === 'committed') return { ...tile, state: 'applied' };
  return outcome === 'decided' && !lock ? { ...tile, isCalm: true } : tile;
}

function splitKeys(world: World, region: RegionId): readonly Bytes[] {
  const state = world.regions[region];
  // A pending split counts only in the epoch and term in which it was requested. A new leader does not know about it.
  if (state?.splitAsked === undefined) return [];
  const { version, term, keys } = state.splitAsked;
  return version === state.region.epoch.version && term === newestTerm(world, region) ? keys : [];
}

function keysThatFit(
  all: readonly ListedKey[],
  pendingSplitKeys: readonly Bytes[],
  { tiles: capacity, perCut = 0, chosen, inUse }: CardOptions,
): readonly ListedKey[] {
  const tiles = Math.max(Math.min(2, capacity), capacity - perCut * pendingSplitKeys.length);
  if (all.length <= tiles) return all;
  const afterCuts = pendingSplitKeys.map((cut) => all.findIndex(({ bound }) => bound >= cut));
  const ranked = all.map((key, place) => {
    // A key's rank is the position of the first of these conditions that it meets.
    const reasons = [
      chosen.includes(key.bound),
      key.isLocked,
      afterCuts.includes(place) || afterCuts.includes(place + 1),
      inUse.includes(key.bound),
      key.isChanging,
      true,
    ];
    const fromCut = Math.min(all.length, ...afterCuts.map((cut) => Math.abs(place + 0.5 - cut)));
    return { key, place, fromCut, rank: reasons.indexOf(true) };
  });
  return ranked
    .toSorted(
      (a, b) => a.rank - b.rank || a.fromCut - b.fromCut || b.key.changedAt - a.key.changedAt,
    )
    .slice(0, tiles)
    .toSorted((a, b) => a.place - b.place)
    .map(({ key }) => key);
}

function tileOf(
  world: World,
  now: Micros,
  replica: Replica,
  { space, key, bound }: ListedKey,
): Omit<TileModel, 'isAfterSplit'> {
  const holds = ({ initialized, described }: Replica): boolean =>
    initialized && described !== null && regionHolds(described, bound);
  // After missing a merge, a store may hold this key in a different replica, or not at all.
  const holder = holds(replica) ? replica : replicasOn(world, replica.store).find(holds);
  const held: ReplicaKey = holder
    ? replicaKey(world, holder, { space, key }, now)
    : { state: 'absent', value: null };
  const owner = held.lock ? txnLabel(world, held.lock.startTs) : null;
  const outcome = writeOutcomeOf(world, holder ?? replica, { space, key, ...held });
  const notes = txnNotes(world, now, holder ?? replica, { space, key, state: held.state, outcome });
  const instead = missingValueWords(world, holder ?? replica, { space, key }, held);
  return { space, key, bound, ...held, ...notes, owner, instead, outcome };
}

function missingValueWords(
  world: World,
  replica: Replica,
  name: MapKey,
  { state }: ReplicaKey,
): string | null {
  if (state === 'not-kept')
    return mayBeLost(world, replica, name) ? t('may be lost') : t('not kept');
  const leader = state === 'absent' ? leaderOf(world, replica.region) : null;
  const isBehind = leader !== null && leader.applied > replica.applied;
  return isBehind && replicaKey(world, leader, name, world.at).value !== null ? t('missing') : null;
}

function cardBaseOf(
  world: World,
  replica: Replica,
  { cells, detail, hidesDoom, isBare }: CardOptions,
): Omit<CardModel, keyof Bounds | 'parts'> {
  const { store, region, arriving, installing, initialized } = replica;
  const isUp = isAlive(world, store);
  const isGone = world.nodes[store]?.status === 'destroyed';
  const status = replicaStatus(replica, isUp);
  const group = replicasOf(world, region);
  const sender = leadersOf(world, region).find((each) => snapshotReceivers(each).includes(store));
  const { term, lastIndex: index } = replica.disk;
  const onDisk =
    detail === 'numbers' ? [t('log to {index}', { index }), t('term {term}', { term })] : [];
  const fullLog = initialized
    ? cardLog(world, replica, group, { cells, isBrief: detail === 'usual' })
    : [];
  const log = hidesDoom ? fullLog.map((cell) => ({ ...cell, isDoomed: false })) : fullLog;
  const doomedLabel = log.find(({ isDoomed }) => isDoomed)?.label;
  const lossNotes = detail === 'logs' ? lossWords(world, replica, doomedLabel) : [];
  const snapshotProgress = installing === null ? arriving && arriving.chunk / arriving.chunks : 1;
  return {
    store,
    region,
    status,
    role: isUp ? roleWord(world, replica, detail) : isGone ? t('was on disk') : t('on disk'),
    notes:
      !initialized || isBare
        ? []
        : [...lossNotes, ...(isUp ? notesOf(world, replica, group, detail) : onDisk)],
    isFrozen: isUp && replica.mergingInto !== undefined,
    instead: emptyWords(world, replica, isUp && snapshotProgress === 1),
    snapshotFrom: isUp && snapshotProgress === 1 ? (sender?.store ?? null) : null,
    received: isUp ? snapshotProgress : null,
    log,
    gap:
      detail === 'numbers' && initialized && !isGone && !isBare ? gapWords(world, replica) : null,
  };
}

/** Returns a note about an entry that is going to be overwritten, or that just was. */
function lossWords(world: World, { log: { removed } }: Replica, doomed?: string): string[] {
  if (doomed !== undefined) return [t('{entry} will be lost', { entry: doomed })];
  const [gone] = removed !== null && world.at < removed.at + FRESH_FOR ? removed.entries : [];
  return gone ? [t('{entry} was replaced', { entry: entryLabel(gone.content) })] : [];
}

function gapWords(world: World, replica: Replica): string | null {
  const next = lastIndexOf(world, replica) + 1;
  const first = leaderOf(world, replica.region)?.log.firstIndex ?? 0;
  return next < first
    ? t('It needs entry {next}, but the leader’s log begins at {first}.', { next, first })
    : null;
}

function emptyWords(
  world: World,
  { initialized, described }: Replica,
  hasSnapshot: boolean,
): string {
  if (hasSnapshot) return t('snapshot arrived');
  if (!initialized || described === null) return t('no data yet');
  return isListComplete(world, described) ? t('no keys') : t('not kept');
}

/** Returns a note if the replica has not applied its Region's latest split or merge, and false otherwise. */
function rangeNote(world: World, { described, region }: Replica): string | false {
  const newest = world.regions[region]?.region;
  if (described === null || newest === undefined) return false;
  if (!covers(newest, described)) return t('not split yet');
  return !covers(described, newest) && t('not merged yet');
}

/** The label for a replica's role. An uninitialized replica does not know its role, so use the Region's peers. */
function roleWord(world: World, replica: Replica, detail: CardDetail): string {
  const peer = world.regions[replica.region]?.region.peers.find(({ id }) => id === replica.peer);
  const isNewLearner = !replica.initialized && peer?.role === 'Learner';
  const role = isNewLearner ? 'learner' : roleOf(replica);
  // Plain cards are for beginners, who have not learned about pre-vote yet.
  return detail === 'plain' && role === 'pre-candidate' ? t('asks for votes') : roleLabel(role);
}

function notesOf(
  world: World,
  replica: Replica,
  group: readonly Replica[],
  detail: CardDetail,
): string[] {
  const hasNumbers = detail === 'numbers';
  const { store, region, campaign, term, commit, votedFor } = replica;
  const terms = group
    .filter((each) => each.initialized && isAlive(world, each.store))
    .map((each) => each.term);
  // A removed replica stays on its store until it learns of its removal.
  const isRemoved =
    world.regions[region]?.region.peers.every(({ id }) => id !== replica.peer) === true;
  const isLeaving = isRemoved || leavingStore(world, region) === store;
  const isOld = terms.some((other) => other > term);
  const count = lagOf(replica, leaderOf(world, region));
  const showsTerm =
    hasNumbers ||
    detail === 'logs' ||
    (detail === 'usual' && terms.some((other) => other !== term));
  return [
    campaign !== null &&
      t('needs {count, plural, one {# more vote} other {# more votes}}', {
        count: votesMissing(campaign),
      }),
    replica.mergingInto !== undefined && t('frozen'),
    rangeNote(world, replica),
    detail === 'logs' && hasSteppedDown(world, replica) && t('was the leader'),
    isLeaving && roleOf(replica) !== 'leaving' && t('will leave'),
    showsTerm && (isOld ? t('old term {term}', { term }) : t('term {term}', { term })),
    count >= LAG_ALARM_THRESHOLD && t('{count} behind', { count }),
    hasNumbers &&
      votedFor !== null &&
      votedFor !== store &&
      replica.leader === null &&
      t('voted for {store}', { store: nodeName(votedFor) }),
    hasNumbers && logWords(replica),
    hasNumbers && t('commit {index}', { index: commit }),
  ].filter((note) => note !== false);
}

const hasSteppedDown = (world: World, { store, region, term, role }: Replica): boolean =>
  role !== 'leader' &&
  termSpans(world, region).some((it) => it.leader === store && it.term === term);

const logWords = ({ log: { firstIndex: first, lastIndex: index } }: Replica): string =>
  first > RAFT_INIT_LOG_INDEX + 1 && first <= index
    ? t('log {first}–{index}', { first, index })
    : t('log to {index}', { index });

/** The number of votes that a candidate still needs. In a joint configuration, it is the larger of two shortfalls. */
function votesMissing({ votes, majorities }: Campaign): number {
  const won = votes.filter(({ answer }) => answer === 'own' || answer === 'granted');
  const missing = majorities.map(
    ({ voters, needed }) => needed - won.filter(({ peer }) => voters.includes(peer)).length,
  );
  return Math.max(0, ...missing);
}

export interface TimeLeft {
  readonly kind: 'timer' | 'lease';
  readonly left: Micros;
  readonly share: number;
}

/**
 * Returns the time left on an election timer or a leader's lease. Unless `isAlways` is set, it returns null for a
 * leader, and for a follower whose heartbeats arrive on time.
 */
export function timeLeft(
  world: World,
  replica: Replica,
  now: Micros,
  isAlways: boolean,
): TimeLeft | null {
  const { store, region, leader, timer, sleep } = replica;
  const status = replicaStatus(replica, world.nodes[store]?.status === 'up');
  const running = (kind: TimeLeft['kind'], from: Micros, to: Micros): TimeLeft | null =>
    now < to ? { kind, left: to - now, share: Math.min(1, (to - now) / (to - from)) } : null;
  if (status === 'leader') {
    const lease = isAlways ? leaseOf(world, replica, now) : null;
    return lease?.state === 'valid' ? running('lease', lease.from, lease.until) : null;
  }
  if (timer === null || sleep.asleep || !(status === 'follower' || asksForVotes(status)))
    return null;
  const leading = leaderOf(world, region);
  // A voter learns who won the election from the new leader's first message, so don't treat it as overdue while that
  // message is in flight.
  const knowsLeader =
    leader !== null ||
    world.flights.some(
      (it) =>
        it.region === region &&
        it.from === leading?.store &&
        it.to === store &&
        it.doomed === null &&
        it.heldAt === null,
    );
  const isOverdue =
    leading === null ||
    !knowsLeader ||
    (leader !== null && now > (heartbeatDue(world, replica) ?? now));
  return isAlways || isOverdue ? running('timer', timer.setAt, timer.endsAt) : null;
}
