// Runs the steps of the first screen's tour, and pauses time while the tour's transfer holds both of its locks.

import type { Session } from '../../../browser/protocol/session-types.ts';
import { printTry } from '../../../lab/commands/print-try-request.ts';
import { tourOf, type TourStep } from '../../../projections/explanations/actions/tour.ts';
import { startOver } from '../../actions/cluster-files.ts';
import { paceByNarrator } from '../../actions/lesson/narrator-pace.ts';
import { act, runLine } from '../../actions/tools.ts';
import { openList } from '../../navigation/navigate.ts';
import type { Live } from '../../state/cluster/live.ts';
import { setViewer, useViewer } from '../../state/selection/viewer-store.ts';

/** Only the tour's own transfer is paused, not one that a program sends. */
let hold: 'off' | 'armed' | 'holding' = 'off';
let isStepping = false;

export async function takeStep({ session, source }: Live, step: TourStep): Promise<void> {
  if (step.type === 'end') return openList();
  if (step.type === 'stuck') return startTourOver(session);
  // Ignore further clicks, because the button keeps its label until the cluster has answered.
  if (isStepping) return undefined;
  isStepping = true;
  try {
    if (step.type === 'command') await act(session, step.command);
    else if (step.type === 'watch') source.lookBack.backToNow();
    else {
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

/** Time resumes as soon as the user breaks something or leaves this screen. */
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
      // The killed node's panel would cover the sentence or the next button.
      if (useViewer.getState().selection !== null) setViewer({ selection: null, panelOpen: false });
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
