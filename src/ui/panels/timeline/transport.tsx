// Renders the playback controls: play and pause, the two step buttons, the speed menu and the clock.

import { useRef } from 'react';
import { isStorageRefusing, isStuck } from '../../../browser/protocol/protocol.ts';
import type { SessionState } from '../../../browser/protocol/session-types.ts';
import { t } from '../../../language/translate.ts';
import { shortClock } from '../../../projections/state/format.ts';
import { useRunUntil } from '../../actions/run-to-event.ts';
import { transportActions } from '../../actions/table/time-actions.ts';
import { Button } from '../../components/button.tsx';
import {
  useFrameAndLayout,
  useLive,
  useSessionState,
  useFromSource,
} from '../../state/cluster/live.ts';
import { useView } from '../../state/view/use-view.ts';
import { setChanged, setText } from '../../drawing/set-changed.ts';
import { SpeedMenu } from './speed-menu.tsx';

/** The minimum slowdown factor that triggers a note. Anything smaller is just frame jitter. */
const MIN_SLOWDOWN = 1.5;

/** Says why time is not moving at the chosen speed, or returns null if it is. */
function speedNote(state: SessionState, isManual: boolean): string | null {
  const { playing, behind, hasTempo } = state;
  if (isStorageRefusing(state) || (playing && isStuck(state))) return t('waiting for storage');
  if (!playing) return isManual ? t('time waits for you') : null;
  if (hasTempo) return t('paced for reading');
  return behind < MIN_SLOWDOWN
    ? null
    : t('{times}× slower than asked', { times: Math.round(behind) });
}

export function Transport() {
  const live = useLive();
  const note = speedNote(useSessionState(), useView() === 'steps');
  // Subscribe to the two values that `transportActions` reads, so that the buttons update.
  useFromSource(({ looking }) => looking?.replaying);
  useRunUntil(({ stepBy }) => stepBy);
  return (
    <div className="transport">
      {transportActions(live).map(({ id, label, icon, shortcut, run }, i) => (
        <Button
          key={id}
          look={i === 0 ? 'primary' : 'bare'}
          className={i === 0 ? 'button-play' : ''}
          icon={icon}
          iconSize={i === 0 ? 18 : 16}
          hint={label}
          shortcut={shortcut}
          onClick={() => run(live)}
        />
      ))}
      <div className="speed">
        <SpeedMenu />
        {note !== null && <span className="behind">{note}</span>}
      </div>
      <Clock />
    </div>
  );
}

/** The clock changes every frame, so it bypasses React. Its tooltip shows the number of events so far. */
function Clock() {
  const { source } = useLive();
  const text = useRef<HTMLSpanElement>(null);
  useFrameAndLayout((now) => setText(text.current, `${shortClock(now)}\u00a0s`));
  const count = () =>
    setChanged(text.current, 'title', t('Event {count, number}', { count: source.world.records }));
  return (
    <span
      ref={text}
      className="clock"
      data-testid="clock"
      onPointerEnter={count}
      onPointerMove={count}
    />
  );
}
