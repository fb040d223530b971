// Writes the commands' output files. A file is written atomically, through a hidden temporary file (a draft) that is then
// renamed over the target, and only if `overwrite.ts` allows the target to be replaced.
//
// The package `write-file-atomic` (8.0) cannot do this job. It ignores a short write, so a full disk makes it replace a
// good file with a truncated one and report success.

import {
  chmodSync,
  closeSync,
  existsSync,
  lstatSync,
  openSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { usageError } from './exit-error.ts';
import { forgetWritten, isRecording, noteWritten, overwriteProblem } from './overwrite.ts';

interface Draft {
  readonly path: string;
  /** Whether the data must be flushed to disk before `finish` is called. */
  readonly flush: boolean;
  readonly finish: () => void;
  readonly discard: () => void;
}

/** How many characters of the target's name the temporary file reuses. Reusing them makes an invalid name fail early. */
const NAME_KEPT = 50;

export function cannotWrite(file: string, error: unknown): string {
  const { code, message } = error as NodeJS.ErrnoException;
  const folder = dirname(file);
  const lacksFolder = code === 'ENOENT' && !existsSync(folder);
  return `Cannot write ${file}: ${lacksFolder ? `there is no folder ${folder}.` : message}`;
}

function orCannotWrite<T>(file: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw usageError(cannotWrite(file, error));
  }
}

/** Detects a file that can be written but not replaced, such as one in a read-only folder or a bind mount. */
const cannotReplace = (error: unknown): boolean =>
  ['EACCES', 'EPERM', 'EROFS', 'EBUSY'].includes((error as NodeJS.ErrnoException).code ?? '');

/** Follows symbolic links, even to a file that does not exist yet. */
function targetOf(file: string): string {
  const folder = realpathSync.native(dirname(file));
  return lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink()
    ? targetOf(resolve(folder, readlinkSync(file)))
    : join(folder, basename(file));
}

const checkOpens = (file: string): void => closeSync(openSync(file, 'a'));

const isFolderOrStream = (file: string): boolean =>
  /^$|[/\\]$|^\/dev\/(?:std|fd\/)/.test(file) ||
  statSync(file, { throwIfNoEntry: false })?.isFile() === false;

function checkReplaceable(file: string): void {
  // Check write permission too, because renaming would otherwise overwrite a read-only file.
  checkOpens(file);
  const problem = overwriteProblem(file);
  if (problem !== null) throw new Error(problem);
}

/** Creates a temporary file for `file`. Write to its `path`, call `finish` on success, and always call `discard`. */
export function draftOf(file: string): Draft {
  const inPlace = { path: file, flush: false, finish: () => undefined, discard: () => undefined };
  if (isFolderOrStream(file)) return inPlace;
  const existing = statSync(file, { throwIfNoEntry: false });
  if (existing !== undefined) checkReplaceable(file);
  const target = targetOf(file);
  const unique = crypto.randomUUID().slice(0, 8);
  const path = join(dirname(target), `.${unique}-${basename(target).slice(-NAME_KEPT)}.part`);
  try {
    closeSync(openSync(path, 'wx', existing?.mode));
  } catch (error) {
    if (cannotReplace(error)) return { ...inPlace, finish: () => noteWritten(file) };
    throw error;
  }
  const finish = (): void => {
    try {
      if (existing !== undefined) chmodSync(path, existing.mode);
      renameSync(path, target);
    } catch (error) {
      if (!cannotReplace(error)) throw error;
      writeFileSync(target, readFileSync(path));
    }
    noteWritten(target);
  };
  return { path, flush: true, finish, discard: () => rmSync(path, { force: true }) };
}

function withDraft(file: string, work: (draft: Draft) => void): void {
  const draft = orCannotWrite(file, () => draftOf(file));
  try {
    orCannotWrite(file, () => work(draft));
  } finally {
    draft.discard();
  }
}

/**
 * Exits if a given file cannot be written, so that a bad path is caught before a long run. Call it with all of a command's
 * outputs, after reading its inputs. It leaves no file behind.
 */
export function ensureWritable(...files: (string | undefined)[]): void {
  const targets = new Set<string>();
  for (const file of files.filter((each) => each !== undefined)) {
    withDraft(file, ({ path }) => checkOpens(path));
    if (isFolderOrStream(file)) continue;
    if (targets.has(targetOf(file)))
      throw usageError(`Cannot write ${file}: two outputs have this name. Give each its own file.`);
    targets.add(targetOf(file));
  }
}

/** Exits if one of these outputs would replace a recording, which may be the only way to repeat its run. */
export function ensureNoRecording(...files: (string | undefined)[]): void {
  for (const file of files.filter((each) => each !== undefined))
    if (!isFolderOrStream(file) && existsSync(file) && orCannotWrite(file, () => isRecording(file)))
      throw usageError(
        `Cannot write ${file}: it is a recording. Delete it, or choose another name.`,
      );
}

export const writeOut = (file: string, data: string | Uint8Array): void =>
  withDraft(file, ({ path, flush, finish }) => {
    writeFileSync(path, data, { flush });
    finish();
  });

/** Writes a file asynchronously, one chunk at a time. Rejects with the system's error. */
export async function writeChunks(file: string, chunks: Iterable<string>): Promise<void> {
  const { path, flush, finish, discard } = draftOf(file);
  await writeFile(path, chunks, { flush }).then(finish).finally(discard);
}

/** Opens the file directly instead of atomically, so that a partial trace survives an interrupted run. */
export function openForWriting(file: string): number {
  ensureWritable(file);
  return orCannotWrite(file, () => {
    if (existsSync(file) && !isFolderOrStream(file)) forgetWritten(file);
    return openSync(file, 'w');
  });
}
