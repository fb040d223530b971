// Lists the contents of the checkout's folders for builds and tests, ignoring junk files from editors and file managers.
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** Junk files left by editors and file managers. Other dotfiles are kept, because one such as `.nojekyll` may be intentional. */
const STRAY = /^(?:\.DS_Store|Thumbs\.db|desktop\.ini|\.[_#].*|\..*\.sw[a-p]|#.*#|.*~)$/i;

/** The names of a folder's files and folders, in the same order on every system. @param {string} folder @returns {string[]} */
export const namesIn = (folder) =>
  readdirSync(folder)
    .filter((name) => !STRAY.test(name))
    .toSorted();

/** The files at any depth, as paths from the folder with forward slashes. @param {string} folder @returns {string[]} */
export const filesUnder = (folder) =>
  namesIn(folder).flatMap((name) => {
    const path = join(folder, name);
    return statSync(path).isDirectory() ? filesUnder(path).map((file) => `${name}/${file}`) : name;
  });
