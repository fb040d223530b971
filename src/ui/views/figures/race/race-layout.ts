// Where everything of the figure Race goes. Its rounds share the height, and one scale of time.

import { textOf } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { RaceFacts, RaceRound } from '../../../../projections/figures/race/race-facts.ts';
import type { ClientLane, KeyLane } from '../../../../projections/figures/race/rounds.ts';
import { shown } from '../../../../projections/state/format.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { Point } from '../../../drawing/geometry.ts';
import { leastType, type DrawingProps } from '../kit/drawing.ts';
import {
  axisEnd,
  layOutLanes,
  type Bar,
  type Lane,
  type LanesLayout,
} from '../kit/lanes-layout.ts';
import { clientBars, lockBars, notesOf, type Note } from './race-bars.ts';
import {
  lineAround,
  valuesAlong,
  withCaptions,
  withPadlocks,
  type Caption,
  type Room,
  type Value,
} from './race-captions.ts';
import { cutsOf, drawnTime, type Stretch } from './race-time.ts';

export interface KeyLine {
  readonly ref: string;
  readonly y: number;
  readonly pieces: readonly (readonly [number, number])[];
  readonly values: readonly Value[];
  /** The middles of the padlocks that stand before the locks' labels. */
  readonly padlocks: readonly number[];
}

export interface RoundLayout {
  readonly round: RaceRound;
  readonly top: number;
  readonly titleY: number;
  readonly lanes: LanesLayout;
  readonly captions: readonly Caption[];
  readonly keys: readonly KeyLine[];
  /** Where messages were lost. Those that would cover each other are drawn once. */
  readonly losses: readonly Point[];
  readonly axisY: number;
  readonly cuts: readonly Stretch[];
  readonly room: Room;
  /** The instant at the right end of the axis. */
  readonly end: Micros;
}

type Props = Omit<DrawingProps<RaceFacts>, 'isSecret'>;

type Row = { readonly client: ClientLane; readonly notes: Note[] } | { readonly key: KeyLane };

