// The entry point of the DOM tests' bundle. It starts the real page, with a clock that only the test advances.

import { unstable_IdlePriority, unstable_scheduleCallback } from 'scheduler';
import { pendingWork } from '../../browser/protocol/pending-work.ts';
import { manualClock, type ManualClock } from '../../ui/clock/manual-clock.ts';
import { replaceClock, wallClock, type Cancel } from '../../ui/clock/wall-clock.ts';
import { isAnythingPlaying } from '../../ui/state/cluster/frame-loop.ts';
import { WorldSource } from '../../ui/state/cluster/world-source.ts';
import { useViewer } from '../../ui/state/selection/viewer-store.ts';
import { settled as pageSettled } from '../../ui/state/settled.ts';

/** Requests a frame once React is idle. Frames run back to back in these tests, and would otherwise starve React. */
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

/**
 * Waits until the page has settled and the simulation has caught up with the time that frames have requested. At top
 * speed it never catches up, so that wait is skipped.
 */
export async function settled(signal: AbortSignal): Promise<void> {
  await pageSettled(signal);
  if (!isAnythingPlaying()) return;
  while (pendingWork().includes('pump') && window.lab.status().speed !== 'max') {
    signal.throwIfAborted();
    await pageSettled(signal);
  }
  // Let the page draw the last response.
  await pageSettled(signal);
}

export async function boot(): Promise<void> {
  replaceClock(clock);
  // Disable the panels' redraw throttling, because it depends on the clock, which is frozen in these tests.
  WorldSource.prototype.announceSome = function (this: WorldSource): void {
    this.announce();
  };
  await import('../../ui/app/boot.ts');
}
