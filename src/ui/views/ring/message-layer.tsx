// The messages in flight, and those lost a moment ago. With reduced motion a message is an arrow along its lane, with a
// stroke across it that shows how far it has come.

import { memo, useCallback, useState, type KeyboardEvent } from 'react';
import { t } from '../../../language/translate.ts';
import type { Flight, Loss } from '../../../projections/state/messages.ts';
import { isHeartbeat } from '../../../projections/network/message-kind.ts';
import type { World } from '../../../projections/state/world.ts';
import { messageLabel } from '../../../projections/network/message-label.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import type { Box, Point } from '../../drawing/geometry.ts';
import { button } from '../../drawing/press.ts';
import { textWidth } from '../../../language/text-width.ts';
import { useReducedMotion } from '../../components/use-size.ts';
import {
  useMessageAnimator,
  useParts,
  useVisible,
  type Parts,
} from '../../state/cluster/animation.ts';
import { useLive } from '../../state/cluster/live.ts';
import { chooseMessage, touch } from '../../actions/touch.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { placeLabels, type LabelWish } from './label-layout.ts';
import { Cross, pathOf } from './lanes-view.tsx';
import type { Lane, Lanes } from '../../drawing/lane-route.ts';
import { lookOf } from '../../drawing/message-look.ts';
import { MessageMark } from './message-mark.tsx';
import { ChosenWay, drawTwins, TwinLine } from './moved-messages.tsx';
import { aside, parkedParts } from './parked.ts';
import { endOf, lostPart, progressOf, spotOn, type Spot } from '../../drawing/message-path.ts';
import { fateLine, plainLabel, shortLabel } from '../../drawing/message-words.ts';

export interface MessageLayerProps {
  readonly lanes: Lanes;
  /** Only Raft messages of this Region; else all that have a lane. */
  readonly region?: RegionId;
  readonly radius: number;
  readonly area: Box;
  /** Words keep off these. */
  readonly obstacles: readonly Box[];
  /** Two lines in full, or one short one; `plain`: without terms and numbers. */
  readonly words: 'full' | 'short' | 'plain' | 'none';
  readonly heartbeats: boolean;
  /** Nothing is drawn: time runs too fast to see. */
  readonly hidden: boolean;
  /** How long a lost message's cross stays, in virtual time. */
  readonly crossFor: Micros;
  /** Time stands still: messages can be chosen by keyboard. */
  readonly still: boolean;
}

/** More are counted, not drawn. */
const MOST = 120;

interface Drawn {
  readonly flights: readonly Flight[];
  readonly losses: readonly Loss[];
  readonly key: string;
}

const NOTHING: Drawn = { flights: [], losses: [], key: '' };

export const MessageLayer = memo(function MessageLayer(props: MessageLayerProps) {
  const { lanes, radius, still } = props;
  const live = useLive();
  const { source } = live;
  const calm = useReducedMotion();
  const onChoose = useCallback(
    (id: string, keep: boolean) => {
      if (!touch(live, { type: 'message', id }, keep)) chooseMessage(live, id);
    },
    [live],
  );
  const chosen = useViewer((viewer) =>
    viewer.selection?.type === 'message' ? viewer.selection.id : null,
  );
  const drawn = useVisible(NOTHING, (now) => visibleNow(source.world, now, props));
  const labels = useParts<SVGGElement>();
  const twins = useParts<SVGLineElement>();
  const [sides] = useState(() => new Map<string, 1 | -1>());
  const { marks } = useMessageAnimator(
    (now) => spotsOf(drawn.flights, lanes, now),
    (spots, parts, now) => {
      for (const [id, { bends, heading }] of spots) if (bends) turn(parts.marks.get(id), heading);
      drawTwins(drawn.flights, spots, twins);
      drawWords(props, drawn.flights, spots, { now, labels, sides });
    },
  );
  const tabStop = drawn.flights.some(({ id }) => id === chosen) ? chosen : drawn.flights[0]?.id;

  return (
    <g>
      <g aria-hidden="true">
        {drawn.losses.map((loss) => (
          <LossMark key={loss.flight.id} loss={loss} lanes={lanes} radius={radius} />
        ))}
        <ChosenWay id={chosen} lanes={lanes} />
        {drawn.flights.map((flight) => (
          <TwinLine key={flight.id} flight={flight} keep={twins} />
        ))}
        {drawn.flights.map((flight) => (
          <WayMark key={flight.id} flight={flight} lanes={lanes} calm={calm} />
        ))}
      </g>
      <g onKeyDown={moveFocus}>
        {drawn.flights.map((flight) => (
          <FlyingMark
            isTabStop={flight.id === tabStop}
            key={flight.id}
            flight={flight}
            lane={lanes.get(`${flight.from}>${flight.to}`)}
            radius={sizeOf(flight, radius)}
            chosen={flight.id === chosen}
            still={still}
            calm={calm}
            onChoose={onChoose}
            keep={marks}
          />
        ))}
      </g>
      <g aria-hidden="true">
        {drawn.flights.map((flight) => (
          <Words key={flight.id} flight={flight} words={props.words} still={still} keep={labels} />
        ))}
      </g>
    </g>
  );
});

