// Says that the picture shows the past, and leads back.

import { useRef } from 'react';
import { Button } from '../../kit/button.tsx';
import { clock } from '../../../projections/state/format.ts';
import { useFrame, useIsPast, useLive, useLooking, useSessionState } from '../../world/live.ts';
import { isFollowing, isTimeRunning, toggleTime } from '../../actions/playground.ts';

export function PastBanner({ short }: { short: boolean }) {
  return useIsPast() ? <Banner short={short} /> : null;
}

function Banner({ short }: { short: boolean }) {
  const { session, source } = useLive();
  const state = useSessionState();
  const playing = isTimeRunning(state);
  const looking = useLooking();
  const shown = useRef<HTMLElement>(null);
  const live = useRef<HTMLElement>(null);
  useFrame((now) => {
    write(shown.current, `${clock(now)}\u00a0s`);
    write(live.current, `${clock(source.liveAt())}\u00a0s`);
  });
  return (
    <section className="past-banner" aria-label="Looking back" data-short={short || undefined}>
      <p className="past-words">
        You’re viewing <strong ref={shown} className="past-clock" data-testid="shown-at" />
        {short ? ', now is ' : '; the cluster is at '}
        <span ref={live} className="past-clock" data-testid="live-at" />
        {!short && (playing ? ' and running.' : ' and stopped.')}
        {!short && (
          <span className="past-later">
            {' '}
            Acting here {isFollowing(state) ? 'makes a private copy' : 'starts a new history'}.
          </span>
        )}
      </p>
      {!short && (
        <>
          <Button
            look="small"
            icon={looking?.replaying === true ? 'pause' : 'play'}
            onClick={() => source.lookBack.toggleReplay()}
          >
            {looking?.replaying === true ? 'Pause' : 'Play from here'}
          </Button>
          <Button look="small" className="past-stop" onClick={() => toggleTime(session)}>
            {playing ? 'Stop the cluster' : 'Run the cluster'}
          </Button>
        </>
      )}
      <Button look="small primary" onClick={() => source.lookBack.backToNow()}>
        Back to now
        {!short && <kbd className="key">End</kbd>}
      </Button>
    </section>
  );
}

function write(element: HTMLElement | null, words: string): void {
  if (element !== null && element.textContent !== words) element.textContent = words;
}
