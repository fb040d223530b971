// Feeds one operation of a client by hand, without a client or a cluster.

import { Fibers } from '../../../tikv/client/fibers.ts';
import type { ClientOutcome } from '../../../tikv/client/request.ts';
import type { Answer, Operation, Wait } from '../../../tikv/client/wait.ts';

/** Answers whatever its parts ask for, until all have ended. Null for an answer: it never comes. The outcome; null: none. */
export function drive(
  operation: Operation,
  answer: (wait: Wait) => Answer | null,
): ClientOutcome | null {
  const parts = new Fibers(operation);
  for (let asked = parts.take(); asked !== null; asked = parts.take()) {
    const given = answer(asked.wait);
    if (given !== null) parts.feed(asked.fiber, given);
  }
  return parts.outcome;
}
