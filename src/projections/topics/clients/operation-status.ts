// Classifies the status of a client operation. Views word it differently, but all of them derive it here.

import type { ClientOutcome } from '../../../tikv/client/request.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { Operation } from '../../state/clients.ts';
import { lacksTimestamp } from '../transactions/plain-writes.ts';

type Outcome<Status> = Extract<ClientOutcome, { readonly status: Status }>;

export type OperationStatus =
  /** The operation needs PD before it can call a store, as a commit does between its two phases. */
  | { readonly kind: 'asking-pd'; readonly wants: 'region' | 'timestamp' }
  | { readonly kind: 'waiting'; readonly store: NodeId }
  /** The last call failed, and the operation is backing off before the next one. */
  | { readonly kind: 'retrying'; readonly backoff: NonNullable<Operation['waiting']> }
  /** The client lost power, so the operation will never have an outcome. */
  | { readonly kind: 'abandoned' }
  | { readonly kind: 'ok'; readonly outcome: Outcome<'ok'> }
  | { readonly kind: 'failed'; readonly outcome: Outcome<'failed'> }
  /** The operation may or may not have taken effect. */
  | { readonly kind: 'unknown'; readonly outcome: Outcome<'undetermined'> };

export function operationStatus(operation: Operation): OperationStatus {
  const { outcome, abandoned, waiting, to, pdCall } = operation;
  if (outcome?.status === 'ok') return { kind: 'ok', outcome };
  if (outcome?.status === 'failed') return { kind: 'failed', outcome };
  if (outcome !== null) return { kind: 'unknown', outcome };
  if (abandoned) return { kind: 'abandoned' };
  if (waiting !== null) return { kind: 'retrying', backoff: waiting };
  if (lacksTimestamp(operation)) return { kind: 'asking-pd', wants: 'timestamp' };
  if (to !== null && pdCall === undefined) return { kind: 'waiting', store: to };
  return { kind: 'asking-pd', wants: pdCall?.wants ?? 'region' };
}
