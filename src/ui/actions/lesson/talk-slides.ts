// Opens the slides of a plan or a review as a talk.

import { navigate } from '../../navigation/navigate.ts';
import { beginTalk } from './talk.ts';

/** Presents only the review of a stored assignment. */
export function presentReview(assignment: string): void {
  navigate({ screen: 'slides', assignment, onlyReview: true });
  beginTalk();
}
