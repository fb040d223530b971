// Tests how the two halves of a puzzle's answer are judged: an order that breaks the schedule, and a fix.

import { expect, test } from 'vitest';
import { LOCKING_FIX as FIX, puzzleWith } from '../testing/fixtures/custom-puzzle.ts';
import { unchangedFix } from './fixes.ts';
import { checkPuzzle, findFlaw, judgeAnswer, keepsWork } from './judge-puzzle.ts';
import type { PuzzleAnswer } from './puzzle.ts';

const allow = { modes: ['optimistic'], locks: true, moves: true };
const PUZZLE = puzzleWith({ allow });
const NO_CREDIT = { isBroken: false, isFixed: false };
const ORIGINAL_ORDER = [0, 1, 2];

test('each half is judged by running it', async () => {
  expect(await judgeAnswer(PUZZLE, { order: '010011', fix: null })).toEqual({
    isBroken: true,
    isFixed: false,
  });
  expect(await judgeAnswer(PUZZLE, { order: '000111', fix: FIX })).toEqual({
    isBroken: false,
    isFixed: true,
  });
});

test('a failed fix reports the order that breaks it, and the goal that it misses', async () => {
  expect(await findFlaw(PUZZLE, { ...FIX, locked: ['1.0'] })).toMatchObject({
    order: '001011',
    hazard: { kind: 'wrong' },
  });
  expect(await findFlaw(PUZZLE, { ...FIX, mode: 'optimistic' })).toMatchObject({
    hazard: { kind: 'failure' },
  });
});

test.each<unknown>(['', '0101', '0100112', '010010', '01001x', '0'.repeat(1e5), 10011, {}])(
  'malformed order %# earns nothing',
  async (order) => {
    expect(await judgeAnswer(PUZZLE, { order, fix: null } as PuzzleAnswer)).toEqual(NO_CREDIT);
  },
);

test.each<[string, object]>([
  ['a mode that is not offered', { mode: 'lock-reads' }],
  ['a deleted write', { programs: [[0, 2], ORIGINAL_ORDER] }],
  ['a read in place of the write', { programs: [[0, 0, 2], ORIGINAL_ORDER] }],
  ['a deleted transaction', { programs: [ORIGINAL_ORDER] }],
  [
    'a write before its read, which would fail every time',
    { programs: [[1, 0, 2], ORIGINAL_ORDER] },
  ],
  ['a commit before the write', { programs: [[0, 2, 1], ORIGINAL_ORDER] }],
  ['a step that does not exist', { programs: [[0, -1, 2], ORIGINAL_ORDER] }],
  ['a lock on a write', { locked: ['1.0', '1.1', '2.0'] }],
  ['fields of other types', { locked: 7, programs: null }],
])('a fix with %s earns nothing', async (_, change) => {
  expect(await judgeAnswer(PUZZLE, { order: null, fix: { ...FIX, ...change } })).toEqual(NO_CREDIT);
});

test('locks and moves count only where the puzzle allows them', async () => {
  const puzzle = puzzleWith({ schedule: 'r1(x) r1(y) w2(x)', allow: { modes: true } });
  const same = unchangedFix(puzzle);
  for (const change of [{ locked: ['1.0'] }, { programs: same.programs.with(0, [1, 0, 2]) }])
    expect(await findFlaw(puzzle, { ...same, ...change })).toEqual({ type: 'not-allowed' });
});

test.each([
  ['the read then gets the transaction’s own write', 'r1(x) w1(x=5) r2(x) w2(x=6)', false],
  ['the insert then always fails', 'x=1 y=1 d1(x) i1(x=2) d2(y) i2(y=2)', false],
  ['writes without values keep theirs', 'w1(x) w1(y) w2(y) w2(x)', true],
])('swapped steps, where %s', async (_, schedule, isKept) => {
  const puzzle = puzzleWith({ schedule, allow, avoid: [] });
  const fix = { ...unchangedFix(puzzle), programs: [1, 2].map(() => [1, 0, 2]) };
  expect(await keepsWork(puzzle, fix)).toBe(isKept);
  if (!isKept) expect(await findFlaw(puzzle, fix)).toEqual({ type: 'other-work' });
});

test('checking a puzzle reports whether it cannot be broken or cannot be fixed', async () => {
  expect(await checkPuzzle(puzzleWith({ mode: 'lock-reads' }))).toEqual({
    order: null,
    fix: null,
    problems: [expect.stringContaining('None of its 20 orders breaks this puzzle')],
  });
  expect(await checkPuzzle(puzzleWith({ avoid: ['failure', 'T2 waits'] }))).toEqual({
    order: '001011',
    fix: null,
    problems: [expect.stringContaining('No combination of the allowed changes')],
  });
});
