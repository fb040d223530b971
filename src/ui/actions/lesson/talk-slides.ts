// Opens the slides of a plan or a review as a talk, and goes to one of them.

import { navigate, redirect, routeNow } from '../../navigation/navigate.ts';
import type { Place } from '../../navigation/route.ts';
import { beginTalk, useTalk } from './talk.ts';

/** Presents a plan's meeting, from the slide with this id or else from the first. */
export function presentPlan(meeting: string, slide?: string): void {
  navigate({ screen: 'slides', assignment: meeting, slide, present: true });
  beginTalk();
}

/** Presents only the review of a stored assignment. */
export function presentReview(assignment: string): void {
  navigate({ screen: 'slides', assignment, onlyReview: true, present: true });
  beginTalk();
}

/** Each slide is a new visit, so that a lesson gets its own thread, but all slides share one entry in the history. */
export function showSlide(slide: string, place?: Place): void {
  const route = routeNow();
  if (route.screen !== 'slides') return;
  const { assignment, onlyReview } = route;
  useTalk.setState({ chosen: null });
  redirect({ screen: 'slides', assignment, onlyReview, slide, place });
}
