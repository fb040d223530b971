// Draws the columns that are too narrow for cards on one canvas, with a stripe for each replica and their start keys as an
// axis.

import { useLayoutEffect, useRef, useState, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import { codeWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type { Tone } from '../../../../projections/pictures/cluster/parts.ts';
import { borderText, type PictureRange } from '../../../../projections/pictures/cluster/ranges.ts';
import type { ReplicaStatus } from '../../../../projections/topics/raft/replica-status.ts';
import { overlaps, type Box } from '../../../drawing/geometry.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { boxIn, clamp, idOf } from '../layout/layout.ts';
import { styleOf } from '../parts/place.ts';
import type { ShapeProps } from '../parts/picture-shape.ts';

interface Stripe {
  readonly range: PictureRange;
  /** The range's place among all of the cluster's. */
  readonly index: number;
  readonly box: Box;
}

function stripesOf({ overview, layout: { boxes, ranges } }: ShapeProps): Stripe[] {
  const drawn = new Set(ranges.map(({ startKey }) => startKey));
  return overview.ranges.flatMap((range, index) => {
    const box = boxes.get(idOf.column(range.startKey));
    return box === undefined || drawn.has(range.startKey) ? [] : { range, index, box };
  });
}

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

/** Rare states are painted last, so that they are visible even where many stripes share a pixel. */
const ORDER = ['--line', '--line2', '--inv', '--replication', '--lock', '--election', '--fault'];

export function Stripes(props: ShapeProps): ReactNode {
  const { overview, layout, remarks } = props;
  const { width, height } = layout.plan;
  const canvas = useRef<HTMLCanvasElement>(null);
  const theme = useViewer((viewer) => viewer.theme);
  const stripes = stripesOf(props);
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
      ...stripes.map(({ box }) => box),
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
      remarks,
    ];
    const context = canvas.current?.getContext('2d');
    if (!context || equalPlain(painted.current, inputs)) return;
    painted.current = inputs;
    context.setTransform(density, 0, 0, density, 0, 0);
    context.clearRect(0, 0, width, height);
    paint(context, props, stripes);
  });
  return (
    <canvas
      ref={canvas}
      className="cluster-layer"
      width={Math.round(width * density)}
      height={Math.round(height * density)}
      aria-hidden="true"
      data-theme={theme}
      data-mark="stripe"
    />
  );
}

/** `taken` are the places of the callouts. A key gives way to them. */
export const StripeAxis = (props: ShapeProps & { readonly taken: readonly Box[] }): ReactNode =>
  axisOf(stripesOf(props))
    .filter(({ box }) => !props.taken.some((other) => overlaps(box, other)))
    .map(({ box, words }) => (
      <span key={box.x} className="cluster-axis" style={styleOf(box)} aria-hidden="true">
        {words}
      </span>
    ));

/** Labels the start keys of stripes, wherever a label ends before the next one and before the next card. */
function axisOf(stripes: readonly Stripe[]): { box: Box; words: string }[] {
  let nextX = 0;
  return stripes.flatMap(({ range, box, index }, i) => {
    if (box.x < nextX) return [];
    const words = borderText(range.startKey, 10) ?? t('first key');
    const width = codeWidth(words, 12) + 6;
    const covered = Math.ceil(width / box.width) - 1;
    if (stripes[i + covered]?.index !== index + covered) return [];
    nextX = box.x + width + 10;
    return { words, box: { ...box, width, height: 26 } };
  });
}

function paint(
  context: CanvasRenderingContext2D,
  { overview, layout, remarks }: ShapeProps,
  stripes: readonly Stripe[],
): void {
  const paths = new Map(ORDER.map((color) => [color, new Path2D()]));
  const add = (color: string, column: Box, y: number, height: number): void => {
    const width = clamp(ORDER.indexOf(color) > 2 ? 2 : 0.5, column.width * 0.72, 24);
    paths.get(color)?.rect(column.x + (column.width - width) / 2, y, width, height);
  };
  for (const { range, box } of stripes) {
    const color = REMARK_COLORS[remarks[range.region]?.tone ?? 'plain'];
    if (color) add(color, box, box.y + 25, 4);
  }
  for (const store of layout.plan.stores) {
    const row = boxIn(layout.boxes, store);
    const height = Math.min(56, row.height - 8);
    const y = row.y + (row.height - height) / 2;
    const locked = new Set(overview.locked[store]);
    for (const { range, index, box } of stripes) {
      const status = overview.stripes[store]?.[index];
      if (!status) continue;
      add(FILLS[status], box, y, height);
      if (locked.has(range.region)) add('--lock', box, y, height / 3);
    }
  }
  const style = getComputedStyle(context.canvas);
  for (const [color, path] of paths) {
    context.fillStyle = style.getPropertyValue(color);
    context.fill(path);
  }
}
