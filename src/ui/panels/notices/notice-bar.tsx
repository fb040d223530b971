// Renders the notice bar, with the newest notice and a count of the others. It takes up space only while there is a
// notice.

import { useEffect, useLayoutEffect, type ReactNode } from 'react';
import { create } from 'zustand';
import { t } from '../../../language/translate.ts';
import { later } from '../../components/later.ts';
import { useNavigation } from '../../navigation/navigate.ts';
import { kindOf } from '../../navigation/route.ts';
import { closeNotice, useNotices, type Notice } from '../../platform/notices.ts';
import { NoticeView } from './notice-view.tsx';
import { Loading } from '../../components/loading.tsx';

const NoticeList = later(() => import('./notice-list.tsx'), 'NoticeList');

/** The number of mounted screens that position the bar themselves. */
const usePlaces = create(() => ({ count: 0 }));

export function useOwnPlace(): void {
  useLayoutEffect(() => {
    usePlaces.setState(({ count }) => ({ count: count + 1 }));
    return () => usePlaces.setState(({ count }) => ({ count: count - 1 }));
  }, []);
}

/** The button that lists the persistent notices, unless the bar is showing the only one. */
function OtherNotices({ shown }: { readonly shown: Notice | undefined }) {
  const lasting = useNotices(({ notices }) => notices).filter(({ topic }) => topic !== undefined);
  if (lasting.every(({ topic }) => topic === shown?.topic)) return null;
  return (
    <Loading isSmall>
      <NoticeList notices={lasting} />
    </Loading>
  );
}

export const useNewestNotice = (): Notice | undefined =>
  useNotices(({ notices }) => notices.at(-1));

interface BarProps {
  readonly notice: Notice | undefined;
  readonly room?: 'kept' | 'floats' | undefined;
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

/** A notice about a cluster, lesson or page makes no sense on another kind of screen. */
const closeOnLeaving = (): (() => void) =>
  useNavigation.subscribe(({ route, visit }, before) => {
    const staysInCluster = kindOf(route) === 'cluster' && kindOf(before.route) === 'cluster';
    if (visit !== before.visit && !staysInCluster) closeNotice();
  });

/** The default bar, shown below a screen that does not position one itself. */
export function PageNotices() {
  const notice = useNewestNotice();
  useEffect(closeOnLeaving, []);
  return usePlaces(({ count }) => count > 0) ? null : <NoticeBar notice={notice} />;
}
