// A puzzle on the schedule's screen: first you break it, and then you fix it. (puzzles.md)

import { useEffect, useRef, useState, type ReactNode } from 'react';
import { puzzleTitle } from '../../../puzzles/puzzle-words.ts';
import type { Puzzle, PuzzleAnswer } from '../../../puzzles/puzzle.ts';
import { puzzleStorageName } from '../../../puzzles/stored-attempt.ts';
import type { Way } from '../../actions/lesson/item-list.ts';
import { LearnBar } from '../bars/learn-bar.tsx';
import { useStoppedCluster } from '../schedule/use-stopped-cluster.ts';
import { BreakHalf } from './break-half.tsx';
import { FixHalf } from './fix-half.tsx';
import { useAttempt } from './use-attempt.ts';

interface Props {
  readonly puzzle: Puzzle;
  /** The halves that are solved. */
  readonly answer: PuzzleAnswer;
  /** It is called with the whole answer whenever a half is solved. */
  readonly onAnswer: (answer: PuzzleAnswer) => void;
  /** A task names its assignment and student, so that it takes over nobody else's unfinished attempt. */
  readonly owner?: string;
  readonly back: Way;
  /** It is offered once the puzzle is fixed. */
  readonly onward?: Way | undefined;
  /** It is shown before the title. */
  readonly group?: string;
  /** These are more buttons for the bar. */
  readonly children?: ReactNode;
}

export function PuzzleScreen({ back, group, children, ...props }: Props): ReactNode {
  useStoppedCluster();
  return (
    <div className="plot-screen">
      <LearnBar back={back} group={group} title={puzzleTitle(props.puzzle)}>
        {children}
      </LearnBar>
      <Halves key={puzzleStorageName(props.puzzle)} {...props} />
    </div>
  );
}

function Halves({ onward, owner = '', ...props }: Omit<Props, 'back'>): ReactNode {
  // A host may read its puzzle again for each render, which must not start the runs again.
  const [puzzle] = useState(props.puzzle);
  const [attempt, change] = useAttempt(puzzle, props.answer, owner);
  const shown = useRef(attempt.half);
  // The button that led to the other half is gone, so the keyboard goes on from that half's own.
  useEffect(() => {
    if (shown.current !== attempt.half)
      document.querySelector<HTMLElement>('.puzzle-halves [aria-pressed=true]')?.focus();
    shown.current = attempt.half;
  }, [attempt.half]);
  const half = { ...props, puzzle, attempt, change };
  return attempt.half === 'break' ? <BreakHalf {...half} /> : <FixHalf {...half} onward={onward} />;
}
