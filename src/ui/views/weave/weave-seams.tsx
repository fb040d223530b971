// A merge on the cloth. The two columns stand on one ground while the others step back, and the seam between them
// closes store by store.

import { t } from '../../../language/translate.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { Column } from './columns.ts';
import type { Seam } from '../merge/merge-model.ts';
import { Label, type MarksProps } from './weave-breaks.tsx';
import { cellBox, type Row } from './weave-layout.ts';

type Layout = MarksProps['layout'];

interface Placed {
  readonly seam: Seam;
  readonly left: Column<number>;
  readonly right: Column<number>;
}

function placed({ shape, layout }: Pick<MarksProps, 'shape' | 'layout'>): Placed[] {
  const columnOf = (id: number) => layout.columns.find(({ ids }) => ids[0] === id);
  return shape.seams.flatMap((seam) => {
    const left = columnOf(seam.left);
    const right = columnOf(seam.right);
    return left === undefined || right === undefined || layout.level > 1
      ? []
      : [{ seam, left, right }];
  });
}

function heightOf({ rows, rulerY }: Layout): { y: number; height: number } {
  const last = rows.at(-1);
  const y = rulerY + 10;
  return { y, height: last === undefined ? 0 : last.y + last.height - y };
}

/** Under the cells. */
export function SeamGround(props: Omit<MarksProps, 'focus'>) {
  const { layout, width, height } = props;
  const seams = placed(props);
  if (seams.length === 0) return null;
  return (
    <svg className="weave-marks" viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {seams.map(({ seam, left, right }) => (
        <rect
          key={seam.source}
          className="seam-ground"
          x={left.x - 4}
          width={right.x + right.width - left.x + 2}
          rx="8"
          {...heightOf(layout)}
        />
      ))}
    </svg>
  );
}

export function Seams(props: MarksProps) {
  const { shape, layout } = props;
  const seams = placed(props);
  const [only] = seams;
  // Whatever is wrong elsewhere matters more than a merge.
  const isAlone = seams.length === 1 && shape.flags.length === 0 && shape.torn === null;
  return (
    <g>
      {isAlone && only !== undefined && <Veils {...only} layout={layout} />}
      {seams.flatMap((each) =>
        layout.rows.map((row) => (
          <SeamOn key={`${each.seam.source} ${row.name}`} {...each} row={row} />
        )),
      )}
    </g>
  );
}

function Veils({ left, right, layout }: Placed & { layout: Layout }) {
  const { x, y, width, height } = layout.cloth;
  const end = right.x + right.width;
  return (
    <g className="seam-veil">
      <rect x={x} y={y} width={Math.max(0, left.x - 4 - x)} height={height} />
      <rect x={end} y={y} width={Math.max(0, x + width - end)} height={height} />
    </g>
  );
}

function SeamOn({ seam, left, right, row }: Placed & { row: Row }) {
  const a = cellBox(left, row);
  const b = cellBox(right, row);
  const from = a.x + a.width;
  const to = b.x;
  const y = a.y + a.height / 2;
  const isLeft = seam.source === seam.left;
  if (seam.closed.includes(row.name))
    return (
      <rect
        className="seam-gap"
        data-mark="seam-closed"
        x={from}
        y={a.y - 1}
        width={to - from}
        height={a.height + 2}
      />
    );
  if (seam.frozen.includes(row.name)) {
    const arrow = isLeft
      ? `M${from} ${y}H${to - 7}m6 0l-7 -4v8z`
      : `M${to} ${y}H${from + 7}m-6 0l7 -4v8z`;
    return <path className="seam-arrow" data-mark="seam-open" d={arrow} />;
  }
  const move = seam.moved.find((each) => each.from === row.name);
  if (move === undefined) return null;
  const box = isLeft ? a : b;
  const x = box.x + box.width / 2;
  return (
    <g className="seam-moved">
      <rect {...box} rx="4" />
      {box.width >= 130 && box.height >= 40 && (
        <>
          <Label x={x} y={y - 3} textAnchor="middle" text={t('This replica moved')} />
          <Label
            x={x}
            y={y + 13}
            textAnchor="middle"
            text={t('to {store} in phase 1', { store: nodeName(move.to) })}
          />
        </>
      )}
    </g>
  );
}
