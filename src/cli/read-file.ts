// Reads a file or standard input, and stops at a limit.

import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { FILE_BYTES_MAX, sizeProblem } from '../lab/recording/limits.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';

/** `-` is standard input. Throws if the file cannot be opened. */
export function readLimited(file: string, max = FILE_BYTES_MAX): Read<{ readonly text: string }> {
  const input = file === '-' ? 0 : openSync(file, 'r');
  try {
    const { size } = fstatSync(input);
    const buffer = Buffer.alloc(65_536);
    const chunks: Buffer[] = [];
    // A pipe has no size, so what has been read counts too.
    for (let total = 0; ;) {
      const problem = sizeProblem(Math.max(size, total), max);
      if (problem !== null) return refuse(problem);
      const count = readSync(input, buffer);
      if (count === 0) return { ok: true, text: Buffer.concat(chunks).toString('utf8') };
      chunks.push(Buffer.from(buffer.subarray(0, count)));
      total += count;
    }
  } finally {
    if (input !== 0) closeSync(input);
  }
}
