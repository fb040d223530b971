// A hook that holds a worker's result for the newest request. Only one request runs at a time, so requests do not pile up
// during dragging or fast typing. The last result is kept until the next one arrives.

import { useEffect, useRef, useState } from 'react';
import { errorText } from '../../../base/assert.ts';
import { beginWork } from '../../../browser/protocol/pending-work.ts';

export interface NewestResult<Args, Answer> {
  readonly request: Args;
  /** Null if the work failed. */
  readonly answer: Answer | null;
  readonly error: string | null;
}

/** `request` and `work` must have stable identities across renders. */
export function useNewest<Args, Answer>(
  request: Args | null,
  work: (request: Args) => Promise<Answer>,
): NewestResult<Args, Answer> | null {
  const [result, setResult] = useState<NewestResult<Args, Answer> | null>(null);
  const queue = useRef<Promise<void>>(null);
  useEffect(() => {
    if (request === null) return undefined;
    let isCurrent = true;
    const end = beginWork('schedule');
    const run = async (): Promise<void> => {
      try {
        if (isCurrent) setResult({ request, answer: await work(request), error: null });
      } catch (error) {
        setResult({ request, answer: null, error: errorText(error) });
      }
      end();
    };
    queue.current = queue.current?.then(run) ?? run();
    return () => void (isCurrent = false);
  }, [request, work]);
  return request && result;
}
