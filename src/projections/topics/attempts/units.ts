// Groups transaction attempts into units of work, and finds the units that overlapped. A unit is one transaction, except
// in "no transaction" mode (`none`), where it is all the steps up to a commit or rollback.

import type { Mode } from '../../../sim/mark.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import { isSetupOp } from '../../state/samples.ts';
import type { World } from '../../state/world.ts';
import { keysEnded, txnOf } from '../transactions/transaction.ts';
import { hasSetupName, type TxnAttempt } from './attempt.ts';
import { txnHistoryOf } from './attempts.ts';

export interface WorkUnit {
  /** The transaction's name, or empty for a read outside a transaction. */
  readonly name: string;
  readonly client: NodeId;
  readonly mode: Mode;
  readonly isSetup: boolean;
  readonly attempts: TxnAttempt[];
  /** The number of the record that began the unit. */
  readonly n: number;
  /** The number of the record that ended the unit, or Infinity while it is open. */
  endN: number;
  status: 'open' | 'committed' | 'aborted' | 'unknown';
}

function modeOf({ mark, mode }: TxnAttempt): Mode {
  if (mark !== null) return mark.mode;
  if (mode.readCommitted) return 'read-committed';
  return mode.pessimistic ? 'pessimistic' : 'optimistic';
}

/** Returns an attempt's commit timestamp, even if the transaction committed without its client knowing. */
export function commitTsOf(world: World, { commitTs, startTs }: TxnAttempt): number | null {
  const txn = commitTs === null && startTs !== null ? txnOf(world, startTs) : null;
  if (txn === null || txn.committedAt === null) return commitTs;
  // An async commit uses the largest min_commit_ts among its locks.
  return txn.commitTs ?? Math.max(...txn.keys.map(({ minCommitTs = 0 }) => Number(minCommitTs)));
}

function outcomeOf(world: World, attempt: TxnAttempt): WorkUnit['status'] {
  const { end, startTs } = attempt;
  if (end === null) return 'open';
  if (end === 'read' || commitTsOf(world, attempt) !== null) return 'committed';
  const txn = txnOf(world, startTs ?? -1);
  if (txn === null || keysEnded(txn, 'rolled-back').length > 0) return 'aborted';
  const maySucceed = txn.path === '2pc' ? txn.committingAt !== null : txn.calls.length > 0;
  return end === 'undetermined' || (end === 'died' && maySucceed) ? 'unknown' : 'aborted';
}

/** Returns the units in start order. */
export function unitsOf(world: World): WorkUnit[] {
  const { attempts, incidents } = txnHistoryOf(world);
  const units: WorkUnit[] = [];
  const newestByClient = new Map<NodeId, WorkUnit>();
  for (const attempt of attempts) {
    const { client, name, n, mark } = attempt;
    const mode = modeOf(attempt);
    const isSetup = attempt.origin === 'setup' || hasSetupName(attempt);
    const previous = newestByClient.get(client);
    const isOpenNoTxn = previous?.mode === 'none' && previous.status === 'open';
    const continues = isOpenNoTxn && mode === 'none' && previous.name === name;
    const unit: WorkUnit = continues
      ? previous
      : { name, client, mode, isSetup, attempts: [], n, endN: Infinity, status: 'open' };
    if (!continues) units.push(unit);
    if (!isSetup && name !== '') {
      if (isOpenNoTxn && !continues) Object.assign(previous, { status: 'committed', endN: n - 1 });
      newestByClient.set(client, unit);
    }
    unit.attempts.push(attempt);
    if (mode !== 'none' || mark?.does === 'commit' || mark?.does === 'rollback')
      Object.assign(unit, { status: outcomeOf(world, attempt), endN: attempt.endN ?? Infinity });
  }
  // In "no transaction" mode, no attempt is open between steps, so look for a client's death separately.
  for (const unit of units.filter(({ mode }) => mode === 'none')) {
    const death = incidents.find(
      ({ n, node, event }) =>
        event.type === 'client-died' && node === unit.client && n > unit.n && n <= unit.endN,
    );
    if (death !== undefined) Object.assign(unit, { status: 'aborted', endN: death.n });
    const isUnknown = (attempt: TxnAttempt) => outcomeOf(world, attempt) === 'unknown';
    if (unit.status !== 'open' && unit.attempts.some(isUnknown)) unit.status = 'unknown';
  }
  return units;
}

/**
 * Like `unitsOf`, but a finished unit whose steps were all hidden counts as setup. The buttons must not use this, because
 * the names that they give to transactions are part of the run.
 */
export function shownUnitsOf(world: World): WorkUnit[] {
  const isHidden = ({ steps }: TxnAttempt): boolean =>
    steps.length > 0 && steps.every(({ op }) => isSetupOp(world, op));
  return unitsOf(world).map((unit) =>
    unit.status !== 'open' && unit.attempts.every(isHidden) ? { ...unit, isSetup: true } : unit,
  );
}

/** The unit to which the client's next step belongs, if one is open. */
export const openUnit = (units: readonly WorkUnit[], client: NodeId): WorkUnit | undefined =>
  units.findLast((unit) => unit.client === client && unit.status === 'open' && unit.name !== '');

/**
 * Returns the number of the last record that the unit is running at. Whatever begins after its commit sees all its writes,
 * even while the answer is still on its way. A commit that the user takes step by step runs until it is answered.
 */
function runsUntil({ mode, attempts: [attempt], endN }: WorkUnit): number {
  if (mode === 'none' || attempt === undefined) return endN;
  if (attempt.stages.some(({ does }) => does === 'held')) return endN;
  const commit = attempt.steps
    .flatMap(({ parts }) => parts)
    .find(({ type, lockTs }) => type === 'committed' && lockTs === attempt.startTs);
  return Math.min(endN, commit?.n ?? Infinity);
}

/** Returns the latest group of transactions that overlap, directly or transitively, excluding standalone and historical reads. */
export function newestOverlap(units: readonly WorkUnit[]): WorkUnit[] {
  let group: WorkUnit[] = [];
  let endN = -1;
  for (const unit of units) {
    if (unit.name === '' || unit.attempts[0]?.mode.at !== undefined) continue;
    if (unit.n > endN) group = [];
    group.push(unit);
    endN = Math.max(endN, runsUntil(unit));
  }
  return group;
}
