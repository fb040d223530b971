// Decides whether a command may replace an existing file. It never replaces its own input, or anything that a person may
// have written or edited.

import { createHash } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fstatSync,
  mkdirSync,
  openSync,
  readFileSync,
  readSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
  type BigIntStats,
} from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';

/** The files that this command has read, by device and inode, so that another path to the same file is recognized too. */
const inputs = new Set<string>();

const identityOf = ({ dev, ino }: BigIntStats): string => `${dev}:${ino}`;

export const noteInput = (descriptor: number): void =>
  void inputs.add(identityOf(fstatSync(descriptor, { bigint: true })));

export const forgetInputs = (): void => inputs.clear();

export function inputProblem(file: string): string | null {
  return inputs.has(identityOf(statSync(file, { bigint: true })))
    ? 'that would overwrite this command’s input. Choose another name.'
    : null;
}

export const MAY_BE_WORK =
  'it exists, and may contain your own work. Delete it, or choose another name.';

/** Returns why an existing, ordinary file must not be replaced, or null if it may be. */
export function overwriteProblem(file: string): string | null {
  const isUnedited = existsSync(checksumPathOf(file))
    ? isAsWritten(file)
    : beginsWith(file, RUN_DATA_STARTS);
  return inputProblem(file) ?? (isUnedited || statSync(file).size === 0 ? null : MAY_BE_WORK);
}

const RECORDING_START = /^\{"(?:base|cluster)":\{/;

/**
 * How Loom begins a recording, an operation history, a journal and a Perfetto trace. These are for programs to read, so
 * they may be replaced without a checksum, as when another computer wrote them or a run was interrupted.
 */
const RUN_DATA_STARTS = [
  RECORDING_START,
  /^\{ "format": "loom-history\//,
  /^\{"at":\d+,"cause":/,
  /^\{"displayTimeUnit":/,
];

export const isRecording = (file: string): boolean => beginsWith(file, [RECORDING_START]);

function beginsWith(file: string, starts: readonly RegExp[]): boolean {
  const descriptor = openSync(file, 'r');
  try {
    const start = Buffer.alloc(64);
    readSync(descriptor, start);
    return starts.some((pattern) => pattern.test(start.toString()));
  } finally {
    closeSync(descriptor);
  }
}

const digestOf = (data: string | Uint8Array): string =>
  createHash('sha256').update(data).digest('hex');

/** Where the checksum of an output is cached. A table or a video has no place for its own checksum. */
function checksumPathOf(file: string): string {
  const cache = process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache');
  return join(cache, 'loom', 'written', digestOf(realpathSync.native(file)));
}

export function isAsWritten(file: string): boolean {
  const path = checksumPathOf(file);
  return existsSync(path) && readFileSync(path, 'utf8') === digestOf(readFileSync(file));
}

/** Drops the checksum of a file that is written bit by bit, and so has no moment at which it is complete. */
export const forgetWritten = (file: string): void => rmSync(checksumPathOf(file), { force: true });

/** Caches the checksum of a file that Loom has just written, so that a later command can tell whether it was edited. */
export function noteWritten(file: string): void {
  try {
    const path = checksumPathOf(file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, digestOf(readFileSync(file)));
  } catch {
    // The output itself is complete. Without its checksum, the next command only refuses to replace it.
  }
}
