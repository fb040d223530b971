// What lies on the lanes of the figure Election, and the words that have room beside it.

import { t } from '../../../../language/translate.ts';
import { duration, nodeName } from '../../../../projections/state/format.ts';
import type { HandleValue } from '../../../../scenes/scene-format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { around, type Box, type Point, type Segment } from '../../../drawing/geometry.ts';
import { beside } from '../../../drawing/placer.ts';
import { leastType, type Held } from '../kit/drawing.ts';
import { handleBox } from '../kit/handle.tsx';
import { labelLanes, type PlacedLane } from '../kit/lanes-layout.ts';
import type { Note, Wish } from '../kit/notes.tsx';
import type { ElectionProps } from './election-bars.ts';
import { returnRow, type ElectionLayout } from './election-layout.ts';

interface Pill {
  readonly held: Held;
  readonly store: NodeId;
  readonly spot: (value: HandleValue) => Point;
}

export interface Overlay {
  readonly radius: number;
  /** The timers that ran out. */
  readonly clocks: readonly Point[];
  /** The dotted rest of each timer. It ends in a hollow clock unless a handle is there. */
  readonly rests: readonly (Segment & { store: NodeId; hasClock: boolean })[];
  readonly requests: readonly (Segment & { isDashed: boolean })[];
  readonly beats: readonly Segment[];
  readonly cuts: readonly Box[];
  readonly pills: readonly Pill[];
  readonly notes: readonly Note[];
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

function cutsOf({ facts }: ElectionProps, layout: ElectionLayout): Box[] {
  const { x } = layout.lanes;
  return facts.cuts.flatMap(({ store, from, to }) => {
    const lane = laneOf(layout, store);
    if (lane === undefined) return [];
    const width = Math.max(4, x(to ?? facts.to) - x(from));
    return [{ x: x(from), y: lane.card.y - 2, width, height: lane.height + 4 }];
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
function leadWish(props: ElectionProps, layout: ElectionLayout, taken: readonly Box[]): Wish[] {
  const { facts, narrow, isMarked } = props;
  const [first, second] = facts.firsts;
  const own = facts.stores.find(({ spans }) => spans.some((span) => span === first));
  const lane = laneOf(layout, own?.store ?? '');
  const [next] = layout.deadlines
    .filter(({ store }) => store !== own?.store)
    .toSorted((a, b) => a.at - b.at);
  if (!first || second || !lane || !next || next.at <= first.to || !isMarked('mark:first'))
    return [];
  const lines = [
    t('{store} asks for votes', { store: nodeName(lane.key) }),
    t('{time} before {store} would', {
      time: duration(Math.max(100_000, Math.round((next.at - first.to) / 100_000) * 100_000)),
      store: nodeName(next.store),
    }),
  ];
  const onLane = taken.filter(({ y, height }) => y < lane.y && lane.y < y + height);
  const x = Math.max(layout.lanes.x(facts.to), ...onLane.map((box) => box.x + box.width));
  const spots = beside(around({ x, y: lane.y }, 7), 'right');
  return [{ texts: [lines.join('\n')], sizes: [leastType(narrow) + 1], hue: 'election', spots }];
}

export function layOutOverlay(props: ElectionProps, layout: ElectionLayout): Overlay {
  const { facts, room, narrow } = props;
  const { x } = layout.lanes;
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
  const boxes = [
    ...clocks.map((at) => around(at, radius)),
    ...rests.map(({ to }) => around(to, radius)),
    ...pills.map(({ held, spot }) => {
      const value = held.value ?? held.values[0] ?? '';
      return handleBox(held.label(value), spot(value), narrow, room.width);
    }),
    ...[...requests, ...beats].map(({ from, to }) => ({
      x: from.x - 2,
      y: Math.min(from.y, to.y),
      width: to.x - from.x + 4,
      height: Math.abs(to.y - from.y),
    })),
  ];
  const cuts = cutsOf(props, layout);
  const wishes = [
    ...leadWish(props, layout, boxes),
    ...cuts.map((box): Wish => ({
      texts: [t('cut off')],
      sizes: [leastType(narrow)],
      hue: 'fault',
      refs: ['mark:cut'],
      spots: () => [{ x: box.x, y: box.y + box.height }],
    })),
  ];
  const notes = labelLanes(layout.lanes, { boxes, lines: rests, wishes });
  return { radius, clocks, rests, requests, beats, cuts, pills, notes };
}
