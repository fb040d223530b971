// Tests what the side panel says about a selected log entry: who has it, and whether they are a majority.

import { expect, test } from 'vitest';
import type { World } from '../../../projections/state/world.ts';
import { HandJournal } from '../../../testing/fixtures/hand-journal.ts';
import { worldOf } from '../../../testing/fixtures/world-of.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { entryFacts } from './entry-facts.ts';

/** Returns the details as text, with a line each for the content, the answer, the majority, and every row and field. */
function linesOf(world: World, index: number): string[] {
  const { state, answer, remark, parts } = entryFacts(world, 1, index)!;
  const rows = parts.flatMap((part) =>
    'fields' in part ? part.fields.map(({ name, value }) => [name, value]) : part.rows,
  );
  const lines = rows.map((row) =>
    row.map((cell) => (typeof cell === 'string' ? cell : cell.words)).join(' | '),
  );
  return [state, answer ?? '', remark ?? '', ...lines].map((line) =>
    line.replaceAll('\u00a0', ' '),
  );
}

/** S1 leads term 6, and the next write becomes entry 7. */
async function after(lines: string) {
  const lab = await labOf(1);
  await runAll(lab, `wait 3s; ${lines}`.split('; '));
  return lab;
}

test('a committed entry has its content, its term, each replica’s state and its neighbors', async () => {
  const lab = await after('kill s3; put ann 1; wait 500ms; put bob 2; wait 500ms');
  expect(linesOf(lab.world, 7)).toEqual([
    'put ann = 1',
    'Entry 7 is committed.',
    'A majority has it on disk: 2 of 3 voters.',
    'S1 | leader | applied',
    'S2 | follower | applied',
    'S3 | down | missing',
    'term | 6',
    'Region | Region 1',
    'previous entry | Entry 6',
    'next entry | Entry 8',
  ]);
  expect(linesOf(lab.world, 6).join()).not.toContain('previous entry');
  expect(linesOf(lab.world, 8).join()).not.toContain('next entry');
});

test('the disks are counted without a leader, and a destroyed one does not count', async () => {
  const lab = await after('put ann 1; wait 500ms; kill s1; destroy s2');
  expect(linesOf(lab.world, 7).slice(1, 6)).toEqual([
    'Entry 7 is committed.',
    'A majority has it on disk: 2 of 3 voters.',
    'S1 | down | applied',
    'S2 | down | no disk',
    'S3 | follower | applied',
  ]);
});

test('a cut-off leader’s entry has no majority, and then differs from the committed one', async () => {
  const lab = await after('cut s1 s2; cut s2 s1; cut s1 s3; cut s3 s1; put ann 1; wait 200ms');
  expect(linesOf(lab.world, 7).slice(0, 4)).toEqual([
    'put ann = 1',
    'Entry 7 is not committed.',
    'No majority has it on disk: 1 of 3 voters.',
    'S1 | leader | on disk',
  ]);

  await runAll(lab, ['wait 4s']);
  const replaced = [
    expect.stringMatching(/^empty/),
    'Entry 7 is committed.',
    'A majority has it on disk: 2 of 3 voters.',
    expect.stringMatching(/^S1 \| .* \| a different entry, from term 6: ann = 1$/),
  ];
  expect(linesOf(lab.world, 7).slice(0, 4)).toEqual(replaced);

  // Now only S1's log has anything at this index, which must not make its entry pass for the committed one.
  await runAll(lab, ['put bob 2', 'wait 4s', 'compact r1 7 at s2', 'wait 2s']);
  expect(linesOf(lab.world, 7).slice(0, 6)).toEqual([
    ...replaced,
    expect.stringMatching(/^S2 .* compacted$/),
    expect.stringMatching(/^S3 .* compacted$/),
  ]);
});

test('an entry that every log has compacted is still committed, even if Loom forgot its content', async () => {
  const { world } = await after(
    'put ann 1; wait 500ms; put bob 2; wait 500ms; compact r1; wait 1s',
  );
  expect(linesOf(world, 7)[0]).toBe('put ann = 1');
  const forgetful = { ...world, recovery: { ...world.recovery, applied: [] } };
  expect(linesOf(forgetful, 7).slice(0, 4)).toEqual([
    'Loom no longer keeps what this entry was.',
    'Entry 7 is committed.',
    'A majority has it on disk: 3 of 3 voters.',
    'S1 | leader | compacted',
  ]);
});

test('a joint configuration counts both majorities, and an entry in memory counts for neither', () => {
  const fixture = new HandJournal();
  fixture.go(1).raft('s1', { type: 'raft/became-candidate', term: 6 });
  fixture.raft('s1', { type: 'raft/became-leader', term: 6, lastIndex: 5 });
  const voters = { voters: [101, 102], votersOutgoing: [101, 103] };
  fixture.raft('s1', {
    type: 'raft/conf-changed',
    confState: { ...voters, learners: [], learnersNext: [], autoLeave: false },
  });
  for (const store of ['s1', 's2']) fixture.store(store, [6, 6, 'a=1']);
  fixture.append('s3', [6, 6, 'a=1']);
  expect(linesOf(worldOf(fixture), 6).slice(1, 6)).toEqual([
    'Entry 6 is not committed.',
    'No majority has it on disk: 1 of 2 old voters. A majority has it on disk: 2 of 2 new voters. In a joint configuration, a commit needs both majorities.',
    'S1 | leader | on disk',
    'S2 | follower | on disk',
    'S3 | follower | in memory',
  ]);
});
