// Checks that a recording gives the same journal in Node, with all nodes in one worker, with one worker per node over
// IndexedDB, and with nodes moving between the two. Playback switches at seeded points between single steps, normal speed
// and top speed. LOOM_SEEDS sets the number of seeds, LOOM_STEPS the number of single steps, and LOOM_STORMS the seeds of
// the randomized fault runs.

import { devices, expect, freshTest, test, type Page } from './support/test.ts';
import { between, newRng, type Rng } from '../src/base/rng.ts';
import type { Recording } from '../src/sim/recording.ts';
import { runSwarmOnce } from '../src/storm/mixed/mixed-storm.ts';
import { tunedRecording } from '../src/testing/fixtures/tuned-recording.ts';
import { isWholeMatrix } from '../src/testing/harness/whole-matrix.ts';
import { openLoom, reload, run, skipPainting, SMALL_WINDOW } from './support/live-page.ts';
import {
  busyRecording,
  countOf,
  eventfulRecording,
  growingRecording,
  replayInNode,
  MEMBERSHIP_RECORDS,
  membersRecording,
  type HashedRecording,
} from './support/recordings.ts';

test.use(SMALL_WINDOW);

test.describe.configure({ timeout: 480_000 });

const STEPS = countOf('LOOM_STEPS', 100);

/** Plays the recording to its end in the page, switching between playback speeds, and returns the final hash. */
async function playInPage(page: Page, { recording }: HashedRecording, rng: Rng): Promise<string> {
  const end = (recording.end?.at ?? 0) / 1000;
  const opened = await page.evaluate(async (data) => {
    await window.lab.stop();
    return window.lab.follow(data);
  }, recording as unknown);
  expect(opened).toEqual({ ok: true });
  await page.evaluate(
    async ({ end, first, steps }) => {
      const { lab } = window;
      // Time stops automatically at the end of the recording, and nowhere else.
      const runOn = async (speed: number | 'max', until: number) => {
        if ((await lab.now()) === end) return;
        await lab.play(speed);
        while (lab.status().playing && (await lab.now()) < until)
          await new Promise(requestAnimationFrame);
        await lab.stop();
      };
      await runOn('max', first);
      for (let i = 0; i < steps && (await lab.now()) < end; i++) await lab.step();
      await runOn(2000, (await lab.now()) + 1000);
      await runOn('max', Number.POSITIVE_INFINITY);
    },
    { end, first: between(rng, 0, Math.floor(end / 2)), steps: STEPS },
  );
  expect(await page.evaluate(() => window.lab.now())).toBe(end);
  return page.evaluate(() => window.lab.hash());
}

/** First checks in Node that the recording produces the intended records, and that a replay gives the same hash. */
async function checkInNode(
  recorded: HashedRecording,
  types: readonly string[],
): Promise<HashedRecording> {
  const { hash, records } = await replayInNode(recorded.recording);
  expect(hash).toBe(recorded.hash);
  const seen = new Set<string>(records.map(({ event }) => event.type));
  expect(types.filter((type) => !seen.has(type))).toEqual([]);
  return recorded;
}

const GROWTH_RECORDS = ['pd/split-reported', 'raftstore/snapshot-installed', 'pd/operator-ended'];

const TUNED_RECORDS = ['txn/committed', 'node/joined', 'raftstore/region-split'];

const HOSTS = [
  { query: '', is: ['workers', 'indexeddb'] },
  { query: '?host=workers', is: ['workers', 'indexeddb'] },
  { query: '?storage=memory', is: ['one', 'memory'] },
];

const RECORDINGS = [
  { name: 'kills, a partition, losses', record: eventfulRecording, holds: ['node/killed'] },
  {
    name: 'members, leaders, snapshots and clocks change',
    record: membersRecording,
    holds: MEMBERSHIP_RECORDS,
  },
  {
    name: 'splits, a store joins, another is emptied',
    record: growingRecording,
    holds: GROWTH_RECORDS,
  },
  {
    name: 'Requests run, and every control is tuned',
    record: tunedRecording,
    holds: TUNED_RECORDS,
  },
];

