// Tests that opening the Traffic view repeatedly neither accumulates clusters nor loses one, with or without storage.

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

test.each([null, 'blocked'])(
  'both clusters survive repeated switching (memory: %s)',
  async (memory) => {
    const page = await open({ memory }, fakeBrowser({ webLocks: true })());
    const { call } = page;
    await call.run('put mine 1');
    await call.switchCluster(ANY);
    const start = await call.hash();
    const { regions, clients, samples } = await call.state();
    expect(Object.values(regions).map(({ data }) => data.length)).toEqual([100]);
    expect(clients['c1']?.load?.load).toMatchObject({ kind: 'traffic', rate: 30 });
    expect(samples.raw).toEqual([]);
    await call.run('put theirs 1');
    await call.run('load traffic 40/s');
    for (let visit = 0; visit < 2; visit++) {
      await call.switchCluster(null);
      expect(await call.export()).toContain('mine');
      await call.switchCluster(ANY);
      expect(await call.export()).toContain('theirs');
      expect((await call.state()).clients['c1']?.load?.load.rate).toBe(40);
    }
    expect(await names(page)).toEqual(['Cluster 1', 'Traffic']);
    await call.startOver();
    expect(await call.hash()).toBe(start);
    await call['histories.undo']();
    expect((await call.state()).traffic.lastLoad).toMatchObject({ load: { rate: 30 } });
    expect(await call.import(await call.export(), 'end')).toEqual({ ok: true });
  },
);

test('a second tab and a new seed each get their own Traffic cluster, and a plain URL opens neither', async () => {
  const newTab = fakeBrowser({ webLocks: true });
  const first = await open({ traffic: ANY }, newTab());
  const second = await open({ traffic: ANY }, newTab());
  expect([first, second].map(nameOf)).toEqual(['Traffic', 'Traffic 2']);
  const third = await open({}, newTab());
  expect(nameOf(third)).toBe('Cluster 1');
  await third.call.switchCluster({ seed: 7, last: null });
  const { cluster } = third.session.state();
  expect(cluster).toMatchObject({ name: 'Traffic 3', seed: 7 });
  await third.call.remove(cluster?.id ?? '');
  expect(nameOf(third)).toBe('Cluster 1');
  expect(await names(third)).toEqual(['Cluster 1', 'Traffic', 'Traffic 2']);
});

const countPowerCuts = async ({ call }: FakePage): Promise<number> =>
  (await call.export()).split('"power-cut"').length - 1;

const idOf = ({ session }: FakePage): string => session.state().cluster?.id ?? '';

test.each([null, 'workers'] as const)(
  'both clusters resume where they were left (host: %s)',
  async (host) => {
    const newTab = fakeBrowser({ webLocks: true });
    const tab = newTab();
    const page = await open({ host }, tab);
    const twin = await open({ memory: 'blocked' });
    const both = async (work: (call: FakePage['call']) => Promise<unknown>): Promise<void> => {
      for (const { call } of [page, twin])
        expect(await work(call)).toEqual(expect.objectContaining({ ok: true }));
      expect(await page.call.hash()).toBe(await twin.call.hash());
      expect(await page.call.export()).toBe(await twin.call.export());
    };
    const visits = [
      ['begin', 'put mine 1', 'pause s3', 'wait 2s', 'step'],
      ['load traffic 200/s', 'wait 500ms', 'step'],
      ['commit', 'resume s3', 'step', 'kill s2'],
      ['wait 100ms', 'kill c1', 'restart c1'],
      ['restart s2', 'destroy s3', 'wait 1s'],
      [],
    ];
    for (const [visit, lines] of visits.entries()) {
      for (const line of lines) await both((call) => call.run(line));
      await both((call) => call.switchCluster(visit % 2 === 0 ? ANY : null));
    }
    expect(page.session.state().histories).toHaveLength(1);
    tab.close();
    const reloaded = await open({ host }, newTab());
    expect(await countPowerCuts(reloaded)).toBe(1);
    expect(await reloaded.call.export()).toContain('mine');
    expect(reloaded.session.state().notices).toEqual([]);
  },
);

test('opening a cluster through the API still cuts the power, and changes from another tab take precedence', async () => {
  const newTab = fakeBrowser({ webLocks: true });
  const page = await open({}, newTab());
  const { call } = page;
  const originalId = idOf(page);
  await call.switchCluster(ANY);
  await call.switchCluster(originalId);
  expect(await countPowerCuts(page)).toBe(0);
  await call.switchCluster(ANY);
  await call.open(originalId);
  expect(await countPowerCuts(page)).toBe(1);
  const changes: ((other: FakePage['call']) => Promise<unknown>)[] = [
    (other) => other.run('wait 1s'),
    (other) => other.run('put theirs 1'),
    (other) => other.startOver(),
    (other) => other.startOver(),
    (other) => other.remove(originalId),
  ];
  for (const change of changes) {
    await call.switchCluster(ANY);
    const other = await open({}, newTab());
    await change(other.call);
    const theirs = { id: idOf(other), ...JSON.parse(await other.call.export()) };
    await other.call.switchCluster(ANY);
    await call.switchCluster(null);
    const { commands, end } = JSON.parse(await call.export());
    expect([idOf(page), end.at]).toEqual([theirs.id, theirs.end.at]);
    expect(commands).toMatchObject([...theirs.commands, { command: { type: 'power-cut' } }]);
    expect(page.session.state().notices).toEqual([]);
  }
});

test('a shared cluster starts its traffic again after a reload, unless it was ended', async () => {
  const sender = await open({}, fakeBrowser({ webLocks: true })());
  await sender.call.run('load traffic 40/s');
  const shared = await sender.call.export();
  const newTab = fakeBrowser({ webLocks: true });
  let tab = newTab();
  let page = await open({}, tab);
  const rateAfterReload = async (): Promise<number | undefined> => {
    tab.close();
    tab = newTab();
    page = await open({}, tab);
    return (await page.call.state()).clients['c1']?.load?.load.rate;
  };
  await page.call.import(shared, 'end');
  expect(await rateAfterReload()).toBe(40);
  expect(await rateAfterReload()).toBe(40);
  await page.call.run('load stop');
  expect(await rateAfterReload()).toBeUndefined();
  await page.call.startOver();
  expect(await rateAfterReload()).toBeUndefined();
});
