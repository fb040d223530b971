// Where the lanes, keys, boxes and handles of the figure Merge go. Keys run down, and time runs right.

import { t } from '../../../../language/translate.ts';
import type { KeyRow, RegionBox } from '../../../../projections/figures/merge/merge-boxes.ts';
import type { MergeFacts } from '../../../../projections/figures/merge/merge-facts.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Box, Point } from '../../../drawing/geometry.ts';
import { textWidth } from '../../../../language/text-width.ts';
import type { DrawingProps, Held } from '../kit/drawing.ts';
import { handleSize } from '../kit/handle.tsx';
import { layOutLanes, type Lane, type LanesLayout, type PlacedBar } from '../kit/lanes-layout.ts';
import { clientLanes } from './merge-lanes.ts';

export type MergeProps = DrawingProps<MergeFacts>;

export interface PlacedBox extends RegionBox {
  readonly box: Box;
  readonly refs: readonly string[];
  readonly isMarked: boolean;
}

export interface PlacedHandle {
  readonly held: Held;
  readonly spot: (value: HandleValue) => Point;
  /** A line runs from the handle's grip down to the instant that it sets. */
  readonly foot: Point;
}

export interface MergeLayout {
  readonly clients: LanesLayout;
  readonly keys: LanesLayout;
  /** All the boxes together. */
  readonly ground: Box;
  readonly boxes: readonly PlacedBox[];
  readonly handles: readonly PlacedHandle[];
  readonly axisY: number;
  readonly height: number;
}

const MEASURES = {
  wide: { title: 44, strip: 48, lane: 44, gap: 54, between: 8, border: 10, name: 92, axis: 66 },
  low: { title: 34, strip: 44, lane: 36, gap: 40, between: 4, border: 6, name: 92, axis: 66 },
  narrow: { title: 24, strip: 38, lane: 26, gap: 30, between: 3, border: 3, name: 52, axis: 44 },
};

const ROW_LEAST = 20;
const ROW_MOST = 280;

const instantOf = ({ fork }: Held, value: HandleValue): Micros => fork + 1000 * Number(value);

/** The axis goes on beyond the present until the newest box has room for its name. */
function endOf({ facts, handles, narrow }: MergeProps): Micros {
  const { from, to, boxes } = facts;
  const newest = Math.max(from, ...boxes.map((box) => box.from));
  const held = handles.flatMap((each) => each.values.map((value) => instantOf(each, value)));
  const last = Math.max(from + 1, to, ...held);
  const isBusy = facts.isUnderWay || facts.errands.length > 0;
  const before = isBusy && !facts.show.includes('stores') ? 0.7 : 0.55;
  return from + Math.max((last - from) / (narrow ? 0.95 : 0.97), (newest - from) / before);
}

function rowName({ key, count, isFirst }: KeyRow, narrow: boolean): string {
  if (key !== null) return key;
  if (count === 0) return narrow ? t('none') : t('no keys');
  if (narrow) return t('+{count}', { count });
  return isFirst ? t('{count} keys', { count }) : t('{count} more', { count });
}

function keyLanes({ facts: { rows }, narrow, isMarked }: MergeProps, room: number, gaps: number[]) {
  const free = room - gaps.reduce((sum, gap) => sum + gap, 0);
  const height = Math.max(ROW_LEAST, Math.min(ROW_MOST, Math.floor(free / rows.length)));
  return rows.map((row, i): Lane => {
    const refs = row.key === null ? [] : [`key:${row.key}`];
    const name = rowName(row, narrow);
    return {
      key: `${i}`,
      named: { name, status: null, look: 'key', refs },
      isMarked: refs.some((ref) => isMarked(ref)),
      height,
      gap: gaps[i] ?? 0,
      bars: [],
    };
  });
}

