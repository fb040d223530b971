// The heat of Regions: bytes written and read in a second, as the heartbeats of their leaders told PD. A row of its own
// where columns are narrow, a line under the ruler where they are wide.

import { changeMark } from '../../../projections/state/until-change.ts';
import type { World } from '../../../projections/state/world.ts';
import type { RegionId } from '../../../tikv/ids.ts';
import type { Pen } from './pen.ts';
import type { WeaveLayout } from './weave-layout.ts';

/** Bytes a second that a Region has to have to be as warm as can be; of a busier cluster, what its busiest has. */
const FULL = 100;
/** Of the line under the ruler. */
const LINE = 3;

const heatOf = (world: World, region: RegionId): number => {
  const flow = world.pd.flow[region];
  return flow === undefined ? 0 : flow.writtenBytesRate + flow.readBytesRate;
};

/** The heat has the canvas above this line to itself. Messages move below it. */
export const heatBottom = ({ heatY, rulerY }: WeaveLayout<RegionId>): number =>
  (heatY ?? rulerY) + 8;

/** Paints again only when a column's heat has changed. */
export class Heat {
  #heats: readonly number[] = [];
  #mark: symbol | null = null;
  #layout: WeaveLayout<RegionId> | null = null;
  /** Another ink or pixel density comes with another pen. */
  #pen: Pen | null = null;

  /** Forgets what is painted. */
  clear(): void {
    this.#layout = null;
  }

  paint(pen: Pen, world: World, layout: WeaveLayout<RegionId>): void {
    const kept = this.#layout === layout && this.#pen === pen;
    const mark = changeMark(world);
    if (kept && mark === this.#mark) return;
    this.#mark = mark;
    const heats = layout.columns.map(({ ids }) =>
      ids.reduce((most, id) => Math.max(most, heatOf(world, id)), 0),
    );
    if (kept && heats.every((heat, i) => heat === this.#heats[i])) return;
    this.#heats = heats;
    this.#layout = layout;
    this.#pen = pen;
    paintHeat(pen, layout, heats);
  }
}

function paintHeat(
  { ctx, ink }: Pen,
  layout: WeaveLayout<RegionId>,
  heats: readonly number[],
): void {
  const { heatY, rulerY, cloth, columns } = layout;
  const [y, height] = heatY === null ? [rulerY + 1, LINE] : [heatY - 6, 12];
  ctx.clearRect(0, 0, layout.links.x + 400, heatBottom(layout) + 1);
  if (heatY !== null) {
    ctx.fillStyle = ink.cloth;
    ctx.globalAlpha = 0.5;
    ctx.fillRect(cloth.x, y, cloth.width, height);
  }
  const most = Math.max(FULL, ...heats);
  ctx.fillStyle = ink.replication;
  for (const [i, column] of columns.entries()) {
    const heat = heats[i] ?? 0;
    if (heat === 0) continue;
    ctx.globalAlpha = 0.12 + (0.83 * heat) / most;
    ctx.fillRect(column.x, y, column.width, height);
  }
  ctx.globalAlpha = 1;
}
