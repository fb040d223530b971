// Draws the collapsed rows on one canvas, with a stripe for each replica and the rows' start keys as an axis.

import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { fitting } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Overview } from '../../../../projections/pictures/cluster/overview.ts';
import type { Remark, Tone } from '../../../../projections/pictures/cluster/parts.ts';
import {
  borderText,
  type RangeRow,
  rowNames,
} from '../../../../projections/pictures/cluster/rows.ts';
import type { ReplicaStatus } from '../../../../projections/topics/raft/replica-status.ts';
import type { RegionId } from '../../../../tikv/ids.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { boxIn, clamp, idOf } from '../layout/layout.ts';
import type { DrawnCluster } from '../layout/lines.ts';
import { styleOf } from './place.ts';

export interface ClosedRow {
  readonly row: RangeRow;
  readonly index: number;
  readonly box: Box;
}

export const closedRows = ({ overview, rows, layout }: DrawnCluster): ClosedRow[] =>
  overview.rows.flatMap((row, index) => {
    const box = layout.boxes.get(idOf.row(row.startKey));
    const isOpen = rows.some(({ startKey }) => startKey === row.startKey);
    return box === undefined || isOpen ? [] : { row, index, box };
  });

const FILLS: Readonly<Record<ReplicaStatus, string>> = {
  leader: '--inv',
  follower: '--line2',
  candidate: '--election',
  'pre-candidate': '--election',
  learner: '--replication',
  empty: '--replication',
  down: '--line',
};

const REMARK_COLORS: Readonly<Partial<Record<Tone, string>>> = {
  replication: '--replication',
  election: '--election',
  fault: '--fault',
};

interface Props extends DrawnCluster {
  readonly remarks: Readonly<Record<RegionId, Remark>>;
}

export function Stripes(props: Props): ReactNode {
  const { overview, layout, remarks } = props;
  const { width, height, gutter } = layout.plan;
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = useViewer((viewer) => viewer.theme);
  const closed = closedRows(props);
  const painted = useRef<unknown>(null);
  const [density, setDensity] = useState(devicePixelRatio);
  // Measure the canvas's real scale when its size changes, because presentation mode scales the picture with CSS.
  useLayoutEffect(() => {
    const drawn = canvas.current?.getBoundingClientRect();
    const factor = drawn && (drawn.width + drawn.height) / (width + height);
    setDensity(devicePixelRatio * (factor || 1));
  }, [width, height]);
  useLayoutEffect(() => {
    const places = [
      ...closed.map(({ box }) => box),
      ...layout.plan.stores.map((it) => layout.boxes.get(it)),
    ];
    const inputs = [
      theme,
      width,
      height,
      density,
      places,
      overview.stripes,
      overview.locked,
      overview.amounts,
      remarks,
    ];
    const context = canvas.current?.getContext('2d');
    if (!context || equalPlain(painted.current, inputs)) return;
    painted.current = inputs;
    context.setTransform(density, 0, 0, density, 0, 0);
    context.clearRect(0, 0, width, height);
    paint(context, props, closed);
  });
  return (
    <>
      <canvas
        ref={canvas}
        className="cluster-layer"
        width={Math.round(width * density)}
        height={Math.round(height * density)}
        aria-hidden="true"
        data-theme={theme}
        data-mark={overview.traffic ? 'rate-stripe' : 'stripe'}
      />
      {axisOf(closed, gutter, overview).map(({ row, box, words }) => (
        <span
          key={row.startKey}
          className="cluster-axis ellipsis"
          style={styleOf(box)}
          aria-hidden="true"
          data-named={words !== undefined || undefined}
          data-small={box.height < AXIS_LINE || undefined}
        >
          {words ?? borderText(row.startKey, 12) ?? t('first key')}
        </span>
      ))}
    </>
  );
}

const AXIS_LINE = 16;
/** A stripe at least this tall shows its row's name, which goes above the stripe if there is no gutter. */
const MIN_NAMED_HEIGHT = 28;
const SMALL_LINE = 13;
const MIN_SMALL_NAMED_HEIGHT = 17;

/**
 * Returns the height of a stripe's name, or 0 if it has no room for one. Under traffic all rows may be collapsed, so
 * without a gutter they get smaller names and thinner bars rather than no names at all.
 */
