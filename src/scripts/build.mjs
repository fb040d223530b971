// `npm run build`: builds the production page in dist/, but only if its sources have changed.
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensureInstalled, ensureNode, root, runTool } from './project.mjs';
import { buildIfStale } from './sources.mjs';

/** Rebuilds dist/ if any source has changed, and returns whether it is now up to date. */
export const ensureBuilt = (logLevel = 'info') =>
  buildIfStale(
    join(root, 'dist'),
    async () => (await runTool('vite', ['build', '--logLevel', logLevel])) === 0,
  );

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  ensureNode();
  await ensureInstalled();
  process.exitCode = (await ensureBuilt()) ? 0 : 1;
}
