// The entry of the DOM tests' bundle. It starts the real page, on a clock that only the test moves.

import { unstable_IdlePriority, unstable_scheduleCallback } from 'scheduler';
import { manualClock, type ManualClock } from '../../ui/clock/manual-clock.ts';
import { replaceClock, wallClock, type Cancel } from '../../ui/clock/wall-clock.ts';
import { useViewer } from '../../ui/state/selection/viewer-store.ts';

export { settled } from '../../ui/state/settled.ts';

/** Frames here follow one another without a pause, so each has to wait for React, or React would never be idle. */
function nextFrame(draw: (now: number) => void): Cancel {
  let isWanted = true;
  unstable_scheduleCallback(unstable_IdlePriority, () => {
    requestAnimationFrame((now) => isWanted && draw(now));
  });
  return () => void (isWanted = false);
}

export const clock: ManualClock = manualClock({ ...wallClock, nextFrame });

/** The error that the page has caught and reports as a bug in Loom, if there is one. */
export const failure = (): string | null => useViewer.getState().failure;

export async function boot(): Promise<void> {
  replaceClock(clock);
  await import('../../ui/app/boot.ts');
}
