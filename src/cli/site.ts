// `loom site`: copies the page to a folder for hosting. It never deletes a file.

import { copyFileSync, existsSync, mkdirSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isHidden } from '../grading/files/people.ts';
import { builtPage } from '../package/built-page.ts';
import { orExit, parseOptions, readOptions, usageError } from './exit-error.ts';
import { say } from './program.ts';
import { writeSingleFile } from './single-file.ts';

export const SITE_USAGE = `loom site FOLDER [--update]
loom site --single FILE [ASSIGNMENT] [LESSON…] [--update]

  FOLDER         a new or empty folder
  --single FILE  writes one HTML file instead, which opens without a server or a network
  ASSIGNMENT     an assignment, or a plan such as raft-90, at which that file opens; its solutions stay out
  LESSON         a lesson or challenge of your own that the file’s course lists
  --update       overwrites an earlier copy of Loom, and leaves all other files alone`;

/** Files not to copy: source maps, the README's animation, and embed.html, which only Loom's own server uses. */
const NOT_HOSTED = /\.map$|\.gif$|^embed\.html$/;
/** A folder that contains all of these files is recognized as a copy of Loom. */
const LOOM_FILES = ['files.json', 'service-worker.js', 'licenses.txt'];

const OPTIONS = { update: { type: 'boolean' }, single: { type: 'string' } } as const;

export async function copySite(args: string[]): Promise<void> {
  const { values, positionals } = parseOptions(args, OPTIONS, SITE_USAGE);
  const { single, update = false } = values;
  if (single !== undefined) return writeSingleFile(single, positionals, update);
  const { name: folder } = readOptions(args, OPTIONS, SITE_USAGE, 'The folder is missing.');
  await orExit(() => checkFolder(folder, update), `Cannot read ${folder}`);
  const page = await orExit(builtPage);
  const count = await orExit(() => copyFolder(page, folder), `Cannot write to ${folder}`);
  return say(`Copied ${count} files to ${folder}. Any web server can serve them, under any path.`);
}

function checkFolder(folder: string, update: boolean): void {
  if (!existsSync(folder)) return;
  if (!statSync(folder).isDirectory())
    throw usageError(`${folder} is a file. Name a new or empty folder.`);
  // Ignore hidden files, so that a new repository with only `.git` counts as empty.
  const names = readdirSync(folder).filter((name) => !isHidden(name));
  if (names.length === 0) return;
  if (!LOOM_FILES.every((name) => names.includes(name)))
    throw usageError(
      `${folder} is not empty. Name a new or empty folder, such as ${join(folder, 'loom')}.`,
    );
  if (!update)
    throw usageError(
      `${folder} is not empty: it has a copy of Loom. To overwrite that copy, add --update.`,
    );
}

/** Copies a folder and returns the file count. `assets` goes first, so that a live site never refers to a missing script. */
function copyFolder(from: string, to: string): number {
  mkdirSync(to, { recursive: true });
  let count = 0;
  for (const name of readdirSync(from).toSorted()) {
    if (isHidden(name) || NOT_HOSTED.test(name)) continue;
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
