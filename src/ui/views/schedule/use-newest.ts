// Keeps a worker's answer to the newest question. Only one question is under way at a time, so a drag or quick typing
// builds up no queue, and the last answer stays until the next one is there.

import { useEffect, useRef, useState } from 'react';
import { errorText } from '../../../base/assert.ts';
import { beginWork } from '../../../browser/protocol/pending-work.ts';

export interface Answered<Ask, Answer> {
  readonly ask: Ask;
  /** It is null if the work has failed. */
  readonly answer: Answer | null;
  readonly error: string | null;
}

/** `ask` and `work` must keep their identities from render to render. */
export function useNewest<Ask, Answer>(
  ask: Ask | null,
  work: (ask: Ask) => Promise<Answer>,
): Answered<Ask, Answer> | null {
  const [answered, setAnswered] = useState<Answered<Ask, Answer> | null>(null);
  const turn = useRef<Promise<void>>(null);
  useEffect(() => {
    if (ask === null) return undefined;
    let isWanted = true;
    const end = beginWork('schedule');
    const run = async (): Promise<void> => {
      try {
        if (isWanted) setAnswered({ ask, answer: await work(ask), error: null });
      } catch (error) {
        setAnswered({ ask, answer: null, error: errorText(error) });
      }
      end();
    };
    turn.current = turn.current?.then(run) ?? run();
    return () => void (isWanted = false);
  }, [ask, work]);
  return ask && answered;
}
