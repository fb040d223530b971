// Tests that no acknowledged write is lost to random reloads under load, unexpected worker terminations, or kills and
// restarts. Each time, replaying the exported recording in Node must reproduce the disks in IndexedDB. LOOM_RELOADS,
// LOOM_TERMINATIONS and LOOM_KILLS set the counts, and LOOM_SEED seeds the timing.

// Use `freshTest` for the browser's normal frame rate, because these tests pick their timing by counting frames.
import { expect, freshTest as test, type Page } from './support/test.ts';
import { equalPlain } from '../src/base/plain.ts';
import { below, between, newRng, pick } from '../src/base/rng.ts';
import type { Recording } from '../src/sim/recording.ts';
import {
  complete,
  diskDigests,
  frames,
  openLoom,
  openStopped,
  reload,
  run,
  skipPainting,
  waitForNotice,
  SMALL_WINDOW,
} from './support/live-page.ts';
import { countOf, replayInNode } from './support/recordings.ts';

test.use(SMALL_WINDOW);

const RELOADS = countOf('LOOM_RELOADS', 2);
const TERMINATIONS = countOf('LOOM_TERMINATIONS', 2);
const KILLS = countOf('LOOM_KILLS', 4);

test.describe.configure({ timeout: 180_000 + 30_000 * Math.max(RELOADS, TERMINATIONS, KILLS) });

/** Starts a client that writes continuously, and logs acknowledged writes in storage that survives a reload. */
async function startLoad(page: Page): Promise<void> {
  await skipPainting(page);
  await page.evaluate(async () => {
    const acknowledged = JSON.parse(localStorage.getItem('acknowledged') ?? '[]') as number[];
    let { next: since } = await window.lab.events(0);
    let written = Number(localStorage.getItem('written') ?? 0);
    const load = { ending: false, ended: Promise.resolve() };
    const frame = async () => {
      const { records, next } = await window.lab.events(since);
      since = next;
      for (const { event } of records) {
        if (event.type !== 'client/op-ended' || event.outcome.status !== 'ok') continue;
        if (event.request.type === 'put') acknowledged.push(Number(event.request.value));
      }
      localStorage.setItem('acknowledged', JSON.stringify(acknowledged));
      const { clients } = await window.lab.state();
      if (Object.values(clients).flatMap(({ open }) => open).length >= 3) return;
      written += 1;
      localStorage.setItem('written', String(written));
      await window.lab.run(`put k${written} ${written}`);
    };
    const run = async () => {
      while (!load.ending) {
        await frame();
        await new Promise(requestAnimationFrame);
      }
    };
    load.ended = run();
    Object.assign(window, { load });
  });
}

/** Stops the client's writes, and stops time. */
async function stopLoad(page: Page): Promise<void> {
  await page.evaluate(async () => {
    const { load } = window as unknown as { load?: { ending: boolean; ended: Promise<void> } };
    if (load !== undefined) load.ending = true;
    await load?.ended;
    await window.lab.stop();
  });
}

const acknowledged = (page: Page): Promise<number[]> =>
  page.evaluate(() => JSON.parse(localStorage.getItem('acknowledged') ?? '[]') as number[]);

/** Checks that replaying the recording in Node gives the same journal, and the same disk contents as IndexedDB. */
async function checkAll(page: Page): Promise<void> {
  await stopLoad(page);
  const status = await page.evaluate(() => window.lab.status());
  expect(status.notices.map(({ kind }) => kind)).not.toContain('history-begins-anew');
  const recording = JSON.parse(await page.evaluate(() => window.lab.export())) as Recording;
  const { hash, disks, records } = await replayInNode(recording);
  if ((await page.evaluate(() => window.lab.hash())) !== hash) {
    const { first, records: lived } = await page.evaluate(() => window.lab.events(0));
    const n = lived.findIndex((record, i) => !equalPlain(record, records[first + i]));
    expect(lived.slice(n, n + 2), 'the first record that differs').toEqual(
      records.slice(first + n, first + n + 2),
    );
  }
  const empty = (await replayInNode({ ...recording, commands: [], end: null })).disks;
  /** Poll the disks, because the latest writes reach the write-ahead log first and the disks shortly after. */
  const onDisks = async () => {
    const stored = await diskDigests(page);
    const digestOf = (node: string) => {
      const name = Object.keys(stored).find((each) => each.endsWith(`/${node}`));
      return name === undefined ? empty[node] : stored[name];
    };
    return Object.fromEntries(Object.keys(disks).map((node) => [node, digestOf(node)]));
  };
  await expect.poll(onDisks).toEqual(disks);
}

