// Lays out the Race figure. Each round of competing transactions gets its own lanes, and all use the same time scale.

import { greatest, pairs, sum } from 'd3';
import { textOf } from '../../../../base/bytes.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { t } from '../../../../language/translate.ts';
import type {
  RaceFacts,
  RaceRound,
} from '../../../../projections/pictures/figures/race/race-facts.ts';
import type { ClientLane, KeyLane } from '../../../../projections/pictures/figures/race/rounds.ts';
import { shown } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import {
  centreOf,
  sidesOf,
  isWithin,
  type Box,
  type Point,
  type Segment,
} from '../../../drawing/geometry.ts';
import { beside, either, inside } from '../../../drawing/placer.ts';
import { minFontSize, type DrawingProps } from '../kit/drawing.ts';
import {
  axisEnd,
  cutBefore,
  labelLanes,
  layOutLanes,
  type FigureLane,
  type LanesLayout,
  type PlacedLane,
  type LaneInterval,
} from '../kit/lanes-layout.ts';
import { sizesOf, type Note, type NoteRequest } from '../kit/notes.tsx';
import {
  lockArrowsOf,
  captionsOf,
  clientBars,
  keyBars,
  type LockArrow,
  type Caption,
  type DrawnRound,
} from './race-bars.ts';

export interface RoundLayout {
  readonly round: RaceRound;
  readonly titleY: number;
  readonly lanes: LanesLayout;
  readonly frames: readonly (Caption & { readonly box: Box })[];
  readonly arrows: readonly (Segment & Pick<LockArrow, 'hue'>)[];
  readonly notes: readonly Note[];
  /** The positions of lost messages. Overlapping ones are drawn once. */
  readonly losses: readonly Point[];
  readonly axisY: number;
}

type Props = Omit<DrawingProps<RaceFacts>, 'isSecret'>;

type Row =
  | { readonly client: ClientLane; readonly captions: Caption[] }
  | { readonly key: KeyLane };

/** The minimum and maximum of each height. The actual values are interpolated to fit the available space. */
const HEIGHTS = {
  title: [24, 64],
  client: [24, 104],
  key: [19, 54],
  keyGap: [10, 56],
  /** The gap below a client's lane, for the labels of its short bars. */
  labels: [18, 48],
  /** The gap below a client's lane if it may also have captions. */
  captions: [26, 76],
  axis: [44, 76],
} as const;

type Heights = Record<keyof typeof HEIGHTS, number>;

function heightsAt(share: number, narrow: boolean): Heights {
  const extra = narrow ? 0 : 2;
  const entries = Object.entries(HEIGHTS).map(([name, [least, most]]) => [
    name,
    Math.floor(least + extra + share * (most - least - extra)),
  ]);
  return Object.fromEntries(entries) as Heights;
}

/** The keys' lanes go between the first client and the others. */
function rowsOf(round: DrawnRound, { facts }: Props): Row[] {
  const clients = round.clients.map((client) => ({
    client,
    captions: captionsOf(client, round, facts.isTimed),
  }));
  return [...clients.slice(0, 1), ...round.keys.map((key) => ({ key })), ...clients.slice(1)];
}

/**
 * Chooses the gap below a row. Space for captions is reserved in advance, so that the axis does not jump when the first
 * caption appears.
 */
function gapOf(row: Row, rows: readonly Row[]): keyof Heights {
  if ('key' in row) return 'keyGap';
  const hasCaptions = rows.some((each) => 'captions' in each && each.captions.length > 0);
  return row.captions.length > 0 || (row === rows.at(-1) && !hasCaptions) ? 'captions' : 'labels';
}

export function layOutRace(props: Props): { rounds: RoundLayout[]; height: number } {
  const { facts, space, narrow } = props;
  const span = spanOf(props);
  const plans = facts.rounds
    .map((round) => ({ ...round, minLength: Math.floor(span * FUTURE_SHARE) }))
    .map((round) => ({ round, rows: rowsOf(round, props) }));
  const needed = (heights: Heights): number =>
    sum(
      plans.flatMap(({ rows }) => [
        heights.title + heights.axis,
        ...rows.map((row) => heights['key' in row ? 'key' : 'client'] + heights[gapOf(row, rows)]),
      ]),
    );
  const least = needed(heightsAt(0, narrow));
  const most = needed(heightsAt(1, narrow));
  const share = Math.max(0, Math.min(narrow ? 0.6 : 1, (space.height - least) / (most - least)));
  const heights = heightsAt(share, narrow);
  let top = Math.max(0, Math.floor((space.height - needed(heights)) / 2.5));
  const rounds = plans.map((plan) => {
    const placed = layOutRound(plan, { props, heights, top, span });
    top = placed.axisY + heights.axis - AXIS_LEAD;
    return placed;
  });
  return { rounds, height: Math.max(space.height, least) };
}

