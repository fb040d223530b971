// Draws heartbeats as small moving dots. They use Web Animations, so they move even while the frame loop is idle.

import { range } from 'd3';
import { useRef, useState, type ReactNode } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import type { Flight } from '../../../../projections/state/messages.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import { useReducedMotion } from '../../../components/use-size.ts';
import type { Lane } from '../../../drawing/lane-route.ts';
import { endFractionOf, timeLeftOf, pointOn } from '../../../drawing/message-path.ts';
import { useMotion } from '../../../state/cluster/animation.ts';
import { isIdling } from '../../../state/cluster/frame-loop.ts';
import { useDetached } from '../../../state/selection/detached.ts';
import type { Routes } from '../layout/routes.ts';
import { wallClock } from '../../../clock/wall-clock.ts';

const DOTS_MAX = 48;
/** A dot is resynchronized if it drifts more than this from the displayed time. */
const DRIFT_MS = 300;
/** All dots step at the same instants, so that the screen changes only 30 times a second. */
const STEP_MS = 1000 / 30;

interface Props {
  readonly flights: () => readonly Flight[];
  readonly routes: Routes;
  readonly speed: Micros;
}

interface Trip {
  readonly id: string;
  readonly lane: Lane;
  /** Where the dot stops, as a fraction of its path. */
  readonly end: number;
  readonly sentAt: Micros;
  /** The trip's duration, in animation steps of `STEP_MS`. */
  readonly steps: number;
}

/** Routine reports to PD are left out, because they would look like heartbeats that refill no timer. */
const isBetweenPeers = ({ message }: Flight): boolean =>
  message.type === 'raft' || message.type === 'pd-raft';

/** Reuses a fixed pool of elements, because adding one per heartbeat would force a page layout. */
export function Ticks({ flights, routes, speed }: Props): ReactNode {
  const pool = useRef<HTMLDivElement>(null);
  const [dots] = useState(() => new Map<Element, { trip: Trip; animation: Animation }>());
  const isReduced = useReducedMotion();
  const isLive = useDetached() === null;
  useMotion((now) => {
    const heartbeats = flights().filter(isBetweenPeers);
    const trips = new Map(heartbeats.map((flight) => [flight.id, tripOf(flight, routes, speed)]));
    for (const [element, { trip, animation }] of dots)
      if (equalPlain(trip, trips.get(trip.id))) trips.delete(trip.id);
      else {
        animation.cancel();
        dots.delete(element);
      }
    for (const trip of trips.values()) {
      if (trip === null) continue;
      const element = [...(pool.current?.children ?? [])].find((it) => !dots.has(it));
      if (element) dots.set(element, { trip, animation: animate(element, trip) });
    }
    const isPlaying = isLive && isIdling() && !isReduced;
    for (const { trip, animation } of dots.values())
      syncAnimation(animation, (1000 * (now - trip.sentAt)) / speed, isPlaying);
  });
  return (
    <div ref={pool} className="cluster-ticks">
      {range(DOTS_MAX).map((i) => (
        <i key={i} />
      ))}
    </div>
  );
}

function tripOf(flight: Flight, routes: Routes, speed: Micros): Trip | null {
  const { id, from, to, region, sentAt } = flight;
  const lane = routes.between(from, to, region);
  const steps = Math.ceil((1000 * timeLeftOf(flight, sentAt)) / speed / STEP_MS) || 1;
  return lane && { id, lane, end: endFractionOf(flight), sentAt, steps };
}

function animate(element: Element, { lane, end, steps }: Trip): Animation {
  const pieces = lane.length > 2 ? Math.min(steps, 24) : 1;
  const transform = range(pieces + 1).map((i) => {
    const { x, y } = pointOn(lane, (end * i) / pieces);
    // Untranslated: this is CSS.
    return `translate(${x}px, ${y}px)`;
  });
  // Untranslated: this is CSS.
  return element.animate({ transform }, { duration: steps * STEP_MS, easing: `steps(${steps})` });
}

function syncAnimation(animation: Animation, due: number, isPlaying: boolean): void {
  if (!isPlaying) {
    animation.pause();
    animation.currentTime = due;
    return;
  }
  const start = STEP_MS * Math.floor((wallClock.now() - due) / STEP_MS);
  const { startTime } = animation;
  if (startTime === null || Math.abs(Number(startTime) - start) > DRIFT_MS)
    animation.startTime = start;
}
