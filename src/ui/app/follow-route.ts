// Loads whatever the current route refers to: a lesson, an assignment or a student's submission. The code for each is
// loaded on demand.

import {
  isCurrent,
  onVisit,
  redirect,
  replaceRoute,
  routeNow,
  type Navigation,
} from '../navigation/navigate.ts';
import { hasThread } from '../actions/lesson/scene-threads.ts';
import { useScene } from '../state/lesson/scene-store.ts';
import { reportFailure } from '../state/selection/viewer-store.ts';
import { asWork } from '../../browser/protocol/pending-work.ts';

/** The browser history entries whose submission is already in the gradebook, so that going back does not add it again. */
const graded = new Set<string>();

/** Shows what a lesson's link has besides its step, and removes that from the URL so that a reload does not repeat it. */
async function showLinkedView(visit: string): Promise<void> {
  const route = routeNow();
  const { live } = useScene.getState();
  if (!isCurrent(visit) || route.screen !== 'scene' || !route.linked || live === null) return;
  replaceRoute({ ...route, linked: undefined });
  await (await import('./open-linked-view.ts')).openLinkedView(live, route.linked);
}

async function open(navigation: Navigation): Promise<void> {
  const { route, visit, by } = navigation;
  switch (route.screen) {
    case 'scene':
    case 'hand-in':
      await (await import('../actions/lesson/open-address.ts')).openAddress(navigation);
      return showLinkedView(visit);
    case 'assignment':
    case 'task': {
      const { followHomework } = await import('../screens/homework/open-task.ts');
      return isCurrent(visit) ? followHomework(route, visit) : undefined;
    }
    case 'join': {
      const { joinPlan } = await import('../screens/workshop/join-link.ts');
      return isCurrent(visit) ? joinPlan(route.plan) : undefined;
    }
    case 'work': {
      if (graded.has(visit)) return undefined;
      graded.add(visit);
      const { addLink } = await import('../screens/gradebook/gradebook-store.ts');
      return addLink(`?${route.query}`, route.link);
    }
    case 'run':
      // The URL does not contain the run, so if its worker is gone, return to the teacher's list of submissions.
      if (by !== 'control' && !hasThread(visit))
        redirect({ screen: 'teachers', page: route.table });
      return undefined;
    case 'watch':
      if (by !== 'control' && !hasThread(visit)) redirect(route.from);
      return undefined;
    default:
      return undefined;
  }
}

export const followRoute = (): void =>
  onVisit((navigation) => void asWork('route', open(navigation)).catch(reportFailure));
