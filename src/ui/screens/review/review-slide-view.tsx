// Draws one slide of a review, including its frame. The deck turns the slides.

import { useEffect, useLayoutEffect, type ReactNode } from 'react';
import type { Assignment } from '../../../grading/assignment.ts';
import { useOwnPlace } from '../../panels/notices/notice-bar.tsx';
import { closeNotice } from '../../platform/notices.ts';
import { adoptAssignment, useBusy } from '../gradebook/gradebook-store.ts';
import { useDrops } from '../gradebook/inbox.tsx';
import { HandInSlide } from './hand-in-slide.tsx';
import { PuzzleSlide } from './puzzle-slide.tsx';
import { AllRightSlide, QuestionSlide } from './question-slide.tsx';
import { ReplaySlide } from './replay-slide.tsx';
import type { ReviewSlide } from './use-review-slides.ts';

interface Props {
  readonly slide: ReviewSlide;
  readonly assignment: Assignment;
}

export function ReviewSlideView({ slide, assignment }: Props): ReactNode {
  // Every slide takes a late hand-in. Otherwise the page would open that file, and show its name.
  const isOver = useDrops();
  useHiddenNotices();
  useGradebookOf(assignment);
  switch (slide.kind) {
    case 'hand-in':
      return <HandInSlide review={slide.review} isKept={slide.isKept} isOver={isOver} />;
    case 'all-right':
      return <AllRightSlide />;
    case 'question':
    case 'answer':
      return <QuestionSlide question={slide.question} isRevealed={slide.kind === 'answer'} />;
    case 'puzzle':
      return <PuzzleSlide tally={slide.tally} />;
    case 'replay':
      return <ReplaySlide replay={slide.replay} />;
  }
}

/** The gradebook's notices name files and students, so the slide claims the notice bar and leaves it out. */
function useHiddenNotices(): void {
  useOwnPlace();
  useLayoutEffect(() => () => closeNotice(), []);
}

/** Once hand-ins arrive, the gradebook gets this assignment, so that it shows their grades after the review. */
function useGradebookOf(assignment: Assignment): void {
  const isBusy = useBusy();
  useEffect(() => {
    if (isBusy) adoptAssignment(assignment);
  }, [assignment, isBusy]);
}
