// Tests that “What if” treats a multi-command action as a unit, so that it never leaves keys half converted from raw to
// transactional, or a key that is both.

// @ci
import { expect, test } from 'vitest';
import { must } from '../../base/assert.ts';
import { newRng, pick } from '../../base/rng.ts';
import { versionsNow } from '../../projections/topics/transactions/key-lookup.ts';
import { rebase } from '../../sim/rebase.ts';
import { labOf, runAll } from '../../testing/harness/drivers/lab-of.ts';
import { firstVisit } from '../../testing/harness/drivers/new-user.ts';
import { Histories } from '../histories/histories.ts';
import type { WhatIfChange } from '../verbs/verb.ts';
import { actionLine, actionsIn, changeProblem, numberedCommands } from './change.ts';
import { keyPairs } from './key-values.ts';
import { whatIf } from './what-if.ts';
import { printCommand } from '../commands/print-command.ts';

async function recordRun(...lines: string[]) {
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
      actionsIn(recording).find((action) => actionLine(action, printCommand).includes(text)),
      text,
    );
  return { recording, find, world: lab.world, lab };
}

test('an action is listed once, and is removed or moved as a unit', async () => {
  const { recording, find, world } = await recordRun('try conflict');
  expect(numberedCommands(recording).slice(3)).toEqual([expect.stringMatching(/move.*; c2: move/)]);
  expect(world.timeline.faults).toEqual([]);
  expect(world.timeline.writes).toHaveLength(5);
  const { index, at } = find('move');
  const without = await whatIf(recording, { type: 'remove', index });
  expect(without.other.operations).toHaveLength(3);
  expect(without.sentence).toMatch(/^ann would be 100 instead of 50/);
  const { other } = await whatIf(recording, { type: 'move', index, at: at + 500_000 });
  expect(actionsIn(other.rebased.recording).slice(3)).toMatchObject([
    { at: at + 500_000, mainCommands: [{}, {}] },
  ]);
  expect(await rebase(other.rebased.recording)).toMatchObject({ hash: other.rebased.hash });
});

test('setup commands cannot be changed, reordered or interrupted', async () => {
  const { recording, find } = await recordRun('try move', 'kill c1');
  const { index, at } = find('move');
  expect(changeProblem(recording, { type: 'remove', index: index - 1 })).toMatch(/to prepare/);
  expect(changeProblem(recording, { type: 'move', index, at: 0 })).toMatch(/preparing/);
  expect(changeProblem(recording, { type: 'move', index: index + 1, at: at - 1 })).toMatch(
    /preparing/,
  );
});

test('a conversion copies the values from the edited history', async () => {
  const { recording, find } = await recordRun('put ann 5', 'try split');
  const without = async (line: string) =>
    (await whatIf(recording, { type: 'remove', index: find(line).index })).sentence;
  expect(await without('put ann 5')).toBe('ann would be 100 instead of 5.');
  expect(await without('put joe')).toBe('joe would not exist.');
});

test('a conversion that cannot finish is dropped along with its action', async () => {
  const { recording, find } = await recordRun('kill pd', 'restart pd', 'try move');
  const { other, dropped } = await whatIf(recording, {
    type: 'remove',
    index: find('restart').index,
  });
  expect(dropped).toEqual([expect.stringMatching(/move 30.*could not have made/)]);
  expect(other.world.regions[1]?.data).toHaveLength(3);
  expect(versionsNow(other.world)).toEqual([]);
});

/** Removes the action that has this text, or moves it by `by` seconds. */
async function editHistory(lines: readonly string[], text: string, by?: number) {
  const { recording, find } = await recordRun(...lines);
  const { index, at } = find(text);
  const { other, dropped } = await whatIf(
    recording,
    by === undefined ? { type: 'remove', index } : { type: 'move', index, at: at + by * 1_000_000 },
  );
  expect(await rebase(other.rebased.recording)).toMatchObject({ hash: other.rebased.hash });
  const bob = keyPairs(other.world, other.world).flatMap(({ yours: { space, key, value } }) =>
    key === 'bob' && value !== null ? `${space} ${value}` : [],
  );
  return { bob: bob.join(', '), dropped: dropped.join('\n') };
}

test.each([
  ['put bob 7', 'txn 7'],
  ['delete bob', ''],
  ['batch-put bob 7 joe 8', 'txn 7'],
  ['batch-delete bob joe', ''],
])('%s becomes a transaction if it moves past the conversion', async (line, bob) => {
  expect(await editHistory([line, 'try split'], line, 6)).toEqual({ bob, dropped: '' });
});

test.each([
  ['put bob 7', 'txn 7'],
  ['delete bob', ''],
])('try %s becomes raw if it moves before the conversion', async (line, bob) => {
  const lines = ['wait 1s', 'try split', `try ${line}`];
  expect(await editHistory(lines, line, -6)).toEqual({ bob, dropped: '' });
});

