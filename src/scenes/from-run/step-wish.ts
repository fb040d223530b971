// Finds the step of a transaction behind a recorded action. Its marks have the mode and the expression, which its requests lack.

import {
  BALANCE,
  CHANGE,
  type HandStep,
  type StepWish,
} from '../../projections/explanations/actions/offer.ts';
import { keysNamed } from '../../projections/topics/transactions/stages.ts';
import type { StepMark } from '../../sim/mark.ts';
import type { TimedCommand } from '../../sim/recording.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';

/** Null if the action is not a step. */
export function stepWishOf(action: readonly TimedCommand[]): StepWish | null {
  const own = action.flatMap(({ command, mark }) =>
    mark?.step && command.type === 'request' ? { ...command, mark: mark.step } : [],
  );
  if (own[0] === undefined) return null;
  const { client, request, mark } = own[0];
  const step = stepOf(
    mark,
    own.map((each) => each.request),
  );
  const way = request.type === 'begin' && {
    mode: mark.mode,
    ...(request.asyncCommit && { asyncCommit: request.asyncCommit }),
    ...(request.onePc && { onePc: request.onePc }),
  };
  return step && { type: 'step', client, step, way: way || {} };
}

function stepOf(
  { does, expression }: StepMark,
  requests: readonly ClientRequest[],
): HandStep | null {
  if (does === 'rollback') return { does };
  if (does === 'commit') return { does, stepwise: requests.some((each) => 'stepwise' in each) };
  if (does === 'scan') {
    const scan = requests.find((each) => each.type === 'txn-scan');
    return scan ? { does, from: scan.from, to: scan.to } : null;
  }
  const [key] = requests.flatMap((each) => ('key' in each ? each.key : keysNamed(each)));
  if (key === undefined) return null;
  if (does !== 'write' && does !== 'insert') return { does, key };
  if (does === 'write' && CHANGE.test(expression ?? ''))
    return { does, key, by: Number(expression) };
  // If its lock was refused, the value was never sent, and any other gives the same run.
  return { does, key, value: requests.find((each) => 'value' in each)?.value ?? BALANCE };
}
