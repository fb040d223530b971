// What lies on the lanes of the figure Election, and where the bars' labels still have room beside it.

import { t } from '../../../../language/translate.ts';
import { duration, nodeName } from '../../../../projections/state/format.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Box, Point, Segment } from '../../../drawing/geometry.ts';
import { textWidth } from '../../../../language/text-width.ts';
import { leastType, type Held } from '../kit/drawing.ts';
import { handleSize } from '../kit/handle.tsx';
import type { LanesLayout, PlacedBar, PlacedLane } from '../kit/lanes-layout.ts';
import type { ElectionProps } from './election-bars.ts';
import { returnRow, type ElectionLayout } from './election-layout.ts';

interface Pill {
  readonly held: Held;
  readonly store: NodeId;
  readonly spot: (value: HandleValue) => Point;
}

interface Note extends Point {
  readonly lines: readonly string[];
}

export interface Overlay {
  /** The lanes, with each label clear of all the rest. */
  readonly lanes: LanesLayout;
  readonly radius: number;
  /** The timers that ran out. */
  readonly clocks: readonly Point[];
  /** The dotted rest of each timer. It ends in a hollow clock unless a handle is there. */
  readonly rests: readonly (Segment & { store: NodeId; hasClock: boolean })[];
  readonly requests: readonly (Segment & { isDashed: boolean })[];
  readonly beats: readonly Segment[];
  readonly cuts: readonly { box: Box; label: Point | null }[];
  readonly pills: readonly Pill[];
  readonly note: Note | null;
}

/** A stretch of one lane, in pixels, that no label may enter. */
interface Taken {
  readonly y: number;
  readonly left: number;
  readonly right: number;
}

const laneOf = ({ lanes }: ElectionLayout, store: NodeId): PlacedLane | undefined =>
  lanes.lanes.find(({ key }) => key === store);

/** From the edge of one lane's bars to the edge of another's. */
function between(from: PlacedLane, to: PlacedLane, [x1, x2]: readonly [number, number]): Segment {
  const edge = Math.sign(to.y - from.y) * ((to.barHeight ?? 0) / 2 + 1);
  return { from: { x: x1, y: from.y + edge }, to: { x: x2, y: to.y - edge } };
}

function requestsOf({ facts }: ElectionProps, layout: ElectionLayout): Overlay['requests'] {
  const { x } = layout.lanes;
  const round = facts.rounds.at(-1);
  const [candidacy, rival] = round?.candidacies ?? [];
  const from = laneOf(layout, candidacy?.store ?? '');
  if (!round || !candidacy || rival || !from || facts.show.includes('heartbeats')) return [];
  return candidacy.votes.flatMap(({ voter, at, state }) => {
    const to = laneOf(layout, voter);
    const isUnheard = at === null && state !== 'asked';
    if (to === undefined || to === from || isUnheard) return [];
    const ends = [x(candidacy.at), x(at ?? Math.min(facts.to, candidacy.at + 40_000))] as const;
    return [{ ...between(from, to, ends), isDashed: at === null }];
  });
}

function beatsOf({ facts }: ElectionProps, layout: ElectionLayout): Segment[] {
  if (!facts.show.includes('heartbeats')) return [];
  const { x } = layout.lanes;
  const leaderAt = (at: number) =>
    facts.stores.find(({ spans }) =>
      spans.some(({ kind, from, to }) => kind === 'leads' && from <= at && at <= to),
    );
  return facts.stores.flatMap(({ store, spans }) => {
    let freeFrom = x(facts.from);
    const beats = spans.flatMap((span) => (span.kind === 'follows' ? span.beats : []));
    return beats.flatMap((at) => {
      const from = laneOf(layout, leaderAt(at)?.store ?? '');
      const to = laneOf(layout, store);
      if (!from || !to || at > facts.to || x(at) <= freeFrom) return [];
      freeFrom = x(at) + 10;
      return [between(from, to, [x(at), x(at)])];
    });
  });
}

function cutsOf({ facts, narrow }: ElectionProps, layout: ElectionLayout): Overlay['cuts'] {
  const { x } = layout.lanes;
  const size = leastType(narrow);
  return facts.cuts.flatMap(({ store, from, to }) => {
    const lane = laneOf(layout, store);
    if (lane === undefined) return [];
    const width = Math.max(4, x(to ?? facts.to) - x(from));
    const box = { x: x(from), y: lane.card.y - 2, width, height: lane.height + 4 };
    const isHeld = layout.grips.some((grip) => grip.store === store && grip.held.place === 'heal');
    const fits = !isHeld && textWidth(t('cut off'), size, true) <= width;
    return [{ box, label: fits ? { x: box.x, y: box.y + box.height + size / 2 + 3 } : null }];
  });
}

function pillsOf({ narrow }: ElectionProps, layout: ElectionLayout): Pill[] {
  return layout.grips.flatMap(({ held, store, at }) => {
    const lane = laneOf(layout, store);
    if (lane === undefined) return [];
    const y = lane.y + (held.place === 'heal' ? (lane.height + returnRow(narrow)) / 2 + 4 : 0);
    return [{ held, store, spot: (value: HandleValue) => ({ x: layout.lanes.x(at(value)), y }) }];
  });
}

