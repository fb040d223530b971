// The types shared by the cluster picture's ring and column layouts. Each produces a box per entity, under an id that is
// stable across layouts.

import type { Bytes } from '../../../../base/bytes.ts';
import type { CardModel, CardDetail } from '../../../../projections/pictures/cluster/cards.ts';
import type { TopicName } from '../../../../projections/pictures/views/view-row.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { Size } from '../../../components/use-size.ts';
import type { Box } from '../../../drawing/geometry.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';

export type Boxes = ReadonlyMap<string, Box>;

/** Builds the ids of the layout's boxes. A node's box (for a store, its whole frame) uses the node's id. */
export const idOf = {
  pd: 'planner',
  row: (startKey: Bytes): string => `row/${startKey}`,
  /** A card gets a new id when it splits or merges, because it is then a different shape. */
  card: ({ store, startKey, endKey }: CardModel): string => `card/${store}/${startKey}/${endKey}`,
  tile: (store: NodeId, bound: Bytes): string => `tile/${store}/${bound}`,
  /** The box of the zone's caption, at the top of its frame. */
  zone: (place: number): string => `zone/${place}`,
  leader: (region: RegionId): string => `leader/${region}`,
} as const;

export interface LayoutSpace extends Size {
  readonly detail?: CardDetail;
  readonly hasCorner?: boolean | undefined;
  readonly canSteer?: boolean | undefined;
  /** The zone layout is passed in, because it loads after the first screen, like the zone model. */
  readonly spreadZones?: ((overview: Overview, size: Size) => ColumnWidths) | undefined;
}

export interface ActorsPlan {
  readonly boxes: readonly (readonly [string, Box])[];
  readonly bottom: number;
}

/** How the width is divided among the columns and the cards above them. */
export interface ColumnWidths extends Pick<PicturePlan, 'width' | 'gutter' | 'caption'> {
  /** The width of a normal column. */
  readonly column: number;
  readonly columns: readonly Pick<Box, 'x' | 'width'>[];
  readonly actors: ActorsPlan;
  /** `top` is where the stores begin. */
  readonly captions?: (top: number) => ActorsPlan['boxes'];
}

/** The positions of the nodes and rows, before the replica cards are filled in. */
export interface PicturePlan {
  readonly shape: 'columns' | 'ring';
  readonly detail: CardDetail;
  readonly topic?: TopicName | undefined;
  /** Whether the rows' boundary keys are long, in which case the tiles probably need more width. */
  readonly hasLongKeys?: boolean;
  /** Whether some tiles should be large, in which case they take priority over a labeled log. */
  readonly hasLargeTiles?: boolean;
  /** The picture's size. It scrolls if this exceeds the available space. */
  readonly width: number;
  readonly height: number;
  /** The boxes of the nodes and the rows. */
  readonly boxes: Boxes;
  readonly stores: readonly NodeId[];
  /** The y coordinate along which messages travel between clients and stores. */
  readonly laneY: number;
  /** The height of a store's header. It is 0 in a ring, where a store's name is on its card. */
  readonly storeHead: number;
  /** The height of the caption above a partition's side or a zone. */
  readonly caption: number;
  /** The width for the rows' names, or 0 if each name is above its row. */
  readonly gutter: number;
  /** The size of the widest card in one row, and its distance from the sides of its store. */
  readonly card: { readonly width: number; readonly height: number; readonly inset: number };
  /** The top of a store's card in an open row. */
  readonly cardTop: (store: NodeId, row: Bytes) => number;
  /** The gap between the stacks, if the ring is drawn as two stacks. Its width is 0 unless the network is partitioned. */
  readonly tear?: { readonly width: number; readonly partsActors: boolean };
}

export const NOWHERE: Box = { x: 0, y: 0, width: 0, height: 0 };
export const boxIn = (boxes: Boxes, id: string): Box => boxes.get(id) ?? NOWHERE;

export const clamp = (least: number, value: number, most: number): number =>
  Math.max(least, Math.min(most, value));

/** The height of a message's pill, of a line's label, and of a row's name on a phone. */
export const LABEL_HEIGHT = 24;
export const CAPTION = 22;
/** The height of the line below a ring that says how many keys are not shown. */
export const RING_FOOTER = 20;

export const isNarrow = (width: number): boolean => width < 600;
export const marginOf = (width: number): number => (isNarrow(width) ? 8 : 24);
