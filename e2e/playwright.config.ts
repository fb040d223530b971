// The Playwright configuration for the end-to-end tests.
import { cpus } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'playwright/test';
import { findChromium } from '../src/package/find-chromium.mjs';
import { root } from '../src/scripts/project.mjs';

const port = Number(process.env['LOOM_E2E_PORT'] ?? 4183);
/** Every other page test is in the slow tier. */
const QUICK = '*.quick.spec.ts';
const tier = process.env['LOOM_TIER'];
const executablePath = await findChromium();

/** V8 flags tuned for short-lived pages on a machine whose cores are all busy. */
const V8_FLAGS = [
  // Optimize only very hot functions, and skip V8's top compiler tier.
  '--invocation-count-for-maglev=5000',
  '--max-opt=2',
  // Collect garbage rarely and in one thread, and keep compiled code for the next load.
  '--min-semi-space-size=32',
  '--single-threaded-gc',
  '--no-memory-reducer',
  '--no-flush-bytecode',
];

export default defineConfig({
  testDir: '.',
  // Node loads the sources itself, because Playwright's compiler needs 20 seconds for the engine in a fresh clone.
  build: { external: [join(root, 'src', '**')] },
  ...(tier === 'quick' && { testMatch: QUICK }),
  ...(tier === 'slow' && { testIgnore: QUICK }),
  ...(tier === 'ci' && { grep: /@ci\b/ }),
  outputDir: '../test-results',
  fullyParallel: true,
  forbidOnly: Boolean(process.env['CI']),
  retries: 0,
  // Run one more worker than there are cores, up to three, because tests spend some of their time idle.
  workers: Math.min(3, cpus().length + 1),
  // A slow machine should not cause a failure.
  timeout: 180_000,
  expect: { timeout: 30_000 },
  use: {
    baseURL: `http://127.0.0.1:${port}`,
    // A locator that finds nothing should not hold up its worker for three minutes.
    actionTimeout: 30_000,
    navigationTimeout: 120_000,
    viewport: { width: 1440, height: 900 },
    // Enable all tools, so that tests start in the workbench. lessons.spec.ts covers the first visit.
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
    // Block the service worker unless a test needs it, because installing it caches the whole app.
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
        `--js-flags=${V8_FLAGS.join(' ')}`,
      ],
    },
  },
  projects: [{ name: 'chromium' }],
  ...(process.env['LOOM_TOUR']
    ? { projects: [{ name: 'tour', testMatch: '*.tour.ts' }], workers: 1 }
    : {}),
  webServer: {
    command: `node src/scripts/start.mjs --port ${port} --host 127.0.0.1 --exact`,
    cwd: '..',
    url: `http://127.0.0.1:${port}`,
    reuseExistingServer: false,
    timeout: 120_000,
  },
});
