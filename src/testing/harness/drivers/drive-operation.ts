// Feeds one operation of a client by hand, without a client or a cluster.

import { Fibers } from '../../../tikv/client/fibers.ts';
import type { ClientOutcome } from '../../../tikv/client/request.ts';
import type { WaitResult, OperationBody, Wait } from '../../../tikv/client/wait.ts';

/**
 * Answers the operation's waits until all its fibers have ended. A null answer never arrives. Returns the outcome, or
 * null if there is none.
 */
export function drive(
  operation: OperationBody,
  answer: (wait: Wait) => WaitResult | null,
): ClientOutcome | null {
  const parts = new Fibers(operation);
  for (let asked = parts.take(); asked !== null; asked = parts.take()) {
    const given = answer(asked.wait);
    if (given !== null) parts.feed(asked.fiber, given);
  }
  return parts.outcome;
}
