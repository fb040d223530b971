// Builds the slides that review a class's work on an assignment, and updates them as submissions arrive in the gradebook.

import { useEffect, useMemo } from 'react';
import type { Assignment } from '../../../grading/assignment.ts';
import type { PuzzleTally } from '../../../grading/puzzle-tally.ts';
import type { ReviewedQuestion } from '../../../grading/review-questions.ts';
import type { ReviewedRun } from '../../../grading/review-runs.ts';
import { reviewOf, type Review } from '../../../grading/review.ts';
import { useBusy, useGradebook } from '../gradebook/gradebook-store.ts';
import { useBook, useRoster } from '../gradebook/use-book.ts';
import { cacheReview, cachedReview } from '../gradebook/review-cache.ts';

/** A slide of the review. Its id is URL-safe, and may stop existing, because a late submission can remove a slide. */
export type ReviewSlide = { readonly id: string } & (
  | { readonly kind: 'hand-in'; readonly review: Review; readonly isKept: boolean }
  | { readonly kind: 'all-right' }
  | { readonly kind: 'question' | 'answer'; readonly question: ReviewedQuestion }
  | { readonly kind: 'puzzle'; readonly tally: PuzzleTally }
  | { readonly kind: 'replay'; readonly replay: ReviewedRun }
);

function slidesOf(review: Review, isCached: boolean): ReviewSlide[] {
  const { answered, questions, puzzles, replays } = review;
  const slides: ReviewSlide[] = [{ id: 'hand-in', kind: 'hand-in', review, isKept: isCached }];
  if (answered > 0 && questions.length === 0) slides.push({ id: 'all-right', kind: 'all-right' });
  for (const [i, question] of questions.entries())
    for (const kind of ['question', 'answer'] as const)
      slides.push({ id: `${kind}-${i + 1}`, kind, question });
  for (const tally of puzzles)
    slides.push({ id: `puzzle-${tally.task.id}`, kind: 'puzzle', tally });
  for (const [i, replay] of replays.entries())
    slides.push({ id: `replay-${i + 1}`, kind: 'replay', replay });
  return slides;
}

/** Returns at least one slide. `assignment` must keep its identity between renders, or everything is regraded. */
export function useReviewSlides(assignment: Assignment): readonly ReviewSlide[] {
  const book = useBook(assignment, useRoster());
  const questions = useGradebook((state) => state.questions);
  const hasHandIns = useGradebook(({ submissions }) => submissions.length > 0);
  const isBusy = useBusy();
  const review = useMemo(() => reviewOf(book, questions), [book, questions]);
  useEffect(() => {
    if (review.people > 0 && !isBusy) cacheReview(assignment, review);
  }, [assignment, review, isBusy]);
  const cached = useMemo(
    () => (hasHandIns ? null : cachedReview(assignment)),
    [assignment, hasHandIns],
  );
  return useMemo(() => slidesOf(cached ?? review, cached !== null), [cached, review]);
}
