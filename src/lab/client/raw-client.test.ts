// Tests the error that the raw client reports when parts of a batch fail.

import { expect, test } from 'vitest';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import { RawClient } from './raw-client.ts';

test('a batch does not report a definite failure while one of its writes may have happened', async () => {
  const last = { type: 'unreachable', node: 's1' } as const;
  const rest = { type: 'gave-up', waitedMs: 1, last } as const;
  const outcomes: Record<string, ClientOutcome> = {
    a: { status: 'failed', why: rest },
    b: { status: 'undetermined', why: { type: 'timed-out', node: 's2' } },
    c: { status: 'undetermined', why: { type: 'partly-done', done: 1, rest } },
  };
  const raw = new RawClient(async (request) => ({
    ok: true,
    client: 'c1',
    outcome: outcomes['keys' in request ? (request.keys[0] ?? '') : ''] ?? null,
  }));
  // The first request holds 64 keys, and the second holds b.
  const more = Array.from({ length: 63 }, (_, i) => `k${i}`);
  expect(await raw.batchDelete(['a', ...more, 'b'])).toMatchObject({
    error: { type: 'undetermined' },
  });
  expect(await raw.batchDelete(['c', 'a'])).toMatchObject({
    error: { type: 'unavailable', message: expect.stringContaining('1 of the batch’s 2 writes') },
  });
});
