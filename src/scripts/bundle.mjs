// Bundles TypeScript for Node: the package's entries, and the programs behind `npm run lab` and `npm run bench`.
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import './closed-pipe.mjs';
import { cache, ensureInstalled, ensureNode, root, run } from './project.mjs';
import { buildIfStale } from './sources.mjs';

/** Renames only local variables. Function names, class names and line breaks are kept for readable stack traces. */
const SHORT_LOCALS = {
  compress: false,
  mangle: { toplevel: false, keepNames: true },
  codegen: { removeWhitespace: false },
};

/** Keep the engine in one chunk, because Raft runs measurably slower when its rules are imported from another file. */
const ENGINE = { name: 'engine', test: /[/\\]src[/\\]tikv[/\\]/ };

/**
 * Writes `NAME.mjs` for each entry into `folder`, which is emptied first.
 * @param {string[]} entries paths from the project's root
 * @param {string} folder
 */
export async function bundleForNode(entries, folder, { isPackage = false } = {}) {
  const { build } = await import('vite');
  await build({
    root: join(root, 'src'),
    configFile: join(root, 'vite.config.ts'),
    logLevel: 'warn',
    build: {
      ssr: true,
      outDir: folder,
      emptyOutDir: true,
      sourcemap: !isPackage,
      target: 'node26',
      rolldownOptions: {
        input: entries.map((entry) => join(root, entry)),
        // Also leave out the .proto parser. gRPC loads it only for channelz and load reports, which Loom does not serve.
        external: [/^playwright(?:\/|$)/, 'vite', '@grpc/proto-loader'],
        output: {
          entryFileNames: '[name].mjs',
          chunkFileNames: 'chunk-[hash].mjs',
          format: 'es',
          codeSplitting: { groups: [ENGINE] },
          // Strip JSDoc from the bundle, because the type declarations already contain it.
          comments: { jsdoc: false },
          ...(isPackage && { minify: SHORT_LOCALS }),
        },
      },
    },
  });
}

/**
 * Bundles in a child process, because the bundler retains hundreds of megabytes until its process ends. A server would
 * hold that memory for hours, and a benchmark would count it as its own.
 * @param {string} entry
 * @param {string} folder
 * @returns {Promise<boolean>} whether the bundle was written
 */
async function bundleInChild(entry, folder) {
  const args = [join(root, 'src', 'scripts', 'bundle-entry.mjs'), entry, folder];
  return (await run(process.execPath, args, { print: (text) => process.stderr.write(text) })) === 0;
}

/**
 * Runs a program in this process, after bundling it if a source has changed.
 * @param {string} entry
 * @param {string[]} args
 */
export async function runEntry(entry, args) {
  ensureNode();
  if (!existsSync(join(root, entry))) {
    console.error(`There is no ${entry} in this version of Loom.`);
    process.exit(1);
  }
  await ensureInstalled();
  const name = basename(entry, '.ts');
  const folder = join(cache, name);
  const program = join(folder, `${name}.mjs`);
  if (!(await buildIfStale(folder, () => bundleInChild(entry, folder)))) process.exit(1);
  // Set up `argv` as if Node had started the program directly.
  process.argv = [process.execPath, program, ...args];
  await import(pathToFileURL(program).href);
}
