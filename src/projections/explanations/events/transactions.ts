// Builds the event list's lines for transactions and their locks. A store's lines come from the leader: rejections
// appear immediately, and everything else once it is applied.

import { rich, t, type TextPart } from '../../../language/translate.ts';
import type { EventOfType } from '../../../sim/record.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import { keyRangeWords } from '../../topics/clients/request-words.ts';
import { commitMoment } from '../../topics/transactions/commit-step-words.ts';
import { asksPrimary } from '../../topics/transactions/read-at.ts';
import { txnOf } from '../../topics/transactions/transaction.ts';
import type { World } from '../../state/world.ts';
import { shown } from '../../state/format.ts';
import { keysWord, nameWord, tsWord, txnName } from '../../topics/transactions/txn-words.ts';
import {
  operationLine,
  clientLine,
  type LinesTable,
  type EventContext,
  type TableLine,
} from './lines-table.ts';
import { txnErrorWords } from '../../topics/transactions/progress-words.ts';
import { plainWriteOf } from '../../topics/transactions/plain-writes.ts';
import { isAutocommit } from '../../../tikv/client/request.ts';
import { operation } from '../../topics/cluster/selectors.ts';
import type { Operation } from '../../state/clients.ts';

export const transactionLines = {
  'client/txn-begun': ({ op, name, startTs }, { world, name: client }) => {
    const txn = nameWord(name);
    const parts = rich('{client} began {txn} at timestamp {ts}', {
      client,
      txn,
      ts: tsWord(world, startTs),
    });
    return operationLine(op, 'answer', parts);
  },
  'client/autocommit-begun': ({ op, startTs }, { world, name: client }) => {
    const parts = rich('{client} got timestamp {ts} for its write', {
      client,
      ts: tsWord(world, startTs),
    });
    return operationLine(op, 'client', parts);
  },
  'client/read-ts-chosen': ({ op, startTs, readTs }, { world }) => {
    const parts = rich('{txn} got the fresh timestamp {ts} for this read', {
      txn: txnName(world, startTs),
      ts: tsWord(world, readTs),
    });
    return operationLine(op, 'client', parts);
  },
  'client/commit-held': ({ op, step }, { name: client }) => {
    const parts = rich('{client} paused {moment}', { client, moment: commitMoment(step) });
    return operationLine(op, 'client', parts);
  },
  'client/commit-continued': ({ op, startTs }, { world }) => {
    const txn = txnName(world, startTs);
    return operationLine(op, 'client', rich('{txn} continued its commit', { txn }));
  },
  'client/txn-prewriting': (event, { world }) => {
    const txn = txnName(world, event.startTs);
    const keys = keysWord(event.keys);
    const parts =
      event.path === '1pc'
        ? rich('{txn} sent prewrites for {keys}, to commit in one phase', { txn, keys })
        : rich('{txn} sent prewrites for {keys}; the primary is {primary}', {
            txn,
            keys,
            primary: shown(event.primary),
          });
    return operationLine(event.op, 'client', parts);
  },
  'raftstore/range-destroyed': ({ from, to }, { name: store }) => {
    const parts = rich('{store} destroyed its own copy of {keys}, without Raft', {
      store,
      keys: keyRangeWords({ from, to, space: 'txn' }),
    });
    return clientLine('commit', parts);
  },
  'client/txn-fell-back': ({ op, startTs, to, why }, { world }) => {
    const txn = txnName(world, startTs);
    const reason =
      why === 'store' ? t('a store could not date the commit') : t('one request is not enough');
    const parts =
      to === 'async'
        ? rich('{txn} will commit with an async commit: {reason}', { txn, reason })
        : rich('{txn} will commit in two phases: {reason}', { txn, reason });
    return operationLine(op, 'client', parts);
  },
  'client/txn-locking': ({ op, startTs, keys }, { world }) => {
    const parts = rich('{txn} asked for the lock on {keys}', {
      txn: txnName(world, startTs),
      keys: keysWord(keys),
    });
    return operationLine(op, 'client', parts);
  },
  'client/txn-committing': ({ op, startTs, commitTs, primary }, { world }) => {
    const parts = rich('{txn} sent the commit of its primary {primary} at timestamp {ts}', {
      txn: txnName(world, startTs),
      primary: shown(primary),
      ts: tsWord(world, commitTs),
    });
    return operationLine(op, 'commit', parts);
  },
  'client/txn-cleaning': ({ op, startTs, commitTs, keys: all }, { world }) => {
    const txn = txnName(world, startTs);
    const keys = keysWord(all);
    const parts =
      commitTs === null
        ? rich('{txn} started to remove its locks: {keys}', { txn, keys })
        : rich('{txn} started to commit {keys} in the background', { txn, keys });
    return operationLine(op, commitTs === null ? 'client' : 'commit', parts);
  },
  'client/txn-ended': ({ op, name, status, commitTs }, { world }) => {
    const txn = nameWord(name);
    if (status !== 'committed' || commitTs === null) return null;
    const ts = tsWord(world, commitTs);
    const parts = rich('<strong>{txn} committed at timestamp {ts}</strong>', { txn, ts });
    return operationLine(op, 'answer', parts);
  },
  'client/lock-met': (event, site) => {
    const finder = finderName(site, event);
    const holder = txnName(site.world, event.lockTs);
    const key = shown(event.key);
    const client = plainWriteOf(site.world, event.lockTs)?.client;
    if (client !== undefined) {
      const parts = rich('{finder} found that {client} was writing {key}', { finder, client, key });
      return operationLine(event.op, 'refused', parts);
    }
    const parts = asksPrimary(site.world)
      ? rich("{finder} found {key} locked by {holder}, and asked {holder}'s primary, {primary}", {
          finder,
          key,
          holder,
          primary: shown(event.primary),
        })
      : rich('{finder} found {key} locked by {holder}', { finder, key, holder });
    return operationLine(event.op, 'refused', parts);
  },
  'client/lock-settled': (event, site) =>
    plainWriteOf(site.world, event.lockTs) === null
      ? operationLine(event.op, 'client', settledParts(site, event))
      : null,

  'txn/prewritten': (event, { world, name: store }) => {
    // A plain write has the same lines as one on a raw key: its entry is committed, and its client gets the answer.
    if (plainWriteOf(world, event.startTs) !== null) return null;
    const txn = txnName(world, event.startTs);
    const keys = keysWord(event.keys);
    const parts =
      event.onePcCommitTs === 0
        ? rich('{store} locked {keys} for {txn}', { store, keys, txn })
        : rich('{store} committed {keys} of {txn} in one phase, without locks', {
            store,
            keys,
            txn,
          });
    return clientLine('commit', parts);
  },
  'txn/committed': ({ startTs, keys, commitTs }, { world, name: store }) => {
    const parts = rich('{store} committed {keys} of {txn} at timestamp {ts}', {
      store,
      keys: keysWord(keys),
      txn: txnName(world, startTs),
      ts: tsWord(world, commitTs),
    });
    return clientLine('commit', parts);
  },
  'txn/rolled-back': ({ startTs, keys }, { world, name: store }) => {
    const parts = rich('{store} rolled back {keys} of {txn}', {
      store,
      keys: keysWord(keys),
      txn: txnName(world, startTs),
    });
    return clientLine('conflict', parts);
  },
  'txn/prewrite-rejected': rejected((txn) => t('the prewrite of {txn}', { txn })),
  'txn/commit-rejected': rejected((txn) => t('the commit of {txn}', { txn })),
  'txn/rollback-rejected': rejected((txn) => t('the rollback of {txn}', { txn })),
  'txn/resolve-rejected': rejected((txn) => t('the lock resolution of {txn}', { txn })),
  'txn/status-check-rejected': rejected((txn) => t('the status check of {txn}', { txn })),
  'txn/status-checked': ({ startTs, action, primary }, { world, name: store }) => {
    if (action !== 'TTLExpireRollback' && action !== 'LockNotExistRollback') return null;
    const reason =
      action === 'TTLExpireRollback' ? t('its lock has expired') : t('it holds no lock');
    const parts = rich('{store} rolled back {txn} at its primary {primary}: {reason}', {
      store,
      txn: txnName(world, startTs),
      primary: shown(primary),
      reason,
    });
    return clientLine('conflict', parts);
  },
  'txn/locks-resolved': (event, { world, name: store }) => {
    if (event.keys.length === 0) return null;
    const keys = keysWord(event.keys);
    const commits = Number(event.commitTs) > 0;
    const reason = whyResolved(world, event.startTs, commits);
    const parts = commits
      ? rich('{store} committed {keys}: {reason}', { store, keys, reason })
      : rich('{store} rolled back {keys}: {reason}', { store, keys, reason });
    return clientLine('commit', parts);
  },
  'txn/secondaries-checked': ({ startTs, keys, status }, { world, name: store }) => {
    const parts = rich(
      '{store} checked {keys} for {txn}’s async commit: {status, select, Locked {still locked} Committed {committed} other {not locked}}',
      { store, keys: keysWord(keys), txn: txnName(world, startTs), status },
    );
    return clientLine('client', parts);
  },
  'txn/lock-wait-started': ({ startTs, key, lockTs }, { world, name: store }) => {
    const parts = rich('{store} keeps {txn} waiting: {holder} holds the lock on {key}', {
      store,
      txn: txnName(world, startTs),
      holder: txnName(world, lockTs),
      key: shown(key),
    });
    return clientLine('refused', parts);
  },
  'txn/deadlock-found': ({ startTs, lockTs, key }, { world, name: store }) => {
    const parts = rich(
      '{store} found a deadlock and refused the lock to {txn}: {holder} holds {key} and waits for {txn}',
      {
        store,
        txn: txnName(world, startTs),
        holder: txnName(world, lockTs),
        key: shown(key),
      },
    );
    return clientLine('conflict', parts);
  },
  'mvcc/read-blocked': ({ readTs, lockTs, key }, { world, name: store }) => {
    const locked = shown(key);
    const holder = txnName(world, lockTs);
    const parts =
      readTs === 'max'
        ? rich('{store} blocked a read of the newest value: {key} is locked by {holder}', {
            store,
            key: locked,
            holder,
          })
        : rich('{store} blocked a read at timestamp {ts}: {key} is locked by {holder}', {
            store,
            ts: tsWord(world, readTs),
            key: locked,
            holder,
          });
    return clientLine('refused', parts);
  },
} satisfies LinesTable<'raftstore' | 'client' | 'txn' | 'mvcc'>;

