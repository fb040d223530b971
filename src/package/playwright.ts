// `tikv-loom/playwright`: Playwright's `test` with a `demo` fixture, which serves the page and drives it.

import { dirname } from 'node:path';
import { test as base } from 'playwright/test';
import { builtPage } from './built-page.ts';
import { Demo } from './demo.ts';
import { findChromium } from './find-chromium.mjs';
import './page.ts';
import { serveFolder } from './server.ts';
import { STAGE_SIZE } from './stage.ts';

export { expect } from 'playwright/test';
export type { Demo };
export type { DemoView } from '../projections/pictures/views/names.ts';
export type { OpenOptions } from './demo.ts';
export type { RunAnswer } from './types.ts';

/** The fixture's options, which can be set with `test.use` or under `use` in Playwright's configuration. */
export interface DemoOptions {
  /** The URL of a running Loom instance. If omitted, the fixture serves the page included in the package. */
  loomAddress: string | undefined;
  /**
   * A speed factor: 2 halves the duration of captions, titles and pauses. `Infinity` skips them, and plays lessons and
   * exact demos at full speed.
   */
  pace: number;
}

export const test = base.extend<DemoOptions & { demo: Demo }>({
  loomAddress: [undefined, { option: true }],
  pace: [1, { option: true }],
  // Search for an installed Chromium, because Playwright by itself finds only the browser that it downloaded.
  launchOptions: [
    async ({ launchOptions, browserName }, provide, { project }) => {
      // Read `channel` and `headless` from the configuration, because requesting those fixtures here would be circular.
      const { channel, headless = true } = { ...launchOptions, ...project.use };
      const isChosen = browserName !== 'chromium' || channel || launchOptions.executablePath;
      const executablePath = isChosen ? null : await findChromium({ headless });
      await provide(executablePath === null ? launchOptions : { ...launchOptions, executablePath });
    },
    { scope: 'worker' },
  ],
  // Block service workers, because they would bypass the Playwright route that serves the demo's wrapper page.
  serviceWorkers: 'block',
  viewport: STAGE_SIZE,
  demo: async ({ page, loomAddress, pace }, provide, { file }) => {
    const setup = { folder: dirname(file) };
    if (loomAddress !== undefined) return provide(new Demo(page, loomAddress, pace, setup));
    const served = await serveFolder(builtPage());
    await provide(new Demo(page, served.address, pace, setup));
    served.close();
  },
});
