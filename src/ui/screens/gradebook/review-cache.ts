// Caches the latest class review (slides that summarize the class's work) in session storage, so that it survives a
// reload. The submissions contain names and are never stored.

import { digestOf } from '../../../base/hash.ts';
import { assignmentData, type Assignment } from '../../../grading/assignment.ts';
import type { Review } from '../../../grading/review.ts';
import { canonicalJson } from '../../../lab/recording/recording-format.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';

const KEY = 'review';

/** Returns a hash of the build and the assignment. A cached review is used only if its hash matches. */
const stampOf = (assignment: Assignment): string =>
  digestOf([__BUILD_ID__, canonicalJson(assignmentData(assignment))]);

export const forgetReview = (): void => void writeLocal('sessionStorage', KEY, {});

export function cacheReview(assignment: Assignment, review: Review): void {
  if (!writeLocal('sessionStorage', KEY, { stamp: stampOf(assignment), review })) forgetReview();
}

export function cachedReview(assignment: Assignment): Review | null {
  const { stamp, review } = readLocal('sessionStorage', KEY) ?? {};
  return stamp === stampOf(assignment) ? (review as Review) : null;
}
