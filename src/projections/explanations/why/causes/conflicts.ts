// Explains a conflict error by finding the transaction or the plain write that changed the key first.

import { t } from '../../../../language/translate.ts';
import type { JournalRecord } from '../../../../sim/record.ts';
import type { PessimisticLockNotFoundReason, PlainTxnError } from '../../../../tikv/txn/error.ts';
import {
  during,
  having,
  last,
  latest,
  type Query,
  type RecordOf,
} from '../../../topics/journal/search.ts';
import { nodeName, shown } from '../../../state/format.ts';
import { conflictKind } from '../../../topics/transactions/conflict-kind.ts';
import { tsWord, txnLabel } from '../../../topics/transactions/txn-words.ts';
import { cause, type Cause } from '../answer/cause.ts';
import type { WhyClaim } from '../answer/claims.ts';
import { requestOf } from './requests.ts';
import type { Verdict } from '../../../../tikv/rules/rule.ts';
import type { Decision } from '../../../topics/rules/decision.ts';
import { decisionOf, impliedDecision } from '../../../topics/rules/decisions.ts';
import { expiryOf, decisionAnswer } from './rule-decisions.ts';
import type { PlainTs } from '../../../../tikv/mvcc/timestamp.ts';
import { plainWriteOf } from '../../../topics/transactions/plain-writes.ts';
import type { PlainWrite } from '../../../state/mvcc.ts';
import { asSentence } from '../../../topics/wording/line.ts';

/** Returns a cause that says who wrote the key first, or nothing if the error is not a conflict. */
export function cameFirst(query: Query, error: PlainTxnError, before: JournalRecord): Cause[] {
  const isConflict = error.kind === 'WriteConflict' && error.conflictStartTs !== error.startTs;
  if (!isConflict && error.kind !== 'AlreadyExist') return [];
  const { key } = error;
  const startTs = error.kind === 'WriteConflict' ? error.conflictStartTs : error.existingStartTs;
  const prewriting =
    last(query, 'client/txn-prewriting', before, having({ startTs })) ??
    last(query, 'client/autocommit-begun', before, having({ startTs }));
  const since = { from: prewriting?.at ?? 0, to: before.at };
  const [written] = during(query, 'mvcc/write-written', since, having({ startTs, key }));
  const record = written ?? prewriting;
  if (record === null) return [];
  const because = (): Cause[] => (prewriting === null ? [] : requestOf(query, prewriting.event.op));
  const decision = error.kind === 'WriteConflict' ? conflictDecision(query, error, before) : null;
  const plain = plainWriteOf(query.world, startTs);
  const { sentence, effect } =
    plain !== null && written?.event.writeType !== 'Rollback'
      ? plainWriteFirst(plain)
      : transactionFirst(query, error, startTs, written);
  return [{ ...cause(['conflict', key], record, sentence, because), effect, decision }];
}

function plainWriteFirst({ client: node, key: bytes, value }: PlainWrite) {
  const client = nodeName(node);
  const key = shown(bytes);
  const effect =
    value === null
      ? t('{client} deleted {key} first', { client, key })
      : t('{client} wrote {key} = {value} first', { client, key, value: shown(value) });
  return { sentence: asSentence(effect), effect };
}

function transactionFirst(
  { world }: Query,
  error: Extract<PlainTxnError, { kind: 'WriteConflict' | 'AlreadyExist' }>,
  startTs: PlainTs,
  written: RecordOf<'mvcc/write-written'> | undefined,
) {
  const txn = txnLabel(world, startTs);
  const name = shown(error.key);
  const type = written?.event.writeType;
  const commitTs = written ? tsWord(world, written.event.commitTs) : '';
  const sentence = t(
    'Transaction {txn} came first: it {type, select, none {was committing {key}} Rollback {left a rollback record on {key}} Lock {only locked {key}, and committed at timestamp {commitTs}} other {committed {key} at timestamp {commitTs}}}.',
    { txn, type: type ?? 'none', key: name, commitTs },
  );
  const effect =
    error.kind === 'AlreadyExist'
      ? t('transaction {txn} wrote {key} before this one could insert it', { txn, key: name })
      : type === 'Put' || type === 'Delete'
        ? t('transaction {txn} wrote {key} first', { txn, key: name })
        : t('transaction {txn} got to {key} first', { txn, key: name });
  return { sentence, effect };
}

