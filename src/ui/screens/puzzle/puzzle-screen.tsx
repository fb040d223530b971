// The puzzle screen, where the student finds an order of steps that causes an anomaly, and then fixes the transactions.

import { useCallback, useEffect, useRef, useState, type ReactNode } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import { isAllowed, unchangedFix } from '../../../puzzles/fixes.ts';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import type { Puzzle, PuzzleAnswer } from '../../../puzzles/puzzle.ts';
import {
  puzzleStorageName,
  resumeAttempt,
  type PuzzleAttempt,
} from '../../../puzzles/stored-attempt.ts';
import type { NavLink } from '../../actions/lesson/exit-links.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';
import { ownedNow } from '../../state/lesson/task-store.ts';
import { LearnBar } from '../bars/learn-bar.tsx';
import { BreakHalf } from './break-half.tsx';
import { FixHalf } from './fix-half.tsx';

interface Props {
  readonly puzzle: Puzzle;
  /** The student's answers so far for both halves of the puzzle: breaking the schedule and fixing it. */
  readonly answer: PuzzleAnswer;
  /** Called with each half that the student solves. */
  readonly onAnswer: (half: Partial<PuzzleAnswer>) => void;
  readonly back: NavLink;
  /** The link to show once the puzzle is fixed. */
  readonly onward?: NavLink | undefined;
  /** The label shown before the title. */
  readonly group?: string;
  /** Extra buttons for the top bar. */
  readonly children?: ReactNode;
}

export function PuzzleScreen({ back, group, children, ...props }: Props): ReactNode {
  return (
    <div className="plot-screen">
      <LearnBar back={back} group={group} title={puzzleTitle(props.puzzle)}>
        {children}
      </LearnBar>
      <Halves key={puzzleStorageName(props.puzzle)} {...props} />
    </div>
  );
}

/** Keeps the student's attempt in session storage, so that it survives a reload or leaving the screen. */
function useStoredAttempt(puzzle: Puzzle, answer: PuzzleAnswer) {
  const [key] = useState(() => `puzzle-attempt.${ownedNow(puzzleStorageName(puzzle))}`);
  const [attempt, setAttempt] = useState(() =>
    resumeAttempt(puzzle, answer, readLocal('sessionStorage', key)),
  );
  useEffect(() => void writeLocal('sessionStorage', key, attempt), [key, attempt]);
  // Show a fix that another tab has stored, unless the student has begun one here.
  const { fix } = answer;
  const [seenFix, setSeenFix] = useState<PuzzleAnswer['fix']>(null);
  if (fix !== null && !equalPlain(fix, seenFix)) {
    setSeenFix(fix);
    if (isAllowed(puzzle, fix) && equalPlain(attempt.fix, unchangedFix(puzzle)))
      setAttempt({ ...attempt, fix });
  }
  const change = useCallback(
    (fields: Partial<PuzzleAttempt>) => setAttempt((before) => ({ ...before, ...fields })),
    [],
  );
  return { attempt, change };
}

function Halves({ onward, ...props }: Omit<Props, 'back'>): ReactNode {
  // The parent may pass a new puzzle object on each render, which must not restart the runs.
  const [puzzle] = useState(props.puzzle);
  const { attempt, change } = useStoredAttempt(puzzle, props.answer);
  const previousHalf = useRef(attempt.half);
  // Restore focus after switching between “Break it” and “Fix it”, because the switch is remounted.
  useEffect(() => {
    if (previousHalf.current !== attempt.half)
      document.querySelector<HTMLElement>('.puzzle-halves [aria-pressed=true]')?.focus();
    previousHalf.current = attempt.half;
  }, [attempt.half]);
  const half = { ...props, puzzle, attempt, change };
  return attempt.half === 'break' ? <BreakHalf {...half} /> : <FixHalf {...half} onward={onward} />;
}
