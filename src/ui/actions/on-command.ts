// Lets a panel that explains the past close itself when the visitor does something new.

import { useCommandLog } from './command-log.ts';

/** Calls `listener` each time the cluster accepts a command from the visitor, until the returned function is called. */
export const onCommand = (listener: () => void): (() => void) =>
  useCommandLog.subscribe((now, before) => {
    const answer = now.entries.at(-1)?.answer;
    if (answer?.ok && answer.kind === 'command' && answer !== before.entries.at(-1)?.answer)
      listener();
  });
