// Finds what “Why?” explains about the headline that is on the screen. The button under it and the Y key both ask here.

import type { BrokenInvariant } from '../../projections/explanations/events/activity-words.ts';
import { headlineSubject } from '../../projections/explanations/actions/headline-subject.ts';
import { transferPrompt } from '../../projections/explanations/narrator/accounts.ts';
import { narrate } from '../../projections/explanations/narrator/narrate.ts';
import type { World } from '../../projections/state/world.ts';
import type { Micros } from '../../tikv/ids.ts';
import { routeNow } from '../navigation/navigate.ts';
import { isOnBench } from '../navigation/route.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { useViewWords } from '../state/selection/view-words.ts';
import { targetOf, type WhyTarget } from '../state/selection/why-store.ts';
import { narration } from '../state/view/narration.ts';
import { pinsNow } from '../state/view/use-view.ts';

/** Returns null if the headline has nothing to explain, or if a lesson, a view or a prompt has replaced the narrator's. */
export function headlineWhy(
  world: World,
  now: Micros,
  broken: readonly BrokenInvariant[],
): WhyTarget | null {
  const { what, isNarrated } = useViewWords.getState();
  if (useScene.getState().scene !== null || (what !== undefined && !isNarrated)) return null;
  // The first screen has neither Traffic's headlines nor the prompt to move money.
  const isBench = isOnBench(routeNow());
  const headline = (isBench ? narration : narrate)(world, now, broken);
  if (isBench && transferPrompt(world, now, pinsNow(), headline.kind) !== null) return null;
  const subject = headlineSubject(world, headline);
  return subject && targetOf(subject);
}
