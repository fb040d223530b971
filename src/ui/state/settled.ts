// Reports when the page has finished its pending work, for page tests, sweeps and demos.
// (architecture.md#the-clock-and-pending-work) It waits for imports, worker calls, `asWork` and `inNextTask`. Work
// delayed by `postpone` or `throttled` runs immediately, and a `poll` runs until nothing changes. It does not wait for
// deliberate delays (`wallClock.after`, `every`), CSS transitions, library timers or the offline copy. It needs frames, so
// a hidden page never settles. Under `npm run dev`, plain imports are not counted.

import { unstable_IdlePriority, unstable_scheduleCallback } from 'scheduler';
import { isStalled } from '../../browser/protocol/downloads.ts';
import { pendingWork } from '../../browser/protocol/pending-work.ts';
import { expeditePostponed, pollNow } from '../clock/timers.ts';
import { wallClock } from '../clock/wall-clock.ts';
import { isAnythingPlaying } from './cluster/frame-loop.ts';

/**
 * Resolves once no work is pending and the result is drawn. Unless something is playing, the picture has also stopped changing.
 * If `signal` aborts first, the error names what the page was waiting for.
 */
export async function settled(signal?: AbortSignal): Promise<void> {
  let hasChanged = false;
  const observer = new MutationObserver((records) => (hasChanged ||= records.some(isChange)));
  observer.observe(document.body, EVERY_CHANGE);
  try {
    expeditePostponed();
    for (;;) {
      const began = wallClock.now();
      const before = unfinishedWork();
      hasChanged = false;
      pollNow();
      await frameRendered();
      // During playback, every frame changes the picture and postpones new work, so waiting for either would never end.
      const isStill = !isAnythingPlaying();
      if (isStill) expeditePostponed();
      const reasons = new Set([...before, ...unfinishedWork()]);
      if (isStill && (hasChanged || hasGlidedSince(began))) reasons.add('drawing');
      if (reasons.size === 0) return;
      // Untranslated: only tests get this error.
      if (signal?.aborted) throw new Error(`The page still waits for: ${[...reasons].join(', ')}`);
    }
  } finally {
    observer.disconnect();
  }
}

const EVERY_CHANGE: MutationObserverInit = {
  subtree: true,
  childList: true,
  attributeOldValue: true,
  characterData: true,
};

/** Ignores attribute writes that change nothing. The frame loop keeps making them for a while after each real change. */
const isChange = ({ target, attributeName, oldValue }: MutationRecord): boolean =>
  attributeName === null || (target as Element).getAttribute(attributeName) !== oldValue;

/** Checks for a transition in progress. It counts only if the clock advanced, as a demo freezes both between frames. */
const hasGlidedSince = (moment: number): boolean =>
  wallClock.now() > moment && document.querySelector('[data-gliding]') !== null;

function unfinishedWork(): string[] {
  // After a failed download, the page waits for the user to press “Try again”.
  if (isStalled()) return [];
  const fonts = document.fonts.status === 'loading' ? ['fonts'] : [];
  // Ignore calls that depend on virtual time: `reach` waits for it to pass, and `pump` is always pending in playback.
  const needsTime = ['reach', 'awaitLine', ...(isAnythingPlaying() ? ['pump'] : [])];
  return [...pendingWork(), ...fonts].filter((name) => !needsTime.includes(name));
}

/** React's scheduler runs an idle callback only after all the renders and effects that the frame has caused. */
const frameRendered = (): Promise<void> =>
  new Promise((resolve) => {
    wallClock.nextFrame(() => unstable_scheduleCallback(unstable_IdlePriority, () => resolve()));
  });
