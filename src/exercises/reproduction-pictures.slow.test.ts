// Tests that the picture for a counterexample's decisive step shows exactly the inputs that the rule was evaluated with.

// @ci
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { foldRecord } from '../projections/fold/fold.ts';
import { newWorld } from '../projections/state/world.ts';
import { recordsOf } from '../projections/topics/journal/search.ts';
import { why } from '../projections/explanations/why/why.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { replay } from '../sim/replay.ts';
import { findExercise } from './catalog.ts';
import { judgeRule } from './referee.ts';
import { reproductionPictures } from './reproduction-pictures.ts';

async function picturesOf(name: string, text: string) {
  const exercise = must(findExercise(name), 'an exercise');
  const tested = await judgeRule(exercise, text);
  const reproduction = must(tested.ok ? tested.verdict.story : null, 'a reproduction');
  const steps = await reproductionPictures(exercise, reproduction);
  const { rows, decision, judged } = must(
    steps.findLast((step) => step.decision),
    'a deciding step',
  );
  return { reproduction, rows, judged, facts: must(decision, 'a decision').facts };
}

test('a wrong vote is shown between the candidate’s log and the voter’s', async () => {
  const { rows, facts } = await picturesOf('vote', 'index >= myIndex');
  const [candidate, voter, other] = rows;
  expect(candidate).toMatchObject({ role: 'candidate', head: 'Without joe' });
  expect(candidate?.cells.at(-1)).toMatchObject({
    index: facts['index'],
    when: `term ${facts['term']}`,
    look: 'open',
  });
  expect(voter?.cells.at(-1)).toMatchObject({
    index: facts['myIndex'],
    when: `term ${facts['myTerm']}`,
    what: 'joe = 30',
    look: 'confirmed',
  });
  expect(other?.role).toBe('down');
});

test('a wrong commit names the entry that was judged, and “why” follows that entry', async () => {
  const { reproduction, rows, facts, judged } = await picturesOf('commit', 'copies > voters / 2');
  const holders = rows.filter(({ cells }) =>
    cells.some(({ index, when }) => index === judged && when === `term ${facts['entryTerm']}`),
  );
  expect(holders).toHaveLength(Number(facts['copies']));

  // S3 has a newer entry at the same index. The explanation must be about S1's entry, not that one.
  const world = newWorld();
  const records: JournalRecord[] = [];
  const onRecords = (more: readonly JournalRecord[]): void => void records.push(...more);
  await replay(reproduction.recording, { hosts: memoryHosts(), onRecords });
  for (const record of records) foldRecord(world, record);
  const n = reproduction.decision?.seq ?? 0;
  const { chain } = why({ world, records: recordsOf(records) }, { type: 'event', n });
  expect(chain.map(({ sentence }) => sentence).join(' ')).toContain(
    `S1 appended entry ${judged} for`,
  );
});

test('a missed conflict has the same timestamps in its facts and in its transactions', async () => {
  const { rows, facts } = await picturesOf('conflict', 'theirStart > myStart');
  const times = rows
    .filter(({ isClient }) => isClient)
    .map(({ cells }) => cells.map(({ when }) => when).filter((when) => when.startsWith('at ')));
  expect(times.slice(-2)).toEqual([
    [`at ${facts['theirStart']}`, `at ${facts['theirCommit']}`],
    [`at ${facts['myStart']}`],
  ]);
});

test('a second vote says which store got the first', async () => {
  const { rows, facts } = await picturesOf('vote-again', 'votedFor == null || longerLog');
  expect(rows[1]?.note).toBe(`It has voted for S2, whose replica has the id ${facts['votedFor']}.`);
});