/** Each height goes from its least to its most as the room grows. */
const HEIGHTS = {
  title: [24, 56],
  client: [24, 76],
  key: [19, 56],
  keyGap: [8, 26],
  /** Below a client's lane, for the labels of its short bars. */
  labels: [16, 38],
  /** The same, if the lane may have captions too. */
  captions: [26, 70],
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

/** The keys lie between the first client and the others. */
function rowsOf(round: RaceRound, { facts, isMarked }: Props): Row[] {
  const clients = round.clients.map((client) => ({
    client,
    notes: notesOf(client, round, { isMarked, isTimed: facts.isTimed }),
  }));
  return [...clients.slice(0, 1), ...round.keys.map((key) => ({ key })), ...clients.slice(1)];
}

/** The last lane keeps room for captions, so that the axis does not jump when the first one appears. */
function gapOf(row: Row, rows: readonly Row[]): keyof Heights {
  if ('key' in row) return 'keyGap';
  const hasNotes = rows.some((each) => 'notes' in each && each.notes.length > 0);
  return row.notes.length > 0 || (row === rows.at(-1) && !hasNotes) ? 'captions' : 'labels';
}

export function layOutRace(props: Props): { rounds: RoundLayout[]; height: number } {
  const { facts, room, narrow } = props;
  const plans = facts.rounds.map((round) => ({ round, rows: rowsOf(round, props) }));
  const needed = (heights: Heights): number =>
    plans
      .flatMap(({ rows }) => [
        heights.title + heights.axis,
        ...rows.map((row) => heights['key' in row ? 'key' : 'client'] + heights[gapOf(row, rows)]),
      ])
      .reduce((sum, height) => sum + height, 0);
  const [least = 0, most = 1] = [0, 1].map((share) => needed(heightsAt(share, narrow)));
  const share = Math.max(0, Math.min(narrow ? 0.6 : 1, (room.height - least) / (most - least)));
  const heights = heightsAt(share, narrow);
  const span = spanOf(props);
  let top = Math.max(0, Math.floor((room.height - needed(heights)) / 2.5));
  const rounds = plans.map((plan) => {
    const placed = layOutRound(plan, { props, heights, top, span });
    top = placed.axisY + heights.axis - AXIS_LEAD;
    return placed;
  });
  return { rounds, height: Math.max(room.height, least) };
}

/** Half a handle lies above the axis. */
const AXIS_LEAD = 18;
const SHORTEST_AXIS: Micros = 800_000;

/** The axis holds every round and every place of a handle, with room for the last value after the last lock. */
function spanOf({ facts, handles, narrow }: Props): Micros {
  const latest = handles.flatMap(({ values }) => values.map((value) => Number(value) * 1e6 || 0));
  const ends = facts.rounds.map((round) => drawnTime(round.from, cutsOf(round), round.to));
  const end = Math.max(...ends, 0);
  const tail = end * (narrow ? 1.17 : 1.1);
  return Math.max(axisEnd(0, Math.max(SHORTEST_AXIS, end, ...latest)), tail);
}

interface Placing {
  readonly props: Props;
  readonly heights: Heights;
  readonly top: number;
  readonly span: Micros;
}

function laneOf(row: Row, round: RaceRound, { props, heights }: Placing): Omit<Lane, 'gap'> {
  const { isMarked } = props;
  if ('key' in row) {
    const ref = `key:${textOf(row.key.key)}`;
    return {
      key: ref,
      named: { name: shown(row.key.key), status: null, look: 'key', refs: [ref] },
      isMarked: isMarked(ref),
      height: heights.key,
      barHeight: Math.max(leastType(props.narrow) + 6, heights.key * 0.75),
      bars: lockBars(row.key, round, isMarked),
    };
  }
  const { client, diedAt } = row.client;
  const ref = `client:${client}`;
  const isDead = diedAt !== null;
  return {
    key: ref,
    named: {
      name: client,
      status: isDead ? t('dead') : t('client'),
      look: isDead ? 'down' : 'client',
      refs: [ref],
    },
    isMarked: isMarked(ref),
    height: heights.client,
    barHeight: Math.max(22, heights.client * 0.88),
    bars: clientBars(row.client, round, isMarked),
  };
}

const LOSSES_APART = 22;

function layOutRound(
  { round, rows }: { round: RaceRound; rows: readonly Row[] },
  placing: Placing,
): RoundLayout {
  const { props, heights, top, span } = placing;
  const { narrow, room: size } = props;
  const cuts = cutsOf(round);
  const drawn = (at: Micros): Micros => (at === Infinity ? span : drawnTime(round.from, cuts, at));
  const onAxis = (bar: Bar): Bar => ({ ...bar, from: drawn(bar.from), to: drawn(bar.to) });
  const placed = layOutLanes({
    left: 5,
    top: top + heights.title,
    width: size.width - 8,
    narrow,
    from: 0,
    to: span,
    nameWidth: narrow ? 48 : 92,
    lanes: rows.map((row) => {
      const lane = laneOf(row, round, placing);
      const gap = heights[gapOf(row, rows)];
      return { ...lane, gap, bars: lane.bars.map(onAxis) };
    }),
  });
  const [left = 0, right = 0] = placed.x.range();
  const x = (at: Micros): number => placed.x(drawn(at));
  const room = { x, left, right, narrow, large: narrow ? 18 : heights.client < 40 ? 22 : 24 };
  const captions: Caption[] = [];
  const keys: KeyLine[] = [];
  const losses: Point[] = [];
  const lanes = placed.lanes.map((lane, i) => {
    const row = rows[i];
    if (row === undefined) return lane;
    if ('key' in row) {
      const values = valuesAlong(lane, row.key, room);
      const { bars, padlocks } = withPadlocks(lane.bars);
      keys.push({ ref: lane.key, y: lane.y, pieces: lineAround(values, room), values, padlocks });
      return { ...lane, bars };
    }
    const y = lane.y - lane.height / 2 - 1;
    for (const { at } of row.client.losses)
      if (!losses.some((each) => each.y === y && x(at) - each.x < LOSSES_APART))
        losses.push({ x: x(at), y });
    const captioned = withCaptions(lane, row.notes, room);
    captions.push(...captioned.captions);
    return captioned.lane;
  });
  return {
    round,
    top,
    titleY: top + (heights.title - 6) / 2,
    lanes: { ...placed, lanes },
    captions,
    keys,
    losses,
    axisY: placed.bottom + AXIS_LEAD,
    cuts,
    room,
    end: round.to + span - drawn(round.to),
  };
}
