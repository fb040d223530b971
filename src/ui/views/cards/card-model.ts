// What a store's card shows to a beginner: its name, its role and its newest keys.

import { t } from '../../../language/translate.ts';
import { leaderOf } from '../../../projections/cluster/questions.ts';
import { canTalk } from '../../../projections/cluster/reach.ts';
import { canServe } from '../../../projections/cluster/store-status.ts';
import { regionKeys, type FollowedKey } from '../../../projections/raft/region-keys.ts';
import { standingWord } from '../../../projections/raft/replica-words.ts';
import type { Vote } from '../../../projections/raft/vote.ts';
import type { HasWrite } from '../../../projections/raft/writes.ts';
import { series, shown } from '../../../projections/state/format.ts';
import { linkKey, type World } from '../../../projections/state/world.ts';
import { plainMoment } from '../../../projections/status/plain-moment.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { isCut } from '../../state/cluster/readings.ts';
import type { MemberModel } from '../pd/member-model.ts';
import type { DialModel } from '../ring/dial-words.ts';
import {
  isOut,
  ringModel,
  type CardLook,
  type ClientCardModel,
  type LinkModel,
  type PdCardModel,
  type RingModel,
  type StoreCardModel,
} from '../ring/ring-model.ts';

export interface WriteBox {
  readonly key: string;
  readonly value: string;
  /** `leads`: the box is a Region, and the store is its leader. */
  readonly has: HasWrite | 'leads';
  /** The newest key has 0. A card with room for fewer keys leaves out the oldest. */
  readonly age: number;
  /** Why the store lacks the key, or its newest value. */
  readonly lack?: 'missed' | 'coming' | 'deleted' | 'none';
  readonly isFresh?: boolean;
}

export interface EntryRow {
  readonly index: number;
  readonly term: number;
  readonly what: string;
  readonly has: HasWrite;
}

export interface LearnCard {
  readonly node: NodeId;
  readonly name: string;
  readonly look: CardLook;
  readonly word: string;
  /** For a card on which the word does not fit. */
  readonly shortWord?: string;
  readonly paused: boolean;
  readonly isLearner?: boolean;
  /** In the order of their keys. */
  readonly writes: readonly WriteBox[];
  /** How many keys the store holds besides these. It is null if the boxes are not keys, and none may be left out. */
  readonly otherKeys: number | null;
  /** What stands in place of the keys if there are none. */
  readonly empty?: string;
  /** In place of the writes, where sentences speak of terms and entries. */
  readonly log?: { readonly term: number; readonly rows: readonly EntryRow[] };
  readonly dial: DialModel | null;
  readonly votes?: readonly Vote[];
  /** A few words at the end of the first line. */
  readonly remark?: { readonly text: string; readonly isFault: boolean };
  /** Wordings of the second line, the longest first. */
  readonly details?: readonly string[];
  /** A dense card always has that second line, and one line for each key. */
  readonly isDense?: boolean;
  /** The oldest synced write that is under way. */
  readonly writing?: { readonly from: Micros; readonly to: Micros };
  readonly ariaLabel: string;
}

export interface CardsModel {
  readonly cards: readonly LearnCard[];
  readonly links: readonly LinkModel[];
  readonly title: string;
  readonly sentences: readonly string[];
  /** If there is room for only one sentence, it is the last one and not the first. */
  readonly keepsLast?: boolean;
  /** The first screen and the wall of a talk show stores alone. */
  readonly clients?: readonly ClientCardModel[];
  readonly pd?: PdCardModel | null;
  readonly members?: readonly MemberModel[];
}

export const isOpen = ({ has }: Pick<WriteBox, 'has'>): boolean =>
  has === 'open' || has === 'memory';

/** A store that runs and hears a leader which has the write is about to get it. */
function isComing(world: World, region: RegionId, store: NodeId, key: FollowedKey): boolean {
  const leader = leaderOf(world, region)?.store;
  if (leader === undefined || key.held[leader]?.value !== key.newest.value) return false;
  return canServe(world, store) && canServe(world, leader) && canTalk(world, leader, store);
}

function boxOf(world: World, region: RegionId, store: NodeId, followed: FollowedKey) {
  const { held, newest, isFresh } = followed;
  const { value = null, has = 'yes', isDeleted = false } = held[store] ?? {};
  const isBehind = value !== newest.value;
  const late = isBehind && isComing(world, region, store, followed) ? 'coming' : 'missed';
  if (value === null) {
    const lack = isBehind ? late : isDeleted ? 'deleted' : 'none';
    return { value: '', has: 'no', lack } as const;
  }
  const hasMissed = isBehind && late === 'missed' && has === 'yes' && newest.has === 'yes';
  return {
    value: shown(value),
    has,
    ...(hasMissed && { lack: 'missed' as const }),
    ...(isFresh && !isBehind && has === 'yes' && { isFresh }),
  };
}

