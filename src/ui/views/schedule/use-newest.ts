// A hook that holds a worker's result for the newest request. Only one request runs at a time, so requests do not pile up
// during dragging or fast typing. The last result is kept until the next one arrives.

import { useEffect, useRef, useState } from 'react';
import { errorText } from '../../../base/assert.ts';
import { beginWork } from '../../../browser/protocol/pending-work.ts';

export interface NewestResult<Ask, Answer> {
  readonly ask: Ask;
  /** Null if the work failed. */
  readonly answer: Answer | null;
  readonly error: string | null;
}

/** `ask` and `work` must have stable identities across renders. */
export function useNewest<Ask, Answer>(
  ask: Ask | null,
  work: (ask: Ask) => Promise<Answer>,
): NewestResult<Ask, Answer> | null {
  const [answered, setAnswered] = useState<NewestResult<Ask, Answer> | null>(null);
  const turn = useRef<Promise<void>>(null);
  useEffect(() => {
    if (ask === null) return undefined;
    let isCurrent = true;
    const end = beginWork('schedule');
    const run = async (): Promise<void> => {
      try {
        if (isCurrent) setAnswered({ ask, answer: await work(ask), error: null });
      } catch (error) {
        setAnswered({ ask, answer: null, error: errorText(error) });
      }
      end();
    };
    turn.current = turn.current?.then(run) ?? run();
    return () => void (isCurrent = false);
  }, [ask, work]);
  return ask && answered;
}
