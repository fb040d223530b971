// Tests `window.lab` against the contract in lab/client/page-api.ts. Methods must return the right results, be
// deterministic when awaited with time stopped, and reject bad input with a message and no side effects.

import { expect, test, type Page } from './support/test.ts';
import { complete, openStopped, run, waitForPhase, SMALL_WINDOW } from './support/live-page.ts';
import { eventfulRecording, replayInNode } from './support/recordings.ts';
import { settled } from './support/settled.ts';
import type { Recording } from '../src/sim/recording.ts';

test.use(SMALL_WINDOW);

/** Opens a paused cluster at its start time, so that its state is identical on every page. */
async function openPaused(page: Page): Promise<void> {
  await openStopped(page, '?seed=31');
}

/** Runs a typical sequence of commands and waits through `window.lab`. */
const runScript = async (page: Page): Promise<string> => {
  await page.evaluate(async () => {
    await window.lab.until("leader('r1') == 's1' or leader('r1') == 's2' or leader('r1') == 's3'");
    await window.lab.run('put ann 43');
    await window.lab.until('op(1).ended', { within: '5s' });
    for (let i = 0; i < 20; i++) await window.lab.step();
    await window.lab.run('kill s2');
    await window.lab.run('get ann');
    await window.lab.run('wait 1500ms');
    await window.lab.run('restart s2');
    await window.lab.run('wait until {op(2).ended} within 20s');
    const txn = await window.lab.client.begin();
    if (txn.ok) await txn.value.set('bob', '57');
    if (txn.ok) await txn.value.commit();
  });
  return page.evaluate(() => window.lab.hash());
};

test('while time is stopped, the same awaited calls give the same journal', async ({ page }) => {
  await openPaused(page);
  const opening = await page.evaluate(() => window.lab.now());
  const first = await runScript(page);
  await page.evaluate(() => window.lab.clusters.startOver());
  expect(await page.evaluate(() => window.lab.now())).toBe(opening);
  expect(await runScript(page)).toBe(first);
  const recording = JSON.parse(await page.evaluate(() => window.lab.export())) as Recording;
  expect((await replayInNode(recording)).hash).toBe(first);
});

test('a cluster opens shortly before its first election, and a wait can be canceled', async ({
  page,
}) => {
  await openPaused(page);
  const opening = await page.evaluate(() => window.lab.now());
  const first = await page.evaluate(async () => {
    await window.lab.run('wait 200ms');
    const { records } = await window.lab.events(0);
    return records.find(({ event }) => event.type === 'raft/became-pre-candidate')?.at;
  });
  expect(first).toBe(opening * 1000 + 150_000);

  const answer = await page.evaluate(async () => {
    const waiting = window.lab.until("leader('r1') == 's9'", { within: 80_000_000 });
    await window.lab.cancel();
    return waiting;
  });
  expect(answer).toMatchObject({ met: false, why: expect.stringContaining('stopped waiting') });
});

test('a write can be read back, and all of its records can be looked up @ci', async ({ page }) => {
  await openPaused(page);
  expect(await complete(page, 'put ann 43')).toMatchObject({ status: 'ok' });
  const { first, next } = await page.evaluate(async () => ({
    ...(await window.lab.events(0)),
    records: [],
  }));
  expect(first).toBe(0);
  const newest = await page.evaluate((n) => window.lab.events(n), next - 5);
  expect(newest.records.map(({ n }) => n)).toEqual([5, 4, 3, 2, 1].map((back) => next - back));
  expect(await complete(page, 'get ann')).toMatchObject({ result: { value: '43' } });
  // The client's calls mean what they say, and the page's ann is not a raw key.
  const read = await page.evaluate(() => window.lab.client.raw.get('ann'));
  expect(read).toEqual({ ok: true, value: null });
  await page.waitForFunction(() => window.lab.idle().then(({ idle }) => idle), null, {
    polling: 50,
  });
  await run(page, 'get ann');
  expect(await page.evaluate(() => window.lab.idle())).toMatchObject({
    idle: false,
    why: expect.stringContaining('Operation 4'),
  });
});

