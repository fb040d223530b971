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
import type { EventLine } from '../../topics/wording/event-line.ts';
import { shown } from '../../state/format.ts';
import { keysWord, tsWord, txnName } from '../../topics/transactions/txn-words.ts';
import { operationLine, clientLine, type LinesTable, type EventContext } from './lines-table.ts';
import { txnErrorWords } from '../../topics/transactions/progress-words.ts';

export const transactionLines = {
  'client/txn-begun': ({ op, name: txn, startTs }, site) => {
    const parts = rich('{client} began {txn} at timestamp {ts}', {
      client: site.name,
      txn,
      ts: tsWord(site.world, startTs),
    });
    return operationLine(site, op, 'answer', parts);
  },
  'client/read-ts-chosen': ({ op, startTs, readTs }, site) => {
    const parts = rich('{txn} got the fresh timestamp {ts} for this read', {
      txn: txnName(site.world, startTs),
      ts: tsWord(site.world, readTs),
    });
    return operationLine(site, op, 'client', parts);
  },
  'client/commit-held': ({ op, step }, site) => {
    const parts = rich('{client} paused {moment}', {
      client: site.name,
      moment: commitMoment(step),
    });
    return operationLine(site, op, 'client', parts);
  },
  'client/commit-continued': ({ op, startTs }, site) => {
    const txn = txnName(site.world, startTs);
    return operationLine(site, op, 'client', rich('{txn} continued its commit', { txn }));
  },
  'client/txn-prewriting': (event, site) => {
    const txn = txnName(site.world, event.startTs);
    const keys = keysWord(event.keys);
    const parts =
      event.path === '1pc'
        ? rich('{txn} sent prewrites for {keys}, to commit in one phase', { txn, keys })
        : rich('{txn} sent prewrites for {keys}; the primary is {primary}', {
            txn,
            keys,
            primary: shown(event.primary),
          });
    return operationLine(site, event.op, 'client', parts);
  },
  'raftstore/range-destroyed': ({ from, to }, site) => {
    const parts = rich('{store} destroyed its own copy of {keys}, without Raft', {
      store: site.name,
      keys: keyRangeWords({ from, to, space: 'txn' }),
    });
    return clientLine(site, 'commit', parts);
  },
  'client/txn-fell-back': ({ op, startTs, to, why }, site) => {
    const txn = txnName(site.world, startTs);
    const reason =
      why === 'store' ? t('a store could not date the commit') : t('one request is not enough');
    const parts =
      to === 'async'
        ? rich('{txn} will commit with an async commit: {reason}', { txn, reason })
        : rich('{txn} will commit in two phases: {reason}', { txn, reason });
    return operationLine(site, op, 'client', parts);
  },
  'client/txn-locking': ({ op, startTs, keys }, site) => {
    const parts = rich('{txn} asked for the lock on {keys}', {
      txn: txnName(site.world, startTs),
      keys: keysWord(keys),
    });
    return operationLine(site, op, 'client', parts);
  },
  'client/txn-committing': ({ op, startTs, commitTs, primary }, site) => {
    const parts = rich('{txn} sent the commit of its primary {primary} at timestamp {ts}', {
      txn: txnName(site.world, startTs),
      primary: shown(primary),
      ts: tsWord(site.world, commitTs),
    });
    return operationLine(site, op, 'commit', parts);
  },
  'client/txn-cleaning': ({ op, startTs, commitTs, keys: all }, site) => {
    const txn = txnName(site.world, startTs);
    const keys = keysWord(all);
    const parts =
      commitTs === null
        ? rich('{txn} started to remove its locks: {keys}', { txn, keys })
        : rich('{txn} started to commit {keys} in the background', { txn, keys });
    return operationLine(site, op, commitTs === null ? 'client' : 'commit', parts);
  },
  'client/txn-ended': ({ op, name: txn, status, commitTs }, site) => {
    if (status !== 'committed' || commitTs === null) return null;
    const ts = tsWord(site.world, commitTs);
    const parts = rich('<strong>{txn} committed at timestamp {ts}</strong>', { txn, ts });
    return operationLine(site, op, 'answer', parts);
  },
  'client/lock-met': (event, site) => {
    const finder = finderName(site, event.startTs);
    const holder = txnName(site.world, event.lockTs);
    const key = shown(event.key);
    const parts = asksPrimary(site.world)
      ? rich("{finder} found {key} locked by {holder}, and asked {holder}'s primary, {primary}", {
          finder,
          key,
          holder,
          primary: shown(event.primary),
        })
      : rich('{finder} found {key} locked by {holder}', { finder, key, holder });
    return operationLine(site, event.op, 'refused', parts);
  },
  'client/lock-settled': (event, site) =>
    operationLine(site, event.op, 'client', settledParts(site, event)),

  'txn/prewritten': (event, site) => {
    const { name: store } = site;
    const txn = txnName(site.world, event.startTs);
    const keys = keysWord(event.keys);
    const parts =
      event.onePcCommitTs === 0
        ? rich('{store} locked {keys} for {txn}', { store, keys, txn })
        : rich('{store} committed {keys} of {txn} in one phase, without locks', {
            store,
            keys,
            txn,
          });
    return clientLine(site, 'commit', parts);
  },
  'txn/committed': ({ startTs, keys, commitTs }, site) => {
    const parts = rich('{store} committed {keys} of {txn} at timestamp {ts}', {
      store: site.name,
      keys: keysWord(keys),
      txn: txnName(site.world, startTs),
      ts: tsWord(site.world, commitTs),
    });
    return clientLine(site, 'commit', parts);
  },
  'txn/rolled-back': ({ startTs, keys }, site) => {
    const parts = rich('{store} rolled back {keys} of {txn}', {
      store: site.name,
      keys: keysWord(keys),
      txn: txnName(site.world, startTs),
    });
    return clientLine(site, 'conflict', parts);
  },
  'txn/prewrite-rejected': rejected((txn) => t('the prewrite of {txn}', { txn })),
  'txn/commit-rejected': rejected((txn) => t('the commit of {txn}', { txn })),
  'txn/rollback-rejected': rejected((txn) => t('the rollback of {txn}', { txn })),
  'txn/resolve-rejected': rejected((txn) => t('the lock resolution of {txn}', { txn })),
  'txn/status-check-rejected': rejected((txn) => t('the status check of {txn}', { txn })),
  'txn/status-checked': ({ startTs, action, primary }, site) => {
    if (action !== 'TTLExpireRollback' && action !== 'LockNotExistRollback') return null;
    const reason =
      action === 'TTLExpireRollback' ? t('its lock has expired') : t('it holds no lock');
    const parts = rich('{store} rolled back {txn} at its primary {primary}: {reason}', {
      store: site.name,
      txn: txnName(site.world, startTs),
      primary: shown(primary),
      reason,
    });
    return clientLine(site, 'conflict', parts);
  },
  'txn/locks-resolved': (event, site) => {
    if (event.keys.length === 0) return null;
    const { name: store } = site;
    const keys = keysWord(event.keys);
    const commits = Number(event.commitTs) > 0;
    const reason = whyResolved(site.world, event.startTs, commits);
    const parts = commits
      ? rich('{store} committed {keys}: {reason}', { store, keys, reason })
      : rich('{store} rolled back {keys}: {reason}', { store, keys, reason });
    return clientLine(site, 'commit', parts);
  },
  'txn/secondaries-checked': ({ startTs, keys, status }, site) => {
    const parts = rich(
      '{store} checked {keys} for {txn}’s async commit: {status, select, Locked {still locked} Committed {committed} other {not locked}}',
      { store: site.name, keys: keysWord(keys), txn: txnName(site.world, startTs), status },
    );
    return clientLine(site, 'client', parts);
  },
  'txn/lock-wait-started': ({ startTs, key, lockTs }, site) => {
    const parts = rich('{store} keeps {txn} waiting: {holder} holds the lock on {key}', {
      store: site.name,
      txn: txnName(site.world, startTs),
      holder: txnName(site.world, lockTs),
      key: shown(key),
    });
    return clientLine(site, 'refused', parts);
  },
  'txn/deadlock-found': ({ startTs, lockTs, key }, site) => {
    const parts = rich(
      '{store} found a deadlock and refused the lock to {txn}: {holder} holds {key} and waits for {txn}',
      {
        store: site.name,
        txn: txnName(site.world, startTs),
        holder: txnName(site.world, lockTs),
        key: shown(key),
      },
    );
    return clientLine(site, 'conflict', parts);
  },
  'mvcc/read-blocked': ({ readTs, lockTs, key }, site) => {
    const parts = rich('{store} blocked a read at timestamp {ts}: {key} is locked by {holder}', {
      store: site.name,
      ts: tsWord(site.world, readTs),
      key: shown(key),
      holder: txnName(site.world, lockTs),
    });
    return clientLine(site, 'refused', parts);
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
  return ({ startTs, errors }: Rejected, site: EventContext): EventLine => {
    const [first = '', ...more] = errors.map((error) => txnErrorWords(site.world, error));
    const reasons = more.reduce((before, next) => t('{before}; {next}', { before, next }), first);
    const request = requestOf(txnName(site.world, startTs));
    const parts = rich('{store} rejected {request}: {reasons}', {
      store: site.name,
      request,
      reasons,
    });
    return clientLine(site, 'refused', parts);
  };
}

/** Names the transaction that ran into a lock, or the client if there is none (a latest-value read or GC). */
const finderName = ({ world, name }: EventContext, startTs: number): string =>
  startTs === 0 ? name : txnName(world, startTs);

function settledParts(site: EventContext, event: EventOfType<'client/lock-settled'>): TextPart[] {
  const { world } = site;
  const finder = finderName(site, event.startTs);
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
