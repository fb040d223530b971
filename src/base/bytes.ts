// Byte strings have one code unit per byte (0 to 255), so they compare bytewise with `<`, clone cheaply and work as map
// keys. Typed text is converted to UTF-8 by hand, because TextEncoder belongs to the host.

/** A string whose code units are all below 256. */
export type Bytes = string;

/** Encodes text as UTF-8. A lone surrogate becomes U+FFFD. */
export function bytesOf(text: string): Bytes {
  let out = '';
  for (const char of text) {
    let point = char.codePointAt(0) as number;
    if (point >= 0xd800 && point < 0xe000) point = 0xfffd;
    if (point < 0x80) out += char;
    else if (point < 0x800) out += byte(0xc0 | (point >> 6)) + tail(point);
    else if (point < 0x10000) out += byte(0xe0 | (point >> 12)) + tail(point >> 6) + tail(point);
    else out += byte(0xf0 | (point >> 18)) + tail(point >> 12) + tail(point >> 6) + tail(point);
  }
  return out;
}

const byte = (value: number) => String.fromCharCode(value);
/** A UTF-8 continuation byte that holds the value's low six bits. */
const tail = (value: number) => byte(0x80 | (value & 0x3f));

/** Decodes UTF-8, writing invalid bytes as `\xNN`. For text shown to people, use `printable`. */
export function textOf(bytes: Bytes): string {
  let out = '';
  let i = 0;
  while (i < bytes.length) {
    const first = bytes.charCodeAt(i);
    const extraBytes = continuationCount(first);
    const point = extraBytes < 0 ? -1 : decode(bytes, i, first, extraBytes);
    if (point < 0) {
      out += `\\x${first.toString(16).padStart(2, '0')}`;
      i += 1;
    } else {
      out += String.fromCodePoint(point);
      i += 1 + extraBytes;
    }
  }
  return out;
}

/** The number of UTF-8 continuation bytes that follow this first byte, or -1 if it cannot start a character. */
function continuationCount(first: number): number {
  if (first < 0x80) return 0;
  if (first >= 0xf0) return 3;
  if (first >= 0xe0) return 2;
  return first >= 0xc2 ? 1 : -1;
}

/** The smallest code point that needs 0, 1, 2 or 3 continuation bytes. A longer encoding than needed is invalid. */
const SMALLEST = [0, 0x80, 0x800, 0x10000];

function decode(bytes: Bytes, at: number, first: number, extraBytes: number): number {
  let point = extraBytes === 0 ? first : first & (0x3f >> extraBytes);
  for (let k = 1; k <= extraBytes; k++) {
    const unit = bytes.charCodeAt(at + k);
    if (Number.isNaN(unit) || (unit & 0xc0) !== 0x80) return -1;
    point = (point << 6) | (unit & 0x3f);
  }
  const surrogate = point >= 0xd800 && point < 0xe000;
  return point < (SMALLEST[extraBytes] as number) || point > 0x10ffff || surrogate ? -1 : point;
}

/** True if every code unit is a byte. */
export function isBytes(value: string): boolean {
  return !/[\u0100-\uffff]/.test(value);
}

/** Encodes each byte as two hexadecimal digits. */
export function hexOf(bytes: Bytes): string {
  let out = '';
  for (let i = 0; i < bytes.length; i++) out += bytes.charCodeAt(i).toString(16).padStart(2, '0');
  return out;
}

/** Decodes hexadecimal text. Null if it is not valid hexadecimal. */
export function bytesOfHex(hex: string): Bytes | null {
  if (hex.length % 2 !== 0 || !/^[0-9a-f]*$/i.test(hex)) return null;
  let out = '';
  for (let i = 0; i < hex.length; i += 2) out += byte(Number.parseInt(hex.slice(i, i + 2), 16));
  return out;
}

/** Eight bytes, big-endian. `value` is a whole number from 0 to 2^53 − 1. */
export function u64Bytes(value: number): Bytes {
  const high = Math.floor(value / 4294967296);
  return u32Bytes(high) + u32Bytes(value >>> 0);
}

/** Four bytes, big-endian. */
export function u32Bytes(value: number): Bytes {
  return String.fromCharCode(value >>> 24, (value >>> 16) & 255, (value >>> 8) & 255, value & 255);
}

/** The keys with `from` ≤ key < `to`. An empty `to` means no upper bound. */
export interface BytesRange {
  readonly from: Bytes;
  readonly to: Bytes;
}

/** The smallest range that contains both. */
export function covering(a: BytesRange, b: BytesRange = a): BytesRange {
  const to = a.to > b.to ? a.to : b.to;
  return { from: a.from < b.from ? a.from : b.from, to: a.to === '' || b.to === '' ? '' : to };
}

export const isInRange = (key: Bytes, range: BytesRange): boolean =>
  key >= range.from && (range.to === '' || key < range.to);

/** Copies the string into new memory. V8 compares a slice of a longer string much more slowly, and keeps that string alive. */
export const detached = (bytes: Bytes): Bytes => [bytes.slice(0, 1), bytes.slice(1)].join('');

/** Compares keys bytewise, as they are ordered on disk. Unlike `localeCompare`, this does not depend on the locale. */
export const compareBytes = (a: Bytes, b: Bytes): number => (a < b ? -1 : a > b ? 1 : 0);
