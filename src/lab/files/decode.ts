// Turns a file's bytes into text. Every file that a user opens in Loom passes through here.
//
// Loom never guesses an encoding, because a wrong guess changes a student's name or a key without a trace. A file is
// UTF-8, starts with a byte order mark, or is in the encoding that the user names.

import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { t } from '../../language/translate.ts';
import { refuse, type Read } from '../recording/recording-format.ts';
import { binaryKind, binaryName } from './binary-kind.ts';
import { normalizeLines } from './line-ends.ts';

/** What a decoder puts in place of bytes that are not valid. */
export const REPLACEMENT = '\uFFFD';

/** A refusal has `needsEncoding` if naming an encoding could help. */
export type TextRead = Read<{ readonly text: string }> & { readonly needsEncoding?: boolean };

/** Reads a text file. A byte order mark overrides `encoding`. */
export function readFileText(bytes: Uint8Array, encoding = 'utf-8'): TextRead {
  const kind = binaryKind(bytes);
  if (kind !== null)
    return refuse(
      t('This is {what}, not a text file. Save it as plain text.', { what: binaryName(kind) }),
    );
  const marked = getBOMEncoding(bytes);
  const text = decode(bytes, marked ?? encoding);
  if (text !== null && !hasManyZeros(text)) return { ok: true, text: normalizeLines(text) };
  return { ...refuse(textProblem(bytes, encoding)), needsEncoding: marked === null };
}

/** Decodes whatever is valid. Use it only to find a file's kind or its links, which are ASCII, or to show a preview. */
export const peekText = (bytes: Uint8Array, encoding = 'utf-8'): string =>
  normalizeLines(legacyHookDecode(bytes, encoding));

function decode(bytes: Uint8Array, encoding: string): string | null {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Zero bytes are valid in UTF-8, and a key may have one. Many of them show that the file is something else. */
export const hasManyZeros = (text: string): boolean => text.slice(0, 512).split('\0').length > 4;

/** Explains why a file cannot be read in this encoding. */
export function textProblem(bytes: Uint8Array, encoding: string): string {
  const text = peekText(bytes, encoding);
  if (hasManyZeros(text))
    return t(
      'This file has NUL characters, so it is UTF-32, UTF-16 without a byte order mark, or not text. Save it as UTF-8.',
    );
  return t(
    'Line {line} is not valid {encoding}, so the file has another encoding or is damaged. Save it as UTF-8.',
    {
      line: text.slice(0, text.indexOf(REPLACEMENT)).split('\n').length,
      encoding: (getBOMEncoding(bytes) ?? encoding).toUpperCase(),
    },
  );
}
