// Tests the notice that offers to return to the previous cluster after another one has replaced it.

import { expect, onTestFinished, test, vi } from 'vitest';
import { fakePage } from '../../testing/harness/fakes/fake-page.ts';
import { fakeBrowser } from '../../testing/harness/fakes/fake-tabs.ts';
import { noticesNow } from '../platform/notices.ts';
import { WorldSource } from '../state/cluster/world-source.ts';
import { openRecording } from './open-recording.ts';
import { returnOffer } from './return-offer.ts';

test('the notice’s button restores a cluster that was only in memory', async () => {
  vi.stubGlobal('navigator', {});
  const { session, close } = await fakePage({ memory: 'blocked' });
  onTestFinished(close);
  await session.run('put mine 1');
  const { warning } = await returnOffer(session);
  await session.clusters.create({ name: 'Other', stores: 1, clients: 1, seed: 1, settings: {} });
  expect(await session.exportRecording()).not.toContain('mine');
  warning?.buttons?.[0]?.run();
  expect(await session.exportRecording()).toContain('mine');
});

test('opening a file shows the notice, unless the file is rejected or replaces an untouched cluster', async () => {
  vi.stubGlobal('navigator', {});
  const { session, close } = await fakePage({ memory: 'blocked' });
  onTestFinished(close);
  const live = { session, source: new WorldSource(session) };
  const empty = await session.exportRecording();
  const open = async (text: string) => {
    await openRecording(live, { name: 'other.loom.json', text }, noticesNow());
    return noticesNow().at(-1)?.buttons?.[0];
  };
  expect(await open(empty)).toBeUndefined();
  await session.run('put mine 1');
  expect(await open('{')).toBeUndefined();
  const back = await open(empty);
  expect(await session.exportRecording()).not.toContain('mine');
  back?.run();
  expect(await session.exportRecording()).toContain('mine');
});

test('a stored cluster comes back without a power cut', async () => {
  const { session, close } = await fakePage({}, fakeBrowser({ webLocks: true })());
  onTestFinished(close);
  await session.run('put mine 1');
  const { buttons } = await returnOffer(session);
  await session.clusters.create({ name: 'Other', stores: 1, clients: 1, seed: 1, settings: {} });
  buttons[0]?.run();
  const recording = await session.exportRecording();
  expect(recording).toContain('mine');
  expect(recording).not.toContain('power-cut');
});
