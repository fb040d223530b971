// Starts a replay on the workbench or the first screen, and offers one in a notice when a shared link opens.

import { create } from 'zustand';
import { t } from '../../../language/translate.ts';
import { routeNow } from '../../navigation/navigate.ts';
import { showNotice } from '../../platform/notices.ts';
import type { Live } from '../../state/cluster/live.ts';
import { hasActions } from '../../state/cluster/world-queries.ts';
import { closeSide } from '../../state/selection/panels.ts';
import { select, showStatus } from '../../state/selection/viewer-store.ts';
import { planReplay, playPlan } from './replay-plan.ts';

export function replayRun(live: Live): void {
  const plan = planReplay(live);
  if (plan.parts.length === 0)
    return showStatus(
      'replay',
      t('There is nothing to replay yet. Do something, and let time run.'),
      true,
    );
  // A selection would cover the headlines, and the story's sheet on a phone would cover the picture.
  select(null);
  closeSide('now');
  playPlan(live, plan);
}

/** The value of the world source's `history` when a shared run was opened. */
export const useSharedHistory = create<number | null>()(() => null);

export function offerReplay(live: Live): void {
  // If a link is rejected, the user's own cluster opens instead.
  const isRefused = live.session.state().notices.some(({ kind }) => kind === 'link-refused');
  if (isRefused || !hasActions(live.source.live) || routeNow().present) return;
  useSharedHistory.setState(live.source.history);
  showNotice({
    icon: 'link',
    head: t('This is a shared run.'),
    text: t('See what led to this moment.'),
    buttons: [{ label: t('Replay'), icon: 'previous', isMain: true, run: () => replayRun(live) }],
    isAboutCluster: true,
    givesWay: true,
  });
}