/** All messages share one tab stop, and the Up and Down keys go from one to the next. */
function moveFocus(event: KeyboardEvent): void {
  const { key, target } = event;
  if ((key !== 'ArrowDown' && key !== 'ArrowUp') || !(target instanceof SVGElement)) return;
  event.preventDefault();
  event.stopPropagation();
  const next = key === 'ArrowDown' ? target.nextElementSibling : target.previousElementSibling;
  if (next instanceof SVGElement) next.focus();
}

const isShown = ({ lanes, region, words }: MessageLayerProps, flight: Flight): boolean =>
  lanes.has(`${flight.from}>${flight.to}`) &&
  // That nobody answers from there is plain enough.
  !(words === 'plain' && flight.doomed?.reason === 'receiver-down' && flight.heldAt === null) &&
  (region === undefined || (flight.region === region && flight.message.type === 'raft'));

/** A heartbeat that also confirms a read is a heartbeat to a newcomer. */
function plainFlight(flight: Flight): Flight {
  if (flight.kind === 'read-index') return { ...flight, kind: 'heartbeat' };
  return flight.kind === 'read-index-answer' ? { ...flight, kind: 'heartbeat-answer' } : flight;
}

/** What is to be seen now; the key changes when a mark comes, goes or is doomed. */
function visibleNow(world: World, now: Micros, props: MessageLayerProps): Drawn {
  if (props.hidden) return NOTHING;
  const flights = world.flights
    .map((flight) => (props.words === 'plain' ? plainFlight(flight) : flight))
    .filter(
      (flight) =>
        (props.heartbeats || !isHeartbeat(flight.kind)) &&
        isShown(props, flight) &&
        progressOf(flight, now) !== null,
    )
    // What stands still does not crowd out what moves.
    .toSorted((a, b) => Number(a.heldAt !== null) - Number(b.heldAt !== null))
    .slice(0, MOST);
  const losses = world.losses.filter(
    (loss) =>
      loss.at <= now &&
      now - loss.at < props.crossFor &&
      !isHeartbeat(loss.flight.kind) &&
      isShown(props, loss.flight),
  );
  const key = [
    ...flights.map(
      (flight) =>
        `${flight.id}${flight.doomed?.reason ?? ''}${flight.heldAt ?? ''}${flight.moved ?? ''}`,
    ),
    ...losses.map((loss) => `!${loss.flight.id}`),
  ].join(' ');
  return { flights, losses, key };
}

interface WordSpot extends Spot {
  /** Its lane has corners, so its heading changes on the way. */
  readonly bends: boolean;
  readonly right: Point;
  /** Of a held message; null: its words stand beside another one. */
  readonly behind: number | null | undefined;
}

function spotsOf(flights: readonly Flight[], lanes: Lanes, now: Micros): Map<string, WordSpot> {
  const spots = new Map<string, WordSpot>();
  const parked = parkedParts(flights, lanes);
  for (const flight of flights) {
    const held = parked.get(flight.id);
    const part = flight.heldAt === null ? progressOf(flight, now) : (held?.part ?? null);
    const lane = lanes.get(`${flight.from}>${flight.to}`);
    if (lane === undefined || part === null) continue;
    const on = spotOn(lane, part);
    const angle = (on.heading * Math.PI) / 180;
    const right = { x: -Math.sin(angle), y: Math.cos(angle) };
    const spot = flight.heldAt === null ? on : aside(on, right);
    spots.set(flight.id, { ...spot, right, bends: lane.length > 2, behind: held?.behind });
  }
  return spots;
}

function turn(mark: SVGGElement | undefined, heading: number): void {
  for (const part of mark?.getElementsByClassName('turns') ?? [])
    part.setAttribute('transform', `rotate(${heading.toFixed(1)})`);
}

