// Lists the files under a path, so that `loom grade` can collect students' submissions from them.

import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Source } from '../grading/files/collect.ts';
import { isHidden, personOfPath } from '../grading/files/people.ts';
import { ExitError } from './exit-error.ts';
import { readBytes } from './read-file.ts';

/**
 * Lists the files in sorted order, with paths relative to `place` (`-` means standard input). Fails only if `place`
 * itself is unreadable.
 */
export function sourcesUnder(place: string): Source[] {
  try {
    const stats = place === '-' ? null : statSync(place);
    const folder = resolve(stats?.isDirectory() === true ? place : dirname(place));
    // If the path is a single student's folder, keep the folder's name, because it identifies the student.
    const prefix = personOfPath(`${basename(folder)}/`) === null ? '' : `${basename(folder)}/`;
    if (stats?.isDirectory() === true) return inFolder(place, prefix, new Set());
    const bytes = readBytes(place);
    const path = `${prefix}${basename(place)}`;
    return [
      bytes.ok ? { path, size: 0, read: () => bytes.bytes } : { path, size: Infinity, read: fail },
    ];
  } catch (error) {
    throw new ExitError(2, `Cannot read ${place}: ${(error as Error).message}`);
  }
}

function fail(): never {
  throw new Error('it is not an ordinary file.');
}

/** Lists a folder recursively. `seen` holds the folders visited so far, to guard against symbolic link cycles. */
function inFolder(folder: string, prefix: string, seen: Set<string>): Source[] {
  if (seen.has(realpathSync(folder))) return [];
  seen.add(realpathSync(folder));
  const names = readdirSync(folder).filter((name) => !isHidden(name));
  if (names.length === 0 && prefix !== '') return [{ path: prefix, text: '' }];
  return names.toSorted().flatMap((name): Source[] => {
    const file = join(folder, name);
    const path = `${prefix}${name}`;
    try {
      const stats = statSync(file);
      if (stats.isDirectory()) return inFolder(file, `${path}/`, seen);
      return [{ path, size: stats.size, read: stats.isFile() ? () => readFileSync(file) : fail }];
    } catch (error) {
      return [{ path, size: 0, read: () => Promise.reject(error) }];
    }
  });
}
