// Computes a fingerprint of a build's sources. The same sources give the same fingerprint on any machine.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { root } from './project.mjs';
import { filesUnder } from './listing.mjs';

const INPUTS = ['LICENSE', 'package-lock.json', 'public', 'src', 'vite.config.ts'];

/** Tests, expected answers and READMEs do not end up in a build, except the manual's. @param {string} path */
const isBuildInput = (path) =>
  !/\.test\.tsx?$|(?<!^src\/manual\/)README\.md$|(^|\/)testdata\//.test(path);

/** @returns {string} 16 hexadecimal digits */
export const fingerprint = () => digestOf(INPUTS.flatMap(filesOf).filter(isBuildInput));

/**
 * Builds a folder, unless it was last built from the current sources. Returns whether it is up to date now.
 * @param {string} folder
 * @param {() => Promise<boolean | void>} build returns false if it fails
 * @returns {Promise<boolean>}
 */
export async function buildIfStale(folder, build) {
  const stamp = join(folder, '.sources');
  const sources = fingerprint();
  if (existsSync(stamp) && readFileSync(stamp, 'utf8') === sources) return true;
  if ((await build()) === false) return false;
  writeFileSync(stamp, sources);
  return true;
}

/** A checkpoint holds the state of these modules and of everything that they import. */
const CHECKPOINTED = [
  'src/sim/conductor.ts',
  'src/sim/judges/invariant-monitor.ts',
  'src/sim/memory-hosts.ts',
  'src/projections/fold/fold.ts',
  'src/projections/fold/world-on-disks.ts',
  'src/lab/conditions/journal-tail.ts',
  'src/browser/worker/judging.ts',
  'src/browser/worker/activity.ts',
];
/** The modules that assemble a checkpoint. Their imports are not followed, because those add no state to the checkpoint. */
const ASSEMBLING = [
  'src/lab/core/lab-core.ts',
  'src/browser/storage/checkpoints.ts',
  'src/browser/worker/readers.ts',
];

/** Lists the source files that determine a checkpoint's contents and meaning. @returns {string[]} */
export function engineSources() {
  const found = new Set(CHECKPOINTED);
  // Iterating over a `Set` also visits the items added during the loop.
  for (const path of found) {
    const source = readFileSync(join(root, path), 'utf8');
    for (const [, name = ''] of source.matchAll(/^import (?!type )[^']*'(\.[^']+)'/gm))
      found.add(posix.join(posix.dirname(path), name));
  }
  return [...found, ...ASSEMBLING].toSorted();
}

/** The checkpoints' version stamp. It covers only the engine, so UI, lesson or console changes do not invalidate them. */
export const engineFingerprint = () => digestOf(engineSources());

/** @param {string[]} paths @returns {string} */
function digestOf(paths) {
  const hash = createHash('sha256');
  for (const path of paths) {
    const text = readFileSync(join(root, path));
    hash.update(`${path} ${text.length}\n`).update(text);
  }
  return hash.digest('hex').slice(0, 16);
}

/** @param {string} path a file or a folder, relative to the root @returns {string[]} */
function filesOf(path) {
  const found = statSync(join(root, path), { throwIfNoEntry: false });
  if (found === undefined) return [];
  return found.isFile() ? [path] : filesUnder(join(root, path)).map((file) => `${path}/${file}`);
}
