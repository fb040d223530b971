import { expect, onTestFinished, test, vi } from 'vitest';
import { fakePage } from '../../testing/harness/fakes/fake-page.ts';
import { wayBack } from './way-back.ts';

test('a cluster that was only in memory comes back from the note that says so', async () => {
  vi.stubGlobal('navigator', {});
  const { session, close } = await fakePage({ memory: 'blocked' });
  onTestFinished(close);
  await session.run('put mine 1');
  const { warning } = await wayBack(session);
  await session.clusters.create({ name: 'Other', stores: 1, clients: 1, seed: 1, settings: {} });
  expect(await session.exportRecording()).not.toContain('mine');
  warning?.buttons?.[0]?.run();
  expect(await session.exportRecording()).toContain('mine');
});
