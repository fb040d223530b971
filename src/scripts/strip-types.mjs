// Lets Node import TypeScript directly. Vitest turns every use of an import into a getter call, which slows the engine by
// a fifth, so the unit tests load the pure layers through this loader instead (vite.config.ts).
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire, register } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { cache } from './project.mjs';

// Node runs hooks in a separate thread, which loads this file again. Node 26 deprecates `register`, but Node 20 has no
// alternative, so suppress the warning that would appear in every test file's output.
if (isMainThread) {
  const { noDeprecation = false } = process;
  if (!noDeprecation) process.noDeprecation = true;
  register(import.meta.url);
  if (!noDeprecation) process.noDeprecation = false;
}

/** Leave the page tests to Playwright's compiler, so that it can report their line numbers. */
const PAGE_TESTS = new URL('../../e2e/', import.meta.url).href;

/** A disk cache of type-stripped files, shared by the dozens of test processes that load the same sources. */
const STRIPPED = join(
  cache,
  'stripped',
  createRequire(import.meta.url)('vite/package.json').version,
);

/** @type {import('node:module').LoadHook} */
export async function load(url, context, next) {
  if (!url.endsWith('.ts') || url.startsWith(PAGE_TESTS)) return next(url, context);
  const path = fileURLToPath(url);
  const text = readFileSync(path, 'utf8');
  const cached = join(STRIPPED, createHash('sha1').update(`${path}\n${text}`).digest('hex'));
  if (!existsSync(cached)) {
    // Write and then rename, so that another process never reads a partial file.
    const draft = `${cached}.${randomUUID()}`;
    mkdirSync(STRIPPED, { recursive: true });
    writeFileSync(draft, await strip(text, path));
    renameSync(draft, cached);
  }
  return { format: 'module', source: readFileSync(cached, 'utf8'), shortCircuit: true };
}

/** @param {string} text @param {string} path */
async function strip(text, path) {
  const { transformWithOxc } = await import('vite');
  const { code, map } = await transformWithOxc(text, path);
  const sourceMap = Buffer.from(JSON.stringify(map)).toString('base64');
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${sourceMap}`;
}
