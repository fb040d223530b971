// Replaces the static first screen in index.html with the live one.

import { flushSync } from 'react-dom';
import { act } from '../../../actions/act.ts';
import type { Live } from '../../../state/cluster/live.ts';
import { openingOf } from '../opening.ts';
import { removeEarlyScreen, wasPressedEarly } from './early-state.ts';
import { wallClock } from '../../../clock/wall-clock.ts';

/** Calls `render` once there is something to draw, and then performs any action that the user requested in the meantime. */
export async function takeOver(live: Live, render: () => void): Promise<void> {
  // Resolves once the cluster is open and its records have reached the page. The app reports any error itself.
  const opened = live.session.exportRecording().catch(() => undefined);
  await Promise.race([opened, untilBlocked(live)]);
  // Wait for any press to end, because a press that starts on one button and ends on its replacement is not a click.
  while (document.querySelector('.early button:active') !== null)
    await new Promise((resolve) => wallClock.nextFrame(resolve));
  const wasPressed = wasPressedEarly();
  const hadFocus = document.querySelector('.early :focus') !== null;
  removeEarlyScreen();
  flushSync(render);
  if (hadFocus) document.querySelector<HTMLElement>('.big-next')?.focus();
  if (!wasPressed) return;
  const killed = opened.then(() => killLeader(live));
  // Stop waiting if the database is blocked, because the notice that explains the delay loads only after this returns.
  await Promise.race([killed, untilBlocked(live)]);
}

/** Resolves when the session has to wait for the browser to open a database. */
const untilBlocked = ({ session }: Live): Promise<void> =>
  new Promise((resolve) => {
    const check = (): void => {
      if (session.state().waitingFor !== null) resolve();
    };
    session.subscribe(check);
    check();
  });

async function killLeader({ session, source }: Live): Promise<void> {
  const { kill } = openingOf(source.live);
  if (kill !== null) await act(session, kill);
}
