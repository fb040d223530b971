// Changes the timestamp at which Versions reads.

import { showing, type Reading } from './versions-layout.ts';
import type { Range } from '../../state/selection/versions-store.ts';
import { setVersions } from '../../state/selection/versions-store.ts';

/** Moves the line; what is in sight follows it. `range`: what is in sight now. */
export function readAtPlace({ first, last }: Reading, range: Range, wanted: number): void {
  const read = Math.min(last, Math.max(first, Math.round(wanted)));
  const all = { from: Math.min(first, range.from), to: last };
  const seen = showing(range, all, read);
  setVersions({
    // At the end it goes on with the newest.
    read: read === last ? null : read,
    stopped: wanted < first,
    ...(seen !== range && { range: read === last ? null : seen }),
  });
}
