// Decodes a file's bytes to text, detecting its encoding. Every file that a user opens in Loom passes through here.

import { t } from '../../language/translate.ts';
import { refuse, type Read } from '../recording/recording-format.ts';

// Available in both browsers and Node, and safe for pure code because it reads only its argument.
declare const TextDecoder: new (
  encoding: string,
  options: { fatal: boolean },
) => { decode(bytes: Uint8Array): string };

export interface DecodedText {
  /** The text, with any byte order mark removed and line endings normalized to `\n`. */
  readonly text: string;
  /** The name of the encoding, if it had to be guessed. */
  readonly guess: string | null;
}

export type BinaryKind = 'pdf' | 'picture' | 'zip' | 'other-archive' | 'old-office' | 'binary';

const BINARY_NAMES: Readonly<Record<BinaryKind, () => string>> = {
  pdf: () => t('a PDF file'),
  picture: () => t('a picture'),
  zip: () => t('a zip archive or an office document'),
  'other-archive': () => t('an archive other than zip'),
  'old-office': () => t('a file in an old format of Office or Outlook'),
  binary: () => t('a binary file'),
};

export const binaryName = (kind: BinaryKind): string => BINARY_NAMES[kind]();

export const guessNote = (guess: string): string =>
  t(
    'This file is not valid UTF-8, so it was read as {encoding}. If a letter looks wrong, save it as UTF-8.',
    { encoding: guess === 'UTF-8' ? t('UTF-8 with damaged letters') : guess },
  );

/** Reads a lesson, script or recording. A script may have a zero byte in a key, so only known binary formats are refused. */
export function readFileText(bytes: Uint8Array): Read<DecodedText> {
  const kind = knownKind(bytes);
  return kind === null
    ? { ok: true, ...decodeText(bytes) }
    : refuse(
        t('This is {what}, not a text file. Save it as plain text.', { what: binaryName(kind) }),
      );
}

export function decodeText(bytes: Uint8Array): DecodedText {
  const unicode = unicodeOf(bytes);
  if (unicode !== null) return { text: normalizeLines(unicode), guess: null };
  const [guess, text] = guessEncoding(bytes);
  return { text: normalizeLines(text), guess };
}

/** Normalizes line endings, and strips a byte order mark, a DOS Ctrl-Z, and the Markdown fence that chat apps add. */
export function normalizeLines(text: string): string {
  const lines = text.replace(/^\uFEFF+/, '').replace(/\r\r?\n|\r/g, '\n');
  const content = lines.endsWith('\u001A') ? lines.slice(0, -1) : lines;
  // Leave an empty line in place of the opening fence, so that line numbers in errors still match the file.
  return /^```[\w-]*(\n[^]*\n)```\s*$/.exec(content)?.[1] ?? content;
}

/** Decodes bytes, or returns null if they are invalid in this encoding or the runtime does not support it. */
export function decodeAs(encoding: string, bytes: Uint8Array, fatal = true): string | null {
  try {
    return new TextDecoder(encoding, { fatal }).decode(bytes);
  } catch {
    return null;
  }
}

function unicodeOf(bytes: Uint8Array): string | null {
  const startsWithBom = (...bom: number[]) => bom.every((byte, i) => bytes[i] === byte);
  // Without a byte order mark, the zero bytes in ASCII characters reveal the width and byte order. The flags `a` to `d`
  // say whether zeros are common at each position in a group of four bytes.
  const head = bytes.subarray(0, 4096);
  const [a, b, c, d] = [0, 1, 2, 3].map(
    (place) => head.filter((byte, i) => i % 4 === place && byte === 0).length > head.length / 10,
  );
  if (startsWithBom(0xff, 0xfe, 0, 0) || (!a && c && d)) return utf32(bytes, true);
  if (startsWithBom(0, 0, 0xfe, 0xff) || (a && b && !d)) return utf32(bytes, false);
  if (startsWithBom(0xff, 0xfe) || (b && d && !a)) return decodeAs('utf-16le', bytes, false);
  if (startsWithBom(0xfe, 0xff) || (a && c && !b)) return decodeAs('utf-16be', bytes, false);
  return decodeAs('utf-8', bytes);
}

