// Lays out a waterfall chart of trace spans: its rows, axis ticks and mark labels.

import { scaleLinear, tickStep } from 'd3';
import { textWidth } from '../../language/text-width.ts';
import { t } from '../../language/translate.ts';
import type { SpanCost, TraceSpan } from '../../projections/topics/trace/trace.ts';
import type { Micros } from '../../tikv/ids.ts';

/** A span as it is drawn. `S` is the caller's own span type, which may have more fields. */
export interface DrawnSpan<S> extends Pick<
  TraceSpan,
  'kind' | 'label' | 'where' | 'from' | 'to' | 'isOpen' | 'isDeciding'
> {
  /** Defaults to the row's path in the tree, such as `6.2`. */
  readonly id?: string;
  /** The kind of cost that a wait represents, which determines its color. */
  readonly cost?: SpanCost | null;
  /** If set, the span is an instant, and is drawn like a mark. */
  readonly tone?: WaterfallMark['tone'];
  /** The label's tooltip. */
  readonly hint?: string | undefined;
  /** If this is given, `children` is read only while the row is expanded. */
  readonly hasChildren?: boolean;
  readonly children: readonly S[];
}

export interface WaterfallMark {
  readonly at: Micros;
  readonly label: string;
  readonly tone: 'fault' | 'election' | 'commit' | 'muted';
  /** The label is centered on the line by default. */
  readonly side?: 'before' | 'after';
}

export type Domain = readonly [from: Micros, to: Micros];

export interface WaterfallRow<S> {
  readonly id: string;
  readonly span: S;
  readonly parent: string | null;
  readonly depth: number;
  /** The row's index among its siblings. */
  readonly place: number;
  readonly siblings: number;
  /** Undefined for a span without children. */
  readonly isUnfolded: boolean | undefined;
}

/** The visible rows, from top to bottom. */
export function waterfallRows<S extends DrawnSpan<S>>(
  spans: readonly S[],
  isExpanded: (span: S, id: string) => boolean,
  parent: WaterfallRow<S> | null = null,
): WaterfallRow<S>[] {
  return spans.flatMap((span, place) => {
    const id = span.id ?? (parent === null ? `${place}` : `${parent.id}.${place}`);
    const row: WaterfallRow<S> = {
      id,
      span,
      parent: parent?.id ?? null,
      depth: parent === null ? 0 : parent.depth + 1,
      place,
      siblings: spans.length,
      isUnfolded: (span.hasChildren ?? span.children.length > 0) ? isExpanded(span, id) : undefined,
    };
    return [row, ...(row.isUnfolded === true ? waterfallRows(span.children, isExpanded, row) : [])];
  });
}

/** Finds the span of a row, even if that row is folded away. */
export const spanWithId = <S extends DrawnSpan<S>>(
  spans: readonly S[],
  id: string,
): S | undefined => waterfallRows(spans, () => true).find((row) => row.id === id)?.span;

/** Maps a time to its position on the axis, from 0 to 1. */
export const scaleOf = ([from, to]: Domain): ((at: Micros) => number) =>
  scaleLinear([from, Math.max(to, from + 1)], [0, 1]).clamp(true);

const TICK_SPACING = 110;

/** Returns ticks at round times, counted from `zero`, for an axis that is `width` pixels long. */
export function ticksOf(
  [from, to]: Domain,
  zero: Micros,
  width: number,
): { at: Micros; label: string }[] {
  const count = Math.max(2, width / TICK_SPACING);
  const step = Math.max(1000, tickStep(from - zero, Math.max(to, from + 1) - zero, count));
  const digits = Math.max(0, 6 - Math.floor(Math.log10(step)));
  const inSeconds = to - zero >= 1_000_000;
  const ticks = [];
  for (let time = Math.ceil((from - zero) / step) * step; time <= to - zero; time += step)
    ticks.push({
      at: zero + time,
      label: inSeconds
        ? t('{seconds} s', { seconds: (time / 1_000_000).toFixed(digits) })
        : t('{ms} ms', { ms: `${time / 1000}` }),
    });
  return ticks;
}

/** The maximum number of label rows above the axis. More would push the spans out of sight. */
const LANES_MAX = 3;
const LABEL_GAP = 12;
/** The gap between a side-aligned label and its mark, wide enough for two labels on opposite sides to share a row. */
const SIDE_GAP = 7;

export interface PlacedMark extends WaterfallMark {
  /** The label's start, in pixels along the axis. */
  readonly left: number;
  /** The label's row, counted from the bottom, or null if no row has room for it. */
  readonly lane: number | null;
}

/** Centers each label on its mark as far as the axis allows, in the lowest row where it overlaps no other label. */
export function placeMarks(
  marks: readonly WaterfallMark[],
  domain: Domain,
  width: number,
): PlacedMark[] {
  const scale = scaleOf(domain);
  const laneEnds: number[] = Array.from({ length: LANES_MAX }, () => -Infinity);
  return marks
    .filter(({ at }) => at >= domain[0] && at <= domain[1])
    .toSorted((a, b) => a.at - b.at)
    .map((mark) => {
      const labelWidth = textWidth(mark.label, 12, true);
      const offset = { before: -labelWidth - SIDE_GAP, after: SIDE_GAP, centered: -labelWidth / 2 };
      const ideal = scale(mark.at) * width + offset[mark.side ?? 'centered'];
      const left = Math.max(0, Math.min(ideal, width - labelWidth));
      const lane = laneEnds.findIndex((end) => end + LABEL_GAP <= left);
      if (lane >= 0) laneEnds[lane] = left + labelWidth;
      return { ...mark, left, lane: lane < 0 ? null : lane };
    });
}
