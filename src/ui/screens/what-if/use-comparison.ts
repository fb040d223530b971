// Computes the two runs of the “What if” view in a worker whenever the change is edited, and reports progress.

import { useEffect, useRef, useState } from 'react';
import { startReplays } from '../../../browser/page/replays.ts';
import type { WhatIfChange } from '../../../lab/verbs/verb.ts';
import type { PlayableWhatIf } from '../../../lab/what-if/frames.ts';
import type { Perspective } from '../../../projections/topics/wording/perspective.ts';
import type { Recording } from '../../../sim/recording.ts';
import { every } from '../../clock/timers.ts';

export interface ComparisonState {
  /** The newest result. It stays on the screen while the next one is computed. */
  readonly result: PlayableWhatIf | null;
  /** The fraction of the work that is done, or null if the result is up to date. */
  readonly progress: number | null;
  readonly failure: string | null;
}

const POLL_MS = 200;

export function useComparison(
  recording: Recording,
  change: WhatIfChange,
  { actor, isRuleSecret }: Perspective,
): ComparisonState {
  const [state, setState] = useState<ComparisonState>({ result: null, progress: 0, failure: null });
  const thread = useRef<ReturnType<typeof startReplays> | null>(null);
  useEffect(() => {
    const started = startReplays();
    thread.current = started;
    return () => void started.then(({ end }) => end());
  }, []);
  useEffect(() => {
    let isCurrent = true;
    const update = (next: Partial<ComparisonState>): void => {
      if (isCurrent) setState((old) => ({ ...old, ...next }));
    };
    const stopPolling = every(POLL_MS, () => {
      const request = thread.current?.then(({ call }) => call.whatIfProgress());
      // Ignore polling errors, because the `whatIf` call below reports a crashed worker.
      request?.then((progress) => update({ progress })).catch(() => undefined);
    });
    const stop = (): void => {
      isCurrent = false;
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