function utf32(bytes: Uint8Array, isLittle: boolean): string | null {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let text = '';
  for (let at = 0; at + 4 <= bytes.length; at += 4) {
    const codePoint = view.getUint32(at, isLittle);
    if (codePoint > 0x10ffff) return null;
    text += String.fromCodePoint(codePoint);
  }
  return text;
}

/** The Windows-1252 characters from 0x80 to 0x9F. Some Node releases treat that encoding as Latin-1, which lacks them. */
const WINDOWS = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008DŽ\u008F\u0090‘’“”•–—˜™š›œ\u009DžŸ';

const decodeWestern = (bytes: Uint8Array): string =>
  (decodeAs('latin1', bytes) ?? '').replace(
    /[\u0080-\u009F]/g,
    (char) => WINDOWS[char.charCodeAt(0) - 0x80] ?? char,
  );

/** Encodings whose non-ASCII bytes tend to be consecutive, unlike Western text. Each has a pattern for plausible text. */
// Untranslated: these are the names of encodings.
const NON_WESTERN: readonly (readonly [name: string, encoding: string, looks: RegExp])[] = [
  ['Shift JIS', 'shift_jis', /[\u3041-\u30FF]{2}/],
  ['Windows-1251', 'windows-1251', /^(?:[^\u0080-\uFFFF]|[«»—–№]|[А-ЯЁ]?[а-яё]+(?![А-ЯЁа-яё]))*$/],
  ['GB 18030', 'gb18030', /^[^\uE000-\uF8FF]*$/],
  ['Windows-1251', 'windows-1251', /[а-я]{3}/],
];

function guessEncoding(bytes: Uint8Array): readonly [name: string, text: string] {
  const head = bytes.subarray(0, 65_536);
  const sample = decodeWestern(head);
  const count = (pattern: RegExp) => (sample.match(pattern) ?? []).join('').length;
  // Prefer UTF-8 if only a few bytes are invalid, as when a file was truncated in the middle of a character.
  const loose = decodeAs('utf-8', head, false) ?? '';
  if ((loose.match(/[^\0-\x7F\uFFFD]/g) ?? []).length > 2 * (loose.split('\uFFFD').length - 1))
    return ['UTF-8', decodeAs('utf-8', bytes, false) ?? ''];
  if (count(/[^\0-\x7F]{3,}/g) > count(/[^\0-\x7F]/g) / 2)
    for (const [name, encoding, plausible] of NON_WESTERN) {
      const text = decodeAs(encoding, bytes);
      if (text !== null && plausible.test(text.slice(0, 4096))) return [name, text];
    }
  // Detect Mac OS Roman, whose accented lowercase letters appear in Windows-1252 as capitals or symbols in mid-word.
  const isMac = count(/[à-ÿ]/g) === 0 && /[a-z][ŠŽŸˆ‡‰ƒ\u008D\u008F\u0090]/.test(sample);
  const mac = isMac ? decodeAs('macintosh', bytes) : null;
  // Untranslated: these are the names of encodings.
  return mac === null ? ['Windows-1252', decodeWestern(bytes)] : ['Mac OS Roman', mac];
}

const SIGNATURES: readonly (readonly [begins: RegExp, kind: BinaryKind])[] = [
  [/^%PDF-/, 'pdf'],
  [/^(?:‰PNG|ÿØÿ|GIF8[79]a|RIFF.{4}WEBP|.{4}ftyp(?:heic|avif))/s, 'picture'],
  [/^PK[^ -~\s]{2}/, 'zip'],
  [/^(?:Rar![^ -~]|7z¼¯|[^ -~]‹[\b]|.{256}\0ustar)/s, 'other-archive'],
  [/^ÐÏ.à/s, 'old-office'],
];

function knownKind(bytes: Uint8Array): BinaryKind | null {
  const start = decodeWestern(bytes.subarray(0, 512));
  return SIGNATURES.find(([begins]) => begins.test(start))?.[1] ?? null;
}

/** Returns the kind of binary file, or null if the file is text. */
export const binaryKind = (bytes: Uint8Array): BinaryKind | null =>
  knownKind(bytes) ??
  (decodeText(bytes.subarray(0, 512)).text.split('\0').length > 4 ? 'binary' : null);
