// Opens links to a moment in a run, and removes them from the URL so that a reload or Forward does not reopen them.

import type { Session } from '../../browser/protocol/session-types.ts';
import { replaceRoute, routeNow, useNavigation } from '../navigation/navigate.ts';
import { whenRunning } from '../state/cluster/live.ts';
import { showCallsIfAny } from '../actions/program-run.ts';
import type { WorldSource } from '../state/cluster/world-source.ts';

/** The `#m=` link in the URL, or an empty string. */
export function linkToOpen(): string {
  const route = routeNow();
  return route.screen === 'first' || route.screen === 'bench' ? (route.moment ?? '') : '';
}

function removeLink(): void {
  const route = routeNow();
  if (route.screen === 'first' || route.screen === 'bench')
    replaceRoute({ ...route, moment: undefined });
}

/** Opens run links that are pasted into the address bar later. The session has already opened the initial one. */
export function followLinks(session: Session, source: WorldSource): void {
  const onOpened = (): void => {
    showCallsIfAny(source);
    void import('../actions/lesson/replay-run.ts').then(({ offerReplay }) =>
      offerReplay({ session, source }),
    );
  };
  if (linkToOpen() !== '') whenRunning(session, onOpened);
  removeLink();
  useNavigation.subscribe(() => {
    const link = linkToOpen();
    if (link === '') return;
    removeLink();
    void import('../actions/return-offer.ts')
      .then(({ withReturnOffer }) => withReturnOffer(session, () => session.openLink(link)))
      .then(({ ok }) => ok && onOpened());
  });
}
