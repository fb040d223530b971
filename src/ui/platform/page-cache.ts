// Handles the browser's back/forward cache. WebKit keeps a cached page's workers and their locks alive, which would lock
// the next page out of the cluster.

import { abandonDatabases } from '../../browser/protocol/database-requests.ts';
import type { Session } from '../../browser/protocol/session-types.ts';
import { reloadPage } from '../navigation/navigate.ts';

/** Calls `end` when the page enters the cache with a stored cluster, and reloads the page if the user returns to it. */
export function endWhenCached(session: Session, end: () => void): void {
  addEventListener('pagehide', ({ persisted }) => {
    // An in-memory cluster holds no lock, and would not survive the reload.
    if (!persisted || session.state().storage.kind === 'memory') return;
    end();
    // If no worker could start, as with the single file in WebKitGTK, the cluster runs in this thread, and `end` does
    // not stop its writes.
    abandonDatabases();
    addEventListener('pageshow', () => reloadPage(), { once: true });
  });
}
