// Tests programs with several concurrent calls, in Node and through the page's threads. `LOOM_WAITS=200` tries more
// seeds.

import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { below, newRng, pick } from '../base/rng.ts';
import { fakePage } from '../testing/harness/fakes/fake-page.ts';
import { clientOf, startInMemory, type Client, type Lab, type Pair } from './library.ts';
import type { BrowserLab } from './page.ts';

interface Host {
  readonly lab: Lab | BrowserLab;
  readonly client: Client;
}

async function inNode(seed: number): Promise<Host> {
  const lab = await startInMemory({ seed });
  return { lab, client: clientOf(lab) };
}

/** Opens a fake page whose cluster starts in the same state as the in-memory one. */
async function inPage(seed: number) {
  vi.stubGlobal('navigator', {});
  const page = await fakePage({ memory: 'This is a test.' });
  onTestFinished(page.close);
  await page.lab.import((await startInMemory({ seed })).export());
  return { ...page, client: page.lab.client };
}

const isTrue = async ({ lab }: Host, condition: string): Promise<boolean> =>
  (await lab.until(condition, { within: 0 })).met;
const microsOf = async ({ lab }: Host): Promise<number> => Math.round((await lab.now()) * 1000);

async function yieldTurns(depth: number): Promise<void> {
  if (depth > 0) await yieldTurns(depth - 1);
}

async function beginWrites({ client }: Host, ...keys: string[]) {
  const begun = await client.begin();
  if (!begun.ok) throw new Error(begun.error.message);
  for (const key of keys) await begun.value.set(key, '1');
  return begun.value;
}

const pairs = (length: number): Pair[] => Array.from({ length }, (_, i) => [`k${i}`, 'v']);

describe.each([
  ['Node', inNode],
  ['the page', inPage],
])('in %s', (_name, open) => {
  test('a client can be killed mid-commit, however long the program takes to do it', async () => {
    const host = await open(4);
    const { lab } = host;
    await (await beginWrites(host, 'w')).commit();
    const commit = (await beginWrites(host, 'x', 'y', 'z')).commit();
    const { at } = await lab.until('locks().length == 3');
    await sleep(1);
    await lab.run('why c1');
    expect(await isTrue(host, 'locks().length == 3')).toBe(true);
    expect(await lab.run('kill c1')).toMatchObject({ at });
    expect(await commit).toMatchObject({ error: { type: 'client-died' } });
  });

  test('waits overlap, and the losers of a race still end on time', async () => {
    const { lab, client } = await open(2);
    const put = client.raw.put('a', '1');
    const batch = client.raw.batchPut(pairs(130));
    const long = lab.run('wait 7ms');
    const never = lab.until('false', { within: 5 });
    expect(await Promise.race([put, long, never, lab.run('wait 3ms')])).toMatchObject({ at: 3 });
    expect(await lab.now()).toBe(3);
    expect(await Promise.all([long, never])).toMatchObject([{ at: 7 }, { at: 5 }]);
    expect(await lab.idle()).toMatchObject({ idle: false });
    expect(await batch.catch(() => null)).toMatchObject({ ok: true });
    expect(await put).toMatchObject({ ok: true });
  });

  test('a call completes even if nothing awaits it', async () => {
    const { lab, client } = await open(2);
    void client.raw.put('a', '1');
    while ((await lab.state()).clients['c1']?.ended.length !== 1) await sleep(1);
    expect(await lab.now()).toBeGreaterThan(0);
  });

  test('invalid conditions and commands are explained', async () => {
    const { lab } = await open(1);
    const words: unknown = expect.stringContaining('must be a string');
    for (const wrong of [() => true, undefined, 5, ['true']] as unknown as string[]) {
      expect(await lab.until(wrong)).toMatchObject({ kind: 'bad-expression', why: words });
      expect(await lab.run(wrong)).toMatchObject({ kind: 'bad-line', reason: words });
      const other =
        'evaluate' in lab
          ? lab.evaluate(wrong)
          : (await lab.histories.actAt({ at: 0, records: null }, { line: wrong })).answer;
      expect(other).toMatchObject({ ok: false, reason: words });
    }
    expect(await lab.until('true', { within: (() => 1) as never })).toMatchObject({ met: false });
    const typo = "stores().some(s => s.statsu == 'up')";
    const why: unknown = expect.stringContaining('no field `statsu`. Did you mean `status`?');
    expect(await lab.until(typo, { within: 5 })).toMatchObject({ kind: 'timed-out', why });
    expect(await lab.run(`wait until {${typo}} within 5ms`)).toMatchObject({
      kind: 'timed-out',
      reason: why,
    });
  });
});

