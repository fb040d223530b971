// Tests the built-in puzzles by searching for their solutions, and checks that their texts are true of every answer. With
// LOOM_MATRIX=all, it tests every allowed fix for every puzzle.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { MODES } from '../sim/mark.ts';
import { isWholeMatrix } from '../testing/harness/whole-matrix.ts';
import { stepIds } from '../schedules/notation/edit-schedule.ts';
import { listOrders } from '../schedules/notation/orders.ts';
import { printStep } from '../schedules/notation/print-schedule.ts';
import { programsOf, txnsOf } from '../schedules/notation/schedule.ts';
import { endValues } from '../schedules/runs/outcome.ts';
import { orderResultOf } from '../schedules/runs/play-orders.ts';
import { SchedulePlayer } from '../schedules/runs/schedule-player.ts';
import { PUZZLES } from './built-in.ts';
import { isLockable, listFixes, planOfPuzzle, unchangedFix } from './fixes.ts';
import { checkPuzzle, findFlaw, fixTester, judgeAnswer } from './judge-puzzle.ts';
import { happensIn, type Puzzle, type PuzzleFix } from './puzzle.ts';

const TIMEOUT = 900_000;

test.each(PUZZLES)(
  '$id can be broken and fixed',
  async (puzzle) => {
    const found = await checkPuzzle(puzzle);
    expect(found.problems).toEqual([]);
    expect(await judgeAnswer(puzzle, found)).toEqual({ isBroken: true, isFixed: true });
  },
  TIMEOUT,
);

test(
  'no mode solves them all, with or without a lock on every read, even where those changes are not offered',
  async () => {
    for (const mode of MODES)
      for (const locksAll of [false, true]) {
        const unsolved: string[] = [];
        for (const puzzle of PUZZLES.slice(-3)) {
          const { schedule } = puzzle;
          const free = { ...puzzle, allowed: { modes: MODES, locks: true, moves: false } };
          const reads = stepIds(schedule).filter((_, i) => isLockable(schedule.steps[i]!));
          const fix = { ...unchangedFix(puzzle), mode, ...(locksAll && { locked: reads }) };
          if ((await findFlaw(free, fix))?.type === 'order') unsolved.push(puzzle.id);
        }
        expect(unsolved, mode).toEqual(
          expect.arrayContaining(['crossed-transfers', 'double-booking']),
        );
      }
  },
  TIMEOUT,
);

interface Ending {
  readonly chance: number;
  readonly player: SchedulePlayer;
}

/** Yields every possible sequence of clicks, with its probability if all enabled buttons are equally likely. */
async function* endings(player: SchedulePlayer, chance = 1): AsyncGenerator<Ending> {
  const { schedule, mode } = player.plan;
  const { steps } = schedule;
  const nexts = txnsOf(schedule)
    .map((txn) => player.nextOf([...steps.keys()].filter((i) => steps[i]!.txn === txn)))
    .filter((index) => index >= 0);
  // Some steps run without a click: rollbacks, and commits when transactions are turned off.
  const free = nexts.find((index) => mode === 'none' && steps[index]!.does === 'commit');
  if (free !== undefined || nexts.length === 0) {
    if (await player.playNext({ index: free ?? -1 })) yield* endings(player, chance);
    else yield { chance, player };
    return;
  }
  for (const index of nexts) {
    const branch = index === nexts.at(-1) ? player : await player.fork();
    await branch.playNext({ index });
    yield* endings(branch, chance / nexts.length);
  }
}

const end = (player: SchedulePlayer) => Object.fromEntries(endValues(player));
const readBy = ({ plan, results }: SchedulePlayer, txn: number) =>
  plan.schedule.steps.flatMap((step, i) => (step.txn === txn ? (results[i]?.values ?? []) : []));

/** The anomaly that each puzzle asks for, as a condition on a run's values. */
const ANOMALIES: Record<string, (player: SchedulePlayer) => boolean> = {
  'lost-deposit': (run) => Number(end(run)['ann']) < 170,
  'last-seat': (run) => run.results.every((result) => !result?.skipped && !result?.hasFailed),
  'quiet-audit': (run) => readBy(run, 2).reduce((sum, [, value]) => sum + Number(value), 0) === 230,
  'crossed-transfers': (run) => run.results.some((result) => result?.hasFailed),
  'on-call': (run) => end(run)['amy'] === '0' && end(run)['dee'] === '0',
  'double-booking': (run) => end(run)['ann'] === '12' && end(run)['bob'] === '12',
};

test(
  'exactly the breaking orders cause the puzzle’s anomaly, and random clicks find them as rarely as the manual says',
  async () => {
    const manual = readFileSync(join(import.meta.dirname, '../manual/schedules.md'), 'utf8');
    const chances: number[] = [];
    for (const puzzle of PUZZLES) {
      const sums = { all: 0, broken: 0 };
      const start = await SchedulePlayer.start(planOfPuzzle(puzzle));
      for await (const { chance, player } of endings(start)) {
        const isBroken = happensIn(orderResultOf(player), puzzle.breaksWith);
        expect(ANOMALIES[puzzle.id]!(player), puzzle.id).toBe(isBroken);
        sums.all += chance;
        if (isBroken) sums.broken += chance;
      }
      const row = new RegExp(`\`${puzzle.id}\` .* (\\d+) \\| (\\d+)/(\\d+) \\|$`, 'm');
      const [orders, part, whole] = row.exec(manual)!.slice(1).map(Number);
      expect
        .soft({ ...sums, orders: listOrders(puzzle.schedule).total }, puzzle.id)
        .toEqual({ all: 1, broken: part! / whole!, orders });
      chances.push(sums.broken);
    }
    expect(chances.filter((chance) => chance <= 1 / 5).length).toBeGreaterThanOrEqual(2);
  },
  TIMEOUT,
);

const programsIn = (puzzle: Puzzle, fix: PuzzleFix): string[] =>
  programsOf(planOfPuzzle(puzzle, fix).schedule).map((steps) => steps.map(printStep).join(' '));

/** What each puzzle's closing text claims about a correct fix. */
const AFTERWORDS: Record<string, (mode: string, programs: string[]) => boolean> = {
  'lost-deposit': (mode) => mode === 'optimistic' || mode === 'lock-reads',
  'last-seat': (mode, programs) =>
    mode !== 'optimistic' && programs.every((each) => each[0] === 'l'),
  'quiet-audit': (mode, [, audit]) =>
    (mode === 'optimistic' || mode === 'pessimistic') && !audit!.includes('l2'),
  'crossed-transfers': (mode, [one, two]) =>
    mode !== 'optimistic' && one!.slice(3, 6) === two!.slice(3, 6),
  'on-call': (_, [amy, dee]) => /l1\(amy\).*l1\(dee\)/.test(amy!) && dee!.startsWith('l2(amy)'),
  'double-booking': (mode, programs) =>
    mode === 'read-committed' && programs.every((each) => /^l\d\(room\) s/.test(each)),
};

test.each(PUZZLES)(
  'no fix of $id contradicts its afterword',
  async (puzzle) => {
    const isFix = fixTester(puzzle);
    const others = listFixes(puzzle)!.filter(
      (fix) => !AFTERWORDS[puzzle.id]!(fix.mode, programsIn(puzzle, fix)),
    );
    expect(others).not.toEqual([]);
    for (const fix of isWholeMatrix ? others : others.slice(0, 20))
      expect(await isFix(fix), `${fix.mode} ${programsIn(puzzle, fix).join(' ')}`).toBe(false);
  },
  TIMEOUT,
);
