import { expect, test } from 'vitest';
import { readBody } from './read-body.ts';

/** Without a Content-Length, one byte at a time. */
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
  expect(await readBody(chunked('größe').response, 7)).toMatchObject({ ok: true, text: 'größe' });
});
