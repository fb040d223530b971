// Visits to Traffic neither pile up clusters nor lose one, with or without storage.

import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { fakePage, type FakePage } from '../../testing/harness/fakes/fake-page.ts';
import { fakeBrowser } from '../../testing/harness/fakes/fake-tabs.ts';

afterEach(() => void vi.unstubAllGlobals());

const ANY = { seed: null, last: null };

async function open(...args: Parameters<typeof fakePage>): Promise<FakePage> {
  const page = await fakePage(...args);
  onTestFinished(page.close);
  return page;
}

const nameOf = ({ session }: FakePage): string | undefined => session.state().cluster?.name;

const names = async ({ call }: FakePage): Promise<string[]> =>
  (await call.list()).clusters.map(({ name }) => name).toSorted();

test.each([null, 'blocked'])('both clusters outlast every visit (memory: %s)', async (memory) => {
  const page = await open({ memory }, fakeBrowser({ webLocks: true })());
  const { call } = page;
  await call.run('put mine 1');
  await call.switchTraffic(ANY);
  const start = await call.hash();
  const { regions, clients, samples } = await call.state();
  expect(Object.values(regions).map(({ data }) => data.length)).toEqual([100]);
  expect(clients['c1']?.load?.load).toMatchObject({ kind: 'traffic', rate: 30 });
  expect(samples.raw).toEqual([]);
  await call.run('put theirs 1');
  await call.run('load traffic 40/s');
  for (let visit = 0; visit < 2; visit++) {
    await call.switchTraffic(null);
    expect(await call.export()).toContain('mine');
    await call.switchTraffic(ANY);
    expect(await call.export()).toContain('theirs');
    expect((await call.state()).clients['c1']?.load?.load.rate).toBe(40);
  }
  expect(await names(page)).toEqual(['Cluster 1', 'Traffic']);
  await call.startOver();
  expect(await call.hash()).toBe(start);
  await call['histories.undo']();
  expect((await call.state()).traffic.lastLoad).toMatchObject({ load: { rate: 30 } });
  expect(await call.import(await call.export(), 'end')).toEqual({ ok: true });
});

test('a second tab and a new seed get their own, and a plain address gets neither', async () => {
  const newTab = fakeBrowser({ webLocks: true });
  const first = await open({ traffic: ANY }, newTab());
  const second = await open({ traffic: ANY }, newTab());
  expect([first, second].map(nameOf)).toEqual(['Traffic', 'Traffic 2']);
  const third = await open({}, newTab());
  expect(nameOf(third)).toBe('Cluster 1');
  await third.call.switchTraffic({ seed: 7, last: null });
  const { cluster } = third.session.state();
  expect(cluster).toMatchObject({ name: 'Traffic 3', seed: 7 });
  await third.call.remove(cluster?.id ?? '');
  expect(nameOf(third)).toBe('Cluster 1');
  expect(await names(third)).toEqual(['Cluster 1', 'Traffic', 'Traffic 2']);
});
