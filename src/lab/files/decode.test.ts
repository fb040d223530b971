// Tests that a file is read exactly, or refused with the cause.

import { expect, test } from 'vitest';
import { readFileText } from './decode.ts';
import { previewsOf } from './encodings.ts';

const TEXT = 'put café “\uFFFD”\nget café\n';

test('UTF-8 and marked UTF-16 are read with any line end, and a mark overrides a named encoding', () => {
  for (const end of ['\n', '\r\n', '\r']) {
    const text = TEXT.replaceAll('\n', end);
    const sixteen = () => Buffer.from(`\uFEFF${text}`, 'utf16le');
    expect(readFileText(Buffer.from(text))).toEqual({ ok: true, text: TEXT });
    for (const bytes of [Buffer.from(`\uFEFF${text}`), sixteen(), sixteen().swap16()])
      expect(readFileText(bytes, 'windows-1250')).toEqual({ ok: true, text: TEXT });
  }
});

test('any other file is refused with its cause', () => {
  const wide = (text: string) =>
    Buffer.from(new Uint32Array(Array.from(text, (char) => char.charCodeAt(0))).buffer);
  const reasonOf = (bytes: Uint8Array, encoding?: string) => {
    const read = readFileText(bytes, encoding);
    return read.ok ? read.text : read.reason;
  };
  for (const bytes of [Buffer.from('put a 1', 'utf16le'), wide(TEXT), wide(`\uFEFF${TEXT}`)]) {
    expect(reasonOf(bytes)).toMatch(/UTF-32, UTF-16 without a byte order mark/);
    expect(previewsOf(bytes)).toEqual([]);
  }
  expect(reasonOf(Buffer.from('a\r\nb\r\ncaf\xE9', 'latin1'))).toMatch(/^Line 3 .* UTF-8/);
  expect(reasonOf(Buffer.from('a\n李').subarray(0, -1))).toMatch(/^Line 2 .* damaged/);
  expect(reasonOf(Buffer.from('caf\xE9 1', 'latin1'), 'euc-kr')).toMatch(/^Line 1 .* EUC-KR/);
});

test('a preview reaches the letters that tell similar encodings apart', () => {
  const bytes = Buffer.from(`${'W\xF3jcik\n'.repeat(20)}B\xB9k\n`, 'latin1');
  expect(previewsOf(bytes).slice(0, 2)).toMatchObject([
    { encoding: 'windows-1252', sample: 'Wójcik, B¹k' },
    { encoding: 'windows-1250', sample: 'Wójcik, Bąk' },
  ]);
});
