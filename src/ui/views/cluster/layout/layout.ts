// The types shared by the cluster picture's two shapes, the grid and the ring. Each produces a box per entity, under an id
// that is stable across layouts.

import type { Bytes } from '../../../../base/bytes.ts';
import type { CardModel, DrawnRange } from '../../../../projections/pictures/cluster/cards.ts';
import type { CardDetail } from '../../../../projections/pictures/cluster/parts.ts';
import type { PictureRange } from '../../../../projections/pictures/cluster/ranges.ts';
import type { TopicName } from '../../../../projections/pictures/views/view-row.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Size } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';

export type Boxes = ReadonlyMap<string, Box>;

/** Builds the ids of the layout's boxes. A node's box (for a store, its whole frame) uses the node's id. */
export const idOf = {
  pd: 'planner',
  control: 'control',
  /** The picture's title and its link, where they lie below the strip. */
  title: 'title',
  /** The card around the clients of Requests. */
  senders: 'senders',
  column: (startKey: Bytes): string => `column/${startKey}`,
  /** The caption above a zone or a side of a partition. */
  group: (place: number): string => `group/${place}`,
  card: ({ store, startKey, endKey }: CardModel): string => `card/${store}/${startKey}/${endKey}`,
  tile: (store: NodeId, bound: Bytes): string => `tile/${store}/${bound}`,
} as const;

export const tileIds = ({ store, parts }: CardModel): string[] =>
  parts.flatMap(({ tiles }) => tiles.map(({ bound }) => idOf.tile(store, bound)));

export interface LayoutSpace extends Size {
  readonly detail?: CardDetail;
  readonly hasCorner?: boolean | undefined;
  /** The load that the Requests control steers, if the picture has the control. */
  readonly control?: 'requests' | 'traffic' | undefined;
}

export interface ActorsPlan {
  readonly boxes: readonly (readonly [string, Box])[];
  readonly bottom: number;
}

/** The positions of the nodes and columns. The cards follow from these, so a glide only has to move these boxes. */
export interface PicturePlan extends Size {
  readonly shape: 'grid' | 'ring';
  readonly detail: CardDetail;
  readonly topic?: TopicName | undefined;
  /** Whether the keys get the room on a card, while its log shrinks to marks. */
  readonly favorsKeys: boolean;
  /** Whether a narrow card drops its log to keep its tiles, because the picture is small and is about the keys. */
  readonly isKeysOnly?: boolean;
  readonly boxes: Boxes;
  readonly stores: readonly NodeId[];
  /** The ranges that are drawn, which are only some of them while the key axis is zoomed in. */
  readonly ranges: readonly PictureRange[];
  /** The y coordinate along which messages travel between clients and stores. */
  readonly laneY: number;
  /** The width of a store's header, at the left end of its row. It is 0 in a ring, where the name is on the card. */
  readonly storeHead: number;
  /** The height of the captions above a ring's stacks. */
  readonly caption: number;
  /** The gap between the stacks, if a partition has torn the ring in two. */
  readonly tear?: { readonly width: number; readonly partsActors: boolean };
}

/** A plan with its cards. `boxes` adds those of the cards and their tiles. */
export interface Layout {
  readonly plan: PicturePlan;
  readonly ranges: readonly DrawnRange[];
  readonly cards: readonly CardModel[];
  readonly boxes: Boxes;
}

export const NOWHERE: Box = { x: 0, y: 0, width: 0, height: 0 };
export const boxIn = (boxes: Boxes, id: string): Box => boxes.get(id) ?? NOWHERE;

export const clamp = (least: number, value: number, most: number): number =>
  Math.max(least, Math.min(most, value));

/** The height of a message's pill, and of a line's label. */
export const LABEL_HEIGHT = 24;
export const CAPTION = 22;

export const isNarrow = (width: number): boolean => width < 600;
export const marginOf = (width: number): number => (isNarrow(width) ? 8 : 24);
