// Draws the messages in flight in the cluster picture. A message's position depends only on the virtual time shown.

import { useMemo, useRef, type ReactNode } from 'react';
import { t } from '../../../../language/translate.ts';
import { messageLabel } from '../../../../projections/topics/network/message-label.ts';
import type { Flight } from '../../../../projections/state/messages.ts';
import { focusByArrows } from '../../../components/arrow-focus.ts';
import type { Box } from '../../../drawing/geometry.ts';
import { progressOf } from '../../../drawing/message-path.ts';
import { useMessageAnimator, useVisible } from '../../../state/cluster/animation.ts';
import { useShown } from '../../../state/cluster/live.ts';
import { useInScene } from '../../../state/lesson/scene-store.ts';
import { useDetached } from '../../../state/selection/detached.ts';
import { useViewer } from '../../../state/selection/viewer-store.ts';
import { useMessageVisibility } from '../../../state/cluster/message-visibility.ts';
import type { DrawnCluster, PictureLine } from '../layout/lines.ts';
import {
  followsEachMessage,
  isStoreErrand,
  isTick,
  messageOf,
  positionsAt,
  routineOfRequests,
} from '../layout/message-places.ts';
import { pathOf } from '../layout/routes.ts';
import { Tip } from './line-layer.tsx';
import { Pill } from './pill.tsx';
import { Ticks } from './ticks.tsx';
import { isBackground } from '../../../../projections/topics/network/message-kind.ts';

/** The picture draws at most this many messages at a time, and prefers those that `rankOf` puts first. */
const DRAWN_MAX = 40;
const NOTHING = { key: '', flights: [] as readonly Flight[] };

/** Ranks messages so that the most informative lose their labels last. A `doomed` message is one that will be lost. */
function rankOf(flight: Flight): number {
  if (isTick(flight)) return 4;
  if (flight.doomed !== null) return 3;
  if (flight.kind === 'snapshot' || flight.heldAt !== null) return 0;
  return flight.kind.includes('vote') ? 1 : 2;
}

interface Props extends DrawnCluster {
  readonly lines: readonly PictureLine[];
  /** Areas that other labels take. */
  readonly taken: readonly Box[];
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
  const hasTool = useViewer(({ tool }) => tool !== null);
  const isCrowded = layout.plan.topic === 'load' && !hasTool;
  const isGrid = layout.plan.shape === 'grid';
  // CheckLeader and routine reports to PD have no line to follow and would look like specks, so they wait for a tool.
  const hidesReports = isInScene || (isGrid && !hasTool);
  const isHidden = (flight: Flight): boolean =>
    (hidesReports &&
      (flight.kind.startsWith('pd') || isBackground(flight.message)) &&
      isTick(flight)) ||
    // Under traffic, heartbeats would be lost among the requests.
    (isCrowded && isTick(flight)) ||
    (isGrid && !hasTool && !isInScene && isStoreErrand(flight, layout.plan.stores));
  // While time runs, the pills of Requests would hide the logs and locks that they change.
  const isOfRequests = routineOfRequests(props.overview);
  const isQuiet = (flight: Flight): boolean => isTick(flight) || isOfRequests(flight);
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
    routine.current = all.filter((flight) =>
      isTick(flight) ? visibility.heartbeats : isOfRequests(flight),
    );
    const drawn = (visibility.playing ? all.filter((flight) => !isQuiet(flight)) : all)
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
  const labels = [...lines.flatMap(({ label }) => label ?? []), ...props.taken];
  const told = lines.find(({ label, exchange }) => label && exchange)?.exchange;
  const { marks, trails } = useMessageAnimator(
    (now) =>
      positionsAt(messages, now, routes, { labels, textBox: props.textBox, isCrowded, told }),
    (positions, parts) => {
      for (const [id, { hasWords, part }] of positions) {
        parts.marks.get(id)?.toggleAttribute('data-worded', hasWords);
        const trail = parts.trails.get(id);
        trail?.setAttribute('stroke-dasharray', `${part} 2`);
        trail?.parentElement?.setAttribute(
          'visibility',
          hasWords || followsEachMessage(layout.plan) ? 'visible' : 'hidden',
        );
      }
    },
  );
  return (
    <div onKeyDown={focusByArrows('[data-message]')}>
      {visibility.playing &&
        (props.overview.senders ? visibility.entries : visibility.heartbeats) && (
          <Ticks flights={() => routine.current} routes={routes} speed={visibility.rate} />
        )}
      <svg className="cluster-layer" aria-hidden="true">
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
      </svg>
      <svg className="cluster-layer cluster-labels" aria-hidden={!canSelect}>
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
