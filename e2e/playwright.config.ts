import { cpus } from 'node:os';
import { defineConfig } from 'playwright/test';
import { findChromium } from '../src/package/find-chromium.mjs';
// Playwright's own compiler needs 20 seconds for the engine in a fresh clone. This one needs two.
import '../src/scripts/strip-types.mjs';

const port = Number(process.env['LOOM_E2E_PORT'] ?? 4183);
/** Every other page test is in the slow tier. */
const QUICK = '*.quick.spec.ts';
const tier = process.env['LOOM_TIER'];
const executablePath = await findChromium();

/** For pages that live for seconds, on cores that are all busy. */
const V8_FLAGS = [
  // Optimize only what is really hot, and skip the last tier.
  '--invocation-count-for-maglev=5000',
  '--max-opt=2',
  // Collect garbage seldom, in one thread, and keep compiled code for the next load.
  '--min-semi-space-size=32',
  '--single-threaded-gc',
  '--no-memory-reducer',
  '--no-flush-bytecode',
];

export default defineConfig({
  testDir: '.',
  ...(tier === 'quick' && { testMatch: QUICK }),
  ...(tier === 'slow' && { testIgnore: QUICK }),
  ...(tier === 'ci' && { grep: /@ci\b/ }),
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
    // A locator that finds nothing should not hold up its worker for three minutes.
    actionTimeout: 30_000,
    navigationTimeout: 120_000,
    viewport: { width: 1440, height: 900 },
    // These tests use the workbench. What a first visit shows is in lessons.spec.ts.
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
