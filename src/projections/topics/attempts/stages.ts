// Divides a transaction attempt into timed stages, from its client's point of view.

import type { ClientEvent } from '../../../tikv/client/event.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { WaitEvent } from '../../state/txn-log.ts';
import type { TxnAttempt, AttemptStage } from './attempt.ts';

export const openStage = (attempt: TxnAttempt): AttemptStage | undefined =>
  attempt.stages.findLast(({ to }) => to === null);

export function closeStage(attempt: TxnAttempt, at: Micros): void {
  const stage = openStage(attempt);
  if (stage !== undefined) stage.to = at;
}

function open(
  attempt: TxnAttempt,
  at: Micros,
  next: Pick<AttemptStage, 'does'> & Partial<AttemptStage>,
): void {
  closeStage(attempt, at);
  const last = attempt.stages.at(-1);
  // Absorb a previous stage that is too brief to draw, because it took no time or only fetched the start timestamp.
  const isAbsorbed =
    last?.to === at && (last.does === 'begin' || (last.from === at && last.does !== 'read'));
  if (isAbsorbed) attempt.stages.pop();
  const from = isAbsorbed ? last.from : at;
  const blank = { keys: [], values: [], lockTs: null, answer: null, trouble: null };
  attempt.stages.push({ ...blank, from, to: null, ...next });
}

/** Opens a stage when a request starts running. */
export function startStage(attempt: TxnAttempt, at: Micros, request: ClientRequest): void {
  const { pessimistic } = attempt.mode;
  if (request.type === 'begin') open(attempt, at, { does: 'begin' });
  else if (request.type === 'move')
    open(attempt, at, { does: pessimistic ? 'lock' : 'read', keys: [request.from, request.to] });
  else if (request.type === 'read') open(attempt, at, { does: 'read', keys: request.keys });
  else if (request.type === 'txn-get') open(attempt, at, { does: 'read', keys: [request.key] });
  else if (request.type === 'txn-scan') open(attempt, at, { does: 'read' });
  else if (request.type === 'lock' && pessimistic)
    open(attempt, at, { does: 'lock', keys: request.keys });
  else if (request.type === 'rollback') open(attempt, at, { does: 'rollback' });
}

export function followStage(attempt: TxnAttempt, at: Micros, event: ClientEvent): void {
  const stage = openStage(attempt);
  if (event.type === 'client/txn-locking' && stage === undefined)
    open(attempt, at, { does: 'lock', keys: event.keys });
  else if (event.type === 'client/txn-prewriting')
    open(attempt, at, { does: event.path === '1pc' ? 'one-phase' : 'prewrite', keys: event.keys });
  else if (event.type === 'client/txn-committing') {
    if (stage !== undefined) stage.trouble = stage.does === 'commit' ? 'late' : null;
    const { keys, commitTs } = event;
    open(attempt, at, { does: 'commit', keys, commitTs, values: attempt.writes });
  } else if (stage === undefined) return;
  else if (event.type === 'client/txn-ended') {
    if (event.status === 'committed') stage.trouble = null;
    if (event.status === 'failed') stage.trouble ??= 'refused';
  } else if (event.type === 'client/txn-fell-back') stage.does = 'prewrite';
  else if (event.type === 'client/backed-off' && event.kind !== 'txnRestart')
    stage.trouble = 'silence';
  else if (event.type === 'client/lock-met' && stage.does === 'read') {
    stage.does = 'meet';
    open(attempt, at, { does: 'ask', keys: [event.primary], lockTs: event.lockTs });
  } else if (event.type === 'client/lock-settled' && stage.does === 'ask') {
    stage.answer = event.status;
    const keys = attempt.stages.at(-2)?.keys ?? [];
    if (event.status !== 'alive') open(attempt, at, { does: 'read', keys });
  }
}

export function followWait(attempt: TxnAttempt, at: Micros, event: WaitEvent): void {
  const stage = openStage(attempt);
  if (stage === undefined) return;
  if (event.type === 'txn/lock-wait-started') {
    if (stage.does !== 'lock') return;
    stage.does = 'request';
    open(attempt, at, { does: 'wait', keys: [event.key], lockTs: Number(event.lockTs) });
    return;
  }
  const request = attempt.stages.at(-2);
  if (stage.does === 'wait' && stage.from === at && request?.does === 'request') {
    attempt.stages.pop();
    Object.assign(request, { does: 'lock', to: null });
  } else if (stage.does === 'wait') open(attempt, at, { does: 'lock', keys: request?.keys ?? [] });
  const asking = openStage(attempt);
  if (event.type === 'txn/deadlock-found' && asking !== undefined) asking.trouble = 'deadlock';
}
