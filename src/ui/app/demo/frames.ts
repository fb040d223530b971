// Renders a demo video frame by frame, with timers and animations driven by the video's clock.

import type { PageSession } from '../../../browser/page/page-session.ts';
import { manualClock, type ManualClock } from '../../clock/manual-clock.ts';
import { replaceClock, wallClock } from '../../clock/wall-clock.ts';
import { wakeFrameLoop } from '../../state/cluster/frame-loop.ts';
import type { Live } from '../../state/cluster/live.ts';
import { settled } from '../../state/settled.ts';

/** Returns the low-level simulation controls, which the `Session` type omits because views do not need them. */
export const conductorOf = ({ session }: Live): ReturnType<PageSession['conductor']> =>
  (session as PageSession).conductor();

let filmClock: ManualClock | undefined;

/**
 * Advances animations and timers by one video frame. The recorder has paused the document timeline, so nothing else moves
 * them.
 */
export function drawFrame(ms: number): Promise<void> {
  for (const animation of document.getAnimations())
    if (animation.playState === 'running')
      animation.currentTime = Number(animation.currentTime) + ms;
  filmClock ??= manualClock(wallClock);
  replaceClock(filmClock);
  filmClock.advance(ms);
  wakeFrameLoop();
  return settled();
}
