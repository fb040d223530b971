// Play and stop, one step, the speed of time, and the clock.

import { Slider } from '../../kit/slider.tsx';
import { useLayoutEffect, useRef } from 'react';
import { Button } from '../../kit/button.tsx';
import { clock, commas } from '../../../projections/state/format.ts';
import { openWhatIf } from '../../actions/open-what-if.ts';
import { useFrame, useLive, useLooking, useSession, useSessionState } from '../../world/live.ts';
import { isTimeRunning, toggleTime } from '../../actions/playground.ts';
import { RunOnControls } from './run-on-controls.tsx';
import { zoomBy } from './timeline-stretch.ts';
import { SPEEDS, speedWords, stopOf } from '../../viewer/speed.ts';

/** The left half of the timeline's head. */
export function Transport({ short }: { short: boolean }) {
  const { session, source } = useLive();
  const state = useSessionState();
  const looking = useLooking();
  const isPast = looking !== null;
  const playing = isPast ? looking.replaying : isTimeRunning(state);
  const word = isPast ? (playing ? 'Pause' : 'Play from here') : playing ? 'Stop time' : 'Run time';
  const toggle = () => {
    if (isPast) source.lookBack.toggleReplay();
    else toggleTime(session);
  };
  return (
    <div className="transport" role="group" aria-label="Time">
      <Button
        look="primary"
        className="button-play"
        icon={playing ? 'pause' : 'play'}
        iconSize={18}
        hint={word}
        shortcut="Space"
        onClick={toggle}
      />
      {!short && (
        <Button
          look="bare"
          icon="step-back"
          iconSize={18}
          hint="Go back one event"
          shortcut=","
          onClick={() => source.lookBack.step(-1)}
        />
      )}
      <Button
        look="bare"
        icon="step"
        iconSize={18}
        hint="Go forward one event"
        shortcut="."
        onClick={() => (isPast ? source.lookBack.step(1) : void session.step())}
      />
      <RunOnControls short={short} />
      {!short && (
        <Button
          look="bare"
          icon="branch"
          iconSize={18}
          hint="What if: change a command"
          shortcut="I"
          onClick={() => openWhatIf(session, { at: source.shownAt() })}
        />
      )}
      <SpeedSlider short={short} />
    </div>
  );
}

function SpeedSlider({ short }: { short: boolean }) {
  const session = useSession();
  const { speed, autoPace, behind, playing } = useSessionState();
  return (
    <div className="speed">
      {!short && <span className="speed-label">Speed</span>}
      <Slider
        className="slider"
        name="Speed"
        max={SPEEDS.length - 1}
        value={stopOf(speed)}
        says={speedWords(speed)}
        onChoose={(stop) => session.setSpeed(SPEEDS[stop] ?? 'max')}
      />
      <span className="speed-words">{speedWords(speed)}</span>
      {!short && (
        <Button
          look="chip"
          hint="Speed up while nothing happens"
          shortcut="Shift S"
          aria-pressed={autoPace}
          onClick={() => session.setAutoPace(!autoPace)}
        >
          auto pace
        </Button>
      )}
      {playing && behind >= 1.5 && (
        <span className="behind" role="status">
          {Math.round(behind)}× slower than asked
        </span>
      )}
    </div>
  );
}

const ZOOMS = [
  [-1, '−', 'Show more time'],
  [1, '+', 'Show less time'],
] as const;

/** Changes all the time, so it is written without React. */
function EventCount() {
  const { source } = useLive();
  const text = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const write = () => {
      const words = `event ${commas(source.world.records)}`;
      if (text.current !== null && text.current.textContent !== words)
        text.current.textContent = words;
    };
    write();
    return source.subscribe(write);
  }, [source]);
  return <span ref={text} className="clock-event" />;
}

/** The right half: the moment shown, and how many events led to it. */
export function Clock({ short }: { short: boolean }) {
  const text = useRef<HTMLSpanElement>(null);
  useFrame((now) => {
    const words = `${clock(now)}\u00a0s`;
    if (text.current !== null && text.current.textContent !== words)
      text.current.textContent = words;
  });
  const { source } = useLive();
  return (
    <div className="clock">
      {!short && (
        <span className="zoom" role="group" aria-label="Zoom of the timeline">
          {ZOOMS.map(([by, sign, words]) => (
            <Button
              key={by}
              look="bare small"
              hint={words}
              aria-label={words}
              onClick={() => zoomBy(by, source.liveAt())}
            >
              {sign}
            </Button>
          ))}
        </span>
      )}
      <span ref={text} className="clock-time" data-testid="clock" />
      {!short && <EventCount />}
    </div>
  );
}