/** The extra space above the axis, for the top half of a handle. */
const AXIS_LEAD = 18;
const SHORTEST_AXIS: Micros = 800_000;
/** Idle intervals longer than this are compressed, so that the rest stays readable. */
const MAX_IDLE: Micros = 1_000_000;

/** While a round is in progress, this fraction of the axis is reserved for the future. */
const FUTURE_SHARE = 0.22;

function cutsOf({ from, to, attempts, keys }: RaceRound): LaneInterval[] {
  const spans = [
    ...attempts.flatMap(({ stages }) => stages),
    ...keys.flatMap(({ locks }) => locks),
  ];
  const instants = [from, to, ...spans.flatMap((span) => [span.from, span.to ?? to])];
  return pairs(instants.filter((at) => at >= from && at <= to).toSorted((a, b) => a - b))
    .filter(([before, after]) => after - before > MAX_IDLE)
    .map(([before, after]) => ({ from: before, to: after }));
}

/** The axis covers every round and every handle position, with room for the last value after the last lock. */
function spanOf({ facts, handles, narrow }: Props): Micros {
  const latest = handles.flatMap(({ values }) => values.map((value) => Number(value) * 1e6 || 0));
  const ends = facts.rounds.map(
    (round) => round.to - round.from - cutBefore(cutsOf(round), round.to),
  );
  const end = Math.max(...ends, 0);
  const tail = facts.rounds.at(-1)?.isGoingOn
    ? end / (1 - FUTURE_SHARE)
    : end * (narrow ? 1.17 : 1.1);
  return Math.max(axisEnd(0, Math.max(SHORTEST_AXIS, end, ...latest)), tail);
}

interface RoundOptions {
  readonly props: Props;
  readonly heights: Heights;
  readonly top: number;
  readonly span: Micros;
}

function laneOf(
  row: Row,
  round: DrawnRound,
  { props, heights }: RoundOptions,
): Omit<FigureLane, 'gap'> {
  const { isMarked } = props;
  if ('key' in row) {
    const ref = `key:${textOf(row.key.key)}`;
    return {
      key: ref,
      nameCard: { name: shown(row.key.key), status: null, look: 'key', refs: [ref] },
      isMarked: isMarked(ref),
      height: heights.key,
      barHeight: Math.max(19, heights.key * 0.8),
      bars: keyBars(row.key, round, isMarked),
    };
  }
  const { client, txn, diedAt } = row.client;
  const ref = `client:${client}`;
  const isDead = diedAt !== null;
  return {
    key: ref,
    nameCard: {
      name: client,
      status: isDead ? t('dead') : txn ? t('runs {txn}', { txn }) : t('client'),
      look: isDead ? 'down' : 'follower',
      refs: [ref],
    },
    isMarked: isMarked(ref),
    height: heights.client,
    barHeight: Math.max(22, heights.client * 0.88),
    sides: ['below', 'right'],
    bars: clientBars(row.client, round, isMarked),
  };
}

/** The padding between a frame and its bars. */
const FRAME = 4;