test('in the page, a pending call does not block frames, polling or another cluster', async () => {
  const { lab, client, call } = await inPage(3);
  const played = client.raw.put('a', '1');
  await lab.run('wait 1ms');
  await call.pump({ by: 5_000_000, idleBy: 0 }, false);
  expect([await played, await lab.now()]).toMatchObject([{ ok: true }, 5001]);

  const polled = client.raw.get('a');
  while ((await lab.now()) === 5001);
  expect(await polled).toMatchObject({ value: '1' });

  const waits = [lab.until('false'), lab.run('wait 1s'), lab.run('step')];
  await lab.cancel();
  for (const wait of waits) expect(await wait).toMatchObject({ kind: 'canceled' });

  const left = client.raw.batchPut(pairs(130));
  await lab.run('wait 1ms');
  expect((await lab.state()).clients['c1']?.open).toHaveLength(1);
  await lab.clusters.startOver();
  expect(await left).toMatchObject({ ok: false });
  expect(JSON.parse(await lab.export())).toMatchObject({ commands: [] });
});

test('a sequential program still has the hash that it had when edition 4 was released', async () => {
  const lab = await startInMemory({ seed: 6, edition: 4 });
  const client = clientOf(lab);
  await client.raw.batchPut(pairs(400));
  await (await beginWrites({ lab, client }, 'x')).commit();
  for (const line of ['step --before', 'wait 0ms', 'kill s1', 'step', 'wait 20ms'])
    await lab.run(line);
  await lab.until('false', { within: 70 });
  await client.raw.batchGet(pairs(300).map(([key]) => key));
  await client.raw.get('k1');
  expect(lab.hash()).toBe('ef798c3eb84385d0');
});

/** Conditions that change within a few simulation steps, but never as the immediate result of a test command. */
const CONDITIONS = [
  'locks().length > 0',
  'locks().length == 0',
  "messages().some(m => m.to == 'c1')",
  "messages().some(m => m.from == 's2')",
];

/** Runs one concurrent task of a random program, and returns the virtual times at which it acted. */
async function runTask(host: Host, seed: number, name: string): Promise<number[]> {
  const { lab, client } = host;
  const rng = newRng(seed, name);
  const pending: Promise<{ ok: boolean }>[] = [];
  const instants: number[] = [];
  const acts: (() => unknown)[] = [
    () => pending.push(client.raw.put(name, '1')),
    () => pending.push(client.raw.get(name).then((answer) => answer)),
    async () => {
      await Promise.all(pending);
      pending.push((await beginWrites(host, `${name}1`, `${name}2`)).commit());
    },
    async () => expect((await lab.step()).at).toBe(await lab.now()),
  ];
  for (let round = 0; round < 8; round++) {
    await pick(rng, acts)();
    const micros = below(rng, 150_000);
    const condition = below(rng, 3) === 0 ? null : pick(rng, CONDITIONS);
    const start = await microsOf(host);
    const answer = await (condition === null
      ? lab.run(`wait ${micros}us`)
      : lab.until(condition, { within: micros / 1000 }));
    await yieldTurns(below(rng, 200));
    const isMet = 'met' in answer && answer.met;
    expect(isMet ? await isTrue(host, condition ?? '') : (await microsOf(host)) - start).toBe(
      isMet || micros,
    );
    expect((await lab.run('help')).at).toBe(answer.at);
    instants.push(answer.at);
  }
  for (const answer of pending) expect(await answer).toMatchObject({ ok: true });
  return instants;
}

const SEEDS = Array.from({ length: Number(process.env['LOOM_WAITS'] ?? 3) }, (_, i) => i + 1);

test.each(SEEDS)(
  'with seed %i, waits end on time while calls are pending, and both hosts agree',
  async (seed) => {
    const runs: unknown[] = [];
    for (const host of [await inNode(seed), await inPage(seed)]) {
      await host.client.raw.put('first', '1');
      const names = ['a', 'b', 'c'].slice(seed % 3);
      const instants = await Promise.all(names.map((name) => runTask(host, seed, name)));
      runs.push([instants, await host.lab.hash()]);
    }
    expect(runs[1]).toEqual(runs[0]);
  },
);

test.each([inNode, inPage])(
  '`until` warns once about what it ignores, and still runs: %#',
  async (host) => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    const { lab } = await host(1);
    for (const options of [undefined, null, { within: 5 }, { timeout: 5 }, { timeout: 6 }, '5s', 5])
      expect(await lab.until('true', options as never)).toMatchObject({ met: true });
    expect(warn.mock.calls.flat()).toEqual([
      expect.stringMatching(/ignores the option `timeout`.*within/),
      expect.stringMatching(/ignores options that are not an object.*within/),
    ]);
  },
);

/** Sends this many writes at once, and counts how often Loom looks at the clients for each record. */
async function looksPerRecord(writes: number): Promise<number> {
  const lab = await startInMemory();
  const world = lab.state();
  let { clients } = world;
  let looks = 0;
  Object.defineProperty(world, 'clients', {
    get() {
      looks += 1;
      return clients;
    },
    set(changed: typeof clients) {
      clients = changed;
    },
  });
  const { raw } = clientOf(lab);
  const answers = await Promise.all(Array.from({ length: writes }, (_, i) => raw.put('a', `${i}`)));
  expect(answers.filter(({ ok }) => ok)).toHaveLength(writes);
  return looks / world.records;
}

test('the work for each record does not grow with the number of pending requests', async () => {
  expect(await looksPerRecord(50)).toBeLessThan(2 * (await looksPerRecord(5)));
});
