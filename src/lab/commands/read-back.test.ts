// Tests that a cluster's recording can always be read back and replayed to produce the same journal. A command that
// cannot be recorded is rejected up front.

import { expect, test } from 'vitest';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import { replay } from '../../sim/replay.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import type { ClusterLab } from '../lab.ts';
import { printCommand } from './print-command.ts';
import { clusterProblem, readRecording } from '../recording/recording-format.ts';

const ready = ["wait until {leader('r1')}", 'wait 300ms'];
const repeated = (count: number, word: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => word(i)).join(' ');

async function expectReadBack(lab: ClusterLab): Promise<void> {
  const read = readRecording(lab.export());
  if (!read.ok) expect.fail(read.reason);
  expect(read.recording).toEqual(lab.conductor.recording());
  const again = await replay(read.recording, { hosts: memoryHosts() });
  expect(again.hash()).toBe(lab.hash());
}

test.each([
  ['a clock is set back by undo', ['skew s2 250ms', 'undo']],
  ['a leader is asked to split', ['split-at-leader m at s1']],
  [
    'all timers of nine stores',
    [4, 5, 6, 7, 8, 9].map((n) => `join s${n}`).concat('wait 1s', 'align-timers', 'spread-timers'),
  ],
])('%s', async (_, lines) => {
  const lab = await labOf();
  await runAll(lab, [...ready, ...lines, 'wait 1s']);
  await expectReadBack(lab);
});

test('timers are set on the stores that run, where others are down or gone', async () => {
  const lab = await labOf(7, { stores: 5 });
  await runAll(lab, [...ready, 'kill s2', 'destroy s3', 'align-timers 2s', 'spread-timers']);
  expect(lab.conductor.commands.slice(2).map(({ command }) => printCommand(command))).toEqual([
    'set-timer r1 s1 2s s4 2s s5 2s',
    'set-timer r1 s1 1s s4 1.3s s5 1.6s',
  ]);
});

test.each([
  ['a store with the number 0', 'scheduler add evict-leader-scheduler-0'],
  ['17 labels', `store label s1 ${repeated(17, (i) => `l${i}=1`)}`],
  ['17 labels of a new store', `join s4 ${repeated(17, (i) => `l${i}=1`)}`],
  [
    '17 location labels',
    `config set location-labels ${repeated(17, (i) => `l${i}`).replaceAll(' ', ',')}`,
  ],
  ['65 keys', `operator add split-region r1 ${repeated(65, (i) => `--keys k${i}`)}`],
])('%s are refused, and nothing is recorded', async (_, line) => {
  const lab = await labOf();
  await runAll(lab, ready);
  const before = lab.export();
  const answer = await lab.run(line);
  expect(answer.ok).toBe(false);
  expect(lab.export()).toBe(before);
  await expectReadBack(lab);
});

test.each([
  [
    'eight changes at once',
    `joint r1 ${repeated(8, (i) => `${i % 2 ? '+' : '-'}s${(i % 3) + 1}`)}`,
  ],
  ['eight timers', `set-timer r1 ${repeated(8, (i) => `s${(i % 3) + 1} 1500ms`)}`],
])('%s, with a store named twice', async (_, line) => {
  const lab = await labOf();
  await runAll(lab, ready);
  await runAll(lab, [line, 'wait 1s']);
  expect(lab.conductor.commands).toHaveLength(1);
  await expectReadBack(lab);
});

test.each([['config set client.rpc-timeout 1500.5'], ['config set client.rpc-timeout 1500500us']])(
  '`%s` does not stop the cluster',
  async (line) => {
    const lab = await labOf();
    await runAll(lab, ready);
    expect(await lab.run(line)).toMatchObject({
      ok: false,
      reason: 'client.rpc-timeout: must be a whole number of milliseconds.',
    });
    expect(
      await lab.give({ type: 'config-set', name: 'client.rpc-timeout', value: 1500.5 }),
    ).toMatchObject({ ok: false });
    await expectReadBack(lab);
  },
);

test('with the most location labels allowed, PD can still tell near from far', async () => {
  const lab = await labOf();
  const lines = ['a=1 b=1', 'a=1 b=2', 'a=1 b=3'].map(
    (labels, i) => `store label s${i + 1} ${labels}`,
  );
  await runAll(lab, [...ready, ...lines]);
  const nine = 'config set location-labels a,b,c,d,e,f,g,h,i';
  expect(await lab.run(nine)).toMatchObject({ ok: false });
  await runAll(lab, [nine.replace(',i', ''), 'join s4 a=2 b=1', 'wait 60s']);
  await expectReadBack(lab);
});

test('a Region is split at the key, whatever letters it has', async () => {
  const lab = await labOf();
  await runAll(lab, [...ready, 'split-at-leader r1 ü 😀', 'wait 1s']);
  await expectReadBack(lab);
  expect(await lab.run('region key ü')).toMatchObject({ ok: true });
  const bounds = Object.values(lab.world.regions).map(({ region }) => region.startKey);
  expect(bounds).toHaveLength(3);
  for (const bound of bounds) expect(bound).toMatch(/^[\0-\xff]*$/);
});

test('an invalid condition without braces is rejected, even with a very long run of spaces', async () => {
  const lab = await labOf();
  for (const end of ['', ' within 5s'])
    expect(await lab.run(`wait until x${' '.repeat(90_000)}y${end}`)).toMatchObject({ ok: false });
});

test('virtual time has an upper limit, so that it always fits in recordings and timestamps', async () => {
  const lab = await labOf();
  await runAll(lab, [...ready, ...['s1', 's2', 's3', 'pd', 'c1', 'c2'].map((id) => `kill ${id}`)]);
  expect(await lab.run('wait 150119987m')).toMatchObject({ ok: false });
  expect(await lab.run('wait until {false} within 150119987m')).toMatchObject({ ok: false });
  let days = 0;
  while (days < 500 && (await lab.run('wait 1440m')).ok) days += 1;
  expect(days).toBeGreaterThan(100);
  await runAll(lab, ['restart s1', 'restart s2', 'restart s3', 'restart pd', 'restart c1']);
  await runAll(lab, ["wait until {leader('r1')}", 'begin as t1', 'wait 1s']);
  expect(await lab.run('scheduler pause balance-region 150119987m')).toMatchObject({ ok: false });
  await expectReadBack(lab);
});

test('names of Object.prototype members are not treated as commands or settings', async () => {
  const lab = await labOf();
  for (const word of ['constructor', '__proto__', 'toString', 'hasOwnProperty']) {
    for (const line of [word, `help ${word}`, `config set ${word} 1`, `config show ${word}`]) {
      const answer = await lab.run(line);
      expect(answer.ok ? 'text' in answer && answer.text : answer.reason, line).toEqual(
        expect.stringContaining(word),
      );
    }
    const cluster = { stores: 1, clients: 1, settings: JSON.parse(`{"${word}":1}`) as object };
    expect(clusterProblem(cluster), word).toContain('There is no setting');
  }
});
