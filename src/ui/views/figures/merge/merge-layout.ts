// Lays out the lanes, keys, boxes and handles of the Merge figure. Keys run down, and time runs to the right.

import type {
  KeyRow,
  RegionBox,
} from '../../../../projections/pictures/figures/merge/merge-boxes.ts';
import type { MergeFacts } from '../../../../projections/pictures/figures/merge/merge-facts.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Box, Segment } from '../../../drawing/geometry.ts';
import { instantOf, type DrawingProps, type FigureHandle, type HandleRef } from '../kit/drawing.ts';
import { handleSize } from '../../../drawing/handle.tsx';
import { areaOf, layOutLanes, type LanesLayout } from '../kit/lanes-layout.ts';
import { clientLanes } from './merge-lanes.ts';

export type MergeProps = DrawingProps<MergeFacts>;

export interface PlacedBox extends RegionBox {
  readonly box: Box;
  readonly refs: readonly string[];
  readonly isMarked: boolean;
}

export interface PlacedHandle extends FigureHandle {
  /** A line runs from the handle's grip down to the instant that it sets. */
  readonly stem: Segment;
}

export interface MergeLayout {
  readonly clients: LanesLayout;
  /** Each row is as tall as its key's tile and spans all the boxes. */
  readonly rows: readonly (KeyRow & { readonly box: Box })[];
  /** The height for text above a Region's keys. If it is 0, the keys are drawn on the left instead of in their Regions. */
  readonly head: number;
  /** The area that all the boxes cover. */
  readonly area: Box;
  readonly boxes: readonly PlacedBox[];
  readonly handles: readonly PlacedHandle[];
  readonly axisY: number;
  readonly height: number;
}

/** Sizes in pixels. `strip` holds the handles above the client lanes, and `head` is the text above a Region's keys. */
const MEASURES = {
  wide: { title: 44, strip: 48, lane: 44, gap: 50, pad: 8, head: 84, name: 84, axis: 66 },
  low: { title: 34, strip: 44, lane: 36, gap: 40, pad: 5, head: 60, name: 84, axis: 66 },
  narrow: { title: 24, strip: 38, lane: 26, gap: 30, pad: 3, head: 48, name: 52, axis: 46 },
};

/** Row heights. In a row shorter than `inside`, keys are drawn outside their Region, or they would look like bars. */
const ROW = { least: 20, inside: 32, most: 72 };
/** The limits on `MergeLayout.head`. */
const HEAD = { least: 42, most: 104 };

/** Returns the end of the time axis, which extends past the present far enough to fit the newest Region's name. */
function endOf({ facts, handles, narrow }: MergeProps): Micros {
  const { from, to, boxes } = facts;
  const newest = Math.max(from, ...boxes.map((box) => box.from));
  const instants = handles.flatMap((each) => each.values.map((value) => instantOf(each, value)));
  const last = Math.max(from + 1, to, ...instants);
  const isBusy = facts.isUnderWay || facts.operations.length > 0;
  const newestStartFraction = isBusy && !facts.show.includes('stores') ? 0.7 : 0.55;
  // A stage that has just begun has no width yet, so its label needs room after it.
  const hasOpenStage = facts.operations.some(
    (operation) => operation.to === null && operation.stages.length > 0,
  );
  const lastFraction = hasOpenStage ? 0.8 : narrow ? 0.95 : 0.97;
  return from + Math.max((last - from) / lastFraction, (newest - from) / newestStartFraction);
}

/** Returns the names by which a lesson can highlight a box. The leader's store is included only if the figure shows leaders. */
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

/** The row just below a split's handle. */
const rowOf = ({ rows }: MergeFacts, { of }: HandleRef): number =>
  rows.findLastIndex(({ key }) => key !== null && key < (of ?? '')) + 1;

/** Divides up the height. The key rows get a comfortable height first, and the text above them gets the rest. */
function layOutRows({ facts, handles }: MergeProps, area: Box, measures: typeof MEASURES.wide) {
  const { pad } = measures;
  const handleRows = handles
    .filter(({ place }) => place !== 'start')
    .map((each) => rowOf(facts, each));
  const hasHead = facts.rows.map(({ isFirst }, i) => isFirst || handleRows.includes(i));
  const heads = hasHead.filter(Boolean).length;
  const count = facts.rows.length;
  const free = area.height - (count + heads) * pad;
  const idealHeight = Math.max(
    ROW.least,
    Math.min(ROW.most, (free - heads * measures.head) / count),
  );
  const rest = Math.min(HEAD.most, (free - count * idealHeight) / heads);
  const head = rest < HEAD.least || idealHeight < ROW.inside ? 0 : rest;
  const height = Math.floor(head > 0 ? idealHeight : Math.max(ROW.least, free / count));
  let bottom = area.y;
  const rows = facts.rows.map((row, i) => {
    const y = bottom + (hasHead[i] ? head + (i > 0 ? pad : 0) : 0);
    bottom = y + height + pad;
    return { ...row, box: { ...area, y, height } };
  });
  return { rows, head, bottom };
}

export function layOutMerge(props: MergeProps): MergeLayout {
  const { facts, space, narrow, isMarked } = props;
  const measures = MEASURES[narrow ? 'narrow' : space.height < 600 ? 'low' : 'wide'];
  const { title, strip, lane, gap, pad, name, axis } = measures;
  const hasStrip = props.handles.some(({ place }) => place === 'start');
  const clients = layOutLanes({
    left: 2,
    top: title + (hasStrip ? strip : 0),
    width: space.width - 4,
    narrow,
    nameWidth: name,
    from: facts.from,
    to: endOf(props),
    lanes: clientLanes(facts.operations, facts.to, { height: lane, gap }, isMarked),
  });
  const { x, bottom: top } = clients;
  const free = { ...areaOf(clients), y: top, height: space.height - top - axis };
  const { rows, head, bottom } = layOutRows(props, free, measures);
  const boxes = facts.boxes.map((each): PlacedBox => {
    const y = (rows[each.first]?.box.y ?? top) - head;
    const last = rows[each.last]?.box ?? free;
    const width = Math.max(2, (each.to === null ? x(Infinity) : x(each.to) - 4) - x(each.from));
    const refs = refsOf(facts, each);
    const box = { x: x(each.from), y, width, height: last.y + last.height + pad - y };
    return { ...each, box, refs, isMarked: refs.some(isMarked) };
  });
  const axisY = bottom + (narrow ? 9 : 18);
  const handles = props.handles.map((control): PlacedHandle => {
    const isStart = control.place === 'start';
    const y = isStart
      ? title + strip / 2 - 4
      : (rows[rowOf(facts, control)]?.box.y ?? bottom) - (head + pad) / 2;
    const clientLane = clients.lanes.find(({ key }) => key === control.of);
    const offset =
      handleSize(control.label(control.value ?? 0), narrow).width / 2 - (narrow ? 14 : 18);
    const at = x(instantOf(control, control.value));
    return {
      control,
      spot: (value) => ({ x: x(instantOf(control, value)) + offset, y }),
      stem: { from: { x: at, y }, to: { x: at, y: isStart ? (clientLane?.card.y ?? top) : axisY } },
    };
  });
  const area = { ...free, height: bottom - top };
  return { clients, rows, head, area, boxes, handles, axisY, height: bottom + axis };
}