test('an exported recording opens in another page with the same journal, and continues', async ({
  page,
}) => {
  const { recording, hash } = await eventfulRecording(33);
  await openStopped(page, '?seed=31');
  const text = JSON.stringify(recording);
  expect(await page.evaluate((json) => window.lab.import(json), text)).toEqual({ ok: true });
  expect(await page.evaluate(() => window.lab.hash())).toBe(hash);
  expect(await complete(page, 'put zoe 1')).toMatchObject({ status: 'ok' });
  await page.reload();
  expect((await waitForPhase(page, 'running')).notices).toEqual([]);
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get zoe')).toMatchObject({ result: { value: '1' } });
});

test('bad input is rejected with a message, and only accepted commands are recorded @ci', async ({
  page,
}) => {
  await openPaused(page);
  const before = await page.evaluate(async () => [
    await window.lab.hash(),
    window.lab.status().cluster?.id,
  ]);
  const lines = [
    'kil s1',
    'kill s9',
    'put',
    'put ann',
    'wait soon',
    'cut s1 s1',
    'restart s1',
    'x'.repeat(99_999),
  ];
  for (const line of lines) {
    const answer = await page.evaluate((text) => window.lab.run(text), line);
    expect(answer, line.slice(0, 20)).toMatchObject({ ok: false });
    expect(answer.ok ? '' : answer.reason.length, line.slice(0, 20)).toBeGreaterThan(10);
  }
  const { recording } = await eventfulRecording(1);
  const [firstCommand] = recording.commands;
  const recordings: unknown[] = [
    'no json',
    { format: 'loom-recording/9' },
    { ...recording, seed: -1 },
    { ...recording, cluster: { ...recording.cluster, stores: 40 } },
    { ...recording, commands: [{ ...firstCommand, command: { type: 'kill', node: 's9' } }] },
    { ...recording, edition: 99 },
  ];
  for (const [i, bad] of recordings.entries()) {
    const answer = await page.evaluate((data) => window.lab.import(data), bad);
    expect(answer, `recording ${i}`).toMatchObject({
      ok: false,
      reason: expect.stringMatching(/.{15}/),
    });
  }
  expect(await page.evaluate(() => window.lab.until('1 +'))).toMatchObject({ met: false });
  expect(await page.evaluate(() => window.lab.until('true', { within: 'soon' }))).toMatchObject({
    met: false,
  });
  for (const plan of [{ stores: 9 }, { clients: 0 }, { seed: 1.5 }, { settings: { nothing: 1 } }]) {
    const whole = { stores: 3, clients: 1, seed: 1, settings: {}, ...plan };
    const answer = await page.evaluate((what) => window.lab.clusters.create(what as never), whole);
    expect(answer, JSON.stringify(plan)).toMatchObject({ ok: false });
  }
  await waitForPhase(page, 'running');
  expect(await page.evaluate(() => window.lab.status().cluster?.id)).toBe(before[1]);

  const commands = async () => {
    const text = await page.evaluate(() => window.lab.export());
    return (JSON.parse(text) as Recording).commands.length;
  };
  await page.evaluate(async () => {
    await window.lab.state();
    await window.lab.run('help');
    await window.lab.run('wait 100ms');
    await window.lab.run('restart s1');
    await window.lab.run('kil s1');
  });
  // External programs rely on these result shapes, and a misspelled method name must be undefined.
  const offered = await page.evaluate(async () => ({
    freshStart: await window.lab.clusters.freshStart(),
    mistyped: typeof Reflect.get(window.lab.clusters, 'freshStrat'),
    flightsAreList: Array.isArray((await window.lab.state()).flights),
  }));
  expect(offered).toEqual({
    freshStart: { ok: false, kind: 'nothing-damaged', reason: 'Nothing is damaged.' },
    mistyped: 'undefined',
    flightsAreList: true,
  });
  expect(await commands()).toBe(0);
  await run(page, 'kill s1');
  expect(await commands()).toBe(1);
});

test('a commit does not advance after a wait until the program awaits it', async ({ page }) => {
  await openPaused(page);
  const held = await page.evaluateHandle(async () => {
    const txn = await window.lab.client.begin();
    if (!txn.ok) throw new Error(txn.error.message);
    await txn.value.set('seat', 'Ann');
    return { commit: txn.value.commit(), locked: await window.lab.until("lock('seat') != null") };
  });
  await settled(page);
  const { met, at } = await held.evaluate(({ locked }) => locked);
  expect([met, await page.evaluate(() => window.lab.now())]).toEqual([true, at]);
  expect(await held.evaluate(({ commit }) => commit)).toMatchObject({ ok: true });
});
