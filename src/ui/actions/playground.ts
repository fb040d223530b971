// Time on a page that follows a playground. Many views stop time for a moment, and that stops only this tab. Only a
// deliberate pause reaches the playground, because programs are waiting for it.

import { isStorageRefusing } from '../../browser/protocol/protocol.ts';
import type { Session, SessionState } from '../../browser/protocol/session-types.ts';
import { runLine } from './tools.ts';
import type { WorldSource } from '../state/cluster/world-source.ts';

export const isFollowing = ({ playground }: SessionState): boolean =>
  playground?.link === 'following';

export const isTimeRunning = (state: SessionState): boolean =>
  state.playing && state.playground?.paused !== true && !isStorageRefusing(state);

/** What the play button and the space bar do. */
export function toggleTime(session: Session): void {
  const state = session.state();
  if (!isTimeRunning(state) && state.playground?.paused !== true) session.play();
  else if (isFollowing(state)) void runLine(session, isTimeRunning(state) ? 'stop' : 'run');
  else session.stop();
}

/** Tells the copy of a playground when you view the past. */
export function holdWhileLooking(session: Session, source: WorldSource): void {
  let isPast = false;
  source.subscribeStage(() => {
    if (isPast === (source.looking !== null)) return;
    isPast = !isPast;
    // A failure is shown as the page's phase.
    if (isFollowing(session.state())) session.playground.hold(isPast).catch(() => undefined);
  });
}
