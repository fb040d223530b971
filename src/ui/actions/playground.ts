// Plays and pauses time on a page that mirrors a playground (a cluster that outside programs connect to). Automatic
// pauses affect only this tab. Only an explicit pause is sent to the playground, because it also stalls the connected
// programs.

import { isStorageRefusing } from '../../browser/protocol/protocol.ts';
import type { Session, SessionState } from '../../browser/protocol/session-types.ts';
import { runLine } from './tools.ts';
import type { WorldSource } from '../state/cluster/world-source.ts';

export const isFollowing = ({ playground }: SessionState): boolean =>
  playground?.link === 'following';

export const isTimeRunning = (state: SessionState): boolean =>
  state.playing && state.playground?.paused !== true && !isStorageRefusing(state);

/** Handles the play button and the space bar. */
export function toggleTime(session: Session): void {
  const state = session.state();
  if (!isTimeRunning(state) && state.playground?.paused !== true) session.play();
  else if (isFollowing(state)) void runLine(session, isTimeRunning(state) ? 'stop' : 'run');
  else session.stop();
}

/** Notifies the local copy of a playground when the user starts or stops viewing the past. */
export function holdWhileInPast(session: Session, source: WorldSource): void {
  let isPast = false;
  source.subscribeStage(() => {
    if (isPast === (source.looking !== null)) return;
    isPast = !isPast;
    // A failure is already reported through the session's phase.
    if (isFollowing(session.state())) session.playground.hold(isPast).catch(() => undefined);
  });
}
