// Tests choosing an edition (engine version) and a kind of keys through the page's URL.

// @ci
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { kindOfKey } from '../../projections/explanations/actions/key-kinds.ts';
import type { Recording } from '../../sim/recording.ts';
import { fakePage } from '../../testing/harness/fakes/fake-page.ts';
import type { SettingChanges } from '../../tikv/config.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import type { OpenRequest } from '../protocol/protocol.ts';

async function pageIn(edition: string, link: string | null = null) {
  vi.stubGlobal('navigator', {});
  const page = await fakePage({ memory: 'A test.', edition, link });
  onTestFinished(page.close);
  /** Runs the lines, and returns the history's initial engine version followed by each upgrade. */
  const editionsAfter = async (...lines: string[]): Promise<number[]> => {
    for (const line of lines) expect(await page.call.run(line)).toMatchObject({ ok: true });
    const recording: Recording = JSON.parse(await page.call.export());
    const upgrades = recording.commands.flatMap(({ command }) =>
      command.type === 'upgrade' ? [command.edition] : [],
    );
    return [recording.edition, ...upgrades];
  };
  return { ...page, editionsAfter };
}

test('a cluster keeps the requested edition across history changes and starting over', async () => {
  const { call, session, editionsAfter } = await pageIn('2');
  expect(await editionsAfter('wait 3s', 'try write', 'wait 1s', 'step')).toEqual([2]);
  expect(await editionsAfter('back to 3s', 'kill s1', 'wait 1s')).toEqual([2]);
  await call.startOver(true);
  expect(await editionsAfter('wait 1s')).toEqual([2]);
  await call.create({ seed: 5, stores: 1, clients: 1, settings: {} });
  expect(await editionsAfter('wait 1s')).toEqual([2]);
  expect(session.state().notices).toEqual([]);
});

test('an older history is upgraded only to the requested edition, and a newer one is unchanged', async () => {
  const file = new URL('../../testing/testdata/820c564/link.txt', import.meta.url);
  const third = await pageIn('3', readFileSync(file, 'utf8').trim());
  expect(await third.editionsAfter('wait 1s')).toEqual([1, 3]);
  const second = await pageIn('2');
  await second.call.import(await third.call.export(), 'end');
  expect(await second.editionsAfter('wait 1s')).toEqual([1, 3]);
});

test.each([
  ['0', 'is not an edition'],
  ['2.5', 'is not an edition'],
  [`${NEWEST_EDITION + 1}`, 'a newer version'],
])('edition=%s is refused', async (edition, words) => {
  const { session, editionsAfter } = await pageIn(edition);
  expect(await editionsAfter()).toEqual([NEWEST_EDITION]);
  expect(session.state().notices).toMatchObject([{ reason: expect.stringContaining(words) }]);
});

async function sampledPage(request: Partial<OpenRequest>, settings: SettingChanges = {}) {
  vi.stubGlobal('navigator', {});
  const first = { stores: 3, clients: 1, seed: 1, settings, filled: true } as const;
  const page = await fakePage({ memory: 'A test.', first, ...request });
  onTestFinished(page.close);
  return page;
}

test.each([
  [{}, {}, 'txn', []],
  [{ api: 'raw' }, {}, 'raw', []],
  [{}, { 'client.raw-keys': true }, 'raw', []],
  [{ edition: '6' }, {}, 'raw', ['ann', 'bob', 'joe']],
])('with %o and %o, the sample keys are %s, and these convert: %j', async (...row) => {
  const [request, settings, kind, converting] = row;
  const { call, session } = await sampledPage(request, settings);
  const world = await call.state();
  expect(['ann', 'bob', 'joe'].map((key) => kindOfKey(world, key))).toEqual([kind, kind, kind]);
  expect(world.samples.raw).toEqual(converting);
  const dialects: unknown[] = [];
  session.onRecords({ reset: (begin) => dialects.push(begin?.dialect), records: () => undefined });
  expect(dialects).toEqual([world.dialect]);
});

test.each([
  [{ api: 'both' }, 'is not a kind of key'],
  [{ api: 'txn', edition: '6' }, 'always has api raw'],
])('%o gets a notice', async (request, words) => {
  const { session } = await sampledPage(request);
  expect(session.state().notices).toMatchObject([{ reason: expect.stringContaining(words) }]);
});
