// Implements `--encoding`, which every command takes. It names the encoding of the input files that are not UTF-8.

import { normalizeEncoding } from '@exodus/bytes/encoding-browser.js';
import { previewsOf } from '../lab/files/encodings.ts';
import { usageError } from './exit-error.ts';

export const ENCODING_OPTION = '--encoding';

let named: string | null = null;

export const namedEncoding = (): string | null => named;

/** Remembers the option, and returns the other arguments. */
export function takeEncodingOption(args: readonly string[]): string[] {
  named = null;
  const words = args.flatMap((arg) =>
    arg.startsWith(`${ENCODING_OPTION}=`) ? arg.split('=') : arg,
  );
  const at = words.indexOf(ENCODING_OPTION);
  if (at < 0) return words;
  named = normalizeEncoding(words[at + 1] ?? '');
  // The standard maps the encodings that it does not support to `replacement`.
  if (named === null || named === 'replacement')
    throw usageError(
      '--encoding needs the name of an encoding, such as windows-1252. Leave it out to see how your file reads in each one.',
    );
  return words.toSpliced(at, 2);
}

/** Returns lines that show how a file reads in each likely encoding, to follow the reason why it was refused. */
export function encodingAdvice(bytes: Uint8Array): string {
  const rows = previewsOf(bytes).map(
    ({ encoding, label, sample }) =>
      `\n  --encoding ${encoding.padEnd(14)}${label.padEnd(24)}${sample}`,
  );
  return rows.length === 0 ? '' : ` Or add the option that shows it correctly:${rows.join('')}`;
}
