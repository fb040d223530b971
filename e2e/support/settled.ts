// Waits until the page has no pending work. Helpers call this after they click or open a screen.

import type { Frame, Page } from 'playwright/test';
import type { TEST_HOOKS } from '../../src/ui/app/test-hooks.ts';

export const SETTLE_TIMEOUT_MS = 90_000;

/** If the page does not settle, the error names the work that is still pending. */
export function settled(page: Page | Frame): Promise<void> {
  return page.evaluate(async (ms) => {
    // Signals to fewer-frames.ts that a test is waiting for the next frames.
    dispatchEvent(new Event('awaited'));
    const hooks: typeof TEST_HOOKS = window.loomTest!;
    await hooks.settled(AbortSignal.timeout(ms));
  }, SETTLE_TIMEOUT_MS);
}