/** Explains the evidence that led a client to commit or roll back another transaction's lock. */
function whyResolved(world: World, startTs: PlainTs, commits: boolean): string {
  const known = txnOf(world, startTs);
  const txn = txnName(world, startTs);
  if (known?.checked === 'locked' && commits) return t('every key of {txn} was locked', { txn });
  if (known?.checked === 'committed') return t('another key of {txn} is committed', { txn });
  if (known?.checked === 'missing') return t('a key of {txn} was not locked', { txn });
  if (commits) return t('the primary of {txn} is committed', { txn });
  const primary = known?.keys.find(({ key }) => key === known.primary);
  const isUnasked = primary !== undefined && primary.end !== 'rolled-back';
  return isUnasked && !asksPrimary(world)
    ? t('{txn}’s lock had expired, and nobody asked its primary', { txn })
    : t('the primary of {txn} is rolled back', { txn });
}

type Rejected =
  EventOfType<`txn/${'prewrite' | 'commit' | 'rollback' | 'resolve' | 'status-check'}-rejected`>;

function rejected(requestOf: (txn: string) => string) {
  return ({ startTs, errors }: Rejected, { world, name: store }: EventContext): TableLine => {
    const [first = '', ...more] = errors.map((error) => txnErrorWords(world, error));
    const reasons = more.reduce((before, next) => t('{before}; {next}', { before, next }), first);
    const name = txnName(world, startTs);
    const request = plainWriteOf(world, startTs) === null ? requestOf(name) : name;
    const parts = rich('{store} rejected {request}: {reasons}', { store, request, reasons });
    return clientLine('refused', parts);
  };
}

