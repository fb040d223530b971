// Bundles the page as one script before the DOM tests run. A script, unlike a module, can be run again with new globals,
// so each test gets a new page without compiling it again.

import { join } from 'node:path';
import { cache, root } from '../../scripts/project.mjs';
import { buildIfStale } from '../../scripts/sources.mjs';

const FOLDER = join(cache, 'dom');
export const PAGE_SCRIPT = join(FOLDER, 'page.js');

async function bundle(): Promise<void> {
  const { build } = await import('vite');
  const { buildConstants, contentPlugins } = await import('../../scripts/page-content.mjs');
  await build({
    root: join(root, 'src'),
    configFile: false,
    logLevel: 'error',
    plugins: contentPlugins(),
    define: { ...buildConstants(), 'process.env.NODE_ENV': '"production"' },
    oxc: { jsx: { development: false } },
    resolve: {
      alias: [
        {
          find: /^.*\/start-worker\.ts$/,
          replacement: join(import.meta.dirname, 'fake-worker.ts'),
        },
      ],
    },
    build: {
      outDir: FOLDER,
      emptyOutDir: true,
      minify: false,
      target: 'esnext',
      lib: {
        entry: join(import.meta.dirname, 'page-entry.ts'),
        formats: ['iife'],
        name: 'entry',
        fileName: () => 'page.js',
      },
    },
  });
}

/** Vitest calls this once, and only if the run includes a DOM test. */
export async function setup(): Promise<void> {
  await buildIfStale(FOLDER, bundle);
}
