// The page's single animation loop. Each frame advances the session, notifies the stage (the main picture) and runs the
// animations. Panels are notified about twelve times a second. No frames are requested while time is stopped and
// nothing changes. The loop has two cheaper modes, in which a timer advances the session:
// - Idling, while nothing moves but the dots of heartbeats or Requests. Records are drawn once, the mere passing of
//   time a few times a second, and the browser's compositor moves the dots.
// - Batching, under heavy load. Only a change, such as a command's records or a move into the past, gets a frame. A
//   demo that is filmed frame by frame never batches.

import type { Session } from '../../../browser/protocol/session-types.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { reportFailure, useViewer } from '../selection/viewer-store.ts';
import { BATCH_MS, isTooFast, idleDelayMs } from './idle-delay.ts';
import { redrawDelay, stageKeepsUp } from './redraw-delay.ts';
import type { WorldSource } from './world-source.ts';
import { wallClock, type Cancel } from '../../clock/wall-clock.ts';

/** Draws one frame for the displayed time. */
export type FrameListener = (now: Micros, wallMs: number) => void;

const PANELS_EVERY_MS = 80;

/** Drawing continues for this long after the last change, so that every transition can finish. */
const REST_AFTER_MS = 1000;

/** The loop idles after this long without movement. Shorter lulls, such as a disk write between messages, are ignored. */
const IDLE_AFTER_MS = 500;

/** While the loop idles and no records arrive, only clocks and timers change, and they are drawn this often. */
const QUIET_EVERY_MS = 230;
/** They are drawn sooner once this much virtual time has passed, as when auto pace hurries. */
const QUIET_STEP: Micros = 30_000;

/** A step may cover this many sleeps or batches, so that the engine can catch up after a delay, such as a checkpoint. */
const CATCH_UP = 3;

const listeners = new Set<FrameListener>();
/** For each running loop, the function that requests its next frame. */
const wakers = new Set<() => void>();
let needsRedraw = false;
let movedAt = 0;
let idling = false;
let batching = false;
/** Each function reports whether its cluster or replay is playing. */
const players = new Set<() => boolean>();

/** Registers something that changes the picture continuously, so that `settled` does not wait for it to end. */
export function addPlayer(isPlaying: () => boolean): Cancel {
  players.add(isPlaying);
  return () => void players.delete(isPlaying);
}

export const isAnythingPlaying = (): boolean => [...players].some((isPlaying) => isPlaying());

/** Redraws even though the world is unchanged, because a component, the window or a font has changed. */
export function wakeFrameLoop(): void {
  needsRedraw = true;
  for (const wake of wakers) wake();
}

/** Call this whenever something that the user is watching moves, so that it is drawn in every frame. */
export function keepSmooth(): void {
  movedAt = wallClock.now();
  for (const wake of wakers) wake();
}

export const isBatching = (): boolean => batching;

export const isIdling = (): boolean => idling;

/** Calls `listener` once per animation frame, until the returned function is called. */
export function onFrame(listener: FrameListener): () => void {
  listeners.add(listener);
  wakeFrameLoop();
  return () => listeners.delete(listener);
}

/** Skips CSS transitions, as redraws are too far apart while fast-forwarding. `finish` throws on infinite animations. */
function finishAnimations(): void {
  for (const animation of document.getAnimations())
    if (animation.effect?.getTiming().iterations !== Infinity) animation.finish();
}

/** Tells the session whether the page is visible, and redraws when the window or a font changes. */
function followPage(session: Session, signal: AbortSignal): void {
  const onVisibility = (): void => {
    session.setVisible(document.visibilityState === 'visible');
    wakeFrameLoop();
  };
  document.addEventListener('visibilitychange', onVisibility, { signal });
  addEventListener('pagehide', () => session.setVisible(false), { signal });
  addEventListener('pageshow', onVisibility, { signal });
  addEventListener('resize', wakeFrameLoop, { signal });
  document.fonts.addEventListener('loadingdone', wakeFrameLoop, { signal });
}