/** Beside the timer that ran out first, a note says by how much it won. */
function noteOf(
  props: ElectionProps,
  layout: ElectionLayout,
  taken: readonly Taken[],
): Note | null {
  const { facts, room, narrow, isMarked } = props;
  const [first, second] = facts.firsts;
  const own = facts.stores.find(({ spans }) => spans.some((span) => span === first));
  const lane = laneOf(layout, own?.store ?? '');
  const [next] = layout.deadlines
    .filter(({ store }) => store !== own?.store)
    .toSorted((a, b) => a.at - b.at);
  if (!first || second || !lane || !next || next.at <= first.to) return null;
  const lines = [
    t('{store} asks for votes', { store: nodeName(lane.key) }),
    t('{time} before {store} would', {
      time: duration(Math.max(100_000, Math.round((next.at - first.to) / 100_000) * 100_000)),
      store: nodeName(next.store),
    }),
  ];
  const ends = taken.filter(({ y }) => y === lane.y).map(({ right }) => right);
  const x = Math.max(layout.lanes.x(facts.to), ...ends) + 14;
  const width = Math.max(...lines.map((line) => textWidth(line, leastType(narrow) + 1, true)));
  const fits = x + width <= room.width && lane.height >= 36;
  return isMarked('mark:first') && fits ? { x, y: lane.y, lines } : null;
}

const PAD = 7;

/** The label starts at the left of its bar, and ends before the first thing that lies on the bar. */
function relabeled(bar: PlacedBar, lane: PlacedLane, taken: readonly Taken[], narrow: boolean) {
  const { box, labels } = bar;
  let left = box.x;
  let right = box.x + box.width;
  for (const each of taken.filter(({ y }) => y === lane.y).toSorted((a, b) => a.left - b.left)) {
    if (each.right <= left || each.left >= right) continue;
    if (each.left - left > right - each.right) right = each.left;
    else left = each.right;
  }
  const small = leastType(narrow);
  const sizes = [...(bar.isMarked === true ? [26, 22, 18] : []), small + 2, small];
  const pad = narrow ? 3 : PAD;
  const label = labels
    .flatMap((text) => sizes.map((size) => ({ text, size, width: textWidth(text, size, true) })))
    .find(({ size, width }) => size <= box.height - 6 && width + 2 * pad <= right - left);
  if (label === undefined) return { ...bar, label: null };
  const x = left + Math.min(pad + 6, (right - left - label.width) / 2) + label.width / 2;
  return { ...bar, label: { text: label.text, size: label.size, x, y: lane.y, isInside: true } };
}

/** A client's short request says how long it took beside its bar. */
function besideBar(bar: PlacedBar, lane: PlacedLane, { room, narrow }: ElectionProps): PlacedBar {
  const after = lane.bars[lane.bars.indexOf(bar) + 1]?.box.x ?? room.width;
  const left = bar.box.x + bar.box.width + PAD;
  const small = leastType(narrow);
  const label = (bar.isMarked === true ? [22, small] : [small])
    .flatMap((size) =>
      bar.labels.map((text) => ({ text, size, width: textWidth(text, size, true) })),
    )
    .find(({ width }) => left + width + PAD <= after);
  if (label === undefined) return { ...bar, label: null };
  const { text, size, width } = label;
  return { ...bar, label: { text, size, x: left + width / 2, y: lane.y, isInside: false } };
}

export function layOutOverlay(props: ElectionProps, layout: ElectionLayout): Overlay {
  const { facts, room, narrow } = props;
  const { x, lanes } = layout.lanes;
  const radius = narrow ? 9 : 15;
  const pills = pillsOf(props, layout);
  const isHeld = (span: unknown) => layout.grips.some(({ wait }) => wait === span);
  const clocks = facts.stores.flatMap(({ store, spans }) =>
    spans
      .filter((span) => span.kind === 'wait' && span.end === 'ran-out' && !isHeld(span))
      .map(({ to }) => ({ x: x(to), y: laneOf(layout, store)?.y ?? 0 })),
  );
  const rests = layout.deadlines.map(({ store, from, at }) => {
    const y = laneOf(layout, store)?.y ?? 0;
    return { store, from: { x: x(from), y }, to: { x: x(at), y }, hasClock: pills.length === 0 };
  });
  const requests = requestsOf(props, layout);
  const beats = beatsOf(props, layout);
  const taken: Taken[] = [
    ...clocks.map((at) => ({ y: at.y, left: at.x - radius, right: at.x + radius })),
    ...rests.map(({ from, to }) => ({ y: to.y, left: from.x, right: to.x + radius })),
    ...pills.map(({ held, spot }) => {
      const value = held.value ?? held.values[0] ?? '';
      const { width } = handleSize(held.label(value), narrow);
      const left = Math.max(2, Math.min(spot(value).x - width / 2, room.width - width - 2));
      return { y: spot(value).y, left, right: left + width };
    }),
    ...[...requests, ...beats].flatMap(({ from, to }) =>
      lanes
        .filter(({ y }) => (y - from.y) * (y - to.y) < 0)
        .map(({ y }) => ({ y, left: from.x - 2, right: to.x + 2 })),
    ),
  ];
  const labeled = lanes.map((lane) => ({
    ...lane,
    bars: lane.bars.map((bar) => {
      const inside = relabeled(bar, lane, taken, narrow);
      return inside.label === null && lane.named.look === 'client'
        ? besideBar(bar, lane, props)
        : inside;
    }),
  }));
  return {
    lanes: { ...layout.lanes, lanes: labeled },
    radius,
    clocks,
    rests,
    requests,
    beats,
    cuts: cutsOf(props, layout),
    pills,
    note: noteOf(props, layout, taken),
  };
}
