// The playhead for a replay with precomputed frames, as in the “What if” view and class reviews. It stays at the end
// until it is moved or played.

import { useEffect, useState } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import { advanceReplay } from '../../state/cluster/replay-pace.ts';
import { addPlayer } from '../../state/cluster/frame-loop.ts';
import { wallClock } from '../../clock/wall-clock.ts';

/** Playback is slowed down or sped up so that its duration falls in this range. */
const PLAY_MS = { min: 6000, max: 20_000 };

const defaultMs = (length: Micros): number =>
  Math.min(PLAY_MS.max, Math.max(PLAY_MS.min, length / 500));

export function usePlayhead(
  from: Micros,
  until: Micros,
  { wallMs = defaultMs(until - from), playsAtOnce = false } = {},
) {
  const [position, setPosition] = useState<number | null>(playsAtOnce ? from : null);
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
      setPosition((old) => advanceReplay(parts, old ?? from, elapsedMs));
      cancel = wallClock.nextFrame(advance);
    });
    const removePlayer = addPlayer(() => true);
    return () => {
      cancel();
      removePlayer();
    };
  }, [playing, from, until, wallMs]);
  const go = (to: Micros | null, plays: boolean): void => {
    setPosition(to);
    setPlaying(plays);
  };
  return { at, playing, go };
}
