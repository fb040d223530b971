// The ways from a cluster to a schedule's screen. The code that reads schedules is fetched only when one is taken.

import type { Mode } from '../../sim/mark.ts';
import { isCurrent, isPackaged, routeNow, useNavigation } from '../navigation/navigate.ts';
import { isEmbedScreen } from '../navigation/opening-query.ts';
import type { Live } from '../state/cluster/live.ts';
import { showAnswer, showStatus } from '../state/selection/viewer-store.ts';

/** A lesson, a challenge, an embed and a playground are each about their own cluster, so they offer no way out of it. */
export const offersSchedules = ({ session }: Live): boolean =>
  ['bench', 'bank', 'watch'].includes(routeNow().screen) &&
  !isEmbedScreen() &&
  !isPackaged() &&
  !session.state().playground;

/** Returns whether it opened. The visitor may have gone elsewhere while its code loaded. */
export async function leaveForSchedule(
  { text, mode = 'optimistic' }: { readonly text: string; readonly mode?: Mode },
  rest: { readonly crashes?: true | number } = {},
): Promise<boolean> {
  const { visit } = useNavigation.getState();
  const { openSchedule } = await import('./schedule-address.ts');
  if (!isCurrent(visit)) return false;
  openSchedule({ text, mode }, rest);
  return true;
}

/** Opens the newest transactions at the moment on the screen as a schedule. */
export async function takeOverTable(live: Live, rest?: { readonly crashes: true }): Promise<void> {
  const { visit } = useNavigation.getState();
  const { scheduleFromTable } = await import('../../schedules/from-table.ts');
  if (!isCurrent(visit)) return;
  const taken = scheduleFromTable(live.source.world, rest);
  if (!taken.ok) showStatus('', taken.reason, true);
  else if (await leaveForSchedule(taken, rest && { crashes: taken.died ?? true }))
    showAnswer(taken.note, false);
}
