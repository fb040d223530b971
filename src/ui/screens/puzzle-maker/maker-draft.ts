// Defines the form fields for making a puzzle from a schedule, and converts their values into a puzzle.

import { digestOf } from '../../../base/hash.ts';
import { mainText, trimmed, type LocalizedText } from '../../../language/authored.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { txnsOf, type Schedule } from '../../../schedules/notation/schedule.ts';
import { puzzleNamed } from '../../../puzzles/built-in.ts';
import { printHazard, type Hazard, type Puzzle } from '../../../puzzles/puzzle.ts';
import { readData } from '../../../scenes/file-format.ts';
import { PUZZLE_FILE, puzzleData, type PuzzleRead } from '../../../puzzles/read-puzzle.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import type { Mode } from '../../../sim/mark.ts';
import { PUZZLE_FORMAT } from '../../../lab/files/formats.ts';

export interface PuzzleTexts {
  readonly title: LocalizedText;
  readonly story: LocalizedText;
  /** The bad outcome in the story's terms, such as “Seat 7 is sold twice.” */
  readonly harm: LocalizedText;
  readonly roles: readonly LocalizedText[];
}

/** The form fields that affect whether the puzzle is solvable. Bad outcomes (hazards) use the puzzle file's notation. */
export interface PuzzleRules {
  /** The bad outcome that the student must cause. `avoid` lists others that a fix must also prevent. */
  readonly breaksWith: string;
  readonly avoid: readonly string[];
  readonly modes: readonly Mode[];
  /** Whether a fix may add or remove locks on reads. */
  readonly locks: boolean;
  /** Whether a fix may reorder a transaction's steps. */
  readonly moves: boolean;
}

export interface PuzzleDraft {
  /** The texts that replace the defaults. */
  readonly typed: Partial<PuzzleTexts>;
  readonly rules: PuzzleRules;
}

export function draftOf(puzzle: Puzzle): PuzzleDraft {
  const { title, story, harm, roles, breaksWith, avoid, allowed } = puzzle;
  return {
    typed: { title, story, harm: harm ?? '', roles },
    rules: { breaksWith: printHazard(breaksWith), avoid: avoid.map(printHazard), ...allowed },
  };
}

export const hazardsIn = (schedule: Schedule): Hazard[] => [
  { kind: 'wrong' },
  { kind: 'deadlock' },
  { kind: 'failure' },
  { kind: 'wait' },
  ...txnsOf(schedule).flatMap((txn): Hazard[] => [
    { kind: 'failure', txn },
    { kind: 'wait', txn },
  ]),
];

/** Derives a puzzle id from its title. Falls back to a hash if the title does not yield a short ASCII id. */
function idOf(title: string): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const name = words.join('-');
  if (!/^[a-z][a-z0-9-]{0,36}$/.test(name)) return `puzzle-${digestOf(title).slice(0, 6)}`;
  return puzzleNamed(name) === undefined ? name : `my-${name}`;
}

/** An `edited` puzzle keeps its id, and what the form has no field for, such as its hints. */
export function readDraft(
  plan: RunPlan,
  rules: PuzzleRules,
  texts: PuzzleTexts,
  edited?: Puzzle,
): PuzzleRead {
  const { breaksWith, avoid, ...allow } = rules;
  // Drop goals that refer to a transaction that has since been removed from the schedule.
  const offered = hazardsIn(plan.schedule).map(printHazard);
  return readData(PUZZLE_FILE, {
    ...(edited && puzzleData(edited)),
    format: PUZZLE_FORMAT,
    id: edited?.id ?? idOf(mainText(texts.title)),
    title: trimmed(texts.title) ?? '',
    story: trimmed(texts.story) ?? '',
    roles: texts.roles,
    schedule: printSchedule(plan.schedule),
    mode: plan.mode,
    edition: plan.edition,
    break: breaksWith,
    harm: trimmed(texts.harm),
    avoid: avoid.filter((hazard) => offered.includes(hazard)),
    allow,
  });
}