/** Places a caption inside its frame, extending the frame below the lane. An unframed caption goes below its interval. */
function placeCaption(
  caption: Caption,
  lane: PlacedLane,
  { x, narrow }: LanesLayout,
  isMarked: boolean,
) {
  const { from, to, hue, labels, ref, isFramed = false } = caption;
  const width = Math.max(6, x(to) - x(from));
  const bars = { x: x(from), y: lane.card.y - FRAME, width, height: lane.height + FRAME };
  const height = Math.min(lane.gap - FRAME, isMarked ? 44 : 32);
  const row = { x: bars.x + FRAME, y: bars.y + bars.height, width: width - 2 * FRAME, height };
  const isInside =
    isFramed && textWidth(labels.at(-1) ?? '', minFontSize(narrow), true) <= row.width;
  const box = { ...bars, height: bars.height + (isInside ? height : isFramed ? FRAME : 0) };
  const spots = isInside
    ? inside(row)
    : either(
        beside(box, 'below'),
        inside({ ...row, x: row.x - 90, width: width + 180 }, { x: x(to), y: row.y }, 60),
      );
  // Skip the largest font, which would leave room only for the shortest label.
  const sizes = sizesOf(narrow, isMarked).filter((size) => size <= 22);
  const request: NoteRequest = {
    texts: labels,
    sizes,
    hue,
    refs: [ref],
    isMarked,
    isCentered: true,
    spots,
  };
  return { ...caption, box, request };
}

/** An arrow starts at the edge of its bar or frame, and avoids the labels of the lanes that it crosses. */
function placeArrow(
  arrow: LockArrow,
  lane: PlacedLane,
  { x, lanes }: LanesLayout,
  frames: readonly Box[],
) {
  const target = lanes.find(({ key }) => key === `key:${textOf(arrow.lane.key)}`) ?? lane;
  const crossed = lanes.filter(({ y }) => (y - lane.y) * (y - target.y) < 0);
  const labelXs = crossed.flatMap(({ bars }) => bars.map(({ box }) => centreOf(box).x));
  const spots = [0.5, 0.85, 0.15].map((part) => x(arrow.from + (arrow.to - arrow.from) * part));
  const at =
    greatest(spots, (spot) => Math.min(120, ...labelXs.map((each) => Math.abs(each - spot)))) ?? 0;
  const edge = ({ y, bars, card }: PlacedLane, isBottom: boolean): Point => {
    const dot = { x: at, y, width: 0, height: 0 };
    const box =
      [...frames, ...bars.map((bar) => bar.box)].find((each) => isWithin(dot, each)) ?? card;
    return { x: at, y: box.y + (isBottom ? box.height : 0) };
  };
  return {
    from: edge(lane, lane.y < target.y),
    to: edge(target, lane.y > target.y),
    hue: arrow.hue,
  };
}

const MIN_LOSS_SPACING = 22;

function layOutRound(
  { round, rows }: { round: DrawnRound; rows: readonly Row[] },
  options: RoundOptions,
): RoundLayout {
  const { props, heights, top, span } = options;
  const { narrow, space, isMarked } = props;
  const cuts = cutsOf(round);
  const lanes = layOutLanes({
    left: 5,
    top: top + heights.title,
    width: space.width - 10,
    narrow,
    from: round.from,
    to: round.from + span + cutBefore(cuts, round.to),
    cuts,
    nameWidth: narrow ? 48 : 92,
    lanes: rows.map((row) => ({ ...laneOf(row, round, options), gap: heights[gapOf(row, rows)] })),
  });
  const losses: Point[] = [];
  const captions = lanes.lanes.flatMap((lane, i) => {
    const row = rows[i];
    if (row === undefined || 'key' in row) return [];
    const y = lane.card.y - 1;
    for (const x of row.client.losses.map(({ at }) => lanes.x(at)))
      if (!losses.some((each) => each.y === y && x - each.x < MIN_LOSS_SPACING))
        losses.push({ x, y });
    return row.captions.map((each) => placeCaption(each, lane, lanes, isMarked(each.ref)));
  });
  const frames = captions.filter(({ isFramed }) => isFramed);
  const boxes = frames.map(({ box }) => box);
  const arrows = lanes.lanes.flatMap((lane) =>
    lockArrowsOf(lane.key, round, isMarked).map((arrow) => placeArrow(arrow, lane, lanes, boxes)),
  );
  // Only the part of a frame below the bars gets in the way of labels.
  const sides = boxes.flatMap((box) =>
    sidesOf({ ...box, y: box.y + heights.client, height: box.height - heights.client }),
  );
  const notes = labelLanes(lanes, {
    lines: [...sides, ...arrows],
    notes: captions.map(({ request }) => request),
  });
  const titleY = top + (heights.title - 6) / 2;
  return { round, titleY, lanes, frames, arrows, notes, losses, axisY: lanes.bottom + AXIS_LEAD };
}
