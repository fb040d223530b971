// Stores a release's sample files. It refuses to overwrite them, because regenerating them with newer code would hide any
// compatibility that the code has broken.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const TESTDATA = 'src/testing/testdata';
/** @param {string} kind `stored`, `program`, or `*` for a pattern that matches both @returns {string} */
export const namesFile = (kind) => `${TESTDATA}/${kind}-names.txt`;

const VERSION = /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)$/;

/**
 * Returns why this version's folder must not be written and how to fix that, or null if it may be written.
 * @param {string} version
 * @param {string} checkout
 * @returns {string | null}
 */
export function folderProblem(version, checkout = '.') {
  if (!VERSION.test(version))
    return 'Give one version with three numbers, as in: npm run release -- 1.2.0';
  const folder = `${TESTDATA}/${version}`;
  /** @param {string[]} args */
  const git = (...args) => spawnSync('git', args, { cwd: checkout, encoding: 'utf8' });
  // Look for the release in the tags, the history and package.json, because a clone may lack the tags or the history.
  const tag = git('tag', '--list', `v${version}`);
  const commit = git('rev-list', '-1', '--full-history', 'HEAD', '--', folder);
  const manifest = git('show', 'HEAD:./package.json');
  if ([tag, commit, manifest].some(({ status }) => status !== 0))
    return 'Git cannot list the earlier releases. Install Git, and run this in a clone of Loom.';
  if (tag.stdout !== '' || commit.stdout !== '' || JSON.parse(manifest.stdout).version === version)
    return `${version} is already released: it is committed or tagged, so its samples never change. Choose a higher version. If ${folder} was changed or deleted, restore it from Git.`;
  return existsSync(join(checkout, folder))
    ? `${version} is prepared but not committed. To prepare it again, delete ${folder}, run “git checkout HEAD -- '${namesFile('*')}'”, and repeat this command.`
    : null;
}

/**
 * Stores a release's samples and promised names. The folder gets its final name last, so that a failed or interrupted run
 * cannot block the next one.
 * @param {string} version
 * @param {{ files: Readonly<Record<string, string>>, names: Readonly<Record<string, readonly string[]>> }} release
 * @param {string} checkout
 * @returns {void}
 */
export function storeRelease(version, { files, names }, checkout = '.') {
  const problem = folderProblem(version, checkout);
  if (problem !== null) throw new Error(problem);
  const unfinished = join(checkout, TESTDATA, '.unfinished');
  const discard = () => rmSync(unfinished, { recursive: true, force: true });
  discard();
  try {
    mkdirSync(unfinished);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(unfinished, name), text);
    for (const [kind, lines] of Object.entries(names)) {
      const list = join(unfinished, '.names');
      writeFileSync(list, `${lines.join('\n')}\n`);
      renameSync(list, join(checkout, namesFile(kind)));
    }
    renameSync(unfinished, join(checkout, TESTDATA, version));
  } finally {
    discard();
  }
}
