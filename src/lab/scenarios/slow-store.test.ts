// Tests evict-slow-store-scheduler on real nodes. A store with a slow or hung disk loses its leaders, and regains them
// once it recovers.

import { expect, test } from 'vitest';
import { leaderOf } from '../../projections/topics/cluster/selectors.ts';
import { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';

const ADD = 'scheduler add evict-slow-store-scheduler';

/** Starts a cluster in which S1 leads the only Region. */
async function cluster() {
  const records: JournalRecord[] = [];
  const lab = await labOf(1, { stores: 3, clients: 2 }, (some) => void records.push(...some));
  const run = (lines: string) => runAll(lab, lines.split('; '));
  await run(
    "wait 200ms; set-timer r1 s1 1100ms s2 1900ms s3 1900ms; wait until {leader('r1') == 's1' && quiet()}",
  );
  const outputOf = async (line: string): Promise<string> => {
    const answer = await lab.run(line);
    return !answer.ok ? answer.reason : answer.kind === 'text' ? answer.text : '';
  };
  const count = (type: JournalRecord['event']['type']): number =>
    records.filter(({ event }) => event.type === type).length;
  return { lab, records, run, outputOf, count };
}

test('a hung leader hands over even a Region whose split it could not apply', async () => {
  const { lab, records, run, outputOf, count } = await cluster();
  await run(`${ADD}; disk s1 stuck; c2: load append 10/s for 3s; wait 14s`);
  expect(count('raftstore/slow-leader-resigning')).toBeGreaterThan(0);
  expect(leaderOf(lab.world, 1)?.store).not.toBe('s1');
  expect(await outputOf('why r1')).toMatch(/slow score of 100/);
  await run("c1: put zzz 2; wait until {client('c1').last.ok} within 2s");
  expect(new InvariantMonitor().observe(records)).toEqual([]);
});

test('a slow store is evicted, stays evicted across a PD restart, and is released when it recovers', async () => {
  const { lab, run, outputOf, count } = await cluster();
  await run('disk s1 slow 300ms; c2: load hot 2/s; wait 2s');
  expect(await outputOf('store')).not.toContain('slow score');
  await run(`${ADD}; wait until {leader('r1') != 's1' && leader('r1') != null}; wait 1s`);
  expect(await outputOf('store')).toMatch(/s1 Up.*slow score 100\ns2 Up.*slow score 1\n/);
  expect(await outputOf('why r1')).toMatch(/the disk of S1 is slow[^]*slow score of 100/);
  await run('c2: load stop; kill pd1; restart pd1; wait 3s');
  expect(await outputOf('scheduler show')).toMatch(/evict-slow-store-scheduler s1$/);
  expect(
    (await outputOf('operator add transfer-leader r1 s1')) || lab.world.pd.refused?.reason,
  ).toContain('has found its disk slow');
  await run('disk s1 ok; wait 15s');
  expect(count('pd/slow-store-released')).toBe(0);
  await run("wait until {seen('pd/slow-store-released')} within 15s");
  await run('scheduler remove evict-slow-store-scheduler; wait 3s');
  expect(await outputOf('store')).not.toContain('slow score');
});

test('a paused scheduler evicts nobody, nor does one that sees two slow stores', async () => {
  const { run, outputOf, count } = await cluster();
  await run(
    `disk s1 stuck; disk s2 stuck; put ann 1; ${ADD}; scheduler pause evict-slow-store 10s; wait 13s`,
  );
  expect((await outputOf('store')).match(/slow score 100/g)).toHaveLength(2);
  expect(count('pd/slow-store-evicted')).toBe(0);
});

test('a follower with a full disk is not said to have caught up', async () => {
  const { run, outputOf } = await cluster();
  await run('disk s3 full; c2: load uniform 5/s; wait 4s');
  const answer = await outputOf('why s3');
  expect(answer).toContain('filled the disk of S3');
  expect(answer).not.toContain('catch up');
});
