// Defines the form fields for making a puzzle from a schedule, and converts their values into a puzzle.

import { digestOf } from '../../../base/hash.ts';
import { printSchedule } from '../../../schedules/notation/print-schedule.ts';
import { txnsOf, type Schedule } from '../../../schedules/notation/schedule.ts';
import { puzzleNamed } from '../../../puzzles/built-in.ts';
import { printHazard, PUZZLE_FORMAT, type Hazard } from '../../../puzzles/puzzle.ts';
import { readPuzzle, type PuzzleRead } from '../../../puzzles/read-puzzle.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import type { Mode } from '../../../sim/mark.ts';

export interface PuzzleTexts {
  readonly title: string;
  readonly story: string;
  /** The bad outcome in the story's terms, such as “Seat 7 is sold twice.” */
  readonly harm: string;
  readonly roles: readonly string[];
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

export function readDraft(plan: RunPlan, rules: PuzzleRules, texts: PuzzleTexts): PuzzleRead {
  const { breaksWith, avoid, ...allow } = rules;
  // Drop goals that refer to a transaction that has since been removed from the schedule.
  const offered = hazardsIn(plan.schedule).map(printHazard);
  return readPuzzle({
    format: PUZZLE_FORMAT,
    id: idOf(texts.title),
    title: texts.title.trim(),
    story: texts.story.trim(),
    roles: texts.roles,
    schedule: printSchedule(plan.schedule),
    mode: plan.mode,
    edition: plan.edition,
    break: breaksWith,
    harm: texts.harm.trim() || null,
    avoid: avoid.filter((hazard) => offered.includes(hazard)),
    allow,
  });
}
