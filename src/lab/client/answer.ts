// Defines the result of a client API call: a value, or an error that says what happened, what to do, and whether a retry
// can help.
// Untranslated file: Programs get their errors in English, whatever language the page shows.

import type { Failure } from '../../tikv/client/failure.ts';
import type { ClientOutcome, ClientResult } from '../../tikv/client/request.ts';
import type { NodeId } from '../../tikv/ids.ts';

/** The result of sending one request to a simulated client. */
export type RequestResult =
  /** `outcome` is null if the client lost power before the request finished. */
  | {
      readonly ok: true;
      readonly client: NodeId;
      readonly outcome: ClientOutcome | null;
      /** Error messages for the request and, if it partly succeeded, for the part that failed. */
      readonly message?: string;
      readonly restMessage?: string;
    }
  | { readonly ok: false; readonly reason: string };

export type Answer<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: ClientError };

export type ErrorType = keyof typeof REMEDIES;

export interface ClientError {
  readonly type: ErrorType;
  /** What happened, as a sentence. */
  readonly message: string;
  readonly remedy: string;
}

/** Maps each error type to advice on how a program should handle it. */
const REMEDIES = {
  /** The transaction conflicted with another one and definitely did not commit. (client-go: ErrWriteConflict, ErrDeadlock) */
  conflict: 'Begin a new transaction and do everything again.',
  /** Another transaction holds a lock on a key. (client-go: ErrLockAcquireFailAndNoWaitSet, ErrLockWaitTimeout) */
  locked: 'Try again later, or wait longer for the lock.',
  /** An inserted key already exists. (client-go: ErrKeyExist) */
  exists: 'Read the key, then decide whether to overwrite it with set.',
  /** The write may or may not have happened. (client-go: ErrResultUndetermined) */
  undetermined: 'Read the key before you write it again.',
  /** The cluster did not respond, and the request had no effect. (client-go: ErrRegionUnavailable, ErrPDServerTimeout) */
  unavailable: 'Try again when the cluster answers.',
  /** The read timestamp is older than the GC safe point or in the future. (client-go: ErrTxnAbortedByGC) */
  'no-snapshot': 'Read at a newer timestamp that PD has issued.',
  /** The request is invalid in the current state. */
  misuse: 'Change the program: the message says why.',
  /** The client died, and its open requests and transactions are lost. */
  'client-died':
    'Begin again. If it was committing, read a key to see whether the transaction happened.',
} as const;

const FAILURES: Readonly<Partial<Record<Failure['type'], ErrorType>>> = {
  'gave-up': 'unavailable',
  'lock-not-free': 'locked',
  'lock-wait-timeout': 'locked',
  'aborted-by-gc': 'no-snapshot',
  'future-timestamp': 'no-snapshot',
};

export const errorAnswer = (type: ErrorType, message: string): Answer<never> => ({
  ok: false,
  error: { type, message, remedy: REMEDIES[type] },
});

/** Converts a request's result into a value or an error. */
export function answerOf<Type extends ClientResult['type'], T>(
  response: RequestResult,
  type: Type,
  valueOf: (result: Extract<ClientResult, { type: Type }>) => T,
): Answer<T> {
  if (!response.ok) return errorAnswer('misuse', response.reason);
  const { client, outcome, message = '' } = response;
  if (outcome === null) return errorAnswer('client-died', `${client} lost its power.`);
  if (outcome.status !== 'ok') return errorAnswer(errorOf(outcome), message);
  const { result } = outcome;
  return result.type === type
    ? { ok: true, value: valueOf(result as Extract<ClientResult, { type: Type }>) }
    : errorAnswer('misuse', `This became part of the transaction that is open on ${client}.`);
}

function errorOf(outcome: Exclude<ClientOutcome, { status: 'ok' }>): ErrorType {
  if (outcome.status === 'undetermined') return 'undetermined';
  const { why } = outcome;
  if (why.type !== 'txn-refused') return FAILURES[why.type] ?? 'misuse';
  return why.error.kind === 'AlreadyExist' ? 'exists' : 'conflict';
}
