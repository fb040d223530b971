// Replays the page's keys, scan and writes on separate clusters for the range-or-hash comparison. Its worker runs until
// the picture unmounts.

import { useEffect, useRef, useState } from 'react';
import type { startReplays } from '../../../browser/page/replays.ts';
import type { runTrial, PlacementTrial } from '../../../scenes/range-or-hash.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { postpone } from '../../clock/timers.ts';

/** The result of a trial, which is one such replay with keys placed by range or by hash. */
export type TrialOutcome = Awaited<ReturnType<typeof runTrial>>;

/** The debounce delay for typing and incoming writes, so that only the final state is run. */
const DEBOUNCE_MS = 120;

/** The results of the most recently finished trials, in order. */
export function useTrials(trials: readonly PlacementTrial[]): readonly TrialOutcome[] {
  const thread = useRef<ReturnType<typeof startReplays> | null>(null);
  const [outcomes, setOutcomes] = useState<readonly TrialOutcome[]>([]);
  useEffect(
    () => () => {
      void thread.current?.then(({ end }) => end());
      thread.current = null;
    },
    [],
  );
  useEffect(() => {
    let isCurrent = true;
    const run = async () => {
      thread.current ??= import('../../../browser/page/replays.ts').then((m) => m.startReplays());
      const { call } = await thread.current;
      const results: TrialOutcome[] = [];
      for (const trial of trials) if (isCurrent) results.push(await call.runTrial(trial));
      if (isCurrent) setOutcomes(results);
    };
    const cancel = postpone(
      DEBOUNCE_MS,
      () => void run().catch((error: unknown) => isCurrent && reportFailure(error)),
    );
    return () => {
      isCurrent = false;
      cancel();
    };
  }, [trials]);
  return outcomes;
}
