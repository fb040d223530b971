// Converts the playground's errors to gRPC responses. Clients retry on a gRPC failure and on nearly every Region error,
// so a permanent error goes into the response field that makes them stop and report it.

import { status } from '@grpc/grpc-js';
import { errorText } from '../../base/assert.ts';
import { Unavailable } from './playground-cluster.ts';
import { HeaderRefusal } from './pd-request.ts';
import { keyErrorOnWire, RegionRefusal } from './store-errors.ts';
import { KeyRefusal } from './txn-request.ts';
import { fieldsOf, MalformedMessage, RequestRefusal, type MessageName } from './wire/codec.ts';

interface RefusedCall {
  readonly response: MessageName;
  readonly requestBytes: number;
  readonly isBatched: boolean;
}

/** Responses in which client-go checks only the Region error, and would mistake any other error for success. */
const ERROR_UNREAD: ReadonlySet<MessageName> = new Set([
  'CheckSecondaryLocksResponse',
  'PessimisticRollbackResponse',
  'RawChecksumResponse',
] as const);

const kindOf = (response: MessageName, name: string): string | undefined =>
  fieldsOf(response).find((field) => field.name === name)?.kind;

export const hasRegionError = (response: MessageName): boolean =>
  kindOf(response, 'regionError') !== undefined;

/** Builds a response that carries the error, or returns null if the call must fail with a gRPC status instead. */
export function answerFor(error: unknown, refused: RefusedCall): object | null {
  if (error instanceof RegionRefusal) return hasRegionError(refused.response) ? error : null;
  if (error instanceof HeaderRefusal) return { header: error.header };
  if (error instanceof RequestRefusal || (error instanceof MalformedMessage && refused.isBatched))
    return messageResponse(error.message, refused);
  if (!(error instanceof KeyRefusal)) return null;
  if (kindOf(refused.response, 'error') === 'string') return { error: error.message };
  try {
    return keyErrorResponse(error.errors.map(keyErrorOnWire));
  } catch (thrown) {
    return answerFor(thrown, refused);
  }
}

function messageResponse(
  message: string,
  { response, requestBytes, isBatched }: RefusedCall,
): object | null {
  // Fail an unbatched raw scan with a gRPC status, because the Python client treats any response as success. The Python
  // and Rust clients never batch, and neither one retries this call.
  if (response === 'RawScanResponse' && !isBatched) return null;
  // Use RaftEntryTooLarge, the only Region error that the Go, Rust and Python clients all report instead of retrying.
  const permanent = { regionError: { message, raftEntryTooLarge: { entrySize: requestBytes } } };
  const inErrorField = errorFieldResponse(message, response);
  if (inErrorField === null) return hasRegionError(response) ? permanent : null;
  return ERROR_UNREAD.has(response) ? { ...inErrorField, ...permanent } : inErrorField;
}

function errorFieldResponse(message: string, response: MessageName): object | null {
  if (kindOf(response, 'otherError') !== undefined) return { otherError: message };
  const kind = kindOf(response, 'error') ?? kindOf(response, 'errors');
  if (kind === undefined) return null;
  return kind === 'string' ? { error: message } : keyErrorResponse([{ abort: message }]);
}

/** As in TiKV, also put the error in `pairs`, or the Rust and Python clients would see an empty scan or batch get. */
const keyErrorResponse = (errors: readonly object[]): object => ({
  errors,
  error: errors[0],
  pairs: [{ error: errors[0] }],
});

export function grpcStatusOf(error: unknown): { code: status; details: string } {
  const details = errorText(error);
  if (error instanceof Unavailable) return { code: status.UNAVAILABLE, details };
  if (error instanceof MalformedMessage) return { code: status.INVALID_ARGUMENT, details };
  if (error instanceof RequestRefusal) return { code: status.FAILED_PRECONDITION, details };
  if (error instanceof RegionRefusal) return { code: status.RESOURCE_EXHAUSTED, details };
  return { code: status.INTERNAL, details: `This is a bug in Loom: ${details}` };
}

/** Returns the terminal message for an error, or null for routine errors such as a conflict or a leader change. */
export function noticeOf(error: unknown): string | null {
  if (error instanceof RegionRefusal) return error.notice;
  if (error instanceof KeyRefusal || error instanceof Unavailable) return null;
  return grpcStatusOf(error).details;
}
