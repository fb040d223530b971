// Tests what a demo reports when Loom's page takes too long to load.

import type { Page } from 'playwright';
import { expect, test } from 'vitest';
import { DemoStage, type StageOptions } from './stage.ts';

/** A page on which the named call runs out of time, and every other call succeeds. */
function pageSlowAt(slow: string): Page {
  const call = (name: string) => async () => {
    if (name !== slow) return { ok: () => true };
    throw Object.assign(new Error('Timeout 30000ms exceeded.'), { name: 'TimeoutError' });
  };
  const locator = { count: async () => 1, first: () => locator, waitFor: call('waitFor') };
  const frame = {
    childFrames: () => [],
    goto: call('frame.goto'),
    waitForFunction: call('waitForFunction'),
    locator: () => locator,
  };
  return { route: call('route'), goto: call('goto'), mainFrame: () => frame } as unknown as Page;
}

test.each(['goto', 'frame.goto', 'waitForFunction', 'waitFor'])(
  'a timeout in %s says that the page did not load in time',
  async (slow) => {
    const options = { exact: false, band: null } as StageOptions;
    await expect(
      DemoStage.open(pageSlowAt(slow), new URL('https://loom.example/'), options),
    ).rejects.toThrow(/^Loom’s page did not load in time/);
  },
);
