// Lets a reused tab keep Loom's compiled scripts from one load to the next. It needs both the option and the script here.

import type { BrowserContextOptions } from 'playwright/test';

/** With the configuration's Accept-Encoding header, Chromium does not reuse the scripts. */
export const PLAIN_REQUESTS: BrowserContextOptions = { extraHTTPHeaders: {} };

/**
 * Runs in the page. Loom fetches each file before it imports it, only to learn whether the download works
 * (src/browser/protocol/downloads.ts), and that also prevents the reuse. This answers that fetch with an empty response, and
 * the import still gets the real file.
 */
export function skipTrialDownloads(): void {
  const realFetch = fetch;
  window.fetch = (address, options) => {
    // Other code fetches the same files for their contents, and sets no cache mode.
    const isTrial =
      options?.cache === 'default' && typeof address === 'string' && /\.(?:js|css)$/.test(address);
    return isTrial ? Promise.resolve(new Response()) : realFetch(address, options);
  };
}
