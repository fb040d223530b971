// Tests reading a response up to a size limit, and fetching a file that is hosted beside Loom.

import { afterEach, expect, test, vi } from 'vitest';
import { fetchBeside, readBody } from './read-body.ts';

afterEach(() => void vi.unstubAllGlobals());

/** Streams the text one byte at a time, without a Content-Length. */
function chunked(text: string) {
  const bytes = new TextEncoder().encode(text);
  const seen = { bytes: 0, isCanceled: false };
  const body = new ReadableStream<Uint8Array>({
    pull(controller) {
      if (seen.bytes === bytes.length) controller.close();
      else controller.enqueue(bytes.slice(seen.bytes, ++seen.bytes));
    },
    cancel: () => void (seen.isCanceled = true),
  });
  return { response: new Response(body), seen };
}

test('a chunked response is read only up to the limit', async () => {
  const { response, seen } = chunked('x'.repeat(1000));
  expect(await readBody(response, 10)).toMatchObject({ ok: false });
  expect(seen.isCanceled).toBe(true);
  expect(seen.bytes).toBeLessThan(20);
});

test('a response that just fits is whole, even if a chunk ends inside a character', async () => {
  expect(await readBody(chunked('größe').response, 7)).toMatchObject({
    ok: true,
    bytes: new TextEncoder().encode('größe'),
  });
});

const HOSTED = 'https://loom.example/class/';

function serve({ page = HOSTED, body = '', status = 200 }) {
  const fetch = vi.fn(async (_address: URL) => new Response(body, { status }));
  vi.stubGlobal('fetch', fetch);
  vi.stubGlobal('location', new URL(page));
  vi.stubGlobal('document', { baseURI: page });
  return fetch;
}

test('a file beside Loom is found under the page’s own path', async () => {
  const fetch = serve({ body: 'id: mine' });
  expect(await fetchBeside('a/b.yaml', 'lesson')).toMatchObject({ ok: true, text: 'id: mine' });
  expect(fetch.mock.calls.join()).toBe(`${HOSTED}a/b.yaml`);
});

test.each([
  ['is missing', 'b.yaml', { status: 404 }, 'no exercise at /class/b.yaml'],
  ['is answered with a page', 'b.yaml', { body: ' <!doctype html>' }, 'no exercise at'],
  ['is on another server', '//other.example/b.yaml', {}, 'same server'],
  ['is beside a class file', 'b.yaml', { page: 'file:///loom.html' }, 'Drag b.yaml'],
])('a file that %s is refused', async (_, path, site, reason) => {
  serve(site);
  expect(await fetchBeside(path, 'exercise')).toHaveProperty(
    'reason',
    expect.stringContaining(reason),
  );
});
