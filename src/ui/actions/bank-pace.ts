// While the bank transfer example is shown, this slows playback and makes the step button advance by transaction. These
// settings and the prefilled client form are reset once the example's accounts are no longer displayed.

import { OPENING_SPEED } from '../../browser/protocol/pace.ts';
import type { Session } from '../../browser/protocol/session-types.ts';
import { setViewer, useViewer } from '../state/selection/viewer-store.ts';
import { useRunUntil } from './run-to-event.ts';

/** A transfer takes about ten real seconds, which is slow enough to read what happens. */
const SPEED = 60_000;
const KINDS = ['transaction'] as const;

export function applyBankPace(session: Session): void {
  useRunUntil.setState({ kinds: KINDS });
  session.setSpeed(SPEED);
}

/** Restores the default speed and step kind when the bank example closes, unless the user has changed them meanwhile. */
export function followBankPace(session: Session): void {
  useViewer.subscribe(({ pinned }, before) => {
    if (pinned.length > 0 || before.pinned.length === 0) return;
    setViewer({ draft: null });
    if (session.state().speed === SPEED) session.setSpeed(OPENING_SPEED);
    if (useRunUntil.getState().kinds === KINDS)
      useRunUntil.setState({ kinds: useRunUntil.getInitialState().kinds });
  });
}
