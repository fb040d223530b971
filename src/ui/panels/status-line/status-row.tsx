// The status line of every screen but the workbench. It takes a row only while it has something to say.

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

/** How many screens have a place of their own for the line. */
const usePlaces = create(() => ({ count: 0 }));

export function useOwnPlace(): void {
  useLayoutEffect(() => {
    usePlaces.setState(({ count }) => ({ count: count + 1 }));
    return () => usePlaces.setState(({ count }) => ({ count: count - 1 }));
  }, []);
}

/** The button for the lasting notices, unless the line shows the only one. */
export function OtherNotices({ shown }: { readonly shown: Notice | undefined }) {
  const lasting = useNotices(({ notices }) => notices).filter(({ topic }) => topic !== undefined);
  if (lasting.every(({ topic }) => topic === shown?.topic)) return null;
  return (
    <Loading isSmall>
      <NoticeList notices={lasting} />
    </Loading>
  );
}

/** These screens tell of a command themselves, in their headline or their picture. */
export const useNewestNotice = (): Notice | undefined =>
  useNotices(({ notices }) => notices.findLast(({ about }) => about !== 'command'));

interface RowProps {
  readonly notice: Notice | undefined;
  /** It keeps its height while it is empty. */
  readonly isKept?: boolean;
  readonly children?: ReactNode;
}

export const StatusRow = ({ notice, isKept = false, children }: RowProps) => (
  <section
    className="status-line status-row"
    aria-label={t('Status')}
    data-empty={(notice === undefined && !isKept) || undefined}
  >
    <NoticeView notice={notice} isLive alwaysCloses>
      {children}
    </NoticeView>
    <OtherNotices shown={notice} />
  </section>
);

/** What was said about a cluster, a lesson or a page makes no sense on another kind of screen. */
const closeOnLeaving = (): (() => void) =>
  useNavigation.subscribe(({ route, visit }, before) => {
    const staysInCluster = kindOf(route) === 'cluster' && kindOf(before.route) === 'cluster';
    if (visit !== before.visit && !staysInCluster) closeNotice();
  });

/** It stands below a screen that has no place of its own for the line. */
export function PageStatus() {
  const notice = useNewestNotice();
  useEffect(closeOnLeaving, []);
  return usePlaces(({ count }) => count > 0) ? null : <StatusRow notice={notice} />;
}
