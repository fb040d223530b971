// Runs exported demo scripts on an in-memory cluster. The page tests run them in a browser.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { below, newRng } from '../../base/rng.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { writeRecording } from '../../lab/recording/recording-format.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replayTo } from '../../sim/replay.ts';
import { SAME_LINES, START_CLUSTER } from '../../testing/fixtures/same-line.ts';
import { anyLine, ODD_KEYS, runDemoText } from '../../testing/fixtures/free-play.ts';
import { labOf, labOfRecording, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { labAt } from '../../testing/harness/drivers/lab-at.ts';
import { firstVisit, undoNewest } from '../../testing/harness/drivers/new-user.ts';
import { FIRST_STALE_SEED, whyRun } from '../../testing/harness/drivers/why-runs.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { demoFromRun } from './demo-from-run.ts';
import { sampled } from '../../testing/harness/whole-matrix.ts';

const demoOf = (lab: ClusterLab, hash: string | null = lab.hash()) =>
  demoFromRun({ recording: lab.conductor.recording(), hash }, 'test');

/** Exports this run as a demo, and checks that the demo gives the same journal. */
async function exportAndVerify(original: ClusterLab) {
  const made = await demoOf(original);
  if (!made.ok) expect.fail(made.reason);
  let lab!: ClusterLab;
  const demo = {
    open: async (address: string, { edition, api }: { edition: number; api: KeySpace }) =>
      (lab = await labAt(address, edition, api)).conductor.goLive(edition),
    run: (line: string) => runAll(lab, [line]),
    wait: (time: string) => runAll(lab, [`wait ${time}`]),
    view: () => undefined,
    hash: () => lab.hash(),
  };
  await runDemoText(made.text, demo, expect);
  expect(lab.hash()).toBe(original.hash());
  return { ...made, lab };
}

async function labAfter(...lines: string[]): Promise<ClusterLab> {
  const lab = await labOf();
  await runAll(lab, ['wait 3s', ...lines]);
  return lab;
}

const seeds = (count: number, from = 0) => Array.from({ length: count }, (_, i) => from + i);

test.each(seeds(sampled(8, 40)))(
  'free play with seed %i is exported as console lines, without a link',
  async (seed) => {
    const rng = newRng(seed, 'free-play');
    const lab = await (seed % 2
      ? firstVisit(seed)
      : labAt(`?bench&seed=${seed}&stores=5&clients=2&network.zones=3`));
    const began = lab.conductor.now;
    for (let move = 0; move < 30; move++) {
      const kind = below(rng, 25);
      if (kind === 0) await undoNewest(lab);
      else if (kind === 1)
        await lab.run(`back to ${began + below(rng, lab.conductor.now - began + 1)}us`);
      else await lab.run(anyLine(rng));
    }
    expect((await exportAndVerify(lab)).text).not.toContain('#m=');
  },
);

test.each([...seeds(sampled(1, 4)), ...seeds(sampled(1, 2), FIRST_STALE_SEED)])(
  'the requests and faults of seed %i are exported without warnings',
  async (seed) => {
    for await (const { lab, isOver } of whyRun(seed))
      if (isOver) expect((await exportAndVerify(lab)).warnings).toEqual([]);
  },
);

test('every command that a button can issue is exported without a link', async () => {
  for (const { before = [], line } of SAME_LINES) {
    const lab = await labOf();
    await runAll(lab, [
      ...START_CLUSTER.lines,
      "wait until {messages().some(m => m.kind == 'heartbeat')}",
    ]);
    const { id } = lab.world.flights.find(({ kind }) => kind === 'heartbeat')!;
    await runAll(
      lab,
      [...before, line].map((each) => each.replace('MESSAGE', id)),
    );
    expect((await exportAndVerify(lab)).text, line).not.toContain('#m=');
  }
});

test('the first screen’s actions are exported whole, so their setup stays hidden', async () => {
  const lab = await firstVisit(7);
  for (const action of ['kill', 'write --restart', 'split', 'move', 'conflict', 'put amy 1'])
    await runAll(lab, [`try ${action}`, 'wait 9s']);
  const demo = await exportAndVerify(lab);
  expect(demo.lab.export()).toBe(lab.export());
  expect(demo.text.match(/demo\.run/g)).toHaveLength(6);
  expect(demo.text).toContain("api: 'txn'");
});

test('odd keys stay text', async () => {
  const { text } = await exportAndVerify(
    await labAfter(...ODD_KEYS.map((key) => `put ${key} ${key}`)),
  );
  expect(text.match(/^ {2}await demo\.run\(.put .*\);$/gm)).toHaveLength(ODD_KEYS.length);
});

test('a command between two inputs of one instant is reached by steps', async () => {
  const { text } = await exportAndVerify(
    await labAfter('wait 999.999ms', 'step', 'step', 'kill s3', 'wait 1s'),
  );
  expect(text).toContain("i < 2; i++) await demo.run('step');\n  await demo.run('kill s3');");
});

test('a command issued in the past, before an instant’s inputs ran, is reached with `step --before`', async () => {
  const past = { at: 3_100_000, records: 0 };
  const whole = (await labAfter('wait 1s')).conductor.recording();
  const then = await replayTo(whole, past, { hosts: memoryHosts() });
  const lab = await labOfRecording(writeRecording(then.recording()));
  await runAll(lab, ['kill s3', 'wait 1s']);
  const demo = await exportAndVerify(lab);
  expect(demo.text).toContain("run('step --before');\n  await demo.run('kill s3');");
  expect(demo.lab.export()).toBe(lab.export());
});

test('a command that PD rejected is exported too', async () => {
  const lab = await labAfter();
  expect(await lab.run('store cancel-delete s1')).toMatchObject({ kind: 'pd-refused' });
  expect((await exportAndVerify(lab)).text).toContain("cancel-delete s1').catch(");
});

test('more than a day takes several waits', async () => {
  const kills = ['s1', 's2', 's3', 'pd', 'c1', 'c2'].map((node) => `kill ${node}`);
  await exportAndVerify(
    await labAfter(...kills, 'wait 1440m', 'wait 1440m', 'wait 1us', 'restart s1'),
  );
});

test.each<[string, (lab: ClusterLab) => Promise<unknown>]>([
  ['a reload', ({ conductor }) => conductor.give({ type: 'power-cut', kept: [] })],
  ['a crash', ({ conductor }) => conductor.give({ type: 'crash', node: 's1', kept: null })],
  [
    'a command without a line of its own',
    (lab) =>
      lab.give({
        type: 'admin',
        node: 's1',
        region: 1,
        request: { type: 'split', policy: 'usekey', keys: [] },
      }),
  ],
])('the run up to %s is a link, and a warning says so', async (_, act) => {
  const lab = await labAfter('put a 1');
  await act(lab);
  await runAll(lab, ['kill s2', 'wait 1.25s']);
  const { text, warnings } = await exportAndVerify(lab);
  expect(text).toMatch(/'#m=.*\n.*run\('kill s2'\);\n.*wait\('1.25s'\);\n.*expect/);
  expect(warnings).toEqual([expect.stringMatching(/begins at 3\.000/)]);
});

test('a start that URL parameters cannot express is exported as a link that skips nothing', async () => {
  for (const cluster of [{}, { accounts: ['a'] }, { broken: ['raft/vote-log'] }]) {
    const lab = await labOf(7, cluster);
    await runAll(lab, ['put a 1', 'wait 3s']);
    expect(await exportAndVerify(lab)).toMatchObject({
      text: expect.stringContaining('put a 1'),
      warnings: [],
    });
  }
});

test('a demo names its edition, and is a link up to an upgrade', async () => {
  const file = new URL('../../testing/testdata/820c564/raft-faults.json', import.meta.url);
  const lab = await labOfRecording(readFileSync(file, 'utf8'));
  expect((await exportAndVerify(lab)).text).toMatch(/edition: 1, api: 'raw' .*demo.wait/s);
  lab.conductor.goLive(3);
  await runAll(lab, ['wait 1s', 'put new 1', 'wait 1s']);
  expect((await exportAndVerify(lab)).text).toMatch(/#m=.*edition: 3, .*'put new 1'/s);
});

test('no demo is made for another hash, or with a link that Loom would not read', async () => {
  const lab = await labAfter('kill s1');
  expect(await demoOf(lab, null)).toMatchObject({ hash: lab.hash() });
  expect(await demoOf(lab, '0'.repeat(16))).toMatchObject({ ok: false });
  const rng = newRng(1, 'noise');
  const noise = () =>
    seeds(8000)
      .map(() => below(rng, 36).toString(36))
      .join('');
  await runAll(
    lab,
    seeds(40).map(() => `put a ${noise()}`),
  );
  await lab.conductor.give({ type: 'power-cut', kept: [] });
  expect(await demoOf(lab)).toMatchObject({ reason: expect.stringContaining('too long') });
});
