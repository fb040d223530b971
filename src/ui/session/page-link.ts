// Links to a moment and the page's address: a link that was followed is taken out of it, so that loading the page again does
// not follow it again; one that is pasted into the address of an open page is followed too.

import type { Session } from '../../browser/protocol/session-types.ts';
import { isLink } from '../../lab/recording/is-link.ts';
import { showCallsIfAny } from './program-run.ts';
import { linkBase } from './public-address.ts';
import type { WorldSource } from './world-source.ts';

/** A whole link for other people, from its query and fragment. */
export const addressOf = (rest: string): string => linkBase() + rest;

/** A run that was handed in: its address keeps it, and it never becomes a cluster of the visitor's. */
const isHandIn = (): boolean =>
  isLink(location.hash) && new URLSearchParams(location.search).has('challenge');

/** The link that leads to a cluster of its own; else nothing. */
export const linkToOpen = (): string => (isHandIn() ? '' : location.hash);

export function followLinks(session: Session, source: WorldSource): void {
  if (isLink(linkToOpen())) {
    const stop = session.subscribe(() => {
      if (session.state().phase.name !== 'running') return;
      stop();
      showCallsIfAny(source);
    });
  }
  if (!isHandIn()) takeOut();
  addEventListener('hashchange', () => {
    const link = location.hash;
    if (!isLink(link)) return;
    takeOut();
    void session.openLink(link).then(({ ok }) => ok && showCallsIfAny(source));
  });
}

function takeOut(): void {
  if (isLink(location.hash)) history.replaceState(null, '', location.pathname + location.search);
}