/** The keys on a store's card. Raw keys come before transactional ones, as on the disk. */
export function keysOf(
  world: World,
  region: RegionId,
  { node, look, hasReplica }: StoreCardModel,
  marksFresh: boolean,
): Pick<LearnCard, 'writes' | 'otherKeys'> {
  if (look === 'destroyed' || !hasReplica) return { writes: [], otherKeys: 0 };
  const { followed, others } = regionKeys(world, region);
  const isTwin = ({ space, key }: FollowedKey) =>
    space === 'txn' && followed.some((other) => other.space === 'raw' && other.key === key);
  const writes = followed
    .toSorted((a, b) => (a.space + a.key < b.space + b.key ? -1 : 1))
    .map((each) => ({
      key: isTwin(each) ? t('txn {key}', { key: shown(each.key) }) : shown(each.key),
      age: followed.indexOf(each),
      ...boxOf(world, region, node, marksFresh ? each : { ...each, isFresh: false }),
    }));
  return { writes, otherKeys: others[node] ?? 0 };
}

export const moreKeysWords = (count: number): string =>
  t('{count, plural, one {# more key} other {# more keys}}', { count });

function boxWords({ key, value, has, lack }: WriteBox): string {
  if (has === 'no') return t('no {key}', { key });
  if (isOpen({ has })) return t('{key} {value} (not committed)', { key, value });
  return lack === 'missed'
    ? t('{key} {value} (missed a newer write)', { key, value })
    : t('{key} {value}', { key, value });
}

/** A card's name for screen readers: who the store is, and then its keys. */
export function labelOf(who: string, keys: Pick<LearnCard, 'writes' | 'otherKeys'>): string {
  const more = keys.otherKeys ? [moreKeysWords(keys.otherKeys)] : [];
  const listed = [...keys.writes.map(boxWords), ...more];
  return listed.length === 0 ? who : t('{who}: {keys}', { who, keys: series(listed) });
}

/** A beginner has not met the pre-vote, and is not told of the roles in a membership change. */
function plainWord({ look, paused, word }: StoreCardModel): string {
  if (paused && look !== 'leader') return standingWord('paused');
  return look === 'pre-candidate' || look === 'follower' ? standingWord('follower') : word;
}

/** Until there is a leader, each follower shows when it will ask for votes. */
export function askingDial({ stores }: RingModel, store: StoreCardModel): DialModel | null {
  const isLed = stores.some(({ look }) => look === 'leader');
  if (isLed || store.look !== 'follower' || store.paused || store.timer === null) return null;
  return { kind: 'asks', ...store.timer };
}

function plainCards(world: World, ring: RingModel): CardsModel {
  const cards = ring.stores.map((store): LearnCard => {
    const { node, name, look, paused } = store;
    const word = plainWord(store);
    const keys = keysOf(world, ring.region, store, false);
    const ariaLabel = labelOf(series([name, word]), keys);
    const shortWord = look === 'leader' ? store.shortWord : word;
    const dial = askingDial(ring, store);
    return { node, name, look, word, shortWord, paused, ...keys, dial, ariaLabel };
  });
  return { cards, links: ring.links, ...plainMoment(world, ring.region) };
}

export const cardsModel = (world: World, _now: Micros, region: RegionId): CardsModel =>
  plainCards(world, ringModel(world, region));

/** Each client has a link to the leader, and to any other store that it is talking to. */
export function clientLinks(world: World, { region, clients, stores }: RingModel): LinkModel[] {
  return clients.flatMap(({ node: a }) => {
    const asked = world.clients[a]?.open.flatMap(({ to }) => to ?? []) ?? [];
    const flying = world.flights.flatMap(({ from, to }) =>
      from === a ? to : to === a ? from : [],
    );
    const needed = new Set([leaderOf(world, region)?.store, ...asked, ...flying]);
    const isInUse = (b: NodeId) =>
      asked.includes(b) ||
      flying.includes(b) ||
      isCut(world, a, b) ||
      isCut(world, b, a) ||
      world.links[linkKey(a, b)]?.changed === true;
    return stores
      .filter(({ node }) => needed.has(node))
      .map(({ node: b, look }) => ({
        a,
        b,
        talking: true,
        isRequest: true,
        isIdle: !isInUse(b),
        isDown: isOut(look),
        cutThere: isCut(world, a, b),
        cutBack: isCut(world, b, a),
      }));
  });
}

/** In a lesson or a challenge the clients take part. A lone PD is drawn only while something is wrong with it. */
export function sceneCardsModel(world: World, _now: Micros, region: RegionId): CardsModel {
  const ring = ringModel(world, region);
  const { clients, pd, members } = ring;
  return {
    ...plainCards(world, ring),
    clients,
    members,
    pd: pd?.status === 'up' ? null : pd,
    // Where two links cross, a click means the one between stores, which is drawn last.
    links: [...clientLinks(world, ring), ...ring.links],
  };
}
