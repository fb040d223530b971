// Opens links to a moment in a run, and removes them from the URL so that a reload or Forward does not reopen them.

import { asWork } from '../../browser/protocol/pending-work.ts';
import { replaceRoute, routeNow, useNavigation } from '../navigation/navigate.ts';
import type { LinkedView } from '../navigation/route.ts';
import { whenRunning, type Live } from '../state/cluster/live.ts';
import { onCommand } from '../actions/on-command.ts';
import { showCallsIfAny } from '../actions/program-run.ts';
import { reportFailure } from '../state/selection/viewer-store.ts';

/** The `#m=` link in the URL, or an empty string. */
export function linkToOpen(): string {
  const route = routeNow();
  return route.screen === 'first' || route.screen === 'bench' ? (route.moment ?? '') : '';
}

/** Removes the link from the URL, and returns the view that came with it. */
function takeLink(): LinkedView | undefined {
  const route = routeNow();
  if (route.screen === 'first') replaceRoute({ ...route, moment: undefined });
  if (route.screen !== 'bench') return undefined;
  replaceRoute({ ...route, moment: undefined, linked: undefined });
  return route.linked;
}

/** A link opens with time stopped, where an action would seem to do nothing. So the receiver's first action starts time. */
function playOnFirstCommand({ session }: Live): void {
  const opened = session.state().cluster?.id;
  const stops = [
    onCommand(() => session.play()),
    session.subscribe(() => {
      const { playing, cluster } = session.state();
      if (playing || cluster?.id !== opened) for (const stop of stops) stop();
    }),
  ];
}

async function showOpened(live: Live, linked: LinkedView | undefined): Promise<void> {
  showCallsIfAny(live.source, { keepsView: routeNow().screen === 'bench' });
  const { offerReplay } = await import('../actions/lesson/replay-run.ts');
  offerReplay(live);
  if (linked !== undefined)
    await (await import('./open-linked-view.ts')).openLinkedView(live, linked);
  if (routeNow().screen === 'bench') playOnFirstCommand(live);
}

/** Opens run links that are pasted into the address bar later. The session has already opened the initial one. */
export function followLinks(live: Live): void {
  const { session } = live;
  const onOpened = (linked: LinkedView | undefined): void =>
    void asWork('route', showOpened(live, linked)).catch(reportFailure);
  if (linkToOpen() !== '') {
    const linked = takeLink();
    whenRunning(session, () => {
      // The user's own cluster opens in place of a link that was refused, and the link's view is not about that one.
      const isRefused = session.state().notices.some(({ kind }) => kind === 'link-refused');
      if (!isRefused) onOpened(linked);
    });
  }
  useNavigation.subscribe(() => {
    const link = linkToOpen();
    if (link === '') return;
    // Opening another cluster resets the view, so the one that the link names must be shown again.
    const route = routeNow();
    const linked = { ...takeLink(), view: route.screen === 'bench' ? route.view : undefined };
    void import('../actions/return-offer.ts')
      .then(({ withReturnOffer }) => withReturnOffer(session, () => session.openLink(link)))
      .then(({ ok }) => ok && onOpened(linked));
  });
}
