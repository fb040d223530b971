// A browser may keep a page that you leave in its back/forward cache. WebKit keeps its workers and their locks too, which would
// lock the next page out of the cluster.

import type { Session } from '../../browser/protocol/session-types.ts';
import { reloadPage } from '../navigation/navigate.ts';

/** Calls `end` when the page is put into the cache with a stored cluster, and reloads the page if you come back to it. */
export function endWhenCached(session: Session, end: () => void): void {
  addEventListener('pagehide', ({ persisted }) => {
    // A cluster in memory locks nobody out, and would not survive the reload.
    if (!persisted || session.state().storage.kind === 'memory') return;
    end();
    addEventListener('pageshow', () => reloadPage(), { once: true });
  });
}
