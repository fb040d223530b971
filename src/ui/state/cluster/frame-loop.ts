// One loop of animation frames for the whole page: it moves the session on, tells the stage of changes, lets what moves draw
// itself, and tells the panels of changes about twelve times a second. While time is stopped and nothing changes, it requests no frames.
// While only heartbeats move, it coasts: a timer moves the session on, and each answer is drawn once.
// Under a heavy load it strides: a timer moves the session on, and only a change gets a frame.
//
// For example, an idle cluster in slow motion is drawn only a few times a second. Its heartbeats still move,
// because the browser's compositor animates them. Between two strides, a command's records and a look back still get
// the next frame. An exact film does not stride.

import type { Session } from '../../../browser/protocol/session-types.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { reportFailure, useViewer } from '../selection/viewer-store.ts';
import { isBlur, napOf } from './nap.ts';
import type { WorldSource } from './world-source.ts';
import { wallClock, type Cancel } from '../../clock/wall-clock.ts';

/** Draws one frame at the instant shown. */
export type FrameListener = (now: Micros, wallMs: number) => void;

const PANELS_EVERY_MS = 80;
/** Faster than this no message is drawn, and the stage is as calm as the panels. */
const STAGE_UP_TO: Micros = 2_000_000;
/** While the engine rushes through a long wait, nobody can follow the picture, and every frame takes time from the engine. */
const RUSH_EVERY_MS = 500;
/** The same holds at top speed, but there somebody is watching. */
const TOP_SPEED_EVERY_MS = 200;

/** Drawing goes on for this long after the last change, so that every glide arrives. */
const REST_AFTER_MS = 1000;

/** A shorter lull, such as a write to a disk between two messages, is no reason to coast. */
const COAST_AFTER_MS = 500;

/** A command waits for the stride that the engine is working on, so a longer one would delay its answer. */
const STRIDE_MS = 160;

const listeners = new Set<FrameListener>();
/** Each running loop's way to request its next frame. */
const wakers = new Set<() => void>();
let stirred = false;
let movedAt = 0;
let coasts = false;
let strides = false;
/** Each says whether it is playing: a cluster's time, or a replay. */
const players = new Set<() => boolean>();

/** Whatever changes the picture in frame after frame says so here, so that `settled` does not wait for its end. */
export function addPlayer(isPlaying: () => boolean): Cancel {
  players.add(isPlaying);
  return () => void players.delete(isPlaying);
}

export const isAnythingPlaying = (): boolean => [...players].some((isPlaying) => isPlaying());

/** Draws again, although the world is the same: a component, the window or a font has changed. */
export function stir(): void {
  stirred = true;
  for (const wake of wakers) wake();
}

/** Whatever the eye follows calls this each time it moves, so that it gets every frame. */
export function keepSmooth(): void {
  movedAt = wallClock.now();
  for (const wake of wakers) wake();
}

export const isStriding = (): boolean => strides;

export const isCoasting = (): boolean => coasts;

/** Calls `listener` once an animation frame; the answer ends it. */
export function onFrame(listener: FrameListener): () => void {
  listeners.add(listener);
  stir();
  return () => listeners.delete(listener);
}

function stageKeepsUp(session: Session): boolean {
  const { speed } = session.state();
  return speed !== 'max' && speed <= STAGE_UP_TO;
}

/** The time between two pictures. It is 0 while every frame is drawn. */
function pauseOf(session: Session, world: WorldSource): number {
  if (session.rushes()) return RUSH_EVERY_MS;
  if (!stageKeepsUp(session) && isBlur(session, world)) return TOP_SPEED_EVERY_MS;
  return session.runsByItself() && session.state().speed === 'max' ? TOP_SPEED_EVERY_MS : 0;
}

/** In a rush, pictures are too far apart for one to glide into the next. An endless animation cannot be finished. */
function finishAnimations(): void {
  for (const animation of document.getAnimations())
    if (animation.effect?.getTiming().iterations !== Infinity) animation.finish();
}

