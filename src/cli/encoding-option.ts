// Implements `--encoding`, which every command takes. It names the encoding of the input files that are not UTF-8.

import { normalizeEncoding } from '@exodus/bytes/encoding-browser.js';
import { safeLines } from '../base/printable.ts';
import { peekText } from '../lab/files/decode.ts';
import { previewsOf, sampleOf } from '../lab/files/encodings.ts';
import { usageError } from './exit-error.ts';

export const ENCODING_OPTION = '--encoding';

let named: string | null = null;

/** The files that have been previewed, because a command may read one several times. */
const previewed = new Set<string>();

/** Returns the encoding for a file that is not UTF-8, or null. It prints a preview, because one may not suit all files. */
export function namedEncoding(file: string, bytes: Uint8Array): string | null {
  if (named === null || previewed.has(file)) return named;
  previewed.add(file);
  const sample = sampleOf(peekText(bytes, named));
  process.stderr.write(safeLines(`${file} is read as ${named}${sample && ': '}${sample}\n`));
  return named;
}

/** Remembers the option, and returns the other arguments. */
export function takeEncodingOption(args: readonly string[]): string[] {
  named = null;
  previewed.clear();
  const words = args.flatMap((arg) =>
    arg.startsWith(`${ENCODING_OPTION}=`) ? arg.split('=') : arg,
  );
  const at = words.indexOf(ENCODING_OPTION);
  if (at < 0) return words;
  const label = words[at + 1] ?? '';
  named = normalizeEncoding(label);
  // The standard maps the encodings that it does not support to `replacement`.
  if (named === null || named === 'replacement')
    throw usageError(
      `Loom supports no encoding named \`${label}\`. Run the command without --encoding to preview your file in the common ones.`,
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
