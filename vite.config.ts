import { join } from 'node:path';
import react from '@vitejs/plugin-react';
import { configDefaults, defineConfig } from 'vitest/config';
import { bundledPackages } from './src/scripts/bundled-packages.mjs';
import { untaggedTestFiles } from './src/scripts/ci-tag.mjs';
import { ownFilesOnly } from './src/scripts/content-policy.mjs';
import { embedFiles } from './src/scripts/embed-files.mjs';
import { firstScreen } from './src/scripts/first-screen.mjs';
import { root } from './src/scripts/project.mjs';
import { buildConstants, contentPlugins } from './src/scripts/page-content.mjs';
import { pageFiles } from './src/scripts/page-files.mjs';
import { pageParts } from './src/scripts/page-parts.mjs';
import { singleFile } from './src/scripts/single-file.mjs';
import { fingerprint } from './src/scripts/sources.mjs';

/**
 * The files that Node loads natively, because Vitest turns every use of an import into a getter call, which slows the
 * engine by a fifth. This excludes any that must run for each test file, or that import `browser` or Vitest.
 */
const PURE_FLOORS =
  /\/src\/(?:base|tikv|sim|language|projections|lab|scenes|storm|exercises|experiments|grading|lessons|testing)\/(?!dom\/|limits\/|release\/|harness\/(?:fresh-|fakes\/(?:test-running-cluster|fake-tabs))).*(?<!\.test)\.ts$/;
/**
 * Each of these files gets its own process. They replace or load modules, permanently patch a prototype, serve in real
 * time, or use `AsyncLocalStorage`, which hooks every later promise.
 */
const ISOLATED = [
  'manual/limits.slow.test.ts',
  'browser/*/{choose-traffic,cluster-histories,live-cluster,locks,untrusted-input,two-tabs,waits}.slow.test.ts',
  'cli/playground/*.slow.test.ts',
  'manual/examples.slow.test.ts',
  'ui/screens/{homework/open-task,workshop/dropped-hand-ins}.test.ts',
  'ui/two-{tabs,students}.slow.test.ts',
  'ui/state/library/library.test.ts',
];

const DOM_TESTS = '**/*.dom.slow.test.ts';

/** The test files to exclude for each tier. `npm test` selects a tier, whereas running Vitest directly runs them all. */
const OTHER_TIER: Record<string, () => string[]> = {
  quick: () => ['**/*.slow.test.{ts,tsx}'],
  ci: untaggedTestFiles,
  slow: () => ['**/!(*.slow).test.{ts,tsx}'],
};

export default defineConfig(({ isSsrBuild }) => ({
  root: 'src',
  publicDir: '../public',
  cacheDir: '../node_modules/.vite',
  // Use a relative base, so that the built page works at any path on any host.
  base: './',
  plugins: [
    react(),
    ownFilesOnly(),
    contentPlugins(),
    pageParts(),
    firstScreen(),
    singleFile(),
    pageFiles(),
    bundledPackages(),
    embedFiles(fingerprint()),
  ],
  define: buildConstants(),
  // Without this, Vite discovers worker-only packages too late and reloads the page.
  optimizeDeps: { include: ['birpc', 'idb', 'intl-messageformat', 'sorted-btree'] },
  build: {
    outDir: '../dist',
    emptyOutDir: true,
    // Vite would also copy files such as .DS_Store, so `pageFiles` copies the folder instead.
    copyPublicDir: false,
    chunkSizeWarningLimit: 2000,
    // Keep top-level constants from becoming `var`, which would make the command-line builds slower in Node.
    rolldownOptions: isSsrBuild ? { output: { topLevelVar: false } } : {},
  },
  // Each headless tool is built as one self-contained file.
  ssr: isSsrBuild ? { noExternal: true } : {},
  test: {
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // Only `-u` may write snapshots. By default, outside CI, Vitest would write a missing one and pass.
    update: 'none',
    // The command line caches checksums of what it writes. Keep those of the tests out of the user's own cache.
    env: { XDG_CACHE_HOME: join(root, 'node_modules/.cache') },
    // Use every core. By default, Vitest leaves one free.
    maxWorkers: '100%',
    exclude: [...configDefaults.exclude, ...(OTHER_TIER[process.env['LOOM_TIER'] ?? '']?.() ?? [])],
    execArgv: [
      '--min-semi-space-size=32',
      // Tests bring their own `localStorage`, and Node warns about each use of its own.
      '--no-experimental-webstorage',
    ],
    server: { deps: { external: [PURE_FLOORS] } },
    setupFiles: [join(root, 'src/testing/harness/property-seed.ts')],
    alias: [{ find: /^zustand$/, replacement: join(root, 'src/testing/harness/fresh-stores.ts') }],
    projects: [
      {
        extends: true,
        test: {
          name: 'shared',
          include: ['**/*.test.{ts,tsx}'],
          exclude: [...ISOLATED, DOM_TESTS],
          isolate: false,
          setupFiles: [join(root, 'src/testing/harness/fresh-state.ts')],
        },
      },
      {
        extends: true,
        test: {
          name: 'dom',
          include: [DOM_TESTS],
          isolate: false,
          globalSetup: [join(root, 'src/testing/dom/bundle-page.ts')],
        },
      },
      { extends: true, test: { name: 'isolated', include: ISOLATED } },
    ],
  },
}));
