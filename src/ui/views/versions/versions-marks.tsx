// What lies between the rows: threads that tie the keys of one commit, the safe point, write conflicts, write skews.

import type { Bytes } from '../../../base/bytes.ts';
import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import { useModel } from '../../state/cluster/live.ts';
import { select } from '../../state/selection/viewer-store.ts';
import { clamped, type Axis } from './versions-layout.ts';
import { commitsIn } from './versions-model.ts';
import { marksOf, type ConflictMark, type SkewMark } from './worth-a-look.ts';

export interface MarksProps {
  readonly axis: Axis;
  /** The top of a key's bar; null: its row is hidden. */
  readonly topOf: (key: Bytes) => number | null;
}

export function Ties({ axis, topOf }: MarksProps) {
  const { range } = axis;
  const commits = useModel((world) => commitsIn(world, range), [range.from, range.to]);
  return commits.map(({ at, startTs, down }) => {
    const top = topOf(down);
    return top === null ? null : (
      <path key={startTs} className="chronicle-tie" d={`M${axis.x(at)} 0V${top}`} />
    );
  });
}

export function Collected({
  axis,
  safePoint,
  height,
}: {
  axis: Axis;
  safePoint: number | null;
  height: number;
}) {
  if (safePoint === null) return null;
  const x = clamped(axis, axis.x(safePoint));
  return (
    <g aria-hidden="true">
      <rect className="chronicle-old" x={axis.left} width={x - axis.left} height={height} />
      {x > axis.left && x < axis.right && (
        <path className="chronicle-safe-point" d={`M${x} 0V${height}`} />
      )}
    </g>
  );
}

interface AnomalyProps extends MarksProps {
  /** The place of the read line. */
  readonly line: number;
}

export function Anomalies({ axis, topOf, line }: AnomalyProps) {
  const { conflicts, skews } = useModel(marksOf);
  return (
    <>
      {conflicts.map((mark) => (
        <Conflict key={mark.startTs} mark={mark} axis={axis} topOf={topOf} line={line} />
      ))}
      {skews.map((pair) => (
        <Skew
          key={`${pair[0].id} ${pair[1].id}`}
          pair={pair}
          axis={axis}
          topOf={topOf}
          line={line}
        />
      ))}
    </>
  );
}

/** Whether a label that ends at `end` has room between the names of the keys and the plates of the read. */
function hasRoom({ left }: Axis, line: number, [label, end]: readonly [string, number]): boolean {
  const begin = end - textWidth(label, 12, true) - 4;
  return begin > left && (end < line - HALF_PLATE || begin > line + HALF_PLATE);
}

const HALF_PLATE = 24;

function Conflict({ mark, axis, topOf, line }: AnomalyProps & { mark: ConflictMark }) {
  const top = topOf(mark.key);
  const from = axis.x(mark.from);
  const to = axis.x(mark.to);
  if (top === null || to < axis.left || from > axis.right) return null;
  const label = t('write conflict');
  const width = Math.max(20, to - from - 3);
  const hasName = width > textWidth(mark.name, 13, true) + 30;
  return (
    <g
      className="chronicle-conflict"
      data-txn={mark.startTs}
      transform={`translate(${from} ${top})`}
      onClick={() => select({ type: 'transaction', startTs: mark.startTs })}
    >
      <title>{t('{name} failed: this key changed after it began', { name: mark.name })}</title>
      {hasRoom(axis, line, [label, from - 8]) && (
        <text className="chronicle-label" x={-8} y={axis.bar / 2 + 4} textAnchor="end">
          {label}
        </text>
      )}
      <rect x={0} y={1} width={width} height={axis.bar - 2} rx={2} />
      {hasName && (
        <text x={8} y={axis.bar / 2 + 5}>
          {mark.name}
        </text>
      )}
      <path d={`M${width - 15} ${axis.bar / 2 - 4}l8 8M${width - 7} ${axis.bar / 2 - 4}l-8 8`} />
    </g>
  );
}

interface SkewProps extends AnomalyProps {
  readonly pair: readonly [SkewMark, SkewMark];
}

function Skew({ pair, axis, topOf, line }: SkewProps) {
  const label = t('write skew');
  const arrows = pair.flatMap(({ id, from, to }) => {
    const top = topOf(from.key);
    const end = topOf(to.key);
    if (top === null || end === null) return [];
    const x1 = axis.x(from.at);
    const x2 = axis.x(to.at);
    if (x2 < axis.left || x1 > axis.right) return [];
    return [{ id, x1, y1: top + axis.bar / 2, x2, y2: end + axis.bar / 2 }];
  });
  const [first, second] = arrows;
  if (first === undefined || second === undefined) return null;
  const x = Math.min(first.x1, second.x1) - 12;
  const y = Math.min(first.y1, second.y1) + 4;
  return (
    <g className="chronicle-skew">
      {hasRoom(axis, line, [label, x]) && (
        <text className="chronicle-label" x={x} y={y} textAnchor="end">
          {label}
        </text>
      )}
      {arrows.map(({ id, x1, y1, x2, y2 }) => {
        const length = Math.hypot(x2 - x1, y2 - y1) || 1;
        const dx = (x2 - x1) / length;
        const dy = (y2 - y1) / length;
        const ex = x2 - dx * 3;
        const ey = y2 - dy * 3;
        const wing = (side: number) =>
          `L${ex - dx * 9 + dy * 4.5 * side} ${ey - dy * 9 - dx * 4.5 * side}`;
        return (
          <g key={id}>
            <path d={`M${x1 + dx * 5} ${y1 + dy * 5}L${ex - dx * 7} ${ey - dy * 7}`} />
            <path className="chronicle-skew-head" d={`M${ex} ${ey}${wing(1)}${wing(-1)}Z`} />
            <circle cx={x1} cy={y1} r={4.5} />
          </g>
        );
      })}
    </g>
  );
}
