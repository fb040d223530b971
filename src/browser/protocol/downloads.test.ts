// Tests lazy imports whose download fails, with and without a retry.
import { beforeEach, expect, test, vi } from 'vitest';
import {
  importPart,
  isStalled,
  NotLoaded,
  retryDownloads,
  settledOrStalled,
  tryOnce,
} from './downloads.ts';

const server = vi.fn<typeof fetch>();
const part = (file: string) => importPart(async () => 'module', [file], 'https://loom.example/');

beforeEach(() => {
  server.mockReset().mockImplementation(async () => new Response('code'));
  vi.stubGlobal('fetch', server);
});

test('a failed import waits for Try again, which bypasses the cache, and is not fetched again after it succeeds', async () => {
  server.mockRejectedValueOnce(new TypeError('offline'));
  const waiting = part('again.js');
  await settledOrStalled(waiting);
  expect(isStalled()).toBe(true);

  retryDownloads();
  expect(isStalled()).toBe(false);
  expect([await waiting, await part('again.js')]).toEqual(['module', 'module']);
  expect(server.mock.calls.map(([, init]) => init?.cache)).toEqual(['default', 'reload']);
});

test.each([{ status: 404 }, { headers: { 'content-type': 'text/html' } }])(
  'an import without retries rejects a response with %j',
  async (init) => {
    server.mockResolvedValueOnce(new Response('Not found', init));
    await expect(tryOnce(() => part('once.js'))).rejects.toBeInstanceOf(NotLoaded);
    expect(isStalled()).toBe(false);
  },
);
