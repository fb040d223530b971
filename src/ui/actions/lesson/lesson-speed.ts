// Sets the simulation speed in lessons: slow enough to watch a message travel, and faster during long waits. A speed that
// the user chose is never overridden.

import { useEffect, useRef } from 'react';
import { OPENING_SPEED } from '../../../browser/protocol/pace.ts';
import type { Speed } from '../../../browser/protocol/session-types.ts';
import { isHeavy } from '../../../projections/topics/traffic/loads.ts';
import { SECOND, type Micros } from '../../../tikv/ids.ts';
import { useModel, useSession, useSessionState } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { wallClock } from '../../clock/wall-clock.ts';
import { resolveView } from '../../../projections/pictures/views/names.ts';

/** Virtual time per real second. At this speed, a message takes just under a second to arrive. */
export const LESSON_SPEED: Micros = 36_000;
/** Pairs of milliseconds waited and speed multiplier, chosen to keep every wait under ten seconds. */
const RAMP = [
  [3500, 2],
  [5500, 6],
  [7000, 30],
] as const;

/** A steeper `RAMP`, for views that are marked `isBrisk`. */
const FAST_RAMP = [
  [0, 6],
  [1200, 30],
] as const;

/** The speed set by the “Speed up” button. Five virtual seconds take about one real second. */
const FAST_SPEED: Micros = 4_500_000;

const isAutomatic = (speed: unknown): boolean =>
  speed === LESSON_SPEED || RAMP.some(([, factor]) => speed === LESSON_SPEED * factor);

/** Whether this is a default speed rather than one that the user chose. */
export const isDefaultSpeed = (speed: Speed): boolean =>
  speed === OPENING_SPEED || speed === LESSON_SPEED;

/** Runs at lesson speed, and gradually speeds up while the user is waiting for something. */
export function useLessonSpeed(isWaiting: boolean): void {
  const session = useSession();
  useEffect(() => {
    if (session.state().speed === OPENING_SPEED) session.setSpeed(LESSON_SPEED);
    return () => {
      if (isAutomatic(session.state().speed)) session.setSpeed(OPENING_SPEED);
    };
  }, [session]);
  useSpeedRamp(isWaiting);
}

function useSpeedRamp(isWaiting: boolean): void {
  const session = useSession();
  // Speed up sooner under heavy load, where there is no single message to follow and rates change only once a second.
  const isUnderLoad = useModel(isHeavy);
  const ramp = useScene(({ scene }) =>
    resolveView(scene?.picture ?? null).isBrisk ? FAST_RAMP : RAMP,
  );
  useEffect(() => {
    if (!isWaiting) return undefined;
    const cancels = ramp.map(([after, factor]) =>
      wallClock.after(isUnderLoad ? after / 10 : after, () => {
        if (isAutomatic(session.state().speed)) session.setSpeed(LESSON_SPEED * factor);
      }),
    );
    return () => {
      for (const cancel of cancels) cancel();
      if (isAutomatic(session.state().speed)) session.setSpeed(LESSON_SPEED);
    };
  }, [isWaiting, isUnderLoad, ramp, session]);
}

/** Runs the simulation in real time while mounted. PD takes seconds to act, which would be minutes at lesson speed. */
export function useRealTime(): void {
  const session = useSession();
  useEffect(() => {
    const before = session.state().speed;
    session.setSpeed(SECOND);
    return () => {
      if (session.state().speed === SECOND) session.setSpeed(before);
    };
  }, [session]);
}

/** Gradually speeds up time while the calling component is mounted. Returns the handler for the “Speed up” button. */
export function useSpeedUp(): () => void {
  const session = useSession();
  const before = useRef<Speed>(LESSON_SPEED);
  useSpeedRamp(useSessionState().playing);
  useEffect(
    () => () => {
      if (session.state().speed === FAST_SPEED) session.setSpeed(before.current);
    },
    [session],
  );
  return () => {
    const { speed } = session.state();
    if (speed !== FAST_SPEED) before.current = isAutomatic(speed) ? LESSON_SPEED : speed;
    session.setSpeed(FAST_SPEED);
    session.play();
  };
}
