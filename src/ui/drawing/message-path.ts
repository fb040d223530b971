// Computes where an in-flight message is drawn. Its position is a pure function of virtual time: it moves along its lane
// at constant speed from when it is sent until it arrives or is lost.

import { doneAt } from '../../projections/fold/fold-network.ts';
import type { Flight } from '../../projections/state/messages.ts';
import { along, angleOf, segmentLength, type Point, type Segment } from './geometry.ts';
import type { Lane } from './lane-route.ts';

/** A message that is lost on its link disappears at about this fraction of the lane. */
const LOST_ON_THE_WAY = 0.56;

type FlightTimes = Pick<Flight, 'sentAt' | 'leg' | 'arrivesAt' | 'lostAt' | 'heldAt'>;

/** The fraction of the lane covered at `now`, or null before the message is sent and after it ends. */
export function progressOf(flight: FlightTimes, now: number): number | null {
  const end = flight.lostAt ?? flight.arrivesAt;
  if (now < flight.sentAt) return null;
  if (flight.heldAt === null && (end === null || now >= end)) return null;
  return (doneAt(flight, now) / 1_000_000) * endFractionOf(flight);
}

/** How far along the lane the message gets, from 0 to 1. A message to a node that is down still gets all the way. */
export const endFractionOf = (flight: FlightTimes): number =>
  flight.lostAt === null ? 1 : LOST_ON_THE_WAY;

/** Microseconds until the message arrives or is lost, and negative afterward. */
export const timeLeftOf = (flight: FlightTimes, now: number): number =>
  (flight.lostAt ?? flight.arrivesAt ?? flight.sentAt) - now;

export interface LanePoint extends Point {
  /** In degrees, clockwise from the x-axis. */
  readonly heading: number;
}

const segmentsOf = (lane: Lane): Segment[] =>
  lane.slice(1).map((to, i) => ({ from: lane[i] as Point, to }));

export const laneLength = (lane: Lane): number =>
  segmentsOf(lane).reduce((sum, segment) => sum + segmentLength(segment), 0);

/** The point at the given fraction of a lane's length. */
export function pointOn(lane: Lane, fraction: number): LanePoint {
  const segments = segmentsOf(lane);
  let remaining = Math.min(Math.max(fraction, 0), 1) * laneLength(lane);
  for (const [i, segment] of segments.entries()) {
    const length = segmentLength(segment);
    if (remaining <= length || i === segments.length - 1) {
      const point = along(segment, length === 0 ? 0 : remaining / length);
      return { ...point, heading: angleOf(segment) };
    }
    remaining -= length;
  }
  return { x: lane[0]?.x ?? 0, y: lane[0]?.y ?? 0, heading: 0 };
}
