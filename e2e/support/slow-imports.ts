// With LOOM_SLOW_IMPORTS=SEED, each lazy import takes up to 400 ms longer, to expose tests that race with code loading.

import type { BrowserContext } from 'playwright/test';

const SEED = process.env['LOOM_SLOW_IMPORTS'];

/**
 * Delays script fetches in a page or worker. That delays imports too, since each file is fetched first.
 * (src/browser/protocol/downloads.ts)
 */
function delayScripts(seed: number): void {
  const MAX_MS = 400;
  const realFetch = fetch;
  let state = seed;
  globalThis.fetch = async (address, options) => {
    if (typeof address === 'string' && address.endsWith('.js')) {
      state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
      await new Promise((resolve) => setTimeout(resolve, (MAX_MS * state) / 2 ** 32));
    }
    return realFetch(address, options);
  };
}

export async function slowDownImports(context: BrowserContext): Promise<void> {
  if (SEED === undefined) return;
  await context.addInitScript(delayScripts, Number(SEED));
  context.on('page', (page) =>
    // Ignore errors, because a worker may exit before the script reaches it.
    page.on('worker', (worker) => worker.evaluate(delayScripts, Number(SEED)).catch(() => {})),
  );
}
