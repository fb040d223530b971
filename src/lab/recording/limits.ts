// Limits on what people give to Loom. They apply to new commands and files, never to a replay, so old recordings still open.

import { t } from '../../language/translate.ts';

const MIB = 1024 * 1024;

/** The default of TiKV's `storage.max-key-size`. */
export const KEY_BYTES_MAX = 8192;
/** From this many Regions on, a split by hand is refused. Splits by size go on. */
export const SPLIT_REGIONS_MAX = 10_000;
export const FILE_BYTES_MAX = 256 * MIB;
export const SCENE_BYTES_MAX = MIB;
export const OWN_LESSONS_MAX = 60;

/** Why a file of this size is not read; null if it fits. */
export const sizeProblem = (bytes: number, max = FILE_BYTES_MAX): string | null =>
  bytes > max
    ? t(
        'This file is larger than {size} MiB, the most that Loom reads. Check that it is the right file.',
        { size: max / MIB },
      )
    : null;

/** Histories of one cluster, including the live one and those that were undone. */
export const HISTORIES_MAX = 200;
/** Characters in the name of a history. */
export const HISTORY_NAME_MAX = 80;

/** Files and folders in one archive. What they unpack to counts as one file against `FILE_BYTES_MAX`. */
export const ARCHIVE_FILES_MAX = 50_000;
/** Archives and mails inside each other. */
export const NESTING_MAX = 4;
