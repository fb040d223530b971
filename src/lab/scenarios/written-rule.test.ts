// Tests rules that a learner writes to replace one of the engine's decisions.

import { expect, test } from 'vitest';
import { activeFaultCommands } from '../../sim/active-faults.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { replayProblem } from '../../storm/run/replays.ts';
import { culpritOf } from '../../projections/topics/rules/written-words.ts';
import { withSaves } from '../../testing/harness/drivers/replays.ts';
import { ALL_RULES } from '../../tikv/node/all-rules.ts';
import { ENDLESS_TALK, stepOnWrittenRules } from '../../tikv/node/written-step.ts';
import type { Node } from '../../tikv/node/node.ts';
import { decide } from '../../tikv/rules/decide.ts';
import { writtenEntry } from '../../tikv/rules/written-rules.ts';

test('a written rule decides, is explained, survives a restart and a checkpoint, and can be undone', async () => {
  const lab = await labOf();
  await runAll(lab, ['rule commit {copies == voters}', 'set-timer s1 300ms']);
  await runAll(lab, ["wait until {peer('s1').commit == 6}", 'kill s3', 'put ann 1', 'wait 500ms']);
  expect(lab.evaluate('op(1).ended')).toMatchObject({ value: false });
  expect(await lab.run('why s1')).toMatchObject({
    text: expect.stringContaining(
      'On S1, your rule said no, where TiKV says yes: “copies == voters” is “2 == 3” here.',
    ),
  });
  expect(JSON.stringify(await lab.run('why entry 6'))).toMatch(/^[^`]*“copies == voters”[^`]*$/);
  const recording = lab.conductor.recording();
  expect(await replayProblem(recording, lab.hash())).toBeNull();
  expect(await withSaves(recording, 1)).toBe(lab.hash());
  const command = { type: 'write-rule', rule: 'commit', text: 'copies == voters' };
  expect(await activeFaultCommands(recording)).toContainEqual(command);
  await runAll(lab, ['rule commit off', 'put bob 2', 'wait until {op(2).ok}']);
  await runAll(lab, ['rule vote {true}', 'rule vote {false}', 'undo']);
  expect(lab.world.written).toEqual({ vote: 'true' });
});

test('the console points at the mistake in a rule', async () => {
  const lab = await labOf();
  expect(await lab.run('rule vote {index >= myindex}')).toMatchObject({
    ok: false,
    from: 20,
    to: 27,
  });
  expect(await lab.run('rule vot {true}')).toMatchObject({
    reason: expect.stringContaining('`vote`?'),
  });
  expect(await lab.run('rule vote off')).toMatchObject({ ok: false });
  expect(await lab.give({ type: 'write-rule', rule: 'vote', text: 'index' })).toMatchObject({
    ok: false,
  });
  expect(lab.conductor.commands).toEqual([]);
});

test('a store that a written rule stops blames the rule, and its last answer is in the journal', async () => {
  const lab = await labOf();
  await runAll(lab, [
    'rule fit {true}',
    'set-timer s1 300ms',
    "wait until {peer('s3').commit == 6}",
  ]);
  expect(culpritOf(lab.world)).toBe('a bug in Loom');
  await runAll(lab, [
    'hold MsgAppend to s3',
    'put ann 1',
    'wait until {op(1).ok}',
    'discard MsgAppend to s3',
    'release all',
  ]);
  await runAll(lab, ["wait until {seen('node/panicked')} within 2s"]);
  expect(culpritOf(lab.world)).toBe('your rule');
  const expression = "last('node/rule-asked', e => e.node == 's3').facts.myTermThere";
  expect(lab.evaluate(expression)).toMatchObject({ ok: true, value: null });
});

test('a store stops after thousands of appends without a commit', () => {
  const append = {
    to: 's2',
    message: { type: 'raft', regionId: 1, message: { msgType: 'MsgAppend' } },
  };
  const output = {
    events: [],
    messages: Array.from({ length: 100 }, () => append),
    writes: [],
    timers: [],
  };
  const node = { step: () => output } as unknown as Node;
  const panicsAt = (every: number) => {
    const talk = { since: 0, appends: {} };
    const step = (i: number) =>
      stepOnWrittenRules(node, { type: 'timer', name: '', now: i * every }, talk);
    return Array.from({ length: 30 }, (_, i) => step(i).panic).indexOf(ENDLESS_TALK);
  };
  expect([panicsAt(1000), panicsAt(1_000_000)]).toEqual([20, -1]);
});

test('each named rule of Raft that can be written replaces its own function', () => {
  for (const rule of ALL_RULES) {
    if (!rule.id.startsWith('raft/') || rule.holds === undefined || !rule.writable) continue;
    for (const holds of [true, false]) {
      const broken = [writtenEntry(rule.id, String(holds))];
      expect(decide(rule, {} as never, broken)).toMatchObject({ rule: rule.id, holds });
    }
  }
});
