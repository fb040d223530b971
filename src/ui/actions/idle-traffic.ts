// Pauses traffic and Requests when the user is inactive, before they drain the battery or fill up browser storage. It
// pauses the clock instead of issuing a command, so the run is unchanged and resumes with its queues intact.

import { t } from '../../language/translate.ts';
import type { World } from '../../projections/state/world.ts';
import { isRequestsLoad } from '../../tikv/client/load.ts';
import { wallClock } from '../clock/wall-clock.ts';
import { closeNotice, showNotice } from '../platform/notices.ts';
import type { Live } from '../state/cluster/live.ts';

const IDLE_MS = 5 * 60_000;
const INPUT_EVENTS = [
  'pointerdown',
  'pointermove',
  'click',
  'keydown',
  'wheel',
  'visibilitychange',
];
const TOPIC = 'idle-traffic';

/** Checks that all running loads are endless traffic or Requests. Other loads must not be paused, because scripts expect them to finish. */
function hasOnlyEndlessTraffic({ clients }: World): boolean {
  const loads = Object.values(clients).flatMap(({ load }) => load?.load ?? []);
  return (
    loads.length > 0 &&
    loads.every(
      (load) => (load.kind === 'traffic' || isRequestsLoad(load)) && load.duration === null,
    )
  );
}

export function stopIdleTraffic({ session, source }: Live): void {
  let activeAt = wallClock.now();
  let labCalls = session.timesDriven();
  const wake = (): void => void (activeAt = wallClock.now());
  for (const type of INPUT_EVENTS) addEventListener(type, wake, { capture: true, passive: true });
  session.subscribe(() => session.state().playing && closeNotice(TOPIC));
  session.onRecords({
    reset() {
      wake();
      closeNotice(TOPIC);
    },
    records() {
      if (labCalls !== session.timesDriven()) wake();
      labCalls = session.timesDriven();
      if (wallClock.now() - activeAt < IDLE_MS || !session.runsByItself()) return;
      if (session.state().playground !== null || !hasOnlyEndlessTraffic(source.live)) return;
      session.stop();
      showNotice({
        topic: TOPIC,
        icon: 'pause',
        text: t('Time stopped by itself after five minutes without a touch.'),
        buttons: [{ label: t('Go on'), isMain: true, run: () => session.play() }],
      });
    },
  });
}
