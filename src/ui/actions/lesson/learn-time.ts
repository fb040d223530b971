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
import { named } from '../../../projections/pictures/views/names.ts';

/** Virtual time per real second. At this speed, a message takes just under a second to arrive. */
export const LEARN_SPEED: Micros = 36_000;
/** Pairs of time waited (in milliseconds) and speed multiplier, chosen so that no wait takes ten seconds. */
const HASTE = [
  [3500, 2],
  [5500, 6],
  [7000, 30],
] as const;

const BRISK = [
  [0, 6],
  [1200, 30],
] as const;

/** After Speed up, a wait of five seconds takes about one. */
const HURRIED: Micros = 4_500_000;

const isOwn = (speed: unknown): boolean =>
  speed === LEARN_SPEED || HASTE.some(([, times]) => speed === LEARN_SPEED * times);

/** Whether this is a default speed rather than one that the user chose. */
export const isDefaultSpeed = (speed: Speed): boolean =>
  speed === OPENING_SPEED || speed === LEARN_SPEED;

/** Runs at lesson speed, and gradually speeds up while `waits` says that the user is waiting for something. */
export function useLearnTime(waits: boolean): void {
  const session = useSession();
  useEffect(() => {
    if (session.state().speed === OPENING_SPEED) session.setSpeed(LEARN_SPEED);
    return () => {
      if (isOwn(session.state().speed)) session.setSpeed(OPENING_SPEED);
    };
  }, [session]);
  useHaste(waits);
}

function useHaste(waits: boolean): void {
  const session = useSession();
  // Rates change once a second, and a heavy load has no single message to follow.
  const isLoaded = useModel(isHeavy);
  const haste = useScene(({ scene }) => (named(scene?.picture ?? null).isBrisk ? BRISK : HASTE));
  useEffect(() => {
    if (!waits) return undefined;
    const cancels = haste.map(([after, times]) =>
      wallClock.after(isLoaded ? after / 10 : after, () => {
        if (isOwn(session.state().speed)) session.setSpeed(LEARN_SPEED * times);
      }),
    );
    return () => {
      for (const cancel of cancels) cancel();
      if (isOwn(session.state().speed)) session.setSpeed(LEARN_SPEED);
    };
  }, [waits, isLoaded, haste, session]);
}

/** PD works in seconds, which would be minutes at a lesson's speed. */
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

/** Gradually speeds up time while the calling component is mounted. Returns the handler for Speed up. */
export function useHurry(): () => void {
  const session = useSession();
  const before = useRef<Speed>(LEARN_SPEED);
  useHaste(useSessionState().playing);
  useEffect(
    () => () => {
      if (session.state().speed === HURRIED) session.setSpeed(before.current);
    },
    [session],
  );
  return () => {
    const { speed } = session.state();
    if (speed !== HURRIED) before.current = isOwn(speed) ? LEARN_SPEED : speed;
    session.setSpeed(HURRIED);
    session.play();
  };
}
