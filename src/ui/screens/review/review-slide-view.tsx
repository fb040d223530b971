// Renders one slide of a class review, including its frame. The deck handles navigation.

import { useEffect, useLayoutEffect, type ReactNode } from 'react';
import type { Assignment } from '../../../grading/assignment.ts';
import { useOwnNoticeBar } from '../../panels/notices/notice-bar.tsx';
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
  // Accept dropped submissions on every slide, or the page would open the file and show its name to the class.
  const isOver = useDrops();
  // Hide notices while the slide is shown, because the gradebook's notices mention files and students by name.
  useOwnNoticeBar();
  useLayoutEffect(() => () => closeNotice(), []);
  // Select this assignment in the gradebook once submissions arrive, so that their grades are there after the review.
  const isBusy = useBusy();
  useEffect(() => {
    if (isBusy) adoptAssignment(assignment);
  }, [assignment, isBusy]);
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
      return <ReplaySlide id={slide.id} replay={slide.replay} />;
  }
}