/** Runs until the answer is called. If something throws, the page says what, and the cluster runs on. */
export function startFrames(session: Session, world: WorldSource): () => void {
  let told = 0;
  let framedAt = 0;
  let drawn = '';
  let changedAt = 0;
  let askedAt = 0;
  let isRequested = false;
  let cancelNap: Cancel | undefined;
  let cancelStride: Cancel | undefined;
  const isPlaying = (): boolean => session.runsByItself() || world.looking?.replaying === true;
  const wake = (): void => {
    if (isRequested || signal.aborted) return;
    cancelNap?.();
    const wallMs = wallClock.now();
    // A hidden tab gets no frames, but its timers would go on.
    const nap = document.hidden || wallMs - movedAt < COAST_AFTER_MS ? 0 : napOf(session, world);
    coasts = nap > 0;
    isRequested = !coasts;
    if (coasts)
      cancelNap = wallClock.after(askedAt + nap - wallMs, () => frame(wallClock.now(), nap));
    else wallClock.nextFrame(frame);
  };
  const frame = (wallMs: number, nap = 0): void => {
    // This comes first, so that a change during this frame requests another one.
    isRequested = false;
    if (signal.aborted) return;
    const wasAnswered = framedAt > askedAt;
    cancelStride?.();
    strides = mayStride();
    if (strides) cancelStride = wallClock.after(askedAt + STRIDE_MS - wallClock.now(), stride);
    else ask(wallMs, nap);
    if (nap > 0 && wasAnswered) wake();
    else draw(wallMs);
  };
  const mayStride = (): boolean =>
    !document.hidden && !session.rushes() && stageKeepsUp(session) && isBlur(session, world);
  const stride = (): void => {
    if (!mayStride()) return wake();
    cancelStride = wallClock.after(STRIDE_MS, stride);
    // An engine that was busy for one stride makes up for it in the next.
    ask(wallClock.now(), 2 * STRIDE_MS);
  };
  const ask = (wallMs: number, nap: number): void => {
    askedAt = wallMs;
    try {
      session.frame(wallMs, nap);
    } catch (error) {
      reportFailure(error);
    }
  };
  const records = (): void => {
    wake();
    if (!isRequested) draw(wallClock.now());
  };
  const draw = (wallMs: number): void => {
    try {
      world.lookBack.frame(wallMs);
      const pause = world.looking === null ? pauseOf(session, world) : 0;
      if (pause > 0) {
        if (wallMs - framedAt < pause) return wake();
        world.announce();
        // After React has drawn.
        queueMicrotask(finishAnimations);
      } else if (coasts || strides || !session.runsByItself()) world.announce();
      else {
        if (wallMs - told >= PANELS_EVERY_MS) {
          told = wallMs;
          world.announceStage();
          world.beginRound();
        } else if (world.looking !== null || stageKeepsUp(session)) world.announceStage();
        world.announceSome();
      }
      framedAt = wallMs;
      const now = world.shownAt();
      const picture = `${world.version} ${world.liveVersion} ${now} ${world.liveAt()}`;
      if (stirred || picture !== drawn) changedAt = wallMs;
      stirred = false;
      drawn = picture;
      if (wallMs - changedAt <= REST_AFTER_MS)
        for (const listener of listeners) listener(now, wallMs);
    } catch (error) {
      reportFailure(error);
    }
    const goesOn = isPlaying() || wallMs - changedAt <= REST_AFTER_MS;
    if (strides ? world.looking?.replaying : goesOn) wake();
  };
  const seen = () => {
    session.setVisible(document.visibilityState === 'visible');
    stir();
  };
  const left = () => session.setVisible(false);
  const stop = new AbortController();
  const { signal } = stop;
  document.addEventListener('visibilitychange', seen, { signal });
  addEventListener('pagehide', left, { signal });
  addEventListener('pageshow', seen, { signal });
  addEventListener('resize', stir, { signal });
  document.fonts.addEventListener('loadingdone', stir, { signal });
  // A frame reads only the session's state, its records and the look back, and each of them reports every change.
  const stops = [
    addPlayer(isPlaying),
    session.subscribe(wake),
    session.onRecords({ reset: wake, rewind: wake, records }),
    world.lookBack.subscribe(wake),
    // After Try again, a frame has to find out whether the failure is still there.
    useViewer.subscribe(({ failure }, before) => failure !== before.failure && wake()),
  ];
  wakers.add(wake);
  wake();
  return () => {
    stop.abort();
    cancelStride?.();
    wakers.delete(wake);
    for (const each of stops) each();
  };
}
