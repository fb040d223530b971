// `loom site`: copies the page to a folder for hosting. It never deletes a file.

import { copyFileSync, existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { builtPage } from '../package/built-page.ts';
import { ExitError, orExit, readOptions } from './exit-error.ts';
import { say } from './program.ts';

export const SITE_USAGE = `loom site FOLDER [--update]

  FOLDER    a new or empty folder
  --update  overwrites an earlier copy of Loom in FOLDER, and leaves all other files alone`;

/** Source maps, the build's stamp and the README's pictures are not part of the page. */
const NOT_HOSTED = /^\.|\.map$|^loom(?:-dark)?\.png$/;
/** Together these mark a copy of Loom. */
const MARKS = ['files.json', 'service-worker.js', 'licenses.txt'];

export async function copySite(args: string[]): Promise<void> {
  const { name: folder, update = false } = readOptions(
    args,
    { update: { type: 'boolean' } },
    { usage: SITE_USAGE, which: 'The folder is missing.' },
  );
  await orExit(() => checkFolder(folder, update), `Cannot read ${folder}`);
  const page = await orExit(builtPage);
  const count = await orExit(() => copyFolder(page, folder), `Cannot write to ${folder}`);
  say(`Copied ${count} files to ${folder}. Any web server can serve them, under any path.`);
}

function checkFolder(folder: string, update: boolean): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory())
    throw new ExitError(2, `${folder} is a file. Name a new or empty folder.`);
  // A fresh repository for a site holds nothing but `.git` and the like.
  const names = readdirSync(folder).filter((name) => !name.startsWith('.'));
  if (names.length === 0) return;
  if (!MARKS.every((name) => names.includes(name)))
    throw new ExitError(
      2,
      `${folder} is not empty. Name a new or empty folder, such as ${join(folder, 'loom')}.`,
    );
  if (!update)
    throw new ExitError(
      2,
      `${folder} is not empty: it has a copy of Loom. To overwrite that copy, add --update.`,
    );
}

/** Returns the number of files. `assets` comes first, so a live site never names a missing script. */
function copyFolder(from: string, to: string): number {
  mkdirSync(to, { recursive: true });
  let count = 0;
  for (const name of readdirSync(from).toSorted()) {
    if (NOT_HOSTED.test(name)) continue;
    const source = join(from, name);
    const target = join(to, name);
    if (statSync(source).isDirectory()) count += copyFolder(source, target);
    else {
      copyFileSync(source, target);
      count += 1;
    }
  }
  return count;
}
