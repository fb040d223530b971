// What a large card shows: the name, the role, and up to three writes. Nothing that a newcomer could not read.

import type { MemberModel } from '../pd/member-model.ts';
import {
  heldOf,
  recentWrites,
  type HasWrite,
  type RecentWrite,
} from '../../../projections/raft/writes.ts';
import { leaderOf } from '../../../projections/cluster/questions.ts';
import { mapRegions } from '../../../projections/cluster/region-map.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import { plainMoment } from '../../../projections/status/plain-moment.ts';
import { shown } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import { isCut } from '../../world/readings.ts';
import {
  ringModel,
  type CardLook,
  type ClientCardModel,
  type LinkModel,
  type PdCardModel,
} from '../ring/ring-model.ts';

const WRITES_SHOWN = 3;

export interface WriteBox {
  readonly key: string;
  readonly value: string;
  /** `leads`: the box is a Region, and the store is its leader. */
  readonly has: HasWrite | 'leads';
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
  readonly paused: boolean;
  readonly writes: readonly WriteBox[];
  /** In place of the writes, where sentences speak of terms and entries. */
  readonly log?: { readonly term: number; readonly rows: readonly EntryRow[] };
  /** When it will ask for votes; null: it hears a leader. */
  readonly asks: { readonly from: Micros; readonly to: Micros } | null;
  readonly ariaLabel: string;
}

export interface CardsModel {
  readonly cards: readonly LearnCard[];
  readonly links: readonly LinkModel[];
  readonly title: string;
  readonly sentences: readonly string[];
}

const WORDS: Readonly<Partial<Record<CardLook, string>>> = {
  'pre-candidate': 'follower',
  starting: 'starting',
  destroyed: 'gone',
};

export const isOpen = ({ has }: Pick<WriteBox, 'has'>): boolean =>
  has === 'open' || has === 'memory';

export const openWords = (box: Pick<WriteBox, 'has'>): string =>
  isOpen(box) ? ' (not committed)' : '';

/** Keys without a box of their own are counted in the first one, so that none seems lost. */
function boxesOf(
  world: World,
  replica: Replica | undefined,
  recent: readonly RecentWrite[],
): WriteBox[] {
  const held = recent.map((write) => ({
    ...write,
    has: 'no' as const,
    ...(replica && heldOf(world, replica, write)),
  }));
  const older = held.length > WRITES_SHOWN ? held.slice(0, 1 - WRITES_SHOWN) : [];
  const boxes = held
    .slice(older.length)
    .map(({ key, value, has }) => ({ key: shown(key), value: shown(value), has }));
  if (older.length === 0) return boxes;
  const count = older.filter(({ has }) => has !== 'no').length;
  return [{ key: 'more', value: `+${count}`, has: count > 0 ? 'yes' : 'no' }, ...boxes];
}

export function cardsModel(world: World, _now: Micros, region: RegionId): CardsModel {
  const { stores, links } = ringModel(world, region);
  const recent = recentWrites(world, region, Infinity);
  const led = stores.some(({ look }) => look === 'leader');
  const cards = stores.map(({ node, name, look, paused, timer }): LearnCard => {
    const isSpare =
      look === 'starting' &&
      mapRegions(world).some(({ id, stores: holders }) => id === region && !holders.includes(node));
    const writes = isSpare ? [] : boxesOf(world, world.replicas[node]?.[region], recent);
    const word = paused ? 'paused' : isSpare ? 'no replica' : (WORDS[look] ?? look);
    const lacks = writes.filter(({ has }) => has === 'no').map(({ key }) => `no ${key}`);
    const has = writes.filter((write) => write.has !== 'no');
    const listed = [...has.map((box) => `${box.key} ${box.value}${openWords(box)}`), ...lacks].join(
      ', ',
    );
    return {
      node,
      name,
      look,
      word,
      paused,
      writes,
      asks: led || look !== 'follower' ? null : timer,
      ariaLabel: `${name}, ${word}${listed === '' ? '' : `: ${listed}`}`,
    };
  });
  const isDown = (node: NodeId) =>
    cards.some((card) => card.node === node && (card.look === 'down' || card.look === 'destroyed'));
  return {
    cards,
    // Nothing is said to or by a store that is down.
    links: links.map((link) =>
      isDown(link.a) || isDown(link.b) ? { ...link, talking: false } : link,
    ),
    ...plainMoment(world, region),
  };
}

export interface SceneCardsModel extends CardsModel {
  readonly clients: readonly ClientCardModel[];
  /** PD is drawn only while something is wrong with it. */
  readonly pd: PdCardModel | null;
  /** A scene that has a PD group is about it, so its members are always drawn. */
  readonly members: readonly MemberModel[];
}

/** In a lesson or a challenge the clients take part, each with its link to the store that it needs. */
export function sceneCardsModel(world: World, now: Micros, region: RegionId): SceneCardsModel {
  const model = cardsModel(world, now, region);
  const { clients, pd, members } = ringModel(world, region);
  const links = clients.flatMap(({ node: a }): LinkModel[] => {
    const asked = world.clients[a]?.open.flatMap(({ to }) => to ?? []) ?? [];
    const flying = world.flights.flatMap(({ from, to }) =>
      from === a ? to : to === a ? from : [],
    );
    const needed = new Set([leaderOf(world, region)?.store, ...asked, ...flying]);
    return model.cards
      .filter(({ node }) => needed.has(node))
      .map(({ node: b }) => ({
        a,
        b,
        talking: true,
        cutThere: isCut(world, a, b),
        cutBack: isCut(world, b, a),
      }));
  });
  return {
    ...model,
    clients,
    members,
    pd: pd?.status === 'up' ? null : pd,
    // Where two links cross, a click means the one between stores, which is drawn last.
    links: [...links, ...model.links],
  };
}
