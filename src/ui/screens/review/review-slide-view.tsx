// Draws one slide of a review, including its frame. The deck turns the slides.

import type { ReactNode } from 'react';
import type { Assignment } from '../../../grading/assignment.ts';
import { Inbox } from '../gradebook/inbox.tsx';
import type { ReviewSlide } from './use-review-slides.ts';

interface Props {
  readonly slide: ReviewSlide;
  readonly assignment: Assignment;
}

export function ReviewSlideView({ slide, assignment }: Props): ReactNode {
  return <Inbox key={`${assignment.id} ${slide.id}`} />;
}
