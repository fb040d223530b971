// Limits on user input. They apply to new commands and files but never to a replay, so old recordings still open.

import { t } from '../../language/translate.ts';

const MIB = 1024 * 1024;

/** The default of TiKV's `storage.max-key-size`. */
export const KEY_BYTES_MAX = 8192;
export const FILE_BYTES_MAX = 256 * MIB;
export const SCENE_BYTES_MAX = MIB;
export const OWN_LESSONS_MAX = 60;

/** Returns an error message if a file of this size is too large, or else null. */
export const sizeProblem = (bytes: number, max = FILE_BYTES_MAX): string | null =>
  bytes > max
    ? t(
        'This file is larger than {size} MiB, the most that Loom reads. Check that it is the right file.',
        { size: max / MIB },
      )
    : null;

/** The maximum number of histories per cluster, including the live one and undone ones. */
export const HISTORIES_MAX = 200;
export const HISTORY_NAME_MAX = 80;

/** The maximum number of files and folders in an archive. Their total unpacked size counts against `FILE_BYTES_MAX`. */
export const ARCHIVE_FILES_MAX = 50_000;
/** The maximum nesting depth of archives and emails. */
export const NESTING_MAX = 4;
