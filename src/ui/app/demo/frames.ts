// Renders a demo video frame by frame, with timers and animations driven by the video's clock.

import type { PageSession } from '../../../browser/page/page-session.ts';
import type { Session } from '../../../browser/protocol/session-types.ts';
import { manualClock, type ManualClock } from '../../clock/manual-clock.ts';
import { replaceClock, wallClock } from '../../clock/wall-clock.ts';
import { wakeFrameLoop } from '../../state/cluster/frame-loop.ts';
import type { Live } from '../../state/cluster/live.ts';
import { settled } from '../../state/settled.ts';

/** Returns the low-level simulation controls, which the `Session` type omits because views do not need them. */
export const conductorOf = ({ session }: Live): ReturnType<PageSession['conductor']> =>
  (session as Session & Pick<PageSession, 'conductor'>).conductor();

let videoClock: ManualClock | undefined;

/** Advances animations and timers by one video frame. Nothing else does, as the recorder has paused the document timeline. */
export function drawFrame(ms: number): Promise<void> {
  for (const animation of document.getAnimations())
    if (animation.playState === 'running')
      animation.currentTime = Number(animation.currentTime) + ms;
  videoClock ??= manualClock(wallClock);
  replaceClock(videoClock);
  videoClock.advance(ms);
  wakeFrameLoop();
  return settled();
}
