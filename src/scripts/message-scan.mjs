// Extracts and checks the translatable messages in all source files. Several tests and a script need the result, so it is
// cached on disk until a source file changes.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cache, root } from './project.mjs';
import { checkMessages } from './message-check.mjs';
import { filesUnder } from './listing.mjs';
import { factComments } from './rule-code.mjs';

/** Matches the folders in which all user-facing text must be in translatable messages. */
const CONVERTED =
  /^(language|projections|lab|scenes|storm|exercises|experiments|grading|browser|ui|sim\/judges)\//;

/** @typedef {{ path: string } & ReturnType<typeof checkMessages>} Checked */

/** @param {string} path @returns {string} */
const read = (path) => readFileSync(join(root, 'src', path), 'utf8');

/** Returns the messages and problems in each source file, sorted by path. @returns {Checked[]} */
export function scanSources() {
  const sources = filesUnder(join(root, 'src'))
    .filter((path) => /\.tsx?$/.test(path) && !/\.(test|d)\.tsx?$/.test(path))
    .toSorted()
    .map((path) => ({ path, source: read(path) }));
  const rules = ['scripts/message-check.mjs', 'scripts/message-scan.mjs'].map(read);
  const stamp = createHash('sha256')
    .update(JSON.stringify([rules, sources]))
    .digest('hex');
  const file = join(cache, 'messages.json');
  const cached = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : null;
  if (cached?.stamp === stamp) return cached.checked;
  const checked = sources.map(({ path, source }) => ({
    path,
    ...checkMessages(path, source, CONVERTED.test(path)),
  }));
  // Write a temporary file and rename it, so that a concurrent test never reads a half-written cache.
  mkdirSync(cache, { recursive: true });
  writeFileSync(`${file}.${process.pid}`, JSON.stringify({ stamp, checked }));
  renameSync(`${file}.${process.pid}`, file);
  return checked;
}

/** The messages that a language must translate, once each and in the order of the sources. @returns {string[]} */
export function pageMessages() {
  const shipped = scanSources().filter(({ path }) => !/^(testing|scripts)\//.test(path));
  return [...new Set(shipped.flatMap(({ messages }) => messages).concat(factComments()))];
}
