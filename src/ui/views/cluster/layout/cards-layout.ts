// Lays out the cluster picture's replicas (cards) and their keys (tiles), within the stores that a `PicturePlan` has placed.

import type {
  CardModel,
  OpenRow,
  OpenRows,
} from '../../../../projections/pictures/cluster/cards.ts';
import type { NodeId, RegionId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { boxIn, clamp, idOf, isNarrow, type Boxes, type PicturePlan } from './layout.ts';
import { largePerLine, smallTiles, topicGrid } from './topic-tiles.ts';

const TILE_GAP = 4;
export const LOW_TILE = 40;
/** The height in pixels of a Raft log with labeled entries. */
const NAMED_LOG = 32;
/** The height in pixels of a Raft log that shows each entry's index above its name. */
export const NUMBERED_LOG = 50;
/** The width in pixels of a labeled log entry. It is enough for a label such as “commit ann”. */
const NAMED_CELL = 88;

/** How the space on a replica's card is divided among its header, its key tiles and its log. */
export interface CardSpace {
  readonly head: number;
  readonly padding: number;
  /** The height of the log at the bottom of the card, or 0 if the log appears only as marks in the header. */
  readonly log: number;
  readonly perLine: number;
  readonly tiles: number;
  readonly cells: number;
  /** How many key tiles to leave out to make room for the marker of each pending split. It is 0 for full-size tiles. */
  readonly perCut: number;
}

const widthOn = ({ boxes, card }: PicturePlan, store: NodeId): number =>
  boxIn(boxes, store).width - 2 * card.inset;

/** Divides up the space in a card on this store. If no store is given, it uses the widest card. */
export function cardSpace(plan: PicturePlan, store?: NodeId): CardSpace {
  const { height } = plan.card;
  const width = store === undefined ? plan.card.width : widthOn(plan, store);
  const isLow = height < (plan.detail === 'logs' ? 86 : 74);
  const tallHead = plan.shape === 'ring' && height >= 130 ? 40 : 31;
  const head = isLow ? 22 : height < (plan.detail === 'plain' ? 100 : 110) ? 26 : tallHead;
  const padding = isLow || width < 186 || (plan.detail === 'logs' && height < 110) ? 4 : 8;
  const log = logHeight(plan, width, height - head - padding);
  const tileArea = { width: width - 2 * padding, height: height - head - padding - log };
  const usualTileWidth = isNarrow(plan.width)
    ? 50
    : clamp(54, width / (plan.detail === 'plain' ? 3.4 : 2.4), 84);
  // A short tile shows its name and value side by side, so it has to be wider.
  const tileWidth = tileArea.height < LOW_TILE || plan.hasLongKeys ? 88 : usualTileWidth;
  const perLine = Math.max(1, Math.floor((tileArea.width + TILE_GAP) / tileWidth));
  const lines = tileArea.height >= 96 && plan.detail !== 'plain' ? 2 : 1;
  const labeledCells =
    plan.detail === 'logs' ? 3 : clamp(2, Math.floor((tileArea.width - 26) / NAMED_CELL), 4);
  const cells = log > 0 ? labeledCells : width < 220 ? 3 : 5;
  const topicSpace = topicGrid(plan.topic, tileArea);
  return { head, padding, log, perLine, tiles: perLine * lines, cells, perCut: 0, ...topicSpace };
}

/** How many keys and log entries each card shows. A row's cards all show the same keys, so the smallest sets the limit. */
export function sharedSpace(plan: PicturePlan): Pick<CardSpace, 'tiles' | 'perCut' | 'cells'> {
  const { tiles, perCut, cells } = cardSpace(plan);
  const fitting = plan.stores.map((store) => cardSpace(plan, store).tiles);
  return { tiles: Math.min(tiles, ...fitting), perCut, cells };
}

/** Returns the log's height, or 0 if there is no room for a log. `free` is the height that it shares with the tiles. */
function logHeight(plan: PicturePlan, width: number, free: number): number {
  const { detail, topic, hasLargeTiles } = plan;
  if (detail === 'plain' || topic !== undefined || width < (detail === 'logs' ? 140 : 186))
    return 0;
  const minTilesHeight = { usual: hasLargeTiles ? 80 : 56, numbers: 44, logs: 24 }[detail];
  const heights = detail === 'usual' ? [NAMED_LOG] : [NUMBERED_LOG, NAMED_LOG];
  return heights.find((height) => height + minTilesHeight <= free) ?? 0;
}

export interface Layout {
  readonly plan: PicturePlan;
  readonly cards: readonly CardModel[];
  readonly boxes: Boxes;
  /** Maps each expanded Region to one of its rows in the picture, if the Region's last known leader has a card. */
  readonly led: ReadonlyMap<RegionId, OpenRow>;
}

export function layoutCards(plan: PicturePlan, { rows, cards }: OpenRows): Layout {
  const boxes = new Map(plan.boxes);
  const { height, inset } = plan.card;
  // Limit the width of tiles, because a single tile that filled a plain card would look like the card itself.
  const maxTileWidth = plan.detail === 'plain' && plan.shape === 'ring' ? 160 : Infinity;
  const led = new Map<RegionId, OpenRow>();
  for (const card of cards) {
    const { store, parts, region } = card;
    const { head, padding, log, perLine } = cardSpace(plan, store);
    const width = widthOn(plan, store);
    const x = boxIn(boxes, store).x + inset;
    const tops = parts.map(({ row }) => plan.cardTop(store, row));
    const y = Math.min(...tops);
    const box = { x, y, width, height: Math.max(...tops) + height - y };
    boxes.set(idOf.card(card), box);
    const ledRow = rows.find((row) => row.region === region && row.lastLeader === store);
    if (ledRow !== undefined) {
      boxes.set(idOf.leader(region), box);
      led.set(region, ledRow);
    }
    // A replica that has not applied a split yet has a card that spans several rows. In the `sizes` picture, its tiles
    // flow across the whole card, but only if the row labels are in a gutter and not between the rows.
    const isOneRun = plan.topic === 'sizes' && plan.gutter > 0;
    const runs = isOneRun
      ? [{ row: card.startKey, tiles: parts.flatMap((it) => it.tiles) }]
      : parts;
    for (const { row, tiles } of runs) {
      const tilesWidth = Math.min(width - 2 * padding, tiles.length * maxTileWidth);
      const area = {
        x: x + (width - tilesWidth) / 2,
        y: plan.cardTop(store, row) + head,
        width: tilesWidth,
        height: (isOneRun ? box.height : height) - head - padding - log,
      };
      const regionSize = rows[0]?.size;
      const small = regionSize ? smallTiles(area, tiles, perLine, regionSize.limit) : [];
      // Squeeze in one extra tile rather than wrap, so that a split can divide the card with a single straight cut.
      const isSnug =
        tiles.length === perLine + 1 &&
        area.width >= (plan.detail === 'plain' ? 36 : 60) * tiles.length &&
        !plan.hasLongKeys &&
        perLine > 1;
      const usualPerLine = isSnug ? tiles.length : perLine;
      const tileBoxAt = grid(
        area,
        tiles.length,
        plan.topic === 'locks' ? largePerLine(area, tiles.length) : usualPerLine,
      );
      tiles.forEach(({ bound }, i) => boxes.set(idOf.tile(store, bound), small[i] ?? tileBoxAt(i)));
    }
  }
  return { plan, cards, boxes, led };
}

function grid(area: Box, count: number, perLine: number): (index: number) => Box {
  const lines = Math.ceil(count / perLine);
  const columns = clamp(1, Math.ceil(count / lines), perLine);
  const dx = (area.width + TILE_GAP) / columns;
  const dy = (area.height + TILE_GAP) / lines;
  return (index) => ({
    x: area.x + (index % columns) * dx,
    y: area.y + Math.floor(index / columns) * dy,
    width: dx - TILE_GAP,
    height: dy - TILE_GAP,
  });
}
