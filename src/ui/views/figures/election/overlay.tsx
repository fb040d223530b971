// Draws the arrows, clocks and labels on top of the Election figure's lanes.

import type { ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { duration, nodeName } from '../../../../projections/state/format.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import { around, corridorOf, type Box, type Segment } from '../../../drawing/geometry.ts';
import { beside } from '../../../drawing/placer.ts';
import { minFontSize } from '../kit/drawing.ts';
import { handleBox } from '../../../drawing/handle.tsx';
import { labelLanes, type PlacedLane } from '../kit/lanes-layout.ts';
import { Notes, type NoteRequest } from '../kit/notes.tsx';
import { Arrow, Badge, Line, Markable } from '../kit/primitives.tsx';
import type { ElectionProps } from './election-bars.ts';
import type { ElectionLayout } from './election-layout.ts';

const laneOf = ({ lanes }: ElectionLayout, store: NodeId): PlacedLane | undefined =>
  lanes.lanes.find(({ key }) => key === store);

/** The segment from the edge of one lane's bars to the edge of another's. */
function between(from: PlacedLane, to: PlacedLane, [x1, x2]: readonly [number, number]): Segment {
  const edge = Math.sign(to.y - from.y) * ((to.barHeight ?? 0) / 2 + 1);
  return { from: { x: x1, y: from.y + edge }, to: { x: x2, y: to.y - edge } };
}

function voteRequestArrows(
  { facts }: ElectionProps,
  layout: ElectionLayout,
): (Segment & { isDashed: boolean })[] {
  const { x } = layout.lanes;
  const round = facts.rounds.at(-1);
  const [candidacy, rival] = round?.candidacies ?? [];
  const from = laneOf(layout, candidacy?.store ?? '');
  if (!round || !candidacy || rival || !from || facts.show.includes('heartbeats')) return [];
  return candidacy.votes.flatMap(({ voter, at, state }) => {
    const to = laneOf(layout, voter);
    const isUnanswered = at === null && state !== 'asked';
    if (to === undefined || to === from || isUnanswered) return [];
    const ends = [x(candidacy.at), x(at ?? Math.min(facts.to, candidacy.at + 40_000))] as const;
    return [{ ...between(from, to, ends), isDashed: at === null }];
  });
}

function heartbeatArrows({ facts }: ElectionProps, layout: ElectionLayout): Segment[] {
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

/** Returns the note that says how much earlier the first election timer expired than the next one would have. */
function leadNote(
  props: ElectionProps,
  layout: ElectionLayout,
  taken: readonly Box[],
): NoteRequest[] {
  const { facts, narrow, isMarked } = props;
  const [first, second] = facts.expiredTimers;
  const owner = facts.stores.find(({ spans }) => spans.some((span) => span === first));
  const lane = laneOf(layout, owner?.store ?? '');
  const [next] = layout.deadlines
    .filter(({ store }) => store !== owner?.store)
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
  return [{ texts: [lines.join('\n')], sizes: [minFontSize(narrow) + 1], hue: 'election', spots }];
}

export function Overlay(props: ElectionProps & { layout: ElectionLayout }): ReactNode {
  const { facts, space, narrow, isMarked, layout } = props;
  const { x } = layout.lanes;
  const radius = narrow ? 9 : 15;
  const hasHandle = (span: unknown) => layout.grips.some(({ wait }) => wait === span);
  const clocks = facts.stores.flatMap(({ store, spans }) =>
    spans
      .filter((span) => span.kind === 'wait' && span.end === 'ran-out' && !hasHandle(span))
      // The figure can end before a timer ran out, and the clock would then stand at the wrong time.
      .filter(({ to }) => to <= facts.to)
      .map(({ to }) => ({ x: x(to), y: laneOf(layout, store)?.y ?? 0 })),
  );
  const remainders = layout.deadlines.map(({ store, from, at, length }) => {
    const y = laneOf(layout, store)?.y ?? 0;
    return { store, length, from: { x: x(from), y }, to: { x: x(at), y } };
  });
  const requests = voteRequestArrows(props, layout);
  const beats = heartbeatArrows(props, layout);
  const boxes = [
    ...clocks.map((at) => around(at, radius)),
    ...remainders.map(({ to }) => around(to, radius)),
    ...layout.grips.map((grip) => handleBox(grip, narrow, space.width)),
    ...[...requests, ...beats].map((arrow) => corridorOf(arrow, 2)),
  ];
  const noteRequests = [
    ...leadNote(props, layout, boxes),
    ...remainders.flatMap(({ store, to, length }): NoteRequest[] => {
      if (length === undefined) return [];
      const time = duration(length);
      const spots = beside(around(to, radius), 'above', 'right', 'above-left', 'below');
      const refs = [`timer:${store}`, 'mark:timers'];
      return [{ texts: [t('ends after {time}', { time }), time], hue: 'ink', refs, spots }];
    }),
    ...layout.cuts.map((box): NoteRequest => ({
      texts: [t('cut off')],
      sizes: [minFontSize(narrow)],
      hue: 'fault',
      refs: ['mark:cut'],
      spots: () => [{ x: box.x, y: box.y + box.height }],
    })),
  ];
  const weight = isMarked('mark:heartbeats') && !narrow ? 3 : 1.5;
  // A timer's dotted remainder ends in a hollow clock, unless a handle is there.
  return (
    <>
      {remainders.map(({ store, from, to }) => (
        <Markable key={store} refs={[`timer:${store}`, 'mark:timers']}>
          <Line from={from} to={to} kind="dotted" />
          {layout.grips.length === 0 && <Badge {...to} icon="clock" hue="cloth" radius={radius} />}
        </Markable>
      ))}
      {requests.map((request) => (
        <Arrow key={request.to.y} {...request} hue="election" />
      ))}
      <Markable refs={['mark:heartbeats']}>
        {beats.map((beat, i) => (
          <Arrow key={i} {...beat} hue="replication" weight={weight} />
        ))}
      </Markable>
      {clocks.map((at, i) => (
        <Badge key={i} {...at} icon="clock" hue="election" radius={radius} />
      ))}
      <Notes notes={labelLanes(layout.lanes, { boxes, lines: remainders, notes: noteRequests })} />
    </>
  );
}
