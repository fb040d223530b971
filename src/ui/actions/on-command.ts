// Subscribes to the user's commands, so that a panel about the past can close when the user does something new.

import { useCommandLog } from './command-log.ts';

/** Calls `listener` whenever the cluster accepts a user command. Returns a function that unsubscribes. */
export const onCommand = (listener: () => void): (() => void) =>
  useCommandLog.subscribe((now, before) => {
    const answer = now.entries.at(-1)?.answer;
    if (answer?.ok && answer.kind === 'command' && answer !== before.entries.at(-1)?.answer)
      listener();
  });
