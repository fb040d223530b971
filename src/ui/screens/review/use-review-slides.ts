// The slides of an assignment's review, which follow the hand-ins in the gradebook.

import type { Assignment } from '../../../grading/assignment.ts';
import { useEntries } from '../gradebook/gradebook-store.ts';

export interface ReviewSlide {
  /** The id is safe in an address. A reload forgets the hand-ins, so show the first slide if an id is gone. */
  readonly id: string;
}

const SLIDES: readonly ReviewSlide[] = [{ id: 'hand-in' }];

/** The first slide always exists. Pass the same object on each render, because a new one is graded again. */
export function useReviewSlides(assignment: Assignment): readonly ReviewSlide[] {
  useEntries(assignment);
  return SLIDES;
}