/** Runs the loop until the returned function is called. Errors are reported on the page, and the cluster keeps running. */
export function startFrames(session: Session, world: WorldSource): () => void {
  let notifiedAt = 0;
  let drawnAt = 0;
  let drawnKey = '';
  let drawnVersion = -1;
  let drawnInstant: Micros = 0;
  let changedAt = 0;
  let advancedAt = 0;
  let answeredAt = 0;
  /** The real time for which virtual time has stood still, because a command ended a sleep. */
  let skippedMs = 0;
  let isFrameRequested = false;
  let cancelIdleTimer: Cancel | undefined;
  let cancelBatch: Cancel | undefined;
  // `runsByItself` means that frames advance time. `looking` is the past instant being shown, or null for the present.
  const isPlaying = (): boolean => session.runsByItself() || world.looking?.replaying === true;
  const wake = (): void => {
    if (isFrameRequested || signal.aborted) return;
    cancelIdleTimer?.();
    const wallMs = wallClock.now();
    // Never idle in a hidden tab. The idle timer would keep firing there, whereas animation frames stop.
    const idleMs =
      document.hidden || wallMs - movedAt < IDLE_AFTER_MS ? 0 : idleDelayMs(session, world);
    idling = idleMs > 0;
    isFrameRequested = !idling;
    if (idling)
      cancelIdleTimer = wallClock.after(advancedAt + idleMs - wallMs, () =>
        frame(wallClock.now(), idleMs),
      );
    else wallClock.nextFrame(frame);
  };
  const frame = (wallMs: number, idleMs = 0): void => {
    // Clear the flag first, so that a change during this frame requests another one.
    isFrameRequested = false;
    if (signal.aborted) return;
    const wasAnswered = answeredAt >= advancedAt;
    cancelBatch?.();
    batching = mayBatch();
    if (batching) cancelBatch = wallClock.after(advancedAt + BATCH_MS - wallClock.now(), runBatch);
    else advance(wallMs, CATCH_UP * idleMs);
    if (idleMs > 0 && wasAnswered) wake();
    else draw(wallMs);
  };
  const mayBatch = (): boolean =>
    !document.hidden && !session.rushes() && stageKeepsUp(session) && isTooFast(session, world);
  const runBatch = (): void => {
    if (!mayBatch()) return wake();
    cancelBatch = wallClock.after(BATCH_MS, runBatch);
    advance(wallClock.now(), CATCH_UP * BATCH_MS);
  };
  const advance = (wallMs: number, sleptMs: number): void => {
    advancedAt = wallMs;
    try {
      session.frame(wallMs - skippedMs, sleptMs);
    } catch (error) {
      reportFailure(error);
    }
  };
  const onRecords = (batch: readonly JournalRecord[], reached: Micros): void => {
    // Do not make up for the time slept so far, or the command's first messages would come and go in one step.
    if (idling && batch.some(({ event }) => event.type === 'command/given')) {
      const wallMs = wallClock.now();
      skippedMs += wallMs - advancedAt;
      advancedAt = wallMs;
    }
    wake();
    if (isFrameRequested) return;
    answeredAt = wallClock.now();
    const isDue = answeredAt - drawnAt >= QUIET_EVERY_MS || reached - drawnInstant >= QUIET_STEP;
    if (batch.length > 0 || needsRedraw || isDue) draw(answeredAt);
  };
  const draw = (wallMs: number): void => {
    try {
      world.lookBack.frame(wallMs);
      const hasNews = world.liveVersion !== drawnVersion;
      const redrawGapMs = world.looking === null ? redrawDelay(session, world, hasNews) : 0;
      if (redrawGapMs > 0) {
        if (wallMs - drawnAt < redrawGapMs) return wake();
        world.announce();
        // Wait until React has rendered.
        queueMicrotask(finishAnimations);
      } else if (idling || batching || !session.runsByItself()) world.announce();
      else {
        // At normal speed, the panels update in rounds, a few per frame (`announceSome`), to keep each frame short.
        if (wallMs - notifiedAt >= PANELS_EVERY_MS) {
          notifiedAt = wallMs;
          world.announceStage();
          world.beginRound();
        } else if (world.looking !== null || stageKeepsUp(session)) world.announceStage();
        world.announceSome();
      }
      drawnAt = wallMs;
      drawnVersion = world.liveVersion;
      const now = world.shownAt();
      const pictureKey = `${world.version} ${world.liveVersion} ${now} ${world.liveAt()}`;
      if (needsRedraw || pictureKey !== drawnKey) changedAt = wallMs;
      needsRedraw = false;
      drawnKey = pictureKey;
      drawnInstant = now;
      if (wallMs - changedAt <= REST_AFTER_MS)
        for (const listener of listeners) listener(now, wallMs);
    } catch (error) {
      reportFailure(error);
    }
    const isActive = isPlaying() || wallMs - changedAt <= REST_AFTER_MS;
    if (batching ? world.looking?.replaying : isActive) wake();
  };
  const controller = new AbortController();
  const { signal } = controller;
  followPage(session, signal);
  // Wake the loop whenever the session's state, its records or `lookBack` change. A frame depends on nothing else.
  const unsubscribers = [
    addPlayer(isPlaying),
    session.subscribe(wake),
    session.onRecords({ reset: wake, rewind: wake, records: onRecords }),
    world.lookBack.subscribe(wake),
    // After “Try again”, a frame must check whether the failure recurs.
    useViewer.subscribe(({ failure }, before) => failure !== before.failure && wake()),
  ];
  wakers.add(wake);
  wake();
  return () => {
    controller.abort();
    cancelBatch?.();
    wakers.delete(wake);
    for (const each of unsubscribers) each();
  };
}
