// Tests shrinking a recording to a short reproduction of a violation or a condition.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { printCommand } from '../../lab/commands/print-command.ts';
import { readRecording, writeRecording } from '../../lab/recording/recording-format.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { Recording } from '../../sim/recording.ts';
import { replay } from '../../sim/replay.ts';
import { findReproduction } from './find-reproduction.ts';
import { conditions, firstHarm, notLinearizable, tryRecording, type Reproduction } from './harm.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { SHORT_LENGTH, shrink } from './shrink.ts';
import { recordingEnd, withAllRules } from './edits.ts';
import { reproductionSteps } from './reproduction-words.ts';

async function recordingOf(script: string, cluster = {}): Promise<Recording> {
  const lab = await labOf(7, cluster);
  await runAll(lab, script.split('; '));
  return lab.conductor.recording();
}

const linesOf = ({ recording }: Reproduction) =>
  recording.commands.map(({ command }) => printCommand(command));

async function expectReplays({ recording, hash }: Reproduction): Promise<void> {
  const read = readRecording(writeRecording(recording, hash));
  if (!read.ok) throw new Error(read.reason);
  expect((await replay(read.recording, { hosts: memoryHosts() })).hash()).toBe(hash);
}

const NOISY =
  'wait 3s; put a 1; wait 2s; c2: put b 2; pause s5; wait 1s; resume s5; c3: put ann 43; wait 4s; get a; wait 2s';

test('a condition keeps only the command, the nodes and the time that it needs', async () => {
  const cluster = { stores: 5, clients: 3, settings: { 'network.latency': 20 } };
  const target = conditions(["key('ann').value == '43'"]);
  const reproduction = must(
    (await tryRecording(await recordingOf(NOISY, cluster), target)).reproduction,
    'a reproduction',
  );
  const shrunk = await shrink(reproduction, { target });
  expect(linesOf(shrunk)).toEqual(['put ann 43']);
  expect(shrunk.recording.cluster).toEqual({ stores: 3, clients: 1, settings: {} });
  expect(recordingEnd(shrunk.recording)).toBeLessThan(3_000_000);
  expect(shrunk.isFinished).toBe(true);
  await expectReplays(shrunk);
  expect(await shrink(reproduction, { target })).toEqual(shrunk);

  const limited = await shrink(reproduction, { target, limit: { runs: 2 } });
  expect([limited.runs, limited.isFinished]).toEqual([2, false]);
  const stopped = await shrink(reproduction, { target, onProgress: () => 'stop' });
  expect([stopped.runs, stopped.isFinished]).toEqual([1, false]);
  await expectReplays(stopped);
});

test('long pauses are removed first, so that later runs are quick', async () => {
  const target = conditions(["key('ann').value == '43'"]);
  const recording = await recordingOf('wait 40s; put ann 43; wait 1s');
  const reproduction = must((await tryRecording(recording, target)).reproduction, 'a reproduction');
  const shrunk = await shrink(reproduction, { target, limit: { runs: 1 } });
  expect(recordingEnd(shrunk.recording)).toBeLessThan(11_000_000);
});

test('a run that keeps every invariant has no violation to shrink', async () => {
  expect(await firstHarm(await recordingOf('wait 2s; put a 1; wait 1s'))).toBeNull();
});

test('a stale read is shrunk as a non-linearizable history', async () => {
  const lab = await labOf(7, {
    broken: ['mut:M13'],
    settings: { 'raftstore.check-quorum': false },
  });
  await runAll(lab, ["wait until {leader('r1')}", 'put a 1', 'c2: get a', 'wait 1s', 'put b 1']);
  const old = lab.evaluate("leader('r1')");
  const leader = old.ok && typeof old.value === 'string' ? old.value : '';
  const others = ['s1', 's2', 's3'].filter((store) => store !== leader).join(',');
  await runAll(lab, [`partition ${leader},c2|${others},c1,pd1`, 'wait 3s', 'put a 2', 'wait 8s']);
  await runAll(lab, ['c2: get a', 'wait 1s']);
  const { reproduction } = await tryRecording(lab.conductor.recording(), notLinearizable);
  const shrunk = await shrink(must(reproduction, 'a stale read'), { limit: { runs: 30 } });
  expect(shrunk.harm.id).toBe('history');
  expect(linesOf(shrunk)).not.toContain('put b 1');
  await expectReplays(shrunk);
});

test('storms find a short reproduction that fails only with the rule off', async () => {
  const found = await findReproduction('mut:M19', { from: 1, seeds: 1, seconds: 10 });
  const reproduction = must(found.reproduction, 'a reproduction');
  expect(found.first?.breach).toContain(`${reproduction.harm.id} at record`);
  expect(reproduction.recording.commands.length).toBeLessThanOrEqual(SHORT_LENGTH);
  expect((await firstHarm(reproduction.recording))?.harm).toEqual(reproduction.harm);
  expect(await firstHarm(withAllRules(reproduction.recording))).toBeNull();
  await expectReplays(reproduction);
  const steps = await reproductionSteps(reproduction);
  expect(steps.flatMap(({ line }) => line ?? [])).toEqual(linesOf(reproduction));
  expect(steps.map(({ words }) => words).join('\n')).toMatch(/c\d asked to write/);
});

test('a search that finds nothing says how many storms it ran', async () => {
  const found = await findReproduction('mut:M03', { from: 1, seeds: 2, seconds: 1 });
  expect(found).toEqual({ storms: 2, first: null, reproduction: null });
});
