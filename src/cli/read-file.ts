// Reads a file or standard input, up to a size limit.

import { closeSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { binaryKind } from '../lab/files/binary-kind.ts';
import { peekText, readFileText } from '../lab/files/decode.ts';
import { FILE_BYTES_MAX, SCENE_BYTES_MAX, sizeProblem } from '../lab/recording/limits.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import type { FileKind } from '../lab/files/file-kind.ts';
import { explainedByKind, kindProblem } from '../lab/files/wrong-kind.ts';
import { encodingAdvice, namedEncoding } from './encoding-option.ts';
import { usageError } from './exit-error.ts';
import { noteInput } from './overwrite.ts';

export type Decode = typeof readFileText;

/** Reads a file, or standard input for `-`. Throws if the file cannot be opened. */
export function readLimited(
  file: string,
  max = FILE_BYTES_MAX,
  decode: Decode = readFileText,
): Read<{ readonly text: string }> {
  const input = readBytes(file, max);
  if (!input.ok) return input;
  const first = decode(input.bytes);
  const encoding = first.needsEncoding === true ? namedEncoding(file, input.bytes) : null;
  const read = encoding === null ? first : decode(input.bytes, encoding);
  if (read.ok || read.needsEncoding !== true) return read;
  return refuse(read.reason + encodingAdvice(input.bytes));
}

/** Reads a lesson, exercise or experiment file. Returns null if it cannot be opened. */
export function readAuthored(
  file: string,
  taken: readonly FileKind[],
): Read<{ readonly text: string }> | null {
  try {
    const read = readLimited(file, SCENE_BYTES_MAX);
    // A recording or a class file is often over the limit, and its size is not what is wrong with it.
    return read.ok ? read : explainedByKind(peekAt(file), taken, read);
  } catch {
    return null;
  }
}

/** Returns a file's text for guessing its kind. It is empty for a pipe, which can be read only once. */
export function peekAt(file: string): string {
  try {
    const read = file !== '-' && statSync(file).isFile() ? readBytes(file) : null;
    return read?.ok === true && binaryKind(read.bytes) === null ? peekText(read.bytes) : '';
  } catch {
    return '';
  }
}

/** Exits if the text is of a kind that the command does not take, or lacks its `format` line. */
export function rejectOtherKind(file: string, text: string, taken: readonly FileKind[]): void {
  const problem = kindProblem(text, taken);
  if (problem !== null) throw usageError(`${file}: ${problem}`);
}

export function readBytes(
  file: string,
  max = FILE_BYTES_MAX,
): Read<{ readonly bytes: Uint8Array }> {
  const input = file === '-' ? 0 : openSync(file, 'r');
  try {
    noteInput(input);
    const { size } = fstatSync(input);
    const buffer = Buffer.alloc(65_536);
    const chunks: Buffer[] = [];
    // Check the running total too, because a pipe reports no size.
    for (let total = 0; ;) {
      const problem = sizeProblem(Math.max(size, total), max);
      if (problem !== null) return refuse(problem);
      const count = readSync(input, buffer);
      if (count === 0) return { ok: true, bytes: Buffer.concat(chunks) };
      chunks.push(Buffer.from(buffer.subarray(0, count)));
      total += count;
    }
  } finally {
    if (input !== 0) closeSync(input);
  }
}
