// What a shape of the cluster picture supplies, once it has a plan. There are two shapes: the grid and the ring.

import type { ComponentType } from 'react';
import type { Bytes } from '../../../base/bytes.ts';
import type { Capacity, RangeCards } from '../../../projections/pictures/cluster/cards.ts';
import type { Remark } from '../../../projections/pictures/cluster/parts.ts';
import type { KeyRange } from '../../../projections/pictures/cluster/ranges.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Layout, PicturePlan } from './layout/layout.ts';
import type { DrawnCluster, PictureLine } from './layout/lines.ts';
import type { Routes } from './layout/routes.ts';
import type { PictureOptions } from './picture-options.ts';

/** The columns that are wider than the rest, and how the user changes that. */
export interface Opening {
  /** The start keys of the open ranges. */
  readonly open: readonly Bytes[];
  /** The Regions that the user or a lesson is focused on. */
  readonly pointedAt: readonly RegionId[];
  /** Opens a Region's column. Null closes all columns. */
  readonly openColumn: (region: RegionId | null) => void;
}

/** The options shared by all cards. */
export interface CardStyle {
  /** Whether cards show timers and leases at all times. */
  readonly hasNumbers: boolean;
  /** Whether cards leave out terms and indexes, for beginners. */
  readonly isPlain: boolean;
  readonly hasTimer: boolean;
  /** Whether tiles have only a name. */
  readonly hasSmallTiles: boolean;
  /** The selected key, and the key that a hovered “Split here” action targets. Both are encoded. */
  readonly selectedKey: Bytes | null;
  readonly aimedKey: Bytes | null;
}

/** The cost of losing a store, with shorter wordings for a narrow header. */
export type StoreCost = Remark & { readonly shorter: readonly string[] };

export interface ShapeProps extends DrawnCluster {
  readonly options: PictureOptions;
  readonly look: CardStyle;
  readonly opening: Opening;
  readonly remarks: Readonly<Record<RegionId, Remark>>;
  /** What would be disrupted by taking down each store. */
  readonly costs: Readonly<Record<NodeId, StoreCost>>;
}

export interface PictureShape {
  readonly capacityOf: (plan: PicturePlan, range: KeyRange) => Capacity | null;
  readonly layOut: (plan: PicturePlan, model: RangeCards) => Layout;
  readonly routesOf: (layout: Layout) => Routes;
  /** The lines that only this shape draws. */
  readonly linesOf?: (drawn: DrawnCluster) => PictureLine[];
  /** Draws the stores and their replicas. */
  readonly Stores: ComponentType<ShapeProps>;
}
