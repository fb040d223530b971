// The other transaction in the way: the one that held a lock, committed first, or rolled this one back.

import type { Bytes } from '../../base/bytes.ts';
import { t } from '../../language/translate.ts';
import { pdNode } from '../cluster/pd-group.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { PlainTxnError } from '../../tikv/txn/error.ts';
import { nodeName, shown } from '../state/format.ts';
import { tsWord, txnLabel } from '../transactions/txn-words.ts';
import { cause, type Cause } from './cause.ts';
import { commandCause, outagesThrough, silence, whileAlive } from './obstacles.ts';
import { requestOf } from './requests.ts';
import {
  during,
  last,
  lastCommand,
  newest,
  type Asked,
  type RecordOf,
  type Span,
} from '../journal/search.ts';

const beginOf = (asked: Asked, startTs: number | string): RecordOf<'client/txn-begun'> | null =>
  newest(asked, 'client/txn-begun', ({ event }) => event.startTs === startTs);

export function locksMet(asked: Asked, op: number, span: Span): Cause[] {
  const own = during(asked, 'client/txn-locking', span, ({ event }) => event.op === op);
  const met = [
    ...during(asked, 'client/lock-met', span, ({ event }) => event.op === op),
    ...during(asked, 'txn/lock-wait-started', span, ({ event }) =>
      own.some((each) => each.event.startTs === event.startTs),
    ),
  ];
  return met
    .filter(({ event }, i) => met.findIndex((each) => each.event.lockTs === event.lockTs) === i)
    .map((record) => {
      const { key, lockTs } = record.event;
      const sentence = t('{key} was locked by transaction {txn}.', {
        key: shown(key),
        txn: txnLabel(asked.world, lockTs),
      });
      return cause('locked', record, sentence, () =>
        whyLocked(asked, lockTs, { from: record.at, to: span.to }, key),
      );
    });
}

/**
 * Why a transaction held its locks during this time: what it was asked to do, and what kept it from finishing. With a `key`,
 * it is about the request that locked that key.
 */
export function whyLocked(asked: Asked, startTs: number | 'max', span: Span, key?: Bytes): Cause[] {
  const isOurs = ({ event }: { event: { startTs: number } }): boolean => event.startTs === startTs;
  const isOfKey = (record: RecordOf<'client/txn-locking'>): boolean =>
    isOurs(record) && (key === undefined || record.event.keys.includes(key));
  const locking =
    last(asked, 'client/txn-prewriting', span.to, isOurs) ??
    last(asked, 'client/txn-locking', span.from, isOfKey);
  if (locking === null) return [];
  const client = locking.id.node;
  const since = whileAlive(asked, client, { from: locking.at, to: span.to });
  const stores = during(
    asked,
    'client/routed',
    since,
    ({ event }) => event.op === locking.event.op,
  );
  const kept = [
    ...outagesThrough(asked, client, since),
    ...[pdNode(asked.world), ...new Set(stores.map(({ event }) => event.to))].flatMap((other) =>
      silence(asked, client, other, since),
    ),
  ];
  const unfinished = cause(
    'held-up',
    locking,
    t('{client} took the lock, and was then held up.', { client: nodeName(client) }),
    () => kept,
  );
  return [...(kept.length === 0 ? [] : [unfinished]), ...requestOf(asked, locking.event.op)];
}

export function whyFailed(asked: Asked, ended: RecordOf<'client/op-ended'>): Cause[] {
  const { outcome } = ended.event;
  if (outcome.status !== 'failed') return [];
  const { why } = outcome;
  if (why.type === 'aborted-by-gc')
    return commandCause(
      lastCommand(
        asked,
        ended,
        (command) => command.type === 'request' && command.request.type === 'gc',
      ),
    );
  if (why.type === 'lock-not-free' || why.type === 'lock-wait-timeout')
    return whyLocked(asked, why.lockTs, { from: ended.at, to: ended.at });
  if (why.type !== 'txn-refused') return [];
  const { error } = why;
  if (error.kind === 'Deadlock') return waitsIn(asked, error, ended);
  if (error.kind === 'WriteConflict' && error.conflictStartTs !== error.startTs)
    return cameFirst(asked, error.key, error.conflictStartTs, ended);
  if (error.kind === 'AlreadyExist')
    return cameFirst(asked, error.key, error.existingStartTs, ended);
  return 'startTs' in error ? rolledBack(asked, error.startTs, ended) : [];
}

