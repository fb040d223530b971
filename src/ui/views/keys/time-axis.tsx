// What Rows on disk and Versions draw along their timestamps: the ruler, the read line, the safe point, and versions as bars.

import { useState, type ComponentProps, type PointerEvent, type ReactNode } from 'react';
import { lengthInLetters, textWidth } from '../../../language/text-width.ts';
import { t } from '../../../language/translate.ts';
import type { KeyState } from '../../../projections/pictures/cluster/parts.ts';
import { KeyTile } from '../../drawing/key-tile.tsx';
import type { Range } from '../../state/selection/versions-store.ts';
import type { VersionRow } from './rows-on-disk-model.ts';
import { Grip, useDrag } from './picture-parts.tsx';
import {
  clampedX,
  nearest,
  numbersOf,
  zoomed,
  type ReadLimits,
  type TimeAxis,
} from './time-scale.ts';

/** A shorter pull across the ruler is a click. */
const LEAST_PULL = 8;

interface RulerProps {
  readonly axis: TimeAxis;
  readonly marked: readonly (number | null)[];
  /** PD has issued no timestamp after this one. */
  readonly last?: number;
  readonly onRead: ((at: number) => void) | undefined;
  readonly onZoom?: (range: Range) => void;
}

export function Ruler({ axis, marked, last = Infinity, onRead, onZoom }: RulerProps): ReactNode {
  const { left, right, x } = axis;
  const [pulled, setPulled] = useState<readonly [number, number] | null>(null);
  const placeOf = ({ clientX, currentTarget }: PointerEvent): number => {
    const box = currentTarget.getBoundingClientRect();
    return left + ((clientX - box.left) / box.width) * (right - left);
  };
  const isZoom = onZoom && pulled !== null && Math.abs(pulled[1] - pulled[0]) >= LEAST_PULL;
  return (
    <div
      className="keys-axis"
      data-names="mark:bars"
      aria-hidden="true"
      title={onZoom && t('Click to read there, drag to zoom in')}
      style={{ left, width: right - left }}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        setPulled([placeOf(event), placeOf(event)]);
      }}
      onPointerMove={(event) => pulled !== null && setPulled([pulled[0], placeOf(event)])}
      onPointerUp={() => {
        if (isZoom) onZoom(zoomed(axis, ...pulled));
        else if (pulled !== null) onRead?.(nearest(axis, pulled[1]));
      }}
      onLostPointerCapture={() => setPulled(null)}
    >
      {isZoom && (
        <i style={{ left: Math.min(...pulled) - left, right: right - Math.max(...pulled) }} />
      )}
      {numbersOf(axis)
        .filter((n) => n <= last && x(n) >= left && x(n) <= right - 4)
        .map((n) => (
          <span key={n} data-marked={marked.includes(n) || undefined} style={{ left: x(n) - left }}>
            {n}
          </span>
        ))}
    </div>
  );
}

export interface ReadProps {
  readonly axis: TimeAxis;
  readonly reading: ReadLimits;
  /** The timestamp may lie outside the limits. */
  readonly onRead: (at: number) => void;
}

const useReadDrag = ({ axis, reading, onRead }: ReadProps): ReturnType<typeof useDrag> =>
  useDrag(({ dx, held }) => onRead(Math.round(held + dx / axis.pitch)), reading.read);

const ARROWS = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1 };

/** The handle stands above the ruler, and has the keys of a slider unless `onKeyDown` takes them first. */
export function ReadHandle(props: ReadProps & ComponentProps<'div'>): ReactNode {
  const { axis, reading, onRead, onKeyDown, ...rest } = props;
  const { read, first, last } = reading;
  const onKey: typeof onKeyDown = (event) => {
    onKeyDown?.(event);
    const by = { ...ARROWS, PageDown: -10, PageUp: 10, Home: first - read, End: last - read }[
      event.key
    ];
    if (by === undefined || event.defaultPrevented) return;
    event.preventDefault();
    onRead(read + by);
  };
  return (
    <div
      className="keys-pill keys-read"
      role="slider"
      tabIndex={0}
      aria-label={t('Read at timestamp')}
      aria-valuemin={Math.min(first, read)}
      aria-valuemax={Math.max(last, read)}
      aria-valuenow={read}
      style={{ left: Math.max(70, Math.min(clampedX(axis, read), axis.right - 60)) }}
      onKeyDown={onKey}
      {...useReadDrag({ axis, reading, onRead })}
      {...rest}
    >
      <Grip />
      {t('Read at {at}', { at: read })}
    </div>
  );
}

const isInSight = (axis: TimeAxis, at: number): boolean => clampedX(axis, at) === axis.x(at);

