// Navigates from a cluster to the schedule screen (an interleaving of transaction steps). The code that parses schedules
// is loaded on demand.

import type { WrittenPlan } from '../../schedules/schedule-link.ts';
import type { Mode } from '../../sim/mark.ts';
import { isCurrent, isPackaged, routeNow, useNavigation } from '../navigation/navigate.ts';
import { isEmbedScreen } from '../navigation/opening-query.ts';
import type { Live } from '../state/cluster/live.ts';
import { showAnswer, showStatus } from '../state/selection/viewer-store.ts';

/** Lessons, challenges, embeds and playgrounds are tied to their own cluster, so they do not link to schedules. */
export const offersSchedules = ({ session }: Live): boolean =>
  ['bench', 'bank', 'watch'].includes(routeNow().screen) &&
  !isEmbedScreen() &&
  !isPackaged() &&
  !session.state().playground;

/** Returns whether the schedule opened. The user may have navigated away while its code was loading. */
export async function leaveForSchedule(
  {
    text,
    mode = 'optimistic',
    path,
  }: Pick<WrittenPlan, 'text' | 'path'> & { readonly mode?: Mode },
  rest: { readonly crashes?: true | number } = {},
): Promise<boolean> {
  const { visit } = useNavigation.getState();
  const { openSchedule } = await import('./schedule-address.ts');
  if (!isCurrent(visit)) return false;
  openSchedule({ text, mode, path }, rest);
  return true;
}

/** Opens the latest transactions, as of the time being shown, as a schedule. */
export async function openAsSchedule(live: Live, rest?: { readonly crashes: true }): Promise<void> {
  const { visit } = useNavigation.getState();
  const { scheduleFromTable } = await import('../../schedules/from-table.ts');
  if (!isCurrent(visit)) return;
  const result = scheduleFromTable(live.source.world, rest);
  if (!result.ok) showStatus('', result.reason, true);
  else if (await leaveForSchedule(result, rest && { crashes: result.died ?? true }))
    showAnswer(result.note, false);
}
