// One loop of animation frames for the whole page: it moves the session on, tells the stage of changes, lets what moves draw
// itself, and tells the panels of changes about twelve times a second. A picture in which nothing changes is not drawn again.

import type { Session } from '../../../browser/protocol/session-types.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { reportFailure } from '../selection/viewer-store.ts';
import type { WorldSource } from './world-source.ts';

/** Draws one frame at the instant shown. */
export type FrameListener = (now: Micros, wallMs: number) => void;

const PANELS_EVERY_MS = 80;
/** Faster than this no message is drawn, and the stage is as calm as the panels. */
const STAGE_UP_TO: Micros = 2_000_000;
/** While the engine rushes through a long wait, nobody can follow the picture, and every frame takes time from the engine. */
const RUSH_EVERY_MS = 500;

/** Drawing goes on for this long after the last change, so that every glide arrives. */
const REST_AFTER_MS = 1000;

const listeners = new Set<FrameListener>();
let stirred = false;

/** Draws again, although the world is the same: a component, the window or a font has changed. */
export function stir(): void {
  stirred = true;
}

/** Calls `listener` once an animation frame; the answer ends it. */
export function onFrame(listener: FrameListener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function stageKeepsUp(session: Session): boolean {
  const { speed } = session.state();
  return speed !== 'max' && speed <= STAGE_UP_TO;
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
  const frame = (wallMs: number) => {
    if (signal.aborted) return;
    try {
      session.frame(wallMs);
      world.lookBack.frame(wallMs);
      if (session.rushes() && world.looking === null) {
        if (wallMs - framedAt < RUSH_EVERY_MS) return void requestAnimationFrame(frame);
        world.announce();
        // After React has drawn.
        queueMicrotask(finishAnimations);
      } else if (!session.state().playing) world.announce();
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
    requestAnimationFrame(frame);
    return undefined;
  };
  const seen = () => session.setVisible(document.visibilityState === 'visible');
  const left = () => session.setVisible(false);
  const stop = new AbortController();
  const { signal } = stop;
  document.addEventListener('visibilitychange', seen, { signal });
  addEventListener('pagehide', left, { signal });
  addEventListener('pageshow', seen, { signal });
  addEventListener('resize', stir, { signal });
  document.fonts.addEventListener('loadingdone', stir, { signal });
  requestAnimationFrame(frame);
  return () => stop.abort();
}
