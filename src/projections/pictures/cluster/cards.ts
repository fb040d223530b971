// Builds the cards of the cluster picture. Each replica gets one, which shows its role, its log, and a tile for each key
// that fits.

import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { keyOfBound } from '../../../tikv/raftstore/key-space.ts';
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
} from '../../topics/cluster/selectors.ts';
import { regionFill, type RegionFill } from '../../topics/cluster/region-fill.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';
import {
  asksForVotes,
  replicaStatus,
  type ReplicaStatus,
} from '../../topics/raft/replica-status.ts';
import { lastIndexOf } from '../../topics/raft/entry-state.ts';
import type { Campaign, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import { lastLeadership } from '../../topics/status/region-status.ts';
import { txnLabel } from '../../topics/transactions/txn-words.ts';
import { type WriteOutcome, writeOutcomeOf } from './write-outcome.ts';
import type { CardDetail, ReplicaKey, ListedKey, Remark, TileCaption } from './parts.ts';
import {
  changeWords,
  emptyWords,
  entriesBehind,
  gapWordings,
  isNewLearner,
  membershipWords,
  notesOf,
  numbersOf,
  roleWord,
} from './card-words.ts';
import { replicaKey, isListComplete, keysIn, lockedKeysOn, mayBeLost } from './replica-keys.ts';
import { replicasOn, replicaTableOf, type PictureRange } from './ranges.ts';
import { isSetupEntry } from '../../topics/raft/setup-entry.ts';
import { pendingOn } from './store-keys.ts';
import { isNamesake } from './stored-key.ts';
import { txnNotes, type TxnNotes } from './txn-notes.ts';
import { cardLog, shownIndexes, type LogCell } from './card-log.ts';

export interface TileModel extends MapKey, ReplicaKey, TxnNotes {
  /** The encoded key, which can be compared with Region bounds. */
  readonly bound: Bytes;
  /** The name of the transaction that holds the lock. */
  readonly owner: string | null;
  /** The Region is about to split just before this key. */
  readonly isAfterSplit: boolean;
  /** Set if a client's request or transaction uses the key. */
  readonly isInUse?: true;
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

/** One replica's card in the cluster picture. It can span several adjacent ranges, and its bounds cover them all. */
export interface CardModel extends Bounds {
  readonly store: NodeId;
  readonly region: RegionId;
  readonly status: ReplicaStatus;
  readonly role: string;
  readonly term: number;
  readonly lastIndex: number;
  /** The last index that this replica knows to be committed. */
  readonly commit: number;
  /** How many committed entries the replica lacks. It is 0 if they are merely on their way. */
  readonly behind: number;
  /** Short notes on the replica's current state, the most important first. */
  readonly notes: readonly string[];
  /** The term, the log's extent and the commit index in words, for those who cannot see the disc and the cells. */
  readonly numbers: readonly string[];
  /** What each voter has answered, while this replica asks for votes. */
  readonly votes: Campaign['votes'];
  /** The keys that are locked on this replica, whether or not they have tiles. */
  readonly lockedKeys: readonly Bytes[];
  /** If one key is locked, its value and the one that waits, as in `100→70`. Otherwise it is empty. */
  readonly lockedChange: string;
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
  /** The leader whose snapshot a new learner still waits for. */
  readonly awaits: NodeId | null;
  readonly log: readonly LogCell[];
  /** Wordings of a warning that the replica needs entries that the leader's log no longer has. Usually there are none. */
  readonly gap: readonly string[];
  readonly parts: readonly { readonly range: Bytes; readonly tiles: readonly TileModel[] }[];
}

export const withTiles = (
  card: CardModel,
  change: (tile: TileModel) => TileModel | [],
): CardModel => ({
  ...card,
  parts: card.parts.map(({ range, tiles }) => ({ range, tiles: tiles.flatMap(change) })),
});

export interface DrawnRange extends PictureRange {
  /** The number of the range's keys that are hidden for lack of space. */
  readonly more: number;
  /** Whether all of the range's keys are known. If not, `more` is only a lower bound. */
  readonly isComplete: boolean;
  /** The store of the Region's current leader, or of its most recent leader if it has none now. */
  readonly lastLeader: NodeId | null;
  /** The newest term and the highest commit index among the Region's replicas. */
  readonly term: number;
  readonly commit: number;
  /** The log indexes that the Region's cards show. */
  readonly indexes: readonly number[];
  readonly fill: RegionFill | null;
  /** The encoded keys at which the Region is about to split. */
  readonly cuts: readonly Bytes[];
  /** Describes the members during a membership change, and is null otherwise. */
  readonly membership: string | null;
}

export interface RangeCards {
  readonly ranges: readonly DrawnRange[];
  readonly cards: readonly CardModel[];
}

/** The number of tiles and log cells that fit on a card. */
export interface Capacity {
  readonly tiles: number;
  readonly cells: number;
  /** How many tiles' worth of space each pending split marker takes up. */
  readonly perCut?: number;
}

export interface CardOptions {
  /** Returns null for a range that is too narrow for cards, or that is not drawn. */
  readonly capacityOf: (range: PictureRange) => Capacity | null;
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
  /** Whether unused sample keys are only counted in a range that has other keys. */
  readonly foldsSamples?: boolean;
}

const IN_USE = { isInUse: true } as const;

export function cardsOf(world: World, now: Micros, options: CardOptions): RangeCards {
  const table = replicaTableOf(world);
  const ranges: DrawnRange[] = [];
  const cards: CardModel[] = [];
  const capacities = table.ranges.map(options.capacityOf);
  // A Region that has several ranges draws its log in the last one.
  const cellsOf = new Map(
    table.ranges.flatMap(({ region }, i) => (capacities[i] ? [[region, capacities[i].cells]] : [])),
  );
  for (const [i, range] of table.ranges.entries()) {
    const capacity = capacities[i];
    if (!capacity) continue;
    const all = capacity.tiles === 0 ? [] : listedKeys(world, range, options);
    const pendingSplitKeys = splitKeys(world, range.region);
    // A split is shown with all of its keys, because each part gets some of them.
    const isFolded = options.foldsSamples && pendingSplitKeys.length === 0;
    const wanted = isFolded ? withoutSamples(world, all, options) : all;
    const keys = keysThatFit(wanted, pendingSplitKeys, capacity, options);
    const namesakes = keys.filter((key) => isNamesake(world, key));
    const leader = leaderOf(world, range.region) ?? lastLeadership(world, range.region);
    const group = replicasOf(world, range.region);
    ranges.push({
      ...range,
      more: all.length - keys.length,
      isComplete: capacity.tiles === 0 || isListComplete(world, range),
      lastLeader: leader?.store ?? null,
      term: newestTerm(world, range.region),
      commit: Math.max(0, ...group.map(({ commit }) => commit)),
      indexes: shownIndexes(world, group, cellsOf.get(range.region) ?? 0),
      fill: regionFill(world, range.region),
      cuts: pendingSplitKeys.filter((cut) => regionHolds(range, cut)),
      membership: membershipWords(world, range.region),
    });
    for (const [store, held] of table.replicas) {
      const replica = held[i];
      if (replica === undefined) continue;
      const tiles = (replica.initialized ? keys : []).map((key, k): TileModel => {
        const before = keys[k - 1]?.bound ?? key.bound;
        const isAfterSplit = pendingSplitKeys.some((cut) => before < cut && cut <= key.bound);
        const marks = { isAfterSplit, ...(options.inUse.includes(key.bound) && IN_USE) };
        const tile = subdued({ ...tileOf(world, now, replica, key), ...marks }, options);
        return namesakes.includes(key) ? { ...tile, isNamesake: true } : tile;
      });
      const part = { range: range.startKey, tiles };
      const previous = cards.findLastIndex((card) => card.store === store);
      const left = cards[previous];
      const { startKey, endKey } = range;
      if (left?.region === replica.region && left.endKey === startKey)
        cards[previous] = { ...left, endKey, parts: [...left.parts, part] };
      else {
        const base = cardBaseOf(world, replica, cellsOf.get(replica.region) ?? 0, options);
        cards.push({ ...base, startKey, endKey, parts: [part] });
      }
    }
  }
  return { ranges, cards };
}

/**
 * Lists the keys that a range could show. At the detail level `plain`, this includes one key from `chosen` that no store
 * has, so that the user can see that it was lost.
 */
function listedKeys(world: World, range: PictureRange, { detail, chosen }: CardOptions) {
  const storedKeys = keysIn(world, range).filter((key) => !isHiddenDelete(world, range, key));
  const bound = chosen.find(
    (it) => regionHolds(range, it) && storedKeys.every((key) => key.bound !== it),
  );
  const name = bound && detail === 'plain' && range.space === null && keyOfBound(bound);
  if (!name) return storedKeys;
  const lost = { ...name, bound, isLocked: false, isChanging: false, changedAt: 0 };
  return [...storedKeys, lost].toSorted((a, b) => (a.bound < b.bound ? -1 : 1));
}

/** Whether hidden work has deleted the key, which a follower that has yet to apply the entry would give away. */
function isHiddenDelete(world: World, { region }: PictureRange, name: ListedKey): boolean {
  const leader = name.isChanging ? leaderOf(world, region) : null;
  if (leader === null || replicaKey(world, leader, name, world.at).state !== 'absent') return false;
  return replicasOf(world, region).some((replica) => {
    const pending = pendingOn(world, replica)[name.space].get(name.key);
    return pending?.value === null && isSetupEntry(world, region, pending.entry);
  });
}

/** Leaves out the unused sample keys, unless the range has nothing but samples to show. */
function withoutSamples(world: World, all: readonly ListedKey[], { chosen }: CardOptions) {
  const { given, unused } = world.samples;
  if (all.every(({ key }) => given.includes(key))) return all;
  return all.filter(({ key, bound }) => !unused.includes(key) || chosen.includes(bound));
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
  { tiles: capacity, perCut = 0 }: Capacity,
  { chosen, inUse }: CardOptions,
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
  cells: number,
  { detail, hidesDoom, isBare }: CardOptions,
): Omit<CardModel, keyof Bounds | 'parts'> {
  const { store, region, arriving, installing, initialized, described } = replica;
  const isUp = isAlive(world, store);
  const isGone = world.nodes[store]?.status === 'destroyed';
  const group = replicasOf(world, region);
  const sender = leadersOf(world, region).find((each) => snapshotReceivers(each).includes(store));
  const fullLog = initialized ? cardLog(world, replica, group, cells) : [];
  const log = hidesDoom ? fullLog.map((cell) => ({ ...cell, isDoomed: false })) : fullLog;
  const doomedLabel = log.find(({ isDoomed }) => isDoomed)?.label;
  const snapshotProgress = installing === null ? arriving && arriving.chunk / arriving.chunks : 1;
  const lockedKeys = initialized && described !== null ? lockedKeysOn(world, store, described) : [];
  const hasNotes = initialized && !isGone && !isBare;
  return {
    store,
    region,
    status: replicaStatus(replica, isUp),
    lastIndex: lastIndexOf(world, replica),
    role: isUp ? roleWord(world, replica, detail) : isGone ? t('was on disk') : t('on disk'),
    term: (isUp ? replica : replica.disk).term,
    commit: replica.commit,
    behind: hasNotes ? entriesBehind(world, replica, group) : 0,
    notes: hasNotes ? notesOf(world, replica, group, { detail, doomedLabel }) : [],
    numbers: initialized ? numbersOf(replica, isUp) : [],
    votes: (isUp && hasNotes && replica.campaign?.votes) || [],
    lockedKeys,
    lockedChange: changeWords(world, replica, lockedKeys),
    isFrozen: isUp && replica.mergingInto !== undefined,
    instead: emptyWords(world, replica, isUp && snapshotProgress === 1),
    snapshotFrom: isUp && snapshotProgress === 1 ? (sender?.store ?? null) : null,
    awaits:
      isUp && isNewLearner(world, replica) && snapshotProgress !== 1
        ? (leaderOf(world, region)?.store ?? null)
        : null,
    received: isUp ? snapshotProgress : null,
    log,
    gap: hasNotes && detail !== 'plain' ? gapWordings(world, replica) : [],
  };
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
  // A full rim is the whole timeout, even if the timer was stopped for a while or had counted some ticks before it was set.
  const { setAt, endsAt, ticks, elapsed, tickMicros } = timer;
  const span = Math.min(ticks * tickMicros, endsAt - setAt + elapsed * tickMicros);
  return isAlways || isOverdue ? running('timer', endsAt - span, endsAt) : null;
}
