// Runs a single client operation in isolation, with the test supplying each response.

import { Fibers } from '../../../tikv/client/fibers.ts';
import type { ClientOutcome } from '../../../tikv/client/request.ts';
import type { WaitResult, OperationBody, Wait } from '../../../tikv/client/wait.ts';

/**
 * Feeds responses to the operation until all its fibers end. If `answer` returns null, that response never arrives.
 * Returns the outcome, or null if there is none.
 */
export function drive(
  operation: OperationBody,
  answer: (wait: Wait) => WaitResult | null,
): ClientOutcome | null {
  const fibers = new Fibers(operation);
  for (let next = fibers.take(); next !== null; next = fibers.take()) {
    const response = answer(next.wait);
    if (response !== null) fibers.feed(next.fiber, response);
  }
  return fibers.outcome;
}
