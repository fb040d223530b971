// Tests that a client can take over a dead client's expired lock, even if its RPC timeout is short.

import { expect, test } from 'vitest';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

test.each([
  { broken: [], status: 'ok' },
  { broken: ['client/outwait-lock-wait'], status: 'failed' },
])(
  'a client with a short timeout takes over an expired lock: $status',
  async ({ broken, status }) => {
    const settings = { 'client.rpc-timeout': 700, 'client.max-backoff': 1000 };
    const lab = await labOf(1, { settings, broken });
    await runAll(lab, ['c1: begin pessimistic', 'c1: lock a']);
    await lab.pass(4_000_000);
    await runAll(lab, ['kill c1']);
    await lab.pass(6_000_000);
    await runAll(lab, ['c2: begin pessimistic', 'c2: lock a']);
    await lab.pass(10_000_000);
    const last = lab.world.clients.c2?.ended.at(-1);
    expect(last).toMatchObject({ request: { type: 'lock' }, outcome: { status } });
  },
);
