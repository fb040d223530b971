// Computes the What if comparison in a worker, recomputes it for each change, and reports its progress.

import { useEffect, useRef, useState } from 'react';
import { startReplays } from '../../../browser/page/replays.ts';
import type { Change } from '../../../lab/verbs/verb.ts';
import type { Playable } from '../../../lab/what-if/frames.ts';
import type { Voice } from '../../../projections/topics/wording/voice.ts';
import type { Recording } from '../../../sim/recording.ts';
import { every } from '../../clock/timers.ts';

export interface Comparing {
  /** The newest result. It stays on the screen while the next one is computed. */
  readonly result: Playable | null;
  /** The fraction of the work that is done, or null if the result is up to date. */
  readonly progress: number | null;
  readonly failure: string | null;
}

const POLL_MS = 200;

export function useComparison(
  recording: Recording,
  change: Change,
  { actor, isRuleSecret }: Voice,
): Comparing {
  const [state, setState] = useState<Comparing>({ result: null, progress: 0, failure: null });
  const thread = useRef<ReturnType<typeof startReplays> | null>(null);
  useEffect(() => {
    const started = startReplays();
    thread.current = started;
    return () => void started.then(({ end }) => end());
  }, []);
  useEffect(() => {
    let isWanted = true;
    const update = (next: Partial<Comparing>): void => {
      if (isWanted) setState((old) => ({ ...old, ...next }));
    };
    const stopPolling = every(POLL_MS, () => {
      const asked = thread.current?.then(({ call }) => call.whatIfProgress());
      // The comparison call itself reports a crashed worker.
      asked?.then((progress) => update({ progress })).catch(() => undefined);
    });
    const stop = (): void => {
      isWanted = false;
      stopPolling();
    };
    update({ progress: 0, failure: null });
    void thread.current
      ?.then(({ call }) => call.whatIf(recording, change, { actor, isRuleSecret }))
      .then(
        (result) => update({ result, progress: null }),
        (error: Error) => update({ result: null, progress: null, failure: error.message }),
      )
      .finally(stop);
    return stop;
  }, [recording, change, actor, isRuleSecret]);
  return state;
}
