// Starts a narrated replay of the user's cluster, and offers one in a notice when a shared link is opened.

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
  if (plan.parts.length === 0) {
    const text = t('There is nothing to replay yet. Do something, and let time run.');
    return showStatus('replay', text, true);
  }
  // Clear the selection, which would cover the headlines, and close the sheet that covers the cluster on a phone.
  select(null);
  closeSide('now');
  playPlan(live, plan);
}

/** Identifies the timeline branch (`WorldSource.history`) that a shared link opened. */
export const useSharedHistory = create<number | null>()(() => null);

export function offerReplay(live: Live): void {
  if (!hasActions(live.source.live) || routeNow().present) return;
  useSharedHistory.setState(live.source.history);
  showNotice({
    icon: 'link',
    head: t('This is a shared run.'),
    text: t('See what led to this moment.'),
    buttons: [{ label: t('Replay'), icon: 'previous', isMain: true, run: () => replayRun(live) }],
    givesWay: true,
  });
}
