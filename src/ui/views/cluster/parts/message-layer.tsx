// Draws the messages in flight in the cluster picture. A message's position depends only on the virtual time shown.

import { least, pairs } from 'd3';
import { useMemo, useRef, type ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { messageLabel } from '../../../../projections/topics/network/message-label.ts';
import { isRoutine, messageStyle } from '../../../../projections/pictures/cluster/message-style.ts';
import type { Tone } from '../../../../projections/pictures/cluster/parts.ts';
import type { Flight } from '../../../../projections/state/messages.ts';
import type { World } from '../../../../projections/state/world.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { focusByArrows } from '../../../components/arrow-focus.ts';
import { centreOf, mix, overlaps, type Box } from '../../../drawing/geometry.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { laneLength, progressOf, pointOn } from '../../../drawing/message-path.ts';
import { useMessageAnimator, useVisible } from '../../../state/cluster/animation.ts';
import { useShown } from '../../../state/cluster/live.ts';
import { useInScene } from '../../../state/lesson/scene-store.ts';
import { useDetached } from '../../../state/selection/detached.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { useMessageVisibility } from '../../../state/cluster/message-visibility.ts';
import { boxIn, LABEL_HEIGHT } from '../layout/layout.ts';
import type { DrawnCluster, PictureLine } from '../layout/lines.ts';
import { labelWidth, pathOf, type Routes } from '../layout/routes.ts';
import { Tip } from './line-layer.tsx';
import { Pill } from './pill.tsx';
import { Ticks } from './ticks.tsx';
import { isBackground } from '../../../../projections/topics/network/message-kind.ts';

const DRAWN_MAX = 40;
const LABELED_MAX = 6;
const NOTHING = { key: '', flights: [] as readonly Flight[] };

/** A routine message is drawn as a small tick, unless the user has interfered with it. */
const isTick = (flight: Flight): boolean =>
  isRoutine(flight) && flight.heldAt === null && flight.moved === null;

/** Ranks messages so that the most informative lose their labels last. A `doomed` message is one that will be lost. */
function rankOf(flight: Flight): number {
  if (isTick(flight)) return 4;
  if (flight.doomed !== null) return 3;
  if (flight.kind === 'snapshot' || flight.heldAt !== null) return 0;
  return flight.kind.includes('vote') ? 1 : 2;
}

interface Props extends DrawnCluster {
  readonly lines: readonly PictureLine[];
  readonly textBox: Box | undefined;
  readonly hasNumbers: boolean;
  readonly isMeant: ((flight: Flight) => boolean) | undefined;
}

export function MessageLayer(props: Props): ReactNode {
  const { layout, routes, lines, hasNumbers, isMeant = () => true } = props;
  const source = useShown();
  const visibility = useMessageVisibility();
  const selected = useViewer(({ selection }) =>
    selection?.type === 'message' ? selection.id : '',
  );
  const canSelect = useDetached() === null && !visibility.playing;
  const isInScene = useInScene();
  const openRegions = layout.ranges.map(({ region }) => region);
  // Lessons hide CheckLeader and routine reports to PD, which have no line to follow and would look like specks.
  const isHidden = (flight: Flight): boolean =>
    isInScene && (flight.kind.startsWith('pd') || isBackground(flight.message)) && isTick(flight);
  const routine = useRef<readonly Flight[]>([]);
  const { flights } = useVisible(NOTHING, (now) => {
    const all = (visibility.messages ? source.world.flights : []).filter(
      (flight) =>
        (flight.region === null || openRegions.includes(flight.region)) &&
        !isHidden(flight) &&
        (visibility.playing || isMeant(flight)) &&
        progressOf(flight, now) !== null,
    );
    // While time runs, ticks are animated outside React. When it is paused, they are selectable like any other message.
    routine.current = all.filter(isTick);
    const drawn = (visibility.playing ? all.filter((flight) => !isTick(flight)) : all)
      .toSorted((a, b) => rankOf(a) - rankOf(b))
      .slice(0, DRAWN_MAX);
    const key = drawn.map((it) => `${it.id} ${it.arrivesAt} ${it.doomed?.since}`).join();
    return { key, flights: drawn };
  });
  const messages = useMemo(
    () =>
      flights.flatMap(
        (flight) => messageOf(source.world, flight, { layout, routes }, hasNumbers) ?? [],
      ),
    [flights, layout, routes, source, hasNumbers],
  );
  const labels = lines.flatMap(({ label }) => label ?? []);
  const { marks, trails } = useMessageAnimator(
    (now) => positionsAt(messages, now, routes, { labels, textBox: props.textBox }),
    (positions, parts) => {
      for (const [id, { hasWords, part }] of positions) {
        parts.marks.get(id)?.toggleAttribute('data-worded', hasWords);
        const trail = parts.trails.get(id);
        trail?.setAttribute('stroke-dasharray', `${part} 2`);
        trail?.parentElement?.setAttribute('visibility', hasWords ? 'visible' : 'hidden');
      }
    },
  );
  return (
    <div onKeyDown={focusByArrows('[data-message]')}>
      {visibility.playing && visibility.heartbeats && (
        <Ticks flights={() => routine.current} routes={routes} speed={visibility.rate} />
      )}
      <svg className="cluster-layer" aria-hidden={!canSelect}>
        {messages.map(
          ({ flight: { id, doomed }, lane, tone, words }) =>
            words !== null && (
              <g key={id} className="wire" data-tone={tone}>
                <path ref={trails.ref(id)} d={pathOf(lane)} pathLength={1} />
                <path d={pathOf(lane)} strokeDasharray="2 4" />
                {!doomed && <Tip lane={lane} />}
              </g>
            ),
        )}
        {messages.toReversed().map(({ flight, lane, tone, words }, i) => (
          <g
            key={flight.id}
            ref={marks.ref(flight.id)}
            className="flight-mark"
            data-message={flight.id}
            data-tone={tone}
            data-mark={flight.doomed ? 'doomed' : words === null ? 'tick' : 'message'}
            data-names={`message:${flight.kind}`}
            {...(canSelect && {
              role: 'button',
              tabIndex: i === 0 ? 0 : -1,
              'aria-label': ariaLabelOf(flight),
              'aria-pressed': flight.id === selected,
            })}
          >
            <circle className="flight-hit" r={12} />
            {words === null ? <circle className="flight-dot" r={4} /> : <circle r={5} />}
            {words !== null && <Pill words={words} lane={lane} />}
          </g>
        ))}
      </svg>
    </div>
  );
}

function ariaLabelOf({ message: content, from, to, heldAt }: Flight): string {
  const message = messageLabel(content);
  return heldAt === null
    ? t('{message}, {from} to {to}', { message, from, to })
    : t('{message}, {from} to {to}, held', { message, from, to });
}

interface Message {
  readonly flight: Flight;
  readonly lane: Lane;
  readonly tone: Tone;
  readonly words: string | null;
  /** The positions along the lane between which the message's pill travels. */
  readonly clear: readonly number[];
  /** Whether the pill may cover a card, because its path has no free space. */
  readonly mayCover?: boolean;
  /** The heights of the gaps between the rows that it passes. Where it would cover a card, it moves to the nearest. */
  readonly gaps?: readonly number[];
}

function messageOf(
  world: World,
  flight: Flight,
  { layout, routes }: Pick<DrawnCluster, 'layout' | 'routes'>,
  hasNumbers: boolean,
): Message | null {
  const { from, to, region, message: content } = flight;
  const index = content.type === 'raft' ? content.message.entries.at(-1)?.index : undefined;
  const lane = routes.between(from, to, region, index);
  if (lane === null) return null;
  const look = messageStyle(world, flight);
  const tone = flight.doomed === null ? look.tone : 'fault';
  if (isTick(flight)) return { flight, lane, tone, words: null, clear: [] };
  const message = (hasNumbers ? null : look.words) ?? messageLabel(flight.message);
  const words = flight.heldAt === null ? message : t('{message} (held back)', { message });
  const { shape, stores } = layout.plan;
  const isBetweenRows = shape === 'grid' && stores.includes(from) && stores.includes(to);
  const clear = isBetweenRows ? [] : routes.clearParts(lane, labelWidth(words, true));
  if (clear.length > 0 || shape === 'ring') return { flight, lane, tone, words, clear };
  // Stop short of both ends, so that the pill does not hide what it leaves or what it reaches.
  const margin = Math.min(0.4, LABEL_HEIGHT / 2 / laneLength(lane));
  const rows = stores.map((store) => boxIn(layout.boxes, store));
  const [first = 0, last = 0] = [from, to].map((store) => stores.indexOf(store)).toSorted();
  // An entry does not wait in a gap, because it has only empty cells in its way.
  const passed = isBetweenRows && index === undefined ? rows.slice(first, last + 1) : [];
  const gaps = pairs(passed, (above, below) => (above.y + above.height + below.y) / 2);
  return { flight, lane, tone, words, clear: [margin, 1 - margin], mayCover: true, gaps };
}

function positionsAt(
  messages: readonly Message[],
  now: Micros,
  routes: Routes,
  { labels, textBox }: { readonly labels: readonly Box[]; readonly textBox: Box | undefined },
) {
  const taken = [...labels];
  // Label each lane only once, because the chunks of a snapshot would all have the same text.
  const laneLabels = new Map<Lane, string | null>();
  const positions = messages.flatMap(({ flight, lane, words, clear, mayCover, gaps = [] }) => {
    const progress = progressOf(flight, now);
    if (progress === null) return [];
    const part = mix(clear[0] ?? 0, clear.at(-1) ?? 1, progress);
    const point = pointOn(lane, part);
    const width = labelWidth(words ?? '', true);
    const onLane = routes.labelAt(point, width);
    const gap =
      gaps.length === 0 || routes.isClear(onLane)
        ? undefined
        : least(gaps, (y) => Math.abs(y - point.y));
    const usual = gap === undefined ? onLane : routes.labelAt({ ...point, y: gap }, width);
    const isOnText = textBox !== undefined && overlaps(usual, textBox);
    const box = isOnText ? { ...usual, x: textBox.x + textBox.width } : usual;
    const hasWords =
      words !== null &&
      laneLabels.get(lane) !== words &&
      taken.length < labels.length + LABELED_MAX &&
      (mayCover === true || routes.isClear(box)) &&
      !taken.some((other) => overlaps(other, box));
    if (hasWords) {
      taken.push(box);
      laneLabels.set(lane, words);
    }
    return [[flight.id, { ...(hasWords ? centreOf(box) : point), part, hasWords }] as const];
  });
  return new Map(positions);
}
