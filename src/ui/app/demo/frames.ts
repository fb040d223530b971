// Tells the demo kit when the page is ready for a picture, and moves its animations by a film's clock.

import type { PageSession } from '../../../browser/page/page-session.ts';
import { advanceFilm, stir } from '../../state/cluster/frame-loop.ts';
import type { Live } from '../../state/cluster/live.ts';

/** Views have no use for the conductor's calls, so `Session` does not list them. */
export const conductorOf = ({ session }: Live): ReturnType<PageSession['conductor']> =>
  (session as PageSession).conductor();

/** The first frame renders the world, and the second places whatever depends on its layout. */
export async function drawn(): Promise<void> {
  stir();
  await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
}

export async function settle(live: Live): Promise<void> {
  const conductor = conductorOf(live);
  // A condition is answered only when time moves, and an ordinary demo always has a frame under way.
  const isBusy = (): boolean =>
    conductor.unanswered().some((call) => call !== 'reach' && call !== 'pump') ||
    document.querySelector('[data-loading]') !== null;
  for (let wasBusy = true; wasBusy || isBusy(); await drawn()) wasBusy = isBusy();
  await document.fonts.ready;
}

/** The camera has stopped the document's timeline, so an animation that is running moves only here. */
export function drawFrame(live: Live, ms: number): Promise<void> {
  for (const animation of document.getAnimations())
    if (animation.playState === 'running')
      animation.currentTime = Number(animation.currentTime) + ms;
  advanceFilm(ms);
  return settle(live);
}
