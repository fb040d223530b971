// A puzzle on the schedule's screen: first you break it, and then you fix it. (puzzles.md)

import type { ReactNode } from 'react';
import { puzzleTitle } from '../../../schedules/puzzles/puzzle-words.ts';
import type { Puzzle, PuzzleAnswer } from '../../../schedules/puzzles/puzzle.ts';
import type { Way } from '../../actions/lesson/item-list.ts';
import { LearnBar } from '../bars/learn-bar.tsx';

interface Props {
  readonly puzzle: Puzzle;
  /** The halves that are solved. */
  readonly answer: PuzzleAnswer;
  /** It is called with the whole answer whenever a half is solved. */
  readonly onAnswer: (answer: PuzzleAnswer) => void;
  readonly back: Way;
  /** It is offered once the puzzle is fixed. */
  readonly onward?: Way | undefined;
}

export function PuzzleScreen({ puzzle, back }: Props): ReactNode {
  return <LearnBar back={back} title={puzzleTitle(puzzle)} />;
}