/** A store's name leads to the Regions that it leads only where the figure names leaders. */
function refsOf({ subject, show, boxes }: MergeFacts, box: RegionBox): string[] {
  const { region, origin, leader } = box;
  const isFirst = boxes.find((each) => each.region === region) === box;
  const isLast = boxes.findLast((each) => each.region === region) === box;
  const merge = subject?.kind === 'merge' ? subject : null;
  return [
    origin === 'frozen' && 'mark:freeze',
    origin === 'merged' && 'mark:merged',
    isFirst && region === merge?.source && 'mark:source',
    isFirst && region === merge?.target && 'mark:target',
    isLast && `region:r${region}`,
    isLast && show.includes('leaders') && leader !== null && `store:${leader}`,
  ].filter((ref) => ref !== false);
}

/** The room for the badge at the end of an operation's bar. */
export const endingRadius = (narrow: boolean): number => (narrow ? 9 : 14);

/** A label must end before its bar's badge. If no wording does, it is placed later, with all other words. */
function withoutOuterLabels(layout: LanesLayout): LanesLayout {
  const labelOf = ({ label, labels, box }: PlacedBar): PlacedBar['label'] => {
    if (label?.isInside !== true) return null;
    const room = box.width - 2 * endingRadius(layout.narrow);
    const text = labels.find((each) => textWidth(each, label.size, true) <= room);
    return text === undefined ? null : { ...label, text };
  };
  const lanes = layout.lanes.map((lane) => ({
    ...lane,
    bars: lane.bars.map((bar) => ({ ...bar, label: labelOf(bar) })),
  }));
  return { ...layout, lanes };
}

export function layOutMerge(props: MergeProps): MergeLayout {
  const { facts, room, narrow, isMarked } = props;
  const measures = MEASURES[narrow ? 'narrow' : room.height < 600 ? 'low' : 'wide'];
  const { title, strip, lane, gap, between, border, name, axis } = measures;
  const plan = { left: 2, width: room.width - 4, narrow, nameWidth: name };
  const span = { from: facts.from, to: endOf(props) };
  const hasStrip = props.handles.some(({ place }) => place === 'start');
  const laid = layOutLanes({
    ...plan,
    ...span,
    top: title + (hasStrip ? strip : 0),
    lanes: clientLanes(facts.errands, facts.to, { height: lane, gap }, isMarked),
  });
  const clients = withoutOuterLabels(laid);
  const { x, bottom: top } = clients;
  const gaps = facts.rows.map((_, i) => {
    const next = facts.rows[i + 1];
    return next === undefined ? 0 : between + (next.isFirst ? border : 0);
  });
  const lanes = keyLanes(props, room.height - top - axis, gaps);
  const keys = layOutLanes({ ...plan, ...span, top, lanes });
  const [left = 0, right = 0] = x.range();
  const boxes = facts.boxes.map((each): PlacedBox => {
    const y = keys.lanes[each.first]?.card.y ?? top;
    const { y: lastY = top, height = 0 } = keys.lanes[each.last]?.card ?? {};
    const from = x(each.from);
    const width = Math.max(2, (each.to === null ? right : x(each.to) - 3) - from);
    const refs = refsOf(facts, each);
    const box = { x: from, y, width, height: lastY + height - y };
    return { ...each, box, refs, isMarked: refs.some((ref) => isMarked(ref)) };
  });
  const axisY = keys.bottom + (narrow ? 9 : 18);
  const handles = props.handles.map((held): PlacedHandle => {
    const isStart = held.place === 'start';
    const above = facts.rows.findLastIndex(({ key }) => key !== null && key < (held.of ?? ''));
    const row = keys.lanes[above + 1];
    const y = isStart ? title + strip / 2 - 4 : (row?.card.y ?? keys.bottom) - between;
    const own = clients.lanes.find(({ key }) => key === held.of);
    const aside = handleSize(held.label(held.value ?? 0), narrow).width / 2 - (narrow ? 14 : 18);
    return {
      held,
      spot: (value) => ({ x: x(instantOf(held, value)) + aside, y }),
      foot: { x: x(instantOf(held, held.value ?? 0)), y: isStart ? (own?.card.y ?? top) : axisY },
    };
  });
  const ground = { x: left, y: top, width: right - left, height: keys.bottom - top };
  return { clients, keys, ground, boxes, handles, axisY, height: keys.bottom + axis };
}