type LockEvent = EventOfType<'client/lock-met' | 'client/lock-settled'>;

const isPlainOperation = (found: Operation | null): boolean =>
  found !== null && isAutocommit(found.request);

/** Names the transaction that ran into a lock, or the client if there is none (a plain request, a `read` or GC). */
const finderName = ({ world, name }: EventContext, { op, startTs }: LockEvent): string =>
  startTs === 0 || isPlainOperation(operation(world, op)) ? name : txnName(world, startTs);

function settledParts(site: EventContext, event: EventOfType<'client/lock-settled'>): TextPart[] {
  const { world } = site;
  const finder = finderName(site, event);
  const holder = txnName(world, event.lockTs);
  const key = shown(event.key);
  switch (event.status) {
    case 'committed':
      return rich(
        "{finder} resolved {holder}'s lock on {key}: {holder} committed at timestamp {ts}",
        { finder, holder, key, ts: tsWord(world, event.commitTs ?? 0) },
      );
    case 'rolled-back':
      return rich("{finder} resolved {holder}'s lock on {key}: {holder} is rolled back", {
        finder,
        holder,
        key,
      });
    case 'pushed':
      // For a latest-value read, which has no start timestamp, the store reports that it pushed the commit timestamp,
      // but leaves the lock unchanged.
      if (event.startTs === 0)
        return rich('{holder} is undecided, so {finder} reads past its lock on {key}', {
          holder,
          finder,
          key,
        });
      return rich('{holder} is undecided, and can now only commit after timestamp {ts}', {
        holder,
        ts: tsWord(world, event.startTs),
      });
    case 'unlocked':
      return rich("{finder} removed {holder}'s lock on {key}: it expired", { finder, holder, key });
    case 'alive':
      return rich(
        "{holder} is still running, so {finder} has to wait for {holder}'s lock on {key}",
        { holder, finder, key },
      );
  }
}
