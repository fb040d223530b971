// Tests reading and writing puzzle files and links, listing fixes, and parsing typed answers.

import { expect, test } from 'vitest';
import { CUSTOM_PUZZLE, puzzleWith } from '../testing/fixtures/custom-puzzle.ts';
import { fileKindOf } from '../lab/files/file-kind.ts';
import { PUZZLES } from './built-in.ts';
import { listFixes } from './fixes.ts';
import { readFileLink } from '../scenes/format-link.ts';
import { readText } from '../scenes/format-text.ts';
import { readData } from '../scenes/file-format.ts';
import { fixWords } from './puzzle-words.ts';
import { puzzleFragment, PUZZLE_FILE, writePuzzleText } from './read-puzzle.ts';
import { readFix, readOrder } from './typed-answer.ts';

const ANY_CHANGE = { modes: ['optimistic'], locks: true, moves: true };

test.each([...PUZZLES, puzzleWith({ break: 't2 WAITS', title: { en: 'Likes', zh: '点赞' } })])(
  '$id survives a round trip through a file and a link',
  (puzzle) => {
    const text = writePuzzleText(puzzle);
    expect(fileKindOf(text)).toBe('puzzle');
    expect(readText(PUZZLE_FILE, text)).toEqual({ ok: true, puzzle, cuts: [] });
    expect(readFileLink(PUZZLE_FILE, puzzleFragment(puzzle))).toEqual({ ok: true, puzzle });
  },
);

test('a puzzle that names no edition stays in edition 6, and its file then says so', () => {
  const read = readData(PUZZLE_FILE, { ...CUSTOM_PUZZLE, edition: undefined });
  expect(read.ok && writePuzzleText(read.puzzle)).toContain('edition: 6');
});

test('the order in which a teacher wrote the steps does not give a breaking order away', () => {
  expect(puzzleWith({ schedule: 'r1(x) r2(x) w1(x) w2(x)' })).toEqual(
    puzzleWith({ schedule: 'r1(x) w1(x) r2(x) w2(x)' }),
  );
});

test.each<[object, string]>([
  [{ format: 'loom-puzzle/2' }, 'Open it with a newer version'],
  [{ titel: 'x' }, 'Did you mean `title`?'],
  [{ mode: 'serializable' }, 'mode: must be one of: none,'],
  [{ schedule: 'r1(x) w2(x=y)' }, 'schedule: T2 has not read y yet'],
  [{ schedule: 'r1(x) w1(x)' }, 'needs two transactions'],
  [{ schedule: 'r1(x) w1(x) r2(x) w2(x) r3(x) w3(x)' }, 'at most 600 orders'],
  [{ schedule: `${'r1(x) '.repeat(30)}w2(x)`, allow: { moves: true } }, '1,000 combinations'],
  [{ schedule: `${'r1(x) '.repeat(30)}w2(x)`, allow: { locks: true } }, '1,000 combinations'],
  [{ avoid: ['wait', 'T3 fails'] }, 'avoid[1]: The schedule has no T3'],
  [{ break: 'lost' }, 'break: must be `wrong`'],
  [{ allow: { modes: ['pessimistic'] } }, 'needs something to change'],
  [{ edition: 99 }, 'no edition 99'],
])('%j is refused', (fields, reason) => {
  expect(readData(PUZZLE_FILE, { ...CUSTOM_PUZZLE, ...fields })).toMatchObject({
    reason: expect.stringContaining(reason),
  });
});

test('an error in a file has its line', () => {
  const text = writePuzzleText(puzzleWith()).replace('mode: pessimistic', 'mode: fast');
  expect(readText(PUZZLE_FILE, text)).toMatchObject({ ok: false, mistake: { line: 6 } });
});

test('the fixes come with the fewest changes first, and none moves a write before its read', () => {
  const puzzle = puzzleWith({ allow: ANY_CHANGE });
  const fixes = listFixes(puzzle)!;
  expect(fixes).toHaveLength(8);
  expect([fixes[0]!, fixes[7]!].map((fix) => fixWords(puzzle, fix))).toEqual([
    'Nothing is changed.',
    'The mode is “Optimistic”. T1 locks likes as it reads. T2 locks likes as it reads.',
  ]);
});

test('a typed order is completed, and a typed fix must keep every step', () => {
  const puzzle = puzzleWith({ schedule: 'r1(x) r1(y) w1(x=y+1) r3(x)', allow: ANY_CHANGE });
  for (const typed of ['313', 'T3, T1 t3'])
    expect(readOrder(puzzle, typed)).toEqual({ ok: true, order: '101000' });
  for (const typed of ['333', '2', 'x']) expect(readOrder(puzzle, typed).ok).toBe(false);
  expect(readFix(puzzle, 'optimistic', 'l1(y) r1(x) w1(x = y + 1)')).toEqual({
    ok: true,
    fix: {
      mode: 'optimistic',
      locked: ['1.1'],
      programs: [
        [1, 0, 2, 3],
        [0, 1],
      ],
    },
  });
  for (const typed of ['r1(x) r1(y)', 'r1(x) r1(y) w1(x=y+2)', 'r3(x) a3', 'r2(x)'])
    expect(readFix(puzzle, 'optimistic', typed)).toMatchObject({
      reason: expect.stringContaining('exactly the puzzle’s steps'),
    });
});