interface WordsAt {
  readonly now: Micros;
  readonly labels: ReadonlyMap<string, SVGGElement>;
  readonly sides: Map<string, 1 | -1>;
}

const fateText = (fate: { readonly text: string }, spot: WordSpot | undefined): string =>
  (spot?.behind ?? 0) === 0
    ? fate.text
    : t('{fate}, {count} more behind it', { fate: fate.text, count: spot?.behind ?? 0 });

function drawWords(
  props: MessageLayerProps,
  flights: readonly Flight[],
  spots: ReadonlyMap<string, WordSpot>,
  { now, labels, sides }: WordsAt,
): void {
  const wishes: LabelWish[] = [];
  for (const flight of flights) {
    const spot = spots.get(flight.id);
    const [head, fate] = wordsFor(flight, props, now);
    if (spot === undefined || spot.behind === null || head === null) continue;
    wishes.push({
      id: flight.id,
      at: spot,
      radius: props.radius,
      width: Math.max(
        textWidth(head, 12, true),
        fate === null ? 0 : textWidth(fateText(fate, spot), 12),
      ),
      height: fate === null ? 14 : 30,
      ...(fate === null ? {} : { least: 14 }),
      right: spot.right,
    });
  }
  const placed = placeLabels(wishes, props.obstacles, props.area, sides);
  for (const [id, element] of labels) {
    const place = placed.get(id);
    element.style.display = place === undefined ? 'none' : '';
    if (place === undefined) continue;
    sides.set(id, place.side);
    const { box, align } = place;
    const x =
      align === 'start' ? box.x : align === 'end' ? box.x + box.width : box.x + box.width / 2;
    element.setAttribute('transform', `translate(${x.toFixed(1)} ${(box.y + 11).toFixed(1)})`);
    element.setAttribute('text-anchor', align);
    const flight = flights.find((one) => one.id === id);
    const second = element.children[1];
    if (flight === undefined || second === undefined) continue;
    const text = box.height < 30 ? '' : fateText(fateLine(flight, now), spots.get(id));
    if (second.textContent !== text) second.textContent = text;
  }
  for (const id of sides.keys()) if (!labels.has(id)) sides.delete(id);
}

function wordsFor(
  flight: Flight,
  { words, still }: Pick<MessageLayerProps, 'words' | 'still'>,
  now: Micros,
): [string | null, { text: string } | null] {
  const routine =
    (isHeartbeat(flight.kind) && flight.heldAt === null) || (isPdReport(flight) && !still);
  if (words === 'none' || routine) return [null, null];
  if (words === 'plain' && flight.heldAt !== null)
    return [plainLabel(flight) ?? '', fateLine(flight, now)];
  if (words === 'plain') return [flight.doomed === null ? plainLabel(flight) : null, null];
  if (words === 'full') return [messageLabel(flight.message), fateLine(flight, now)];
  if (flight.heldAt !== null) return [shortLabel(flight) ?? '', fateLine(flight, now)];
  return [shortLabel(flight), flight.doomed === null ? null : fateLine(flight, now)];
}

interface WordsProps extends Pick<MessageLayerProps, 'words' | 'still'> {
  readonly flight: Flight;
  readonly keep: Parts<SVGGElement>;
}

function Words({ flight, words, still, keep }: WordsProps) {
  const [head, fate] = wordsFor(flight, { words, still }, flight.sentAt);
  if (head === null) return null;
  return (
    <g ref={keep.ref(flight.id)} style={{ display: 'none' }}>
      <text className={`message-label tone-${lookOf(flight).tone}`}>{head}</text>
      {fate !== null && (
        <text
          className={`message-fate chart-note ${flight.doomed === null ? '' : 'message-fate-doomed'}`}
          y="16"
        />
      )}
    </g>
  );
}

interface FlyingMarkProps {
  readonly flight: Flight;
  readonly lane: Lane | undefined;
  readonly radius: number;
  readonly chosen: boolean;
  readonly isTabStop: boolean;
  readonly still: boolean;
  readonly calm: boolean;
  readonly onChoose: (id: string, keep: boolean) => void;
  readonly keep: Parts<SVGGElement>;
}

