// Previews a file in the common legacy encodings, so that the user can see which one is right and name it.

import { t } from '../../language/translate.ts';
import { hasManyZeros, peekText } from './decode.ts';

/** The encodings in which Windows and Excel save text, by their labels in the WHATWG Encoding Standard. */
const ENCODINGS: Readonly<Record<string, () => string>> = {
  'windows-1252': () => t('Western European'),
  'windows-1250': () => t('Central European'),
  gb18030: () => t('Simplified Chinese'),
  big5: () => t('Traditional Chinese'),
  shift_jis: () => t('Japanese'),
  'euc-kr': () => t('Korean'),
  'windows-1251': () => t('Cyrillic'),
  'windows-1253': () => t('Greek'),
  'windows-1254': () => t('Turkish'),
  'windows-1255': () => t('Hebrew'),
  'windows-1256': () => t('Arabic'),
  'windows-1257': () => t('Baltic'),
  'windows-1258': () => t('Vietnamese'),
  'windows-874': () => t('Thai'),
  macintosh: () => t('Western European (Mac)'),
};

export interface EncodingPreview {
  readonly encoding: string;
  /** The languages that use the encoding. */
  readonly label: string;
  /** The first few words or names that depend on the encoding. */
  readonly sample: string;
}

/** Some encodings turn the bytes that they do not use into control characters or private ones. */
const INVALID = /[\uFFFD\x80-\x9F\p{Co}]/u;

const PREVIEW_BYTES = 8192;
const SAMPLES_MAX = 5;
/** How many characters a sample shows on each side of a non-ASCII one. */
const CONTEXT = 14;
const IN_CELL = `[^\\p{Cc},;|"]{0,${CONTEXT}}`;
const SAMPLE = new RegExp(`${IN_CELL}[^\\p{ASCII}\\p{Cc}]${IN_CELL}`, 'gu');

/** Previews the file in each encoding in which its first non-ASCII text is valid. */
export function previewsOf(bytes: Uint8Array): EncodingPreview[] {
  if (hasManyZeros(peekText(bytes.subarray(0, PREVIEW_BYTES)))) return [];
  const start = Math.max(0, bytes.findIndex((byte) => byte > 0x7f) - CONTEXT);
  const excerpt = bytes.subarray(start, start + PREVIEW_BYTES);
  return Object.entries(ENCODINGS).flatMap(([encoding, label]) => {
    const text = peekText(excerpt, encoding);
    // Ignore the last character, which the end of the excerpt may have cut in two.
    if (INVALID.test(text.slice(0, -1))) return [];
    return { encoding, label: label(), sample: sampleOf(text) };
  });
}

/**
 * Returns a few non-ASCII names or words. It skips those that add no new letter, because similar encodings share some
 * letters, such as `ó`.
 */
export function sampleOf(text: string): string {
  const samples: string[] = [];
  for (const [sample] of text.matchAll(SAMPLE)) {
    const letters = sample.match(/\P{ASCII}/gu) ?? [];
    if (letters.some((letter) => !samples.join('').includes(letter))) samples.push(sample.trim());
    if (samples.length === SAMPLES_MAX) break;
  }
  return samples.join(', ');
}
