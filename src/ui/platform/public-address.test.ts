// Tests parsing the address at which others reach this Loom, and the warning about very long links.

import { expect, test, vi } from 'vitest';
import { copy } from './copy.ts';
import { useNotices } from './notices.ts';
import { isLocalHost, readPublicAddress } from './public-address.ts';

const page = new URL('http://localhost:5173/loom/');

test.each([
  [' 192.168.1.20 ', 'http://192.168.1.20:5173/loom/'],
  ['192.168.1.20:80', 'http://192.168.1.20/loom/'],
  ['desk.local', 'http://desk.local:5173/loom/'],
  ['[fd00::2]', 'http://[fd00::2]:5173/loom/'],
  ['example.org/course', 'http://example.org/course/'],
  ['https://ann:pw@example.org/a/index.html?scene=elect#x', 'https://example.org/a/index.html'],
])('%s is the address %s', (typed, base) => {
  expect(readPublicAddress(typed, page)).toEqual({ ok: true, base });
});

test.each(['', 'two words', 'ftp://example.org', 'javascript:alert(1)', 'localhost:80', '127.1'])(
  '"%s" is refused with an example',
  (typed) => {
    expect(readPublicAddress(typed, page)).toEqual({
      ok: false,
      kind: 'bad-input',
      reason: expect.stringContaining('Try 192.168.1.20'),
    });
  },
);

test('only loopback names are local', () => {
  const local = ['localhost', 'app.localhost', '127.0.0.2', '0.0.0.0', '[::1]'];
  const others = ['localhost.example.org', '127.example.org', '10.0.0.1'];
  expect([...local, ...others].filter(isLocalHost)).toEqual(local);
});

test('copying a link of more than 1,000 characters warns and offers a file', async () => {
  vi.stubGlobal('location', new URL('https://example.org/'));
  vi.stubGlobal('navigator', { clipboard: { writeText: () => Promise.resolve() } });
  const save = vi.fn();
  const notesFor = async (length: number) => {
    const text = 'https://example.org/#'.padEnd(length, 'a');
    await copy({ text, title: 'Link', link: { save }, feedback: 'caller' });
    return useNotices.getState().notices.filter(({ topic }) => topic === 'copy');
  };
  expect(await notesFor(1001)).toMatchObject([
    {
      text: expect.stringContaining('This link has 1,001 characters'),
      buttons: [{ label: 'Save as a file', run: save }],
    },
  ]);
  expect(await notesFor(1000)).toEqual([]);
});
