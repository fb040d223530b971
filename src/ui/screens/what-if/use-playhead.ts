// The playhead for a replay with precomputed frames, as in the “What if” view and class reviews. It stays at the end
// until it is moved or played.

import { useEffect, useState } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import { advanceReplay } from '../../state/cluster/replay-pace.ts';
import { addPlayer } from '../../state/cluster/frame-loop.ts';
import { wallClock } from '../../clock/wall-clock.ts';

/** Playback is slowed down or sped up so that its duration falls in this range. */
const PLAY_MS = { least: 6000, most: 20_000 };

const usualMs = (length: Micros): number =>
  Math.min(PLAY_MS.most, Math.max(PLAY_MS.least, length / 500));

export function usePlayhead(
  from: Micros,
  until: Micros,
  { wallMs = usualMs(until - from), playsAtOnce = false } = {},
) {
  const [position, setMoved] = useState<number | null>(playsAtOnce ? from : null);
  const [isPlaying, setPlaying] = useState(playsAtOnce);
  const at = Math.min(until, Math.floor(position ?? until));
  const playing = isPlaying && at < until;
  useEffect(() => {
    if (!playing) return undefined;
    const parts = [{ from, to: until, wallMs }];
    let last = wallClock.now();
    let cancel = wallClock.nextFrame(function advance() {
      const now = wallClock.now();
      const elapsedMs = now - last;
      last = now;
      setMoved((old) => advanceReplay(parts, old ?? from, elapsedMs));
      cancel = wallClock.nextFrame(advance);
    });
    const leave = addPlayer(() => true);
    return () => {
      cancel();
      leave();
    };
  }, [playing, from, until, wallMs]);
  const go = (to: Micros | null, plays: boolean): void => {
    setMoved(to);
    setPlaying(plays);
  };
  return { at, playing, go };
}
