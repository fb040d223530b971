// Lists the files under a path, so that `loom grade` can collect students' submissions from them.

import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { safeLines } from '../base/printable.ts';
import type { Source } from '../grading/files/collect.ts';
import { isHidden, personOfPath } from '../grading/files/people.ts';
import { encodingAdvice, namedEncoding } from './encoding-option.ts';
import { usageError } from './exit-error.ts';
import { isAsWritten } from './overwrite.ts';
import { readBytes } from './read-file.ts';

/** Lists the files, sorted, with paths relative to `root` (`-` is standard input). Fails only if `root` is unreadable. */
export function sourcesUnder(root: string): Source[] {
  try {
    const stats = root === '-' ? null : statSync(root);
    const folder = resolve(stats?.isDirectory() === true ? root : dirname(root));
    // If the path is a single student's folder, keep the folder's name, because it identifies the student.
    const prefix = personOfPath(`${basename(folder)}/`) === null ? '' : `${basename(folder)}/`;
    if (stats?.isDirectory() === true) return inFolder(root, prefix, new Set());
    const bytes = readBytes(root);
    const path = `${prefix}${basename(root)}`;
    return [
      bytes.ok ? { path, size: 0, read: () => bytes.bytes } : { path, size: Infinity, read: fail },
    ];
  } catch (error) {
    throw usageError(`Cannot read ${root}: ${(error as Error).message}`);
  }
}

/** Returns the encoding of `--encoding`. Without that option, it prints how the file reads in each likely one. */
export async function encodingOfHandIn(path: string, bytes: Uint8Array): Promise<string | null> {
  const encoding = namedEncoding(path, bytes);
  const advice = encoding === null ? encodingAdvice(bytes) : '';
  if (advice !== '')
    process.stderr.write(
      `${safeLines(path)}: This file is not UTF-8, so only its links count. Save it as UTF-8.${advice}\n`,
    );
  return encoding;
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
      // A table that Loom itself wrote holds grades, and is no hand-in.
      if (stats.isFile() && name.endsWith('.csv') && isAsWritten(file)) return [];
      return [{ path, size: stats.size, read: stats.isFile() ? () => readFileSync(file) : fail }];
    } catch (error) {
      return [{ path, size: 0, read: () => Promise.reject(error) }];
    }
  });
}