export function ReadLine({ height, ...line }: ReadProps & { height: number }): ReactNode {
  const drag = useReadDrag(line);
  const { axis, reading } = line;
  if (!isInSight(axis, reading.read)) return null;
  return <i className="keys-read-line" style={{ left: axis.x(reading.read), height }} {...drag} />;
}

interface SafeProps<Axis> {
  readonly axis: Axis;
  readonly safePoint: number | null;
}

export function SafeGround({ axis, safePoint }: SafeProps<TimeAxis>): ReactNode {
  if (safePoint === null || axis.x(safePoint) <= axis.left) return null;
  const width = clampedX(axis, safePoint) - axis.left;
  return <i className="keys-safe" style={{ left: axis.left, width }} />;
}

/** With an axis, the words stand on both sides of the safe point. */
export function SafeWords({ axis, safePoint }: SafeProps<TimeAxis | null>): ReactNode {
  if (safePoint === null) return null;
  const left = axis ? Math.min(clampedX(axis, safePoint), axis.right - 110) : undefined;
  return (
    <p className="keys-safe-words" data-placed={axis !== null} style={{ left }}>
      <span>{t('Older reads are rejected')}</span>{' '}
      <strong data-names="mark:safe-point">{t('Safe point {safePoint}', { safePoint })}</strong>
    </p>
  );
}

/** What the read finds in a row stands on the read line. */
interface Found {
  readonly at: number;
  readonly word: string;
}

/** A tile sets its value larger than its name. */
const valueWidth = ({ type }: TimeAxis, word: string): number => textWidth(word, type * 1.15, true);

const plateWidth = (axis: TimeAxis, { word }: Found): number =>
  Math.min(112, Math.max(42, valueWidth(axis, word) + 16));

interface PlateProps extends ComponentProps<'b'> {
  readonly axis: TimeAxis;
  readonly plate: Found;
  readonly tone: 'commit' | 'lock' | 'cloth' | 'fault';
}

export function Plate({ axis, plate, tone, ...rest }: PlateProps): ReactNode {
  if (!isInSight(axis, plate.at)) return null;
  const style = {
    left: axis.x(plate.at),
    width: plateWidth(axis, plate),
    height: axis.bar,
    fontSize: axis.type * 1.15,
  };
  return (
    <b className="keys-plate ellipsis" data-tone={tone} style={style} {...rest}>
      {plate.word}
    </b>
  );
}

export function versionState({ kind, removed }: VersionRow, isFound: boolean): KeyState {
  if (removed) return 'not-kept';
  if (isFound) return 'committed';
  return kind === 'value' ? 'applied' : kind === 'lock' ? 'locked' : 'absent';
}

interface BarProps extends ComponentProps<typeof KeyTile> {
  readonly axis: TimeAxis;
  /** The newest version has no end. */
  readonly span: { readonly from: number; readonly to: number | null };
  readonly value: string;
  readonly plate: Found | null;
  /** From this timestamp on, something else lies over the bar. */
  readonly until?: number;
}

/** A version's row, stretched from its commit to the next one. It has as many of its words as fit beside the plate. */
export function VersionBar({
  axis,
  span,
  name,
  value,
  plate,
  until = Infinity,
  ...tile
}: BarProps): ReactNode {
  const left = clampedX(axis, span.from);
  const right = Math.max(left + 2, clampedX(axis, span.to ?? Infinity) - 3);
  const end = Math.min(right, axis.x(until));
  const [middle, half] = plate ? [axis.x(plate.at), plateWidth(axis, plate) / 2] : [Infinity, 0];
  const short = valueWidth(axis, value) + 16;
  const whole = short + (lengthInLetters(name ?? '') * 0.6 + 1) * axis.type;
  const before = Math.min(end, middle - half);
  const after = Math.max(left, middle + half);
  // Right after the plate, a value without its name would only repeat the plate.
  const isAfter = before - left < Math.min(short, 72);
  const [from, to] = isAfter ? [after, end] : [left, before];
  const fits = to - from >= (from > left ? whole : Math.min(short, 72));
  const hasName = name !== undefined && to - from >= whole;
  // Untranslated: this is CSS.
  const paddingInline = fits
    ? `${from - left + 7}px ${right - Math.min(to, from + whole) + 5}px`
    : 0;
  return (
    <KeyTile
      isRow
      className="keys-bar"
      {...(hasName && { name })}
      value={fits ? value : undefined}
      style={{ left, width: right - left, height: axis.bar, fontSize: axis.type, paddingInline }}
      {...tile}
    />
  );
}
