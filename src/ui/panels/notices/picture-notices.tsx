// Renders the notice bar for a screen that shows a cluster, including the notice for viewing the past.

import type { ReactNode } from 'react';
import { useNotices, type PageNotice } from '../../platform/notices.ts';
import { NoticeBar, useNewestNotice, useOwnNoticeBar } from './notice-bar.tsx';
import { usePastOr } from './use-past.tsx';

interface Props {
  /** A notice to show in place of all others. */
  readonly first?: PageNotice | null;
  /** How to keep the picture from jumping when a notice appears: reserve a row, or float over the picture's edge. */
  readonly room?: 'kept' | 'floats' | undefined;
}

export function PictureNotices({ first = null, room }: Props): ReactNode {
  useOwnNoticeBar();
  const { notice, more } = usePastOr(useNewestNotice());
  // A persistent notice would cover part of the picture indefinitely, so it gets its own row.
  const isLasting = useNotices(({ notices }) => notices.some(({ topic }) => topic !== undefined));
  return (
    <NoticeBar notice={first ?? notice} room={room === 'floats' && isLasting ? undefined : room}>
      {first === null && more}
    </NoticeBar>
  );
}
