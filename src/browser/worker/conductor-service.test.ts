// Tests that the first screen's cluster starts before the code in deferred-code.ts has loaded.

import { expect, onTestFinished, test, vi } from 'vitest';
import { fakePage, type FakePage } from '../../testing/harness/fakes/fake-page.ts';

async function firstScreen(): Promise<FakePage> {
  vi.stubGlobal('navigator', {});
  const first = { stores: 3, clients: 1, seed: 1, settings: {}, filled: true } as const;
  const page = await fakePage({ first, memory: 'This is a test.' });
  onTestFinished(page.close);
  return page;
}

test('a rule that is disabled right after startup still causes a reported violation', async () => {
  const { call, session } = await firstScreen();
  await call.give({ type: 'mutate', rule: 'mut:M10', on: true });
  const request = { type: 'put', key: 'a', value: '1' } as const;
  await call.give({ type: 'request', client: 'c1', request });
  await call.until('false', { within: '2s' });
  expect(session.state().violations[0]?.violation.judge).toBe('inv:R8');
});

test('a link can be created and opened right after startup', async () => {
  const { call } = await firstScreen();
  const made = await call.link(null);
  const other = await firstScreen();
  await other.call.give({ type: 'kill', node: 's1' });
  expect(await other.call.openLink(made.ok ? made.fragment : '')).toEqual({ ok: true });
  expect(await other.call.hash()).toBe(await call.hash());
});

test.each<[string, (call: FakePage['call']) => Promise<unknown>, object]>([
  ['a condition', (call) => call.until('true', {}), { met: true }],
  ['a watched condition', (call) => call.reach('true', {}), { met: true }],
  ['an expression', (call) => call.evaluate('1 + 1'), { value: 2 }],
  [
    'a program’s request',
    (call) => call['program.start'](1, { type: 'ask', asked: [{ type: 'get', key: 'a' }, null] }),
    { ok: true },
  ],
  ['a history’s new name', (call) => call['histories.rename'](1, 'Mine'), { ok: true }],
  [
    'a command that PD refuses',
    (call) => call.give({ type: 'pd', request: { type: 'transfer-leader', region: 99, store: 1 } }),
    { kind: 'pd-refused' },
  ],
])('%s can be the first call', async (_name, send, answer) => {
  const { call, session } = await firstScreen();
  expect(session.state().histories).toMatchObject([{ number: 1, live: true }]);
  expect(await send(call)).toMatchObject(answer);
});
