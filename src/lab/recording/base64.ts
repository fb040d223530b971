// Encodes and decodes unpadded base64. `btoa` is unavailable to platform-independent code, and links need the URL-safe
// alphabet.

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';

export function base64UrlOf(bytes: Uint8Array): string {
  let out = '';
  for (let at = 0; at < bytes.length; at += 3) {
    const group = bytes.subarray(at, at + 3);
    const [a = 0, b = 0, c = 0] = group;
    const bits = (a << 16) | (b << 8) | c;
    const digits = group.length + 1;
    for (let digit = 0; digit < digits; digit++)
      out += DIGITS[(bits >>> (18 - 6 * digit)) & 63] ?? '';
  }
  return out;
}

/** Decodes URL-safe base64 to bytes, or returns null if the text is invalid. */
export function unitsOfBase64Url(text: string): Uint8Array | null {
  if (text.length % 4 === 1) return null;
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4));
  let bits = 0;
  let bitCount = 0;
  let next = 0;
  for (const char of text) {
    const digit = DIGITS.indexOf(char);
    if (digit < 0) return null;
    bits = ((bits << 6) | digit) & 0xffffff;
    bitCount += 6;
    if (bitCount < 8) continue;
    bitCount -= 8;
    bytes[next] = (bits >>> bitCount) & 0xff;
    next += 1;
  }
  return bytes;
}

/** Encodes with the standard alphabet, which `atob` and `data:` URLs expect. */
export const base64Of = (bytes: Uint8Array): string =>
  base64UrlOf(bytes).replaceAll('-', '+').replaceAll('_', '/');
