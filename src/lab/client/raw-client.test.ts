import { expect, test } from 'vitest';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import { RawClient } from './raw-client.ts';

test('a batch does not report a definite failure while one of its writes may have happened', async () => {
  const last = { type: 'unreachable', node: 's1' } as const;
  const outcomes: Record<string, ClientOutcome> = {
    a: { status: 'failed', why: { type: 'gave-up', waitedMs: 1, last } },
    b: { status: 'undetermined', why: { type: 'timed-out', node: 's2' } },
    c: { status: 'ok', result: { type: 'delete' } },
  };
  const raw = new RawClient(async (request) => ({
    ok: true,
    client: 'c1',
    outcome: outcomes['key' in request ? request.key : ''] ?? null,
  }));
  expect(await raw.batchDelete(['a', 'b'])).toMatchObject({ error: { type: 'undetermined' } });
  expect(await raw.batchDelete(['a', 'c'])).toMatchObject({
    error: { type: 'unavailable', message: expect.stringContaining('1 of the batch’s 2 writes') },
  });
});
