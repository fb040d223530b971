// Computes the glide (animated transition) between two cluster layouts. The rules are symmetric, so a merge is a split
// played backward. A frame depends only on the two layouts and the glide's progress.

import { equalPlain } from '../../../../base/plain.ts';
import type { CardModel } from '../../../../projections/pictures/cluster/cards.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';
import { regionsOverlap } from '../../../../tikv/raftstore/region.ts';
import { mix, type Box } from '../../../drawing/geometry.ts';
import { type Layout } from './cards-layout.ts';
import { boxIn, idOf, type Boxes } from './layout.ts';

export const GLIDE_MS = 600;

export interface Glide {
  readonly starts: Boxes;
  readonly ends: Boxes;
  /** The cards that are not in the new layout. They are drawn without their contents until they disappear. */
  readonly leaving: readonly CardModel[];
  /** The Regions whose leader handover is animated. Excludes those whose old leader is cut off or still thinks it leads. */
  readonly elected: readonly RegionId[];
}

/** A picture's left edge and scale, in the units of the surrounding screen. */
export interface PicturePlacement {
  readonly left: number;
  readonly scale: number;
}

/** Converts boxes to another placement's units, keeping their positions on screen. */
export function rescaled(boxes: Boxes, from: PicturePlacement, to: PicturePlacement): Boxes {
  const k = from.scale / to.scale;
  const dx = (from.left - to.left) / to.scale;
  return new Map(
    [...boxes].map(([id, { x, y, width, height }]) => [
      id,
      { x: x * k + dx, y: y * k, width: width * k, height: height * k },
    ]),
  );
}

export const haveSameBoxes = (a: Boxes, b: Boxes): boolean =>
  a === b || (a.size === b.size && [...a].every(([id, box]) => equalPlain(box, b.get(id))));

/** Computes the transition between two layouts. `from` has the boxes now on screen, which may still be moving. */
export function glideBetween(from: Layout, to: Layout): Glide {
  const starts = new Map(from.boxes);
  const ends = new Map(to.boxes);
  for (const card of to.cards) {
    const id = idOf.card(card);
    const end = boxIn(ends, id);
    const start = starts.get(id) ?? counterpart(card, to, from);
    starts.set(id, start);
    for (const { space, key, bound } of card.parts.flatMap(({ tiles }) => tiles)) {
      const tile = idOf.tile(card.store, bound);
      if (starts.has(tile)) continue;
      // If a key changed between raw and transactional, animate from its old tile.
      const other = idOf.tile(card.store, boundOf(space === 'raw' ? 'txn' : 'raw', key));
      const before = ends.has(other) ? undefined : starts.get(other);
      starts.set(tile, before ?? newTileStart(boxIn(ends, tile), end, start));
    }
  }
  // Find the cards that disappear. A card that split does not count, because it turns into its two halves.
  const leaving = from.cards.filter(
    (card) => !ends.has(idOf.card(card)) && relativesOf(card, to).length < 2,
  );
  for (const card of leaving) ends.set(idOf.card(card), counterpart(card, from, to));
  const elected = [...to.led].flatMap(([region, { lastLeader, cutOff }]) => {
    const old = from.led.get(region)?.lastLeader;
    if (!old || old === lastLeader || cutOff.includes(old)) return [];
    const card = to.cards.find((it) => it.region === region && it.store === old);
    return card?.status === 'leader' ? [] : region;
  });
  return { starts, ends, leaving, elected };
}

/** Returns the boxes at a given `progress`, from 0 to 1. */
export function boxesAt({ starts, ends }: Glide, progress: number): Boxes {
  // Ease out but not in, so that the motion does not stall when a new layout interrupts it.
  const eased = Math.sin((progress * Math.PI) / 2);
  return new Map([...ends].map(([id, end]) => [id, boxBetween(starts.get(id) ?? end, end, eased)]));
}

export const tileIds = ({ store, parts }: CardModel): string[] =>
  parts.flatMap(({ tiles }) => tiles.map(({ bound }) => idOf.tile(store, bound)));

/** The cards on the same store whose key ranges overlap this card's. */
const relativesOf = (card: CardModel, { cards }: Layout): CardModel[] =>
  cards.filter((other) => other.store === card.store && regionsOverlap(card, other));

/** Finds where a card's keys are in the `other` layout: in part of a card, in several cards, in a stripe, or nowhere. */
function counterpart(card: CardModel, layout: Layout, other: Layout): Box {
  const relatives = relativesOf(card, other);
  const [relative] = relatives;
  if (relative !== undefined && relatives.length === 1)
    return shareOf(card, relative, layout, other);
  if (relative !== undefined)
    return boundingBox(relatives.map((it) => boxIn(other.boxes, idOf.card(it))));
  const box = boxIn(layout.boxes, idOf.card(card));
  const row = other.boxes.get(idOf.row(card.startKey));
  const isStripe = row !== undefined && row.height < other.plan.card.height;
  return isStripe
    ? { ...box, y: row.y, height: row.height }
    : { ...box, y: box.y + box.height / 2, height: 0 };
}

/** Returns the part of `parent`'s box that holds `card`'s keys. The cut falls between two tiles or rows of tiles. */
function shareOf(card: CardModel, parent: CardModel, layout: Layout, other: Layout): Box {
  const box = boxIn(other.boxes, idOf.card(parent));
  const keys = parent.parts.flatMap(({ tiles }) => tiles.map(({ bound }) => bound));
  const tileLineYs = new Set(tileIds(parent).map((id) => boxIn(other.boxes, id).y));
  const isVertical = parent.parts.length > 1 || tileLineYs.size > 1;
  const halves = relativesOf(parent, layout).map(({ startKey }) => startKey);
  const bounds =
    parent.parts.length > 1 ? parent.parts.map(({ row }) => row) : keys.length > 0 ? keys : halves;
  const fractionBefore = (bound: string): number =>
    bounds.filter((it) => it < bound).length / bounds.length;
  const from = fractionBefore(card.startKey);
  const share = (card.endKey === '' ? 1 : fractionBefore(card.endKey)) - from;
  return isVertical
    ? { ...box, y: box.y + from * box.height, height: share * box.height }
    : { ...box, x: box.x + from * box.width, width: share * box.width };
}

export function boundingBox(boxes: readonly Box[]): Box {
  const x = Math.min(...boxes.map((box) => box.x));
  const y = Math.min(...boxes.map((box) => box.y));
  const right = Math.max(...boxes.map((box) => box.x + box.width));
  const bottom = Math.max(...boxes.map((box) => box.y + box.height));
  return { x, y, width: right - x, height: bottom - y };
}

/** A new tile grows from a line at its position in its card. */
function newTileStart(tile: Box, card: Box, start: Box): Box {
  const dx = start.width / card.width;
  const dy = start.height / card.height;
  return {
    x: start.x + (tile.x - card.x) * dx,
    y: start.y + (tile.y + tile.height / 2 - card.y) * dy,
    width: tile.width * dx,
    height: 0,
  };
}

function boxBetween(from: Box, to: Box, progress: number): Box {
  const at = (side: keyof Box): number => mix(from[side], to[side], progress);
  return { x: at('x'), y: at('y'), width: at('width'), height: at('height') };
}
