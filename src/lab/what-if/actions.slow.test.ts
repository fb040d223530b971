// What if treats an action as one thing, and never leaves half a conversion.

import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { versionsNow } from '../../projections/topics/transactions/key-home.ts';
import { rebase } from '../../sim/rebase.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { actionLine, actionsIn, changeProblem, numberedCommands } from './change.ts';
import { whatIf } from './what-if.ts';

async function after(...lines: string[]) {
  const lab = await labOf(2);
  await runAll(lab, ['wait 3s']);
  for (const key of ['ann', 'bob', 'joe']) {
    const request = { type: 'put', key, value: '100' } as const;
    await lab.conductor.give(
      { type: 'request', client: 'c1', request },
      { mark: { role: 'sample' } },
    );
  }
  await runAll(lab, ['wait 1s', ...lines.flatMap((line) => [line, 'wait 4s'])]);
  const recording = lab.conductor.recording();
  const find = (text: string) =>
    must(
      actionsIn(recording).find((action) => actionLine(action).includes(text)),
      text,
    );
  return { recording, find, world: lab.world };
}

test('an action is listed once, and goes or moves as a whole', async () => {
  const { recording, find, world } = await after('try conflict');
  expect(numberedCommands(recording).slice(3)).toEqual([expect.stringMatching(/move.*; c2: move/)]);
  expect(world.timeline.faults).toEqual([]);
  expect(world.timeline.writes).toHaveLength(5);
  const { index, at } = find('move');
  const without = await whatIf(recording, { type: 'remove', index });
  expect(without.other.operations).toHaveLength(3);
  expect(without.sentence).toMatch(/^ann would be 100 instead of 50/);
  const { other } = await whatIf(recording, { type: 'move', index, at: at + 500_000 });
  expect(actionsIn(other.rebased.recording).slice(3)).toMatchObject([
    { at: at + 500_000, asked: [{}, {}] },
  ]);
  expect(await rebase(other.rebased.recording)).toMatchObject({ hash: other.rebased.hash });
});

test('a setup cannot be changed, overtaken or interrupted', async () => {
  const { recording, find } = await after('try move', 'kill c1');
  const { index, at } = find('move');
  expect(changeProblem(recording, { type: 'remove', index: index - 1 })).toMatch(/to prepare/);
  expect(changeProblem(recording, { type: 'move', index, at: 0 })).toMatch(/preparing/);
  expect(changeProblem(recording, { type: 'move', index: index + 1, at: at - 1 })).toMatch(
    /preparing/,
  );
});

test('a conversion copies the values of the changed history', async () => {
  const { recording, find } = await after('put ann 5', 'try split');
  const without = async (line: string) =>
    (await whatIf(recording, { type: 'remove', index: find(line).index })).sentence;
  expect(await without('put ann 5')).toBe('ann would be 100 instead of 5.');
  expect(await without('put joe')).toBe('joe would not exist.');
});

test('a conversion that cannot finish is left out with its action', async () => {
  const { recording, find } = await after('kill pd', 'restart pd', 'try move');
  const { other, dropped } = await whatIf(recording, {
    type: 'remove',
    index: find('restart').index,
  });
  expect(dropped).toEqual([expect.stringMatching(/move 30.*could not have made/)]);
  expect(other.world.regions[1]?.data).toHaveLength(3);
  expect(versionsNow(other.world)).toEqual([]);
});