for (let seed = 1; seed <= countOf('LOOM_SEEDS', 1); seed++)
  for (const { name, record, holds } of RECORDINGS)
    test(`seed ${seed} gives the same journal in Node and in every host mode: ${name}`, async ({
      page,
    }) => {
      const recorded = await checkInNode(await record(seed), holds);
      for (const { query, is } of HOSTS) {
        const { host, storage } = await openLoom(page, query);
        expect([host, storage.kind]).toEqual(is);
        await skipPainting(page);
        const rng = newRng(seed, `paces${query}`);
        expect(await playInPage(page, recorded, rng), is.join(', ')).toBe(recorded.hash);
        const nodes = await page.evaluate(() => window.lab.hosts());
        const own = nodes.filter(({ worker }) => worker).map(({ node }) => node);
        const up = nodes.filter(({ status }) => status !== 'down').map(({ node }) => node);
        // Check the threads only if the URL selects a host mode. Otherwise the page chooses one based on the machine's
        // load.
        if (query !== '') expect(own).toEqual(host === 'workers' ? up : []);
      }
    });

test('with full queues, the hash matches Node’s in every host mode, in the past and after a reload', async ({
  page,
}) => {
  const recorded = await busyRecording(1);
  expect(JSON.stringify((await replayInNode(recorded.recording)).records)).toContain(
    'ServerIsBusy',
  );
  const expectNodesHash = async (): Promise<void> => {
    await page.evaluate(() => window.lab.stop());
    const recording = JSON.parse(await page.evaluate(() => window.lab.export())) as Recording;
    expect(recording.commands[0]).toMatchObject({ command: { type: 'load' } });
    expect(await page.evaluate(() => window.lab.hash())).toBe((await replayInNode(recording)).hash);
  };
  for (const { query, is } of HOSTS) {
    await openLoom(page, query);
    await skipPainting(page);
    expect(await playInPage(page, recorded, newRng(1, 'paces')), query).toBe(recorded.hash);
    for (const line of ['back to 3100ms', 'wait 100ms']) await run(page, line);
    await expectNodesHash();
    expect(await page.evaluate(async () => (await window.lab.state()).traffic.queues)).not.toEqual(
      {},
    );
    if (is.includes('memory')) continue;
    await reload(page);
    await expectNodesHash();
  }
});

const MERGED = 'raftstore/region-merged';
const FAILED_OVER = 'pd/lease-awaited';
const RECOVERED = 'pd/recovery-stage';

/** The seeds of the randomized fault runs, each with the record types that it was chosen to produce. */
const STORMS: readonly (readonly [seed: number, holds: readonly string[]])[] = process.env[
  'LOOM_STORMS'
]
  ?.split(',')
  .map((seed) => [Number(seed), []]) ?? [
  [125, [MERGED, FAILED_OVER]],
  ...(isWholeMatrix ? [[154, [FAILED_OVER]] as const] : []),
  [184, [RECOVERED]],
];

for (const [seed, holds] of STORMS)
  test(`random fault run ${seed} matches Node’s hash on workers and IndexedDB`, async ({
    page,
  }) => {
    const errors: string[] = [];
    page.on('pageerror', ({ message }) => errors.push(message));
    const recorded = await checkInNode(await runSwarmOnce(seed, []), holds);
    const { host, storage } = await openLoom(page, '?host=workers');
    expect([host, storage.kind]).toEqual(['workers', 'indexeddb']);
    await skipPainting(page);
    expect(await playInPage(page, recorded, newRng(seed, 'paces'))).toBe(recorded.hash);
    expect(errors).toEqual([]);
  });

freshTest.describe('under a driver, a browser that calls itself Firefox', () => {
  freshTest.use({ userAgent: devices['Desktop Firefox'].userAgent });

  freshTest(
    'runs the nodes in one thread, unless the address asks for workers',
    async ({ page }) => {
      expect((await openLoom(page, '')).host).toBe('one');
      expect((await openLoom(page, '?host=workers')).host).toBe('workers');
    },
  );
});
