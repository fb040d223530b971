// What a shape of the cluster picture supplies, once it has a plan. There are two shapes: the grid and the ring.

import type { ComponentType, ReactElement } from 'react';
import type { Bytes } from '../../../../base/bytes.ts';
import type { Capacity, RangeCards } from '../../../../projections/pictures/cluster/cards.ts';
import type { Remark } from '../../../../projections/pictures/cluster/parts.ts';
import type { PictureRange } from '../../../../projections/pictures/cluster/ranges.ts';
import type { StoreHeader } from '../../../../projections/pictures/cluster/store-groups.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { Layout, PicturePlan } from '../layout/layout.ts';
import type { DrawnCluster, PictureLine } from '../layout/lines.ts';
import type { Routes } from '../layout/routes.ts';
import type { PictureOptions } from './picture-options.ts';

/** The columns that are wider than the rest, and how the user changes that. */
export interface OpenColumns {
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

export interface ZoneMenuProps {
  readonly opener: ReactElement;
  /** A zone. If `b` is the same, the menu is for the links within it. A null `b` means the nodes without a zone. */
  readonly a: string;
  readonly b: string | null;
  /** Whether to offer only faults and repairs, without the actions that set a delay. */
  readonly onlyFaults: boolean;
}

export interface ShapeProps extends DrawnCluster {
  readonly options: PictureOptions;
  readonly look: CardStyle;
  readonly opening: OpenColumns;
  readonly remarks: Readonly<Record<RegionId, Remark>>;
  /** What would be disrupted by taking down each store. */
  readonly costs: Readonly<Record<NodeId, StoreCost>>;
  /** These two load after the first screen, and are undefined until then. */
  readonly RingSides: ComponentType<DrawnCluster> | undefined;
  readonly ZoneMenu: ComponentType<ZoneMenuProps> | undefined;
}

export interface PictureShape {
  readonly capacityOf: (plan: PicturePlan, range: PictureRange) => Capacity | null;
  readonly layOut: (plan: PicturePlan, model: RangeCards) => Layout;
  readonly routesOf: (layout: Layout, heads: readonly StoreHeader[]) => Routes;
  /** The lines that only this shape draws. */
  readonly linesOf?: (drawn: DrawnCluster) => PictureLine[];
  /** Draws the stores and their replicas. */
  readonly Stores: ComponentType<ShapeProps>;
}
