// The first screen's cluster starts before the judges and the links have arrived.

import { expect, onTestFinished, test, vi } from 'vitest';
import { fakePage, type FakePage } from '../../testing/harness/fake-page.ts';

async function firstScreen(): Promise<FakePage> {
  vi.stubGlobal('navigator', {});
  const first = { stores: 3, clients: 1, seed: 1, settings: {}, filled: true } as const;
  const page = await fakePage({ first, memory: 'This is a test.' });
  onTestFinished(page.close);
  return page;
}

test('a rule that is broken at once is judged', async () => {
  const { call, session } = await firstScreen();
  await call.give({ type: 'mutate', rule: 'mut:M10', on: true });
  const request = { type: 'put', key: 'a', value: '1' } as const;
  await call.give({ type: 'request', client: 'c1', request });
  await call.until('false', { within: '2s' });
  expect(session.state().violations[0]?.violation.judge).toBe('inv:R8');
});

test('a link can be made and opened at once', async () => {
  const { call } = await firstScreen();
  const made = await call.link(null);
  const other = await firstScreen();
  await other.call.give({ type: 'kill', node: 's1' });
  expect(await other.call.openLink(made.ok ? made.fragment : '')).toEqual({ ok: true });
  expect(await other.call.hash()).toBe(await call.hash());
});