test.each([
  [['cas bob 100 7', 'try split'], 'cas', 6, 'txn 100', /cas.*bob as a raw key/],
  [['delete-range b c', 'try split'], 'range', 6, 'txn 100', /range.*bob as a raw key/],
  [
    ['load names 20/s for 2s', 'try prepare', 'wait 1s'],
    'load',
    6,
    'txn 100',
    /load.*as a raw key/,
  ],
  [['wait 1s', 'try split', 'try move 5 bob joe'], 'move', -6, 'txn 100', /move.*still.*raw/],
  [['try split', 'begin', 'put bob 7', 'commit'], 'begin', undefined, 'txn 100', /as a raw key/],
  [
    ['begin', 'commit', 'put bob 7', 'begin', 'commit'],
    'commit',
    undefined,
    'raw 100',
    /still.*raw/,
  ],
  [
    ['kill pd', 'restart pd', 'try split', 'try put bob 7'],
    'restart',
    undefined,
    'raw 100',
    /bob 7.*still.*raw/,
  ],
])('any other write to the wrong key space is dropped: %j', async (...row) => {
  const [lines, text, by, bob, words] = row;
  expect(await editHistory(lines, text, by)).toEqual({
    bob,
    dropped: expect.stringMatching(words),
  });
});

test('a write delayed until after the conversion does not create a key in both spaces', async () => {
  const lines = ['isolate c2', 'c2: put bob 7', 'heal', 'try split'];
  expect(await editHistory(lines, 'heal', 6)).toEqual({
    bob: 'raw 7',
    dropped: expect.stringContaining('could not have made'),
  });
});

test('a conversion copies keys that exist only in the edited history', async () => {
  for (const line of ['delete bob', 'batch-delete ann bob joe'])
    expect(await editHistory([line, 'try prepare'], line)).toEqual({ bob: 'txn 100', dropped: '' });
});

test('a key that the user wrote to both spaces stays in both', async () => {
  expect(await editHistory(['try split', 'put bob 7'], 'put bob 7', 1)).toEqual({
    bob: 'raw 7, txn 100',
    dropped: '',
  });
});

const MOVES = [
  ...['write', 'put bob 7', 'delete ann', 'put ann 3', 'move', 'conflict'].map((request) => [
    `try ${request}`,
  ]),
  ['kill pd', 'restart pd'],
  ['kill c1', 'restart c1'],
  ['isolate c1', 'try put joe 1', 'heal'],
  ['kill c1 at before-answer'],
];

// `LOOM_WHAT_IFS=200` tries more runs.
test.each([...Array(Number(process.env['LOOM_WHAT_IFS'] ?? 3)).keys()])(
  'no edit to random run %i creates a key in both spaces',
  async (seed) => {
    const rng = newRng(seed, 'what-if');
    const lab = await firstVisit(seed);
    const some = () => [...pick(rng, MOVES), ...pick(rng, MOVES)];
    for (const line of [...some(), 'try split', ...some()]) {
      await lab.run(line);
      await lab.run(`wait ${pick(rng, [1, 300, 1500])}ms`);
    }
    await lab.run('wait 3s');
    const recording = lab.conductor.recording();
    const actions = actionsIn(recording);
    for (let i = 0; i < 6; i++) {
      const { index } = pick(rng, actions);
      const at = Math.max(0, pick(rng, recording.commands).at + pick(rng, [-1000, 0, 700_000]));
      const change: WhatIfChange = i < 2 ? { type: 'remove', index } : { type: 'move', index, at };
      if (changeProblem(recording, change) !== null) continue;
      const { world } = (await whatIf(recording, change)).other;
      const keys = keyPairs(world, world).flatMap(({ yours }) =>
        yours.value === null ? [] : yours.key,
      );
      expect(keys, JSON.stringify(change)).toEqual([...new Set(keys)]);
    }
  },
);

test.each([
  ['put ann 5', [], '70'],
  ['restart', [/split.*could not have made/, /move.*still have been raw/], '5'],
  ['split', [/move.*still have been raw/], '5'],
])('undoing %s adapts later commands to the sample keys', async (line, dropped, ann) => {
  const { lab, find } = await recordRun(
    'put ann 5',
    'kill pd',
    'restart pd',
    'try split',
    'move 30 ann bob',
  );
  expect(
    await (lab.histories instanceof Histories ? lab.histories : null)?.undo(find(line)),
  ).toMatchObject({
    dropped: dropped.map((words) => expect.stringMatching(words)),
  });
  expect(lab.evaluate("key('ann').value")).toMatchObject({ value: ann });
});
