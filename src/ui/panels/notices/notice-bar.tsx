// Renders the notice bar: the newest notice, and a count of the others. An empty bar normally takes up no space.

import { useLayoutEffect, type ReactNode } from 'react';
import { create } from 'zustand';
import { t } from '../../../language/translate.ts';
import { lazily } from '../../components/lazy-component.ts';
import { useNotices, type PageNotice } from '../../platform/notices.ts';
import { NoticeView } from './notice-view.tsx';
import { Loading } from '../../components/loading.tsx';

const NoticeList = lazily(() => import('./notice-list.tsx'), 'NoticeList');

/** The number of mounted screens that position the bar themselves. */
const useBarSlots = create(() => ({ count: 0 }));

/** Hides the page's default notice bar while the calling component is mounted. */
export function useOwnNoticeBar(): void {
  useLayoutEffect(() => {
    useBarSlots.setState(({ count }) => ({ count: count + 1 }));
    return () => useBarSlots.setState(({ count }) => ({ count: count - 1 }));
  }, []);
}

/** The button that lists the persistent notices. It is hidden if the bar already shows the only one. */
function OtherNotices({ shown }: { readonly shown: PageNotice | undefined }) {
  const persistent = useNotices(({ notices }) => notices).filter(
    ({ topic }) => topic !== undefined,
  );
  if (persistent.every(({ topic }) => topic === shown?.topic)) return null;
  return (
    <Loading isSmall>
      <NoticeList notices={persistent} />
    </Loading>
  );
}

export const useNewestNotice = (): PageNotice | undefined =>
  useNotices(({ notices }) => notices.at(-1));

interface BarProps {
  readonly notice: PageNotice | undefined;
  /** `kept` reserves the bar's row even while it is empty, and `slim` reserves a lower one. */
  readonly room?: 'kept' | 'slim' | undefined;
  readonly children?: ReactNode;
}

export const NoticeBar = ({ notice, room, children }: BarProps) => (
  <section
    className="notice-bar"
    aria-label={t('Notices')}
    data-room={room}
    data-empty={(notice === undefined && room !== 'kept') || undefined}
  >
    <NoticeView notice={notice} isLive>
      {children}
    </NoticeView>
    <OtherNotices shown={notice} />
  </section>
);

/** The default bar, shown below a screen that does not position one itself. */
export function PageNotices() {
  const notice = useNewestNotice();
  return useBarSlots(({ count }) => count > 0) ? null : <NoticeBar notice={notice} />;
}
