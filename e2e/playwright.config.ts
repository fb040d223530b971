import { cpus } from 'node:os';
import { defineConfig } from 'playwright/test';
import { findChromium } from '../src/package/find-chromium.mjs';
// Playwright's own compiler needs 20 seconds for the engine in a fresh clone. This one needs two.
import '../src/scripts/strip-types.mjs';

const port = Number(process.env['LOOM_E2E_PORT'] ?? 4183);
const SLOW = '*.slow.spec.ts';
const executablePath = await findChromium();

export default defineConfig({
  testDir: '.',
  // Tests that need several tabs or servers of their own take too long for `npm test`.
  ...(process.env['LOOM_SLOW'] ? { testMatch: SLOW } : { testIgnore: SLOW }),
  outputDir: '../test-results',
  fullyParallel: true,
  forbidOnly: Boolean(process.env['CI']),
  retries: 0,
  // One more than two cores, because every test waits for something now and then.
  workers: Math.min(3, cpus().length + 1),
  // A slow machine is no failure.
  timeout: 180_000,
  expect: { timeout: 30_000 },
  use: {
    baseURL: `http://127.0.0.1:${port}`,
    viewport: { width: 1440, height: 900 },
    // These tests use all tools. What a first visit shows is in lessons.spec.ts.
    storageState: {
      cookies: [],
      origins: [
        {
          origin: `http://127.0.0.1:${port}`,
          localStorage: [{ name: 'loom.tools', value: '{"all":true}' }],
        },
      ],
    },
    // Compressing the page for each test would cost more than sending it.
    extraHTTPHeaders: { 'Accept-Encoding': 'identity' },
    // Installing it copies the whole page. The tests that need it allow it.
    serviceWorkers: 'block',
    screenshot: 'only-on-failure',
    launchOptions: {
      ...(executablePath ? { executablePath } : {}),
      args: [
        '--no-sandbox',
        '--disable-gpu',
        '--disable-quic',
        '--no-first-run',
        '--disable-background-networking',
        '--disable-component-update',
        '--disable-sync',
        // V8's last tier of compilation costs more than it gains in a page that lives for seconds.
        '--js-flags=--max-opt=2',
      ],
    },
  },
  projects: [{ name: 'chromium' }],
  // The drivers of other browsers sometimes hang, so the tour may start again in a fresh browser.
  ...(process.env['LOOM_TOUR']
    ? { projects: [{ name: 'tour', testMatch: '*.tour.ts', retries: 2 }], workers: 1 }
    : {}),
  webServer: {
    command: `node src/scripts/start.mjs --port ${port} --host 127.0.0.1 --exact`,
    cwd: '..',
    url: `http://127.0.0.1:${port}`,
    reuseExistingServer: false,
    timeout: 120_000,
  },
});
