// Builds the npm package's contents: the page in dist/, and the CLI, the library and their types in lib/.
import { mkdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { ensureBuilt } from './build.mjs';
import { bundleForNode } from './bundle.mjs';
import { cache, ensureInstalled, ensureNode, root, runTool } from './project.mjs';
import { buildIfStale } from './sources.mjs';

const MODULES = ['package/library.ts', 'package/page.ts', 'package/playwright.ts'];
const lib = join(root, 'lib');

if (!isPlainInstall()) {
  ensureNode();
  await ensureInstalled();
  if (!(await ensureBuilt('error'))) process.exit(1);
  await buildIfStale(lib, buildLibrary);
}

async function buildLibrary() {
  const entries = ['cli/bin.ts', ...MODULES].map((path) => `src/${path}`);
  await bundleForNode(entries, lib, { isPackage: true });
  await writeTypes();
}

/** Detects a plain `npm install` in a checkout. npm runs `prepare` for that too, but only a git dependency needs the build. */
function isPlainInstall() {
  const { npm_command: command = '', npm_config_local_prefix: project } = process.env;
  return (
    project !== undefined &&
    realpathSync(project) === realpathSync(root) &&
    !['pack', 'publish', 'link', 'run', 'run-script'].includes(command)
  );
}

/** Copies only the type declarations that are reachable from the public modules. */
async function writeTypes() {
  const all = join(cache, 'types');
  rmSync(all, { recursive: true, force: true });
  const options = ['-p', 'src/package/tsconfig.types.json', '--outDir', all];
  if ((await runTool('typescript', options, { program: 'tsc' })) !== 0) process.exit(1);
  // Iterating over a `Set` also visits the items added during the loop.
  const reached = new Set(MODULES);
  for (const path of reached) {
    const name = path.replace(/\.ts$/, '.d.ts');
    const text = readFileSync(join(all, name), 'utf8');
    for (const [, from = ''] of text.matchAll(/(?:\bfrom |^import |\bimport\()['"]([^'"]+)['"]/gm))
      if (from.startsWith('.')) reached.add(posix.join(posix.dirname(path), from));
      else if (!from.startsWith('playwright'))
        throw new Error(`The public types reach ${path}, which needs the package ${from}.`);
    const target = join(lib, 'types', name);
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, text.replaceAll(/(['"]\.[^'"\s]+)\.ts(['"])/g, '$1.js$2'));
  }
}
