// The status line of the first screen and of lessons.

import { StatusRow, useNewestNotice, useOwnPlace } from './status-row.tsx';
import { usePastOr } from './use-past.tsx';

/** Above an open timeline it keeps its row if there is room, so that nothing jumps when you drag the playhead. */
export function LearnStatus({ isKept }: { readonly isKept: boolean }) {
  useOwnPlace();
  const { notice, more } = usePastOr(useNewestNotice());
  return (
    <StatusRow notice={notice} isKept={isKept}>
      {more}
    </StatusRow>
  );
}
