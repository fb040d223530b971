// Runs the page's keys, scan and writes on separate clusters for the range-or-hash comparison, in a worker that lives as
// long as the picture.

import { useEffect, useRef, useState } from 'react';
import type { startReplays } from '../../../browser/page/replays.ts';
import type { runTrial, Trial } from '../../../scenes/range-or-hash.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { postpone } from '../../clock/timers.ts';

export type Tried = Awaited<ReturnType<typeof runTrial>>;

/** Debounces typing and incoming writes, so that only the last state is run. */
const SETTLE_MS = 120;

/** The results of the most recently finished trials, in order. */
export function useTrials(trials: readonly Trial[]): readonly Tried[] {
  const thread = useRef<ReturnType<typeof startReplays> | null>(null);
  const [ended, setEnded] = useState<readonly Tried[]>([]);
  useEffect(
    () => () => {
      void thread.current?.then(({ end }) => end());
      thread.current = null;
    },
    [],
  );
  useEffect(() => {
    let isWanted = true;
    const run = async () => {
      thread.current ??= import('../../../browser/page/replays.ts').then((m) => m.startReplays());
      const { call } = await thread.current;
      const tried: Tried[] = [];
      for (const trial of trials) if (isWanted) tried.push(await call.runTrial(trial));
      if (isWanted) setEnded(tried);
    };
    const cancel = postpone(
      SETTLE_MS,
      () => void run().catch((error: unknown) => isWanted && reportFailure(error)),
    );
    return () => {
      isWanted = false;
      cancel();
    };
  }, [trials]);
  return ended;
}
