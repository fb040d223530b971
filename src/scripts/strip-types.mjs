// Lets Node import TypeScript by itself. Vitest turns every use of an import into a call of a getter, which makes the engine
// a fifth slower, so the unit tests load the pure floors through this instead (vite.config.ts).
import { readFileSync } from 'node:fs';
import { register } from 'node:module';
import { fileURLToPath } from 'node:url';
import { isMainThread } from 'node:worker_threads';

// Node runs hooks in a thread of their own, which loads this file once more. Node 26 deprecates `register`, but Node 20 has
// nothing else, so the warning is kept out of every test file's output.
if (isMainThread) {
  const { noDeprecation = false } = process;
  if (!noDeprecation) process.noDeprecation = true;
  register(import.meta.url);
  if (!noDeprecation) process.noDeprecation = false;
}

/** Playwright compiles these itself, so that it can report their line numbers. */
const PAGE_TESTS = new URL('../../e2e/', import.meta.url).href;

/** @type {import('node:module').LoadHook} */
export async function load(url, context, next) {
  if (!url.endsWith('.ts') || url.startsWith(PAGE_TESTS)) return next(url, context);
  const { transformWithOxc } = await import('vite');
  const path = fileURLToPath(url);
  const { code, map } = await transformWithOxc(readFileSync(path, 'utf8'), path);
  const places = Buffer.from(JSON.stringify(map)).toString('base64');
  const source = `${code}\n//# sourceMappingURL=data:application/json;base64,${places}`;
  return { format: 'module', source, shortCircuit: true };
}
