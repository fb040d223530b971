// Runs the steps of the first screen's guided tour, and pauses while the tour's money transfer holds both of its locks.

import type { Session } from '../../../browser/protocol/session-types.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { tourOf, type TourStep } from '../../../projections/explanations/actions/tour.ts';
import { REQUESTS_RATE_MAX } from '../../../projections/topics/requests/requests.ts';
import { startOver } from '../../actions/cluster-files.ts';
import { chooseScreen } from '../../actions/cluster-screen.ts';
import { paceByNarrator } from '../../actions/lesson/narrator-pace.ts';
import { act, runLine } from '../../actions/tools.ts';
import type { Live } from '../../state/cluster/live.ts';
import { DESELECTED, setViewer, useViewer } from '../../state/selection/viewer-store.ts';

/** The state of the pause during a transfer. Only the tour arms the pause, so it never affects transfers sent by programs. */
let hold: 'off' | 'armed' | 'holding' = 'off';
let isStepping = false;

export async function takeStep({ session, source }: Live, step: TourStep): Promise<void> {
  if (step.type === 'stuck') return startTourOver(session);
  if (step.type === 'recover') return setViewer({ recovery: step.recovery });
  // Ignore further clicks, because the button keeps its label until the cluster has answered.
  if (isStepping) return undefined;
  isStepping = true;
  try {
    if (step.type === 'command') await act(session, step.command);
    else if (step.type === 'watch') source.lookBack.backToNow();
    else if (step.type === 'end') {
      chooseScreen('bench');
      await runLine(
        session,
        printTry({ type: 'requests', choice: 'transfers', rate: REQUESTS_RATE_MAX }),
      );
    } else {
      if (step.request.type === 'move') hold = 'armed';
      await runLine(session, printTry(step.request));
    }
  } finally {
    isStepping = false;
  }
  return session.play();
}

export async function startTourOver(session: Session): Promise<void> {
  await startOver(session, true);
  session.play();
}

/** Pauses when the tour's transfer holds its locks, and resumes when the user breaks something or leaves the screen. */
export function followTour(live: Live): () => void {
  const { session, source } = live;
  const resume = (): void => {
    if (hold === 'holding') session.play();
    hold = 'off';
  };
  const stopHolding = source.subscribeStage(() => {
    if (hold === 'off') return;
    const { isLocked } = tourOf(source.live, false);
    if (hold === 'holding' && !isLocked) {
      // Close the killed node's panel, which would cover the narration or the tour's button.
      if (useViewer.getState().selection !== null) setViewer(DESELECTED);
      resume();
    }
    if (hold !== 'armed' || !isLocked) return;
    hold = 'holding';
    session.stop();
  });
  const stopPacing = paceByNarrator(live, { followsAll: true });
  return () => {
    stopHolding();
    stopPacing();
    resume();
  };
}