type Deadlock = Extract<PlainTxnError, { kind: 'Deadlock' }>;

/** Each transaction holds the key that the one before it wants. The last is the one that was refused. */
const circleOf = ({ waitChain }: Deadlock) =>
  waitChain.map(({ txn, key }, i) => ({ txn, wanted: key, held: waitChain.at(i - 1)?.key ?? key }));

/** Who held what, as a clause. */
export function deadlockWords({ world }: Asked, error: Deadlock): string {
  const holdings = circleOf(error).map(({ txn, held }) =>
    t('{txn} held {key}', { txn: txnLabel(world, txn), key: shown(held) }),
  );
  return t('there was a deadlock: {holdings}', {
    holdings: holdings.reduce((before, next) => t('{before}; {next}', { before, next })),
  });
}

/** The waits of the other transactions, which the refused request would have closed to a circle. */
function waitsIn(asked: Asked, error: Deadlock, ended: JournalRecord): Cause[] {
  return circleOf(error)
    .slice(0, -1)
    .map(({ txn, held, wanted }) => {
      const waiting = last(
        asked,
        'txn/lock-wait-started',
        ended,
        ({ event }) => event.startTs === txn && event.key === wanted,
      );
      const sentence = t('Transaction {txn} held {key}, and was waiting for {wanted}.', {
        txn: txnLabel(asked.world, txn),
        key: shown(held),
        wanted: shown(wanted),
      });
      return cause('conflict', waiting ?? ended, sentence, () =>
        whyLocked(asked, txn, { from: ended.at, to: ended.at }, wanted),
      );
    });
}

function cameFirst(
  asked: Asked,
  key: string,
  startTs: number | 'max',
  before: JournalRecord,
): Cause[] {
  const isTheirs = ({ event }: { event: { startTs: number | 'max' } }): boolean =>
    event.startTs === startTs;
  const [written] = during(
    asked,
    'mvcc/write-written',
    { from: beginOf(asked, startTs)?.at ?? 0, to: before.at },
    isTheirs,
  ).filter(({ event }) => event.key === key);
  const prewriting = last(asked, 'client/txn-prewriting', before, isTheirs);
  const record = written ?? prewriting;
  if (record === null) return [];
  const txn = txnLabel(asked.world, startTs);
  const sentence =
    written === undefined
      ? t('Transaction {txn} came first: it was committing {key}.', { txn, key: shown(key) })
      : t('Transaction {txn} came first: it committed {key} at timestamp {commitTs}.', {
          txn,
          key: shown(key),
          commitTs: tsWord(asked.world, written.event.commitTs),
        });
  return [
    cause(['conflict', key], record, sentence, () =>
      prewriting === null ? [] : requestOf(asked, prewriting.event.op),
    ),
  ];
}

/** Another client found this transaction's lock expired, and rolled it back. */
function rolledBack(asked: Asked, startTs: number | 'max', before: JournalRecord): Cause[] {
  const settled = last(
    asked,
    'client/lock-settled',
    before,
    ({ event }) =>
      event.lockTs === startTs && event.status !== 'alive' && event.status !== 'pushed',
  );
  if (settled === null) return [];
  const sentence = t('{client} found its lock on {key} expired, and rolled it back.', {
    client: nodeName(settled.id.node),
    key: shown(settled.event.key),
  });
  return [
    cause('rolled-back', settled, sentence, () => [
      ...whyLocked(asked, startTs, { from: settled.at, to: settled.at }),
      ...requestOf(asked, settled.event.op),
    ]),
  ];
}
