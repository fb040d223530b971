// The notices of a screen that shows a cluster, which may show its past.

import type { ReactNode } from 'react';
import { useNotices, type Notice } from '../../platform/notices.ts';
import { NoticeBar, useNewestNotice, useOwnPlace } from './notice-bar.tsx';
import { usePastOr } from './use-past.tsx';

interface Props {
  /** It goes before every other notice. */
  readonly first?: Notice | null;
  /** What keeps the picture from jumping when a notice comes: a row that is always there, or floating over its edge. */
  readonly room?: 'kept' | 'floats' | undefined;
}

export function PictureNotices({ first = null, room }: Props): ReactNode {
  useOwnPlace();
  const { notice, more } = usePastOr(useNewestNotice());
  // A lasting notice would cover part of the picture for good, so it takes a row.
  const isLasting = useNotices(({ notices }) => notices.some(({ topic }) => topic !== undefined));
  return (
    <NoticeBar notice={first ?? notice} room={room === 'floats' && isLasting ? undefined : room}>
      {first === null && more}
    </NoticeBar>
  );
}