async function readBack(page: Page, values: readonly number[]): Promise<void> {
  const outcome = (await complete(page, 'scan k l limit 10000')) as {
    result: { pairs: [string, string][] };
  };
  const found = new Set(outcome.result.pairs.map(([, value]) => Number(value)));
  expect(values.filter((value) => !found.has(value))).toEqual([]);
}

test('if the cluster’s thread crashes, the page reopens the cluster and answers every line @ci', async ({
  page,
}) => {
  /** Ends the worker silently, as the browser does when it runs out of memory. */
  const crash = () => {
    const conductor = page.workers().findLast((worker) => worker.url().includes('conductor'));
    return conductor?.evaluate(() => void setTimeout(() => self.close()));
  };
  await openStopped(page, '?seed=11');
  expect(await complete(page, 'put ann 43')).toMatchObject({ status: 'ok' });
  const { cluster } = await page.evaluate(() => window.lab.status());
  const waiting = page.evaluate(() => window.lab.until('false', { within: '80000s' }));
  await crash();
  expect(await waiting).toMatchObject({ met: false, why: expect.stringContaining('crashed') });
  await waitForNotice(page, 'thread-replaced');
  // Requests made in the meantime wait for the new thread.
  expect(await complete(page, 'get ann')).toMatchObject({ result: { value: '43' } });
  expect((await page.evaluate(() => window.lab.status())).cluster?.id).toBe(cluster?.id);

  // If a second crash follows immediately, the page asks the user what to do and offers to open other clusters.
  await crash();
  await page.waitForFunction(() => window.lab.status().phase.name === 'failed');
  await page.getByRole('button', { name: 'Open', exact: true }).click();
  await page.waitForFunction(() => window.lab.status().phase.name === 'running');
  await page.evaluate(() => window.lab.stop());
  expect(await complete(page, 'get ann')).toMatchObject({ result: { value: '43' } });
});

test('reloads at random moments under load lose no acknowledged write', async ({ page }) => {
  const rng = newRng(Number(process.env['LOOM_SEED'] ?? 1), 'reloads');
  await openLoom(page, '?seed=11');
  for (let i = 0; i < RELOADS; i++) {
    await page.evaluate(
      (speed) => window.lab.play(speed),
      pick(rng, [250, 1000, 4000, 'max'] as const),
    );
    await startLoad(page);
    await frames(page, between(rng, 10, 100));
    const before = await acknowledged(page);
    await reload(page);
    await checkAll(page);
    await readBack(page, before);
  }
  expect((await acknowledged(page)).length).toBeGreaterThan(RELOADS);
});

test('an unexpected worker exit counts as a power loss on its node, and loses no acknowledged write', async ({
  page,
}) => {
  const rng = newRng(Number(process.env['LOOM_SEED'] ?? 1), 'terminations');
  await openLoom(page, '?seed=12');
  for (let i = 0; i < TERMINATIONS; i++) {
    const node = pick(rng, ['s1', 's2', 's3', 's1', 's2', 's3', 'pd1', 'c1']);
    await page.evaluate((speed) => window.lab.play(speed), pick(rng, [250, 1000, 4000] as const));
    await startLoad(page);
    await frames(page, between(rng, 10, 80));
    expect(await page.evaluate((name) => window.lab.terminateNode(name), node)).toBe(true);
    await waitForNotice(page, 'node-died');
    const status = () =>
      page.evaluate(
        async (name) => (await window.lab.hosts()).find((each) => each.node === name)?.status,
        node,
      );
    await expect.poll(status, { timeout: 60_000 }).toBe('down');
    const before = await acknowledged(page);
    await run(page, `restart ${node}`);
    await dismissAll(page);
    await checkAll(page);
    await readBack(page, before);
    if (below(rng, 2) === 0) await reload(page);
  }
});

test('kills and restarts lose no acknowledged write', async ({ page }) => {
  const rng = newRng(Number(process.env['LOOM_SEED'] ?? 1), 'kills');
  await openLoom(page, '?seed=13');
  await page.evaluate(() => window.lab.play(2000));
  await startLoad(page);
  for (let i = 0; i < KILLS; i++) {
    const node = pick(rng, ['s1', 's2', 's3', 'pd1']);
    await frames(page, between(rng, 5, 60));
    await run(page, `kill ${node}`);
    await frames(page, between(rng, 0, 60));
    await run(page, `restart ${node}`);
  }
  await frames(page, 30);
  const before = await acknowledged(page);
  expect(before.length).toBeGreaterThan(0);
  await checkAll(page);
  await readBack(page, before);
});

const dismissAll = (page: Page): Promise<void> =>
  page.evaluate(() => {
    for (const { id } of window.lab.status().notices) window.lab.dismiss(id);
  });
