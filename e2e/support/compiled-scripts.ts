// Lets a reused browser tab keep its compiled scripts across page loads. Both exports are needed for this to work.

import type { BrowserContextOptions } from 'playwright/test';

/** Drops the config's Accept-Encoding header, which stops Chromium from reusing compiled scripts. */
export const PLAIN_REQUESTS: BrowserContextOptions = { extraHTTPHeaders: {} };

/**
 * Runs in the page. Loom fetches each file before importing it, to detect failed downloads
 * (src/browser/protocol/downloads.ts), which stops Chromium from reusing compiled scripts. Stub that fetch with an empty
 * response; the import still gets the real file.
 */
export function skipTrialDownloads(): void {
  const realFetch = fetch;
  window.fetch = (address, options) => {
    // Stub only the trial fetches. Code that needs the contents of these files sets no cache mode.
    const isTrial =
      options?.cache === 'default' && typeof address === 'string' && /\.(?:js|css)$/.test(address);
    return isTrial ? Promise.resolve(new Response()) : realFetch(address, options);
  };
}
