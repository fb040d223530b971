// Unpacks zip archives of submissions. Sizes are checked first, and a damaged file does not affect the others.

import { unzipSync, type UnzipFileInfo } from 'fflate';
import { t } from '../../language/translate.ts';
import { ARCHIVE_FILES_MAX, FILE_BYTES_MAX } from '../../lab/recording/limits.ts';
import { peekText } from '../../lab/files/decode.ts';
import { readFailure, type SubmissionRead } from './read-failure.ts';

export interface ArchiveFile {
  /** A folder's path ends with `/`. */
  readonly path: string;
  /** The contents, or null if the file cannot be unpacked. */
  readonly bytes: Uint8Array | null;
}

/** The remaining limits on unpacked bytes and files, shared by an archive and the archives nested in it. */
export interface UnzipBudget {
  bytes: number;
  files: number;
}

export const newUnzipBudget = (): UnzipBudget => ({
  bytes: FILE_BYTES_MAX,
  files: ARCHIVE_FILES_MAX,
});

/** Checks for the zip signature: `PK`, followed by 3 for a file entry or 5 for an empty archive. */
export const isZip = ([p, k, kind]: Uint8Array): boolean =>
  p === 0x50 && k === 0x4b && (kind === 3 || kind === 5);

/**
 * Decodes a file name that lacks the zip UTF-8 flag. On macOS it is UTF-8 all the same. Windows uses the code page of its
 * language, which the archive does not name, so those letters stay unreadable.
 */
const filenameDecoder = (bytes: Uint8Array): string => peekText(bytes);

/** Unpacks an archive, and deducts its size and file count from `budget`. */
export function readZip(
  zip: Uint8Array,
  budget: UnzipBudget,
): SubmissionRead<{ readonly files: readonly ArchiveFile[] }> {
  const listed: UnzipFileInfo[] = [];
  // List the files without unpacking any, and stop as soon as there are too many.
  const filter = (file: UnzipFileInfo) => {
    if (listed.push(file) > budget.files) throw new RangeError();
    return false;
  };
  try {
    unzipSync(zip, { filter, filenameDecoder });
  } catch {
    if (listed.length <= budget.files)
      return readFailure('damaged', () =>
        t('This archive is damaged or incomplete. Download it again.'),
      );
    return readFailure('nothing', () =>
      t(
        'This archive has more than {most, number} files, the most that Loom unpacks. Unpack it yourself, and add the folder.',
        { most: ARCHIVE_FILES_MAX },
      ),
    );
  }
  const bytes = listed.reduce((sum, file) => sum + Math.max(file.size, file.originalSize), 0);
  if (bytes > budget.bytes)
    return readFailure('nothing', () =>
      t(
        'This archive unpacks to more than {most} MiB, the most that Loom unpacks. Unpack it yourself, and add the folder.',
        { most: FILE_BYTES_MAX / 2 ** 20 },
      ),
    );
  budget.bytes -= bytes;
  budget.files -= listed.length;
  // In a password-protected archive, the first file's header has its lowest flag bit set.
  return ((zip[6] ?? 0) & 1) === 1
    ? readFailure('nothing', () =>
        t('This archive has a password. Unpack it yourself, and add the folder.'),
      )
    : { ok: true, files: unpacked(zip, listed, 0) };
}

/** Unpacks the files, splitting the list in half on an error or a duplicate name, so that bad files are isolated. */
function unpacked(zip: Uint8Array, files: readonly UnzipFileInfo[], from: number): ArchiveFile[] {
  try {
    if (new Set(files.map(({ name }) => name)).size === files.length) {
      let at = -1;
      const filter = (): boolean => ++at >= from && at < from + files.length;
      const all = unzipSync(zip, { filter, filenameDecoder });
      return files.map(({ name }) => ({ path: pathOf(name), bytes: all[name] ?? null }));
    }
  } catch {
    if (files.length === 1) return files.map(({ name }) => ({ path: pathOf(name), bytes: null }));
  }
  const half = files.length >> 1;
  return [
    ...unpacked(zip, files.slice(0, half), from),
    ...unpacked(zip, files.slice(half), from + half),
  ];
}

const pathOf = (name: string): string => name.replaceAll('\\', '/').normalize('NFC');