function FlyingMark(props: FlyingMarkProps) {
  const { flight, lane, radius, chosen, still, calm, onChoose, keep } = props;
  if (lane === undefined) return null;
  const heading = spotOn(lane, 0).heading;
  return (
    <g
      ref={keep.ref(flight.id)}
      className="message"
      data-message={flight.id}
      data-kind={flight.kind}
      data-mark={markOf(flight)}
      {...button(({ shiftKey }) => onChoose(flight.id, shiftKey))}
      tabIndex={props.isTabStop ? 0 : -1}
      {...(still
        ? {
            'aria-label':
              flight.heldAt === null
                ? t('{message}, {from} to {to}', {
                    message: messageLabel(flight.message),
                    from: flight.from,
                    to: flight.to,
                  })
                : t('{message}, {from} to {to}, held', {
                    message: messageLabel(flight.message),
                    from: flight.from,
                    to: flight.to,
                  }),
          }
        : { 'aria-hidden': true, role: undefined, tabIndex: undefined })}
    >
      <circle className="message-focus" r={radius + 8} />
      {chosen && <circle className="message-ring" r={radius + 6} />}
      {flight.heldAt !== null && <circle className="message-held" r={radius + 3.5} />}
      {isDelayed(flight) && <circle className="message-delayed" r={radius + 3.5} />}
      {calm ? (
        <path
          className="turns"
          d="M0 -8V8"
          transform={`rotate(${heading})`}
          stroke={`var(--${lookOf(flight).tone})`}
          strokeWidth="3"
        />
      ) : (
        <MessageMark look={lookOf(flight)} radius={radius} heading={heading} />
      )}
    </g>
  );
}

/** PD's members stand close together, and larger marks would cover their names. */
const AMONG_MEMBERS = 3.5;

/** An append without entries only carries a commit index, and reports to PD are routine: smaller marks. */
const sizeOf = (flight: Flight, radius: number): number =>
  flight.message.type === 'pd-raft'
    ? AMONG_MEMBERS
    : (flight.kind === 'append' && flight.beads === 0) || isPdReport(flight)
      ? radius * 0.7
      : radius;

/** What stores and PD tell each other all the time. */
const isPdReport = (flight: Flight): boolean =>
  flight.kind.startsWith('pd') && !flight.from.startsWith('c') && !flight.to.startsWith('c');

/** You delayed it. */
const isDelayed = ({ moved, heldAt }: Flight): boolean => moved === 'delayed' && heldAt === null;

const markOf = (flight: Flight): string => {
  if (flight.heldAt !== null) return 'held';
  if (flight.doomed !== null) return 'doomed';
  if (flight.twinOf !== null) return 'twin';
  if (isDelayed(flight)) return 'delayed';
  if (isHeartbeat(flight.kind)) return 'heartbeat';
  if (flight.kind.startsWith('client')) return 'client';
  if (flight.kind.startsWith('pd')) return 'pd';
  return lookOf(flight).filled ? 'request' : 'answer';
};

/** The cross where a doomed message will end; without motion, the whole arrow too. */
function WayMark({ flight, lanes, calm }: { flight: Flight; lanes: Lanes; calm: boolean }) {
  const lane = lanes.get(`${flight.from}>${flight.to}`);
  if (lane === undefined) return null;
  const look = lookOf(flight);
  const end = spotOn(lane, endOf(flight));
  const tip = spotOn(lane, endOf(flight) * 0.97);
  return (
    <>
      {calm && (
        <g stroke={`var(--${look.tone})`} fill={`var(--${look.tone})`}>
          <path
            d={pathOf([...lane.slice(0, -1), end])}
            fill="none"
            strokeWidth="1.5"
            strokeDasharray={look.doomed ? '3 2.6' : undefined}
          />
          <path
            d="M-8 -4L1 0L-8 4Z"
            transform={`translate(${tip.x} ${tip.y}) rotate(${tip.heading})`}
          />
        </g>
      )}
      {flight.doomed !== null && <Cross x={end.x} y={end.y} arm={5} />}
    </>
  );
}

function LossMark({ loss, lanes, radius }: { loss: Loss; lanes: Lanes; radius: number }) {
  const lane = lanes.get(`${loss.flight.from}>${loss.flight.to}`);
  if (lane === undefined) return null;
  const spot = spotOn(lane, lostPart(loss.flight, loss.at));
  return (
    <g opacity="0.75">
      <circle
        cx={spot.x}
        cy={spot.y}
        r={radius - 1}
        fill="none"
        stroke={`var(--${lookOf(loss.flight).tone})`}
        strokeWidth="1.5"
        strokeDasharray="3 2.6"
      />
      <Cross x={spot.x} y={spot.y} arm={5} />
    </g>
  );
}
