// Tests the phase that the page reports while a `try` command runs a slow trial.

import { expect, onTestFinished, test, vi } from 'vitest';
import { fakePage } from '../../testing/harness/fakes/fake-page.ts';

test('a slow trial of an action is not reported as a replay of the history', async () => {
  vi.stubGlobal('navigator', {});
  const { call, session, close } = await fakePage({ memory: 'A test.' });
  onTestFinished(close);
  for (const line of ['wait 3s', 'put ann 1', 'put bob 1', 'wait 20s']) await call.run(line);
  let ms = performance.now();
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (ms += 3000));
  onTestFinished(() => clock.mockRestore());
  const reruns = new Set<string>();
  session.subscribe(() => {
    const { phase } = session.state();
    if (phase.name === 'rerunning') reruns.add(phase.whose);
  });
  expect(await call.run('try tie')).toMatchObject({ ok: true });
  expect([...reruns]).toEqual(['trial']);
});
