// Opens the slides of a lesson plan or a review as a presentation, and navigates between them.

import { navigate, redirect, routeNow } from '../../navigation/navigate.ts';
import type { SceneAnchor } from '../../navigation/route.ts';
import { startPresenting, usePresentation } from './presentation.ts';

/** Presents the slides for one class meeting of a lesson plan, starting at `slide` or else at the first. */
export function presentPlan(meeting: string, slide?: string, place?: SceneAnchor): void {
  navigate({ screen: 'slides', assignment: meeting, slide, place, present: true });
  startPresenting();
}

/** Presents only the review of a stored assignment. */
export function presentReview(assignment: string): void {
  navigate({ screen: 'slides', assignment, onlyReview: true, present: true });
  startPresenting();
}

/** Goes to a slide without adding a history entry. It still counts as a navigation, so each lesson gets its own worker. */
export function showSlide(slide: string, place?: SceneAnchor): void {
  const route = routeNow();
  if (route.screen !== 'slides') return;
  const { assignment, onlyReview } = route;
  usePresentation.setState({ chosen: null });
  redirect({ screen: 'slides', assignment, onlyReview, slide, place });
}