function conflictDecision(
  query: Query,
  { startTs, key, conflictStartTs }: Extract<PlainTxnError, { kind: 'WriteConflict' }>,
  before: JournalRecord,
): Decision | null {
  const isConflict = ({ rule, holds, facts }: Verdict): boolean =>
    rule === 'txn/write-conflict' &&
    holds &&
    facts['key'] === key &&
    facts['conflictStartTs'] === conflictStartTs;
  const rejected = latest(
    (['txn/prewrite-rejected', 'txn/lock-rejected'] as const).map((type) =>
      last(
        query,
        type,
        before,
        ({ event }) => event.startTs === startTs && event.verdicts.some(isConflict),
      ),
    ),
  );
  const verdict = rejected?.event.verdicts.find(isConflict);
  if (rejected && verdict) return decisionOf(query, rejected, verdict);
  return newerLock(query, startTs, before)?.decision ?? null;
}

/**
 * Finds the prewrite that ran into the lock of a newer transaction. The store answers KeyIsLocked, and the client turns
 * that into a WriteConflict, so no store has a record of the conflict.
 */
function newerLock(query: Query, startTs: PlainTs, before: JournalRecord): Cause | null {
  const lockIn = ({ event }: RecordOf<'txn/prewrite-rejected'>) =>
    event.errors
      .filter((error) => error.kind === 'KeyIsLocked')
      .find(({ lockVersion }) => Number(lockVersion) > Number(startTs));
  const rejected = last(
    query,
    'txn/prewrite-rejected',
    before,
    (each) => each.event.startTs === startTs && lockIn(each) !== undefined,
  );
  const lock = rejected && lockIn(rejected);
  if (!rejected || !lock) return null;
  const { key, lockVersion: lockTs } = lock;
  const sentence = t(
    'The newer transaction {txn} had locked {key}, which counts as a write conflict.',
    { txn: txnLabel(query.world, lockTs), key: shown(key) },
  );
  // The prewrite may have hit several locks, so show the values of the one that caused the conflict.
  const implied = impliedDecision(query, rejected);
  const decision = implied && { ...implied, values: { key, lockTs, startTs } };
  return { ...cause(['conflict', key], rejected, sentence), decision };
}

/**
 * Finds the rule decision that forced a transaction or a plain write to start over: a newer transaction's lock, a deadlock, or the
 * expiry of its own lock. `kind` is the kind of error, and `end` is the client's record that ends the failed attempt.
 */
export function whyDiscarded(query: Query, kind: string | undefined, end: JournalRecord): Cause[] {
  const op = 'op' in end.event ? end.event.op : undefined;
  const begun =
    (op === undefined
      ? null
      : last(query, 'client/autocommit-begun', end, ({ event }) => event.op === op)) ??
    last(query, 'client/txn-begun', end, ({ id }) => id.node === end.id.node);
  if (begun === null) return [];
  const { startTs } = begun.event;
  const lock = kind === 'WriteConflict' ? newerLock(query, startTs, end) : null;
  if (lock !== null) return [lock];
  const deadlock =
    kind === 'Deadlock' ? last(query, 'txn/deadlock-found', end, having({ startTs })) : null;
  const decided = deadlock ? decisionAnswer(query, deadlock) : expiryOf(query, startTs, end);
  return decided?.record ? [{ ...decided, kind: 'conflict', record: decided.record }] : [];
}

type ConflictKind = PessimisticLockNotFoundReason | ReturnType<typeof conflictKind>;

/** What another transaction had left on the key, for each kind of conflict. */
const PRECEDED_BY: Readonly<Partial<Record<ConflictKind, 'lock' | 'commit' | 'record'>>> = {
  LockTsMismatch: 'lock',
  LockMissingAmendFail: 'record',
  NonLockKeyConflict: 'commit',
  'later-lock': 'lock',
  'later-commit': 'commit',
  rollback: 'record',
};

/** Returns what an operation's error message asserts about other transactions, as data that tests can verify. */
export function errorClaims({ event: { op, outcome } }: RecordOf<'client/op-ended'>): WhyClaim[] {
  if (outcome.status !== 'failed' || outcome.why.type !== 'txn-refused') return [];
  const { error } = outcome.why;
  if (error.kind !== 'WriteConflict' && error.kind !== 'PessimisticLockNotFound') return [];
  const by = PRECEDED_BY[error.kind === 'WriteConflict' ? conflictKind(error) : error.reason];
  return by === undefined ? [] : [{ type: 'preceded', op, key: error.key, by }];
}
