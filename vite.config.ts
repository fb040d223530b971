import { createHash } from 'node:crypto';
import { join } from 'node:path';
import react from '@vitejs/plugin-react';
import type { Plugin, Rolldown } from 'vite';
import { configDefaults, defineConfig } from 'vitest/config';
import { root } from './src/scripts/house.mjs';
import { licenseList } from './src/scripts/licenses.mjs';
import { pageFiles } from './src/scripts/page-files.mjs';
import { engineFingerprint, fingerprint } from './src/scripts/sources.mjs';

/** The page loads its own files and nothing else. Only the built page says so: hot reload needs inline scripts. */
const contentSecurityPolicy = (html: string): string =>
  [
    "default-src 'none'",
    `script-src 'self' '${inlineScriptHash(html)}'`,
    "worker-src 'self'",
    // Components set widths and places in `style` attributes.
    "style-src 'self' 'unsafe-inline'",
    "font-src 'self'",
    "img-src 'self' data: blob:",
    "connect-src 'self'",
  ].join('; ');

/** index.html has one inline script. Browsers hash it after normalizing its line endings. */
function inlineScriptHash(html: string): string {
  const script = /<script>(.*?)<\/script>/s.exec(html)?.[1] ?? '';
  return `sha256-${createHash('sha256').update(script.replaceAll('\r\n', '\n')).digest('base64')}`;
}

const ownFilesOnly: Plugin = {
  name: 'own-files-only',
  apply: 'build',
  transformIndexHtml: (html) => [
    {
      tag: 'meta',
      attrs: { 'http-equiv': 'Content-Security-Policy', content: contentSecurityPolicy(html) },
      injectTo: 'head-prepend',
    },
  ],
};

/** Node loads these by itself (src/scripts/strip-types.mjs), except what must run for each file, or imports `browser` or Vitest. */
const PURE_FLOORS =
  /\/src\/(?:base|tikv|sim|language|projections|lab|scenes|storm|exercises|grading|lessons|testing)\/(?!harness\/(?:fresh-|room-of|fake-tabs)).*(?<!\.test)\.ts$/;
const OWN_WORLD = [
  'browser/*/{cluster-switcher,hosts,idb-disk,live-cluster,locks,released,scene-session,untrusted-input,two-tabs}',
  'cli/serve',
  'cli/playground/*',
  'manual/examples',
  'ui/platform/public-address',
  'ui/world/{look-back,world-source}',
  'ui/two-tabs',
  'ui/actions/{bank-pace,open-bank}',
].map((stem) => `${stem}{,.slow}.test.ts`);

/** The test files that the chosen tier leaves out. `npm test` chooses one, and Vitest alone runs both. */
const OTHER_TIER: Record<string, string[]> = {
  quick: ['**/*.slow.test.{ts,tsx}'],
  slow: ['**/!(*.slow).test.{ts,tsx}'],
};

const PAGE_PARTS: Rolldown.CodeSplittingGroup[] = [
  // One style sheet, so that its parts keep their order.
  { name: 'styles', test: /\.css$/ },
  // The first picture's script in one request, not in seventy.
  { name: 'first', tags: ['$initial'], test: (id) => !id.endsWith('.worker.ts') },
  // Each with all that it imports, so that a click waits for one or two requests.
  { name: 'second', test: /(?:open-address|scene-address|activity-list)\.tsx?$/ },
  { name: 'tools', test: /(?:bench|thing-bar|link-editor|chosen-thing)\.tsx$/ },
  {
    name: 'lessons',
    test: /ui[\\/](?:lessons[\\/](?:learn|course)|views[\\/]cards|player[\\/](?:known|open|own|page|read|scene|stored|referee))|scene-(?:session|run)\.ts$/,
  },
];

/** Vite loads this file again for each build, so one build's sources never reach another's list. */
const bundled = new Set<string>();

export default defineConfig(({ isSsrBuild }) => ({
  root: 'src',
  publicDir: '../public',
  cacheDir: '../node_modules/.vite',
  // Relative, so that the built page runs under any path of any host.
  base: './',
  plugins: [react(), ownFilesOnly, pageFiles(), licenseList(bundled, { writes: true })],
  define: {
    __BUILD_ID__: JSON.stringify(fingerprint()),
    __ENGINE_ID__: JSON.stringify(engineFingerprint()),
  },
  worker: { format: 'es', plugins: () => [licenseList(bundled, { writes: false })] },
  // Packages that only a worker imports are found too late otherwise, and the page reloads.
  optimizeDeps: { include: ['idb', 'intl-messageformat', 'sorted-btree'] },
  build: {
    outDir: '../dist',
    emptyOutDir: true,
    sourcemap: true,
    chunkSizeWarningLimit: 2000,
    // Node runs a program faster whose constants stay constants.
    rolldownOptions: isSsrBuild
      ? { output: { topLevelVar: false } }
      : { output: { codeSplitting: { groups: PAGE_PARTS } } },
  },
  // The headless tools are built as one file each that stands alone.
  ssr: isSsrBuild ? { noExternal: true } : {},
  test: {
    testTimeout: 60_000,
    hookTimeout: 60_000,
    // Vitest would leave one core free.
    maxWorkers: '100%',
    exclude: [...configDefaults.exclude, ...(OTHER_TIER[process.env['LOOM_TIER'] ?? ''] ?? [])],
    execArgv: [
      '--import',
      new URL('src/scripts/strip-types.mjs', import.meta.url).href,
      '--min-semi-space-size=32',
    ],
    server: { deps: { external: [PURE_FLOORS] } },
    // Pure files share what they import. Files that patch storage, locks or modules each have a world of their own.
    projects: [
      {
        extends: true,
        test: {
          name: 'pure',
          include: ['**/*.test.{ts,tsx}'],
          exclude: OWN_WORLD,
          isolate: false,
          setupFiles: [join(root, 'src/testing/harness/fresh-databases.ts')],
        },
      },
      { extends: true, test: { name: 'own world', include: OWN_WORLD } },
    ],
  },
}));
