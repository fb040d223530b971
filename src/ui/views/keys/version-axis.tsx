// Draws the “Rows on disk” view's timestamp axis: the ruler, the read line, the safe point, and a bar per version.

import type { MouseEvent, ReactNode } from 'react';
import { textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import type { KeyState } from '../../../projections/pictures/cluster/parts.ts';
import { useDrag } from '../../components/use-drag.ts';
import { dragAmong, type HandlePlacement } from '../../drawing/handle.tsx';
import { KeyTile } from '../../drawing/key-tile.tsx';
import type { VersionRow } from './rows-on-disk-model.ts';
import { barEnd, clampedX, numbersOf, type TimeAxis } from './time-scale.ts';

interface RulerProps {
  readonly axis: TimeAxis;
  readonly marked: readonly (number | null)[];
  readonly onRead: ((at: number) => void) | undefined;
}

export function Ruler({ axis, marked, onRead }: RulerProps): ReactNode {
  const { left, right, x } = axis;
  const xOf = ({ clientX, currentTarget }: MouseEvent): number => {
    const box = currentTarget.getBoundingClientRect();
    return left + ((clientX - box.left) / box.width) * (right - left);
  };
  return (
    <div
      className="keys-axis"
      data-names="mark:bars"
      aria-hidden="true"
      style={{ left, width: right - left }}
      onClick={(event) => onRead?.(Math.round(x.invert(xOf(event))))}
    >
      {numbersOf(axis)
        .filter((n) => x(n) >= left && x(n) <= right - 4)
        .map((n) => (
          <span key={n} data-marked={marked.includes(n) || undefined} style={{ left: x(n) - left }}>
            {n}
          </span>
        ))}
    </div>
  );
}

const isVisible = (axis: TimeAxis, at: number): boolean => clampedX(axis, at) === axis.x(at);

interface ReadLineProps extends HandlePlacement<number> {
  readonly axis: TimeAxis;
  readonly height: number;
}

/** Draws the vertical line at the read's timestamp. It can be dragged like the handle above it. */
export function ReadLine({ axis, control, spot, height }: ReadLineProps): ReactNode {
  const { values, value, move } = control;
  const start = spot(value ?? 0);
  const go = (index: number): void => move(values[index] ?? 0);
  const drag = useDrag(dragAmong(start, () => values.map(spot), go));
  if (!isVisible(axis, value ?? 0)) return null;
  return <i className="keys-read-line" style={{ left: start.x, height }} onPointerDown={drag} />;
}

interface SafeProps<Axis> {
  readonly axis: Axis;
  readonly safePoint: number | null;
}

export function SafePointArea({ axis, safePoint }: SafeProps<TimeAxis>): ReactNode {
  if (safePoint === null || axis.x(safePoint) <= axis.left) return null;
  const width = clampedX(axis, safePoint) - axis.left;
  return <i className="keys-safe" style={{ left: axis.left, width }} />;
}

/** Labels the safe point. If there is an axis, the label's two parts go on either side of the safe point. */
export function SafePointLabel({ axis, safePoint }: SafeProps<TimeAxis | null>): ReactNode {
  if (safePoint === null) return null;
  const left = axis ? Math.min(clampedX(axis, safePoint), axis.right - 110) : undefined;
  return (
    <p className="keys-safe-words" data-placed={axis !== null} style={{ left }}>
      <span>{t('Older reads are rejected')}</span>{' '}
      <strong data-names="mark:safe-point">{t('Safe point {safePoint}', { safePoint })}</strong>
    </p>
  );
}

/** Measures a value's text. `KeyTile` draws values 15% larger than the base font. */
const valueWidth = ({ fontSize }: TimeAxis, text: string): number =>
  textWidth(text, fontSize * 1.15, true);

interface ReadLabelProps {
  readonly axis: TimeAxis;
  readonly at: number;
  readonly text: string;
  readonly tone: 'commit' | 'lock' | 'fault';
}

/** A label on the read line that shows what the read finds in a row. */
export function ReadLabel({ axis, at, text, tone }: ReadLabelProps): ReactNode {
  if (!isVisible(axis, at)) return null;
  const style = {
    left: axis.x(at),
    width: Math.min(112, Math.max(42, valueWidth(axis, text) + 16)),
    height: axis.bar,
    fontSize: axis.fontSize * 1.15,
  };
  return (
    <b className="keys-plate ellipsis" data-tone={tone} style={style}>
      {text}
    </b>
  );
}

export function versionState({ kind, removed }: VersionRow, isFound: boolean): KeyState {
  if (removed) return 'not-kept';
  if (isFound) return 'committed';
  return kind === 'value' ? 'applied' : kind === 'lock' ? 'locked' : 'absent';
}

interface BarProps {
  readonly axis: TimeAxis;
  readonly span: Pick<VersionRow, 'from' | 'to'>;
  readonly state: KeyState;
  readonly value: string;
}

/** A bar from a version's commit to the next commit. It shows the value if there is room. */
export function VersionBar({ axis, span, state, value }: BarProps): ReactNode {
  const left = clampedX(axis, span.from);
  const width = Math.max(2, barEnd(axis, span.to) - 3 - left);
  const needed = valueWidth(axis, value) + 16;
  const fits = width >= Math.min(needed, 72);
  // Untranslated: this is CSS.
  const paddingInline = fits ? `7px ${Math.max(0, width - needed - axis.fontSize) + 5}px` : 0;
  return (
    <KeyTile
      isRow
      className="keys-bar"
      state={state}
      value={fits ? value : undefined}
      style={{ left, width, height: axis.bar, fontSize: axis.fontSize, paddingInline }}
    />
  );
}
