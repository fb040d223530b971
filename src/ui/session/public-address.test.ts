import { expect, test } from 'vitest';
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
      reason: expect.stringContaining('Try 192.168.1.20'),
    });
  },
);

test('only loopback names are local', () => {
  const local = ['localhost', 'app.localhost', '127.0.0.2', '0.0.0.0', '[::1]'];
  const others = ['localhost.example.org', '127.example.org', '10.0.0.1'];
  expect([...local, ...others].filter(isLocalHost)).toEqual(local);
});
