// The one playhead of both histories. It rests at the end until you move it or play.

import { useEffect, useState } from 'react';
import type { Micros } from '../../../tikv/ids.ts';
import { advanceReplay } from '../../state/cluster/replay-pace.ts';
import { addPlayer } from '../../state/cluster/frame-loop.ts';
import { wallClock } from '../../clock/wall-clock.ts';

/** A short stretch is slowed down and a long one sped up, so that playing takes about this long. */
const PLAY_MS = { least: 6000, most: 20_000 };

export function usePlayhead(fork: Micros, until: Micros) {
  const [moved, setMoved] = useState<Micros | null>(null);
  const [isPlaying, setPlaying] = useState(false);
  const at = Math.min(until, moved ?? until);
  const playing = isPlaying && at < until;
  useEffect(() => {
    if (!playing) return undefined;
    const wallMs = Math.min(PLAY_MS.most, Math.max(PLAY_MS.least, (until - fork) / 500));
    const parts = [{ from: fork, to: until, wallMs }];
    let last = wallClock.now();
    let cancel = wallClock.nextFrame(function advance() {
      const now = wallClock.now();
      const elapsedMs = now - last;
      last = now;
      setMoved((old) => advanceReplay(parts, old ?? fork, elapsedMs));
      cancel = wallClock.nextFrame(advance);
    });
    const leave = addPlayer(() => true);
    return () => {
      cancel();
      leave();
    };
  }, [playing, fork, until]);
  const go = (to: Micros | null, plays: boolean): void => {
    setMoved(to);
    setPlaying(plays);
  };
  return { at, playing, go };
}