function nameLineOf({ height }: Box, gutter: number, { traffic }: Overview): number {
  if (height >= MIN_NAMED_HEIGHT) return AXIS_LINE;
  return traffic && gutter === 0 && height >= MIN_SMALL_NAMED_HEIGHT ? SMALL_LINE : 0;
}

/** Labels the start keys of collapsed rows wherever there is room for a line of text. */
function axisOf(
  closed: readonly ClosedRow[],
  gutter: number,
  overview: Overview,
): (ClosedRow & { words?: string })[] {
  let nextY = 0;
  return closed.flatMap((each, i) => {
    const { row, box, index } = each;
    const line = nameLineOf(box, gutter, overview);
    if (line > 0) {
      const width = (gutter || box.width) - 8;
      const place = gutter > 0 ? { y: box.y + (box.height - AXIS_LINE) / 2 } : { x: box.x + 4 };
      const words = fitting(rowNames(row), 14, width);
      return { ...each, words, box: { ...box, ...place, width, height: line } };
    }
    if (gutter === 0) return [];
    const rowsCovered = Math.ceil(12 / box.height) - 1;
    if (box.y < nextY || closed[i + rowsCovered]?.index !== index + rowsCovered) return [];
    nextY = box.y + (box.height >= 14 ? 0 : box.height >= 8 ? 20 : 44);
    const y = box.y + Math.max(-2, (box.height - AXIS_LINE) / 2);
    return { ...each, box: { ...box, y, width: gutter - 14, height: AXIS_LINE } };
  });
}

function paint(
  context: CanvasRenderingContext2D,
  props: Props,
  closed: readonly ClosedRow[],
): void {
  const { overview, layout, remarks } = props;
  const { stores, card, gutter } = layout.plan;
  // Rare states are painted last, so that they are visible even where many rows share a pixel.
  const order = [
    '--line',
    '--line2',
    '--inv',
    '--commit',
    '--replication',
    '--lock',
    '--election',
    '--fault',
  ];
  const paths = new Map(order.map((color) => [color, new Path2D()]));
  const addStripe = (color: string, x: number, width: number, row: Box): void => {
    const labelHeight = gutter === 0 ? nameLineOf(row, gutter, overview) : 0;
    const height = row.height - labelHeight;
    const thickness = clamp(order.indexOf(color) > 2 ? 2 : 0.5, height * 0.72, 24);
    const top = row.y + labelHeight + (height - thickness) / 2;
    if (thickness < 4) paths.get(color)?.rect(x, top, width, thickness);
    else paths.get(color)?.roundRect(x, top, width, thickness, 3);
  };
  const texts: [color: string, words: string, x: number, y: number][] = [];
  for (const store of stores) {
    const column = boxIn(layout.boxes, store);
    const x = column.x + card.inset;
    const width = column.width - 2 * card.inset;
    const locked = new Set(overview.locked[store]);
    for (const { row, index, box } of closed) {
      const status = overview.stripes[store]?.[index];
      const remark = remarks[row.region];
      const remarkColor = REMARK_COLORS[remark?.tone ?? 'plain'];
      if (remarkColor && store === stores[0]) addStripe(remarkColor, x - card.inset - 7, 5, box);
      if (!status) continue;
      const amount = overview.amounts?.[store]?.[index];
      const fill = amount?.kind === 'empty' && status === 'follower' ? '--line' : FILLS[status];
      addStripe(fill, x, width, box);
      const textColor = fill.startsWith('--line') ? '--ink' : '--inv-text';
      if (amount && gutter > 0 && box.height >= 20)
        texts.push([textColor, amount.words, x + width / 2, box.y + box.height / 2]);
      else if (amount?.share) addStripe('--commit', x, 0.8 * width * amount.share, box);
      if (locked.has(row.region)) addStripe('--lock', x + width - 16, 16, box);
      if (remark?.kind === 'hot' && status === 'leader' && !amount)
        addStripe('--fault', x, width / 3, box);
    }
  }
  const style = getComputedStyle(context.canvas);
  for (const [color, path] of paths) {
    context.fillStyle = style.getPropertyValue(color);
    context.fill(path);
  }
  // Untranslated: this is CSS.
  context.font = `14px ${style.fontFamily}`;
  context.textAlign = 'center';
  for (const [color, words, x, y] of texts) {
    context.fillStyle = style.getPropertyValue(color);
    context.fillText(words, x, y + 4.5);
  }
}
