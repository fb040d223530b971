// Checks the guarantee behind stale reads: a replica has every commit at or below its safe-ts, and no more can appear
// later. This needs its own check, because a reader that hits a lock still gets the right value, which hides most
// violations. After an unsafe recovery, the only exemptions are replicas that were abandoned or had applied lost entries,
// and transactions that lost a lock or version and then wrote a lock again.

import type { Bytes } from '../../base/bytes.ts';
import { keysInRange } from '../../base/key-ranges.ts';
import { phrase } from '../../base/phrase.ts';
import { printable } from '../../base/printable.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { tsOf, type Ts } from '../../tikv/mvcc/timestamp.ts';
import { boundOf, keyOfBound } from '../../tikv/raftstore/key-space.ts';
import { regionHolds, regionsOverlap, type Bounds } from '../../tikv/raftstore/region.ts';
import type { RecordId } from '../record-id.ts';
import type { EventOfType } from '../record.ts';
import { nodeLabel, judgeOf, replicaKey, type Finding, type Judge } from './judge.ts';
import type { ReplicaContents } from './losses.ts';
import type { RaftPast } from './raft-past.ts';
import { isData } from './txn-past.ts';
import { isRewrite, txnWords } from './txns.ts';

/** A replica's safe-ts, and the replica's contents when it was set. */
interface SafeTsClaim {
  readonly region: RegionId;
  readonly safeTs: Ts;
  readonly held: ReplicaContents;
  readonly by: RecordId;
}

export function safeTsComplete(): Judge {
  const claims = new Map<number, SafeTsClaim>();
  /** Transactions that prewrote again after a recovery lost part of them. Their commit_ts may predate the recovery. */
  const relocked = new Set<Ts>();
  return judgeOf({
    id: 'inv:safe-ts',
    name: 'safe-ts',
    reads: [
      'raftstore/safe-ts-changed',
      'raftstore/region-merged',
      'raftstore/snapshot-installed',
      'raftstore/peer-started',
      'raftstore/peer-destroyed',
      'mvcc/lock-written',
      'mvcc/write-written',
    ],
    memory: { claims, relocked },
    // After an unsafe recovery, stop checking only the safe-ts values that depend on lost entries.
    forget(_, losses) {
      for (const [replica, { held }] of claims) {
        const { upTo, range } = held;
        if (losses.some(({ region, since }) => upTo > since && regionsOverlap(region, range)))
          claims.delete(replica);
      }
    },
    find({ event, id }, past) {
      if (claims.size === 0 && event.type !== 'raftstore/safe-ts-changed') return null;
      const region = event.type === 'raftstore/peer-started' ? event.region.id : event.region;
      const replica = replicaKey(region, id.node);
      switch (event.type) {
        case 'raftstore/peer-started':
        case 'raftstore/peer-destroyed':
          claims.delete(replica);
          return null;
        case 'raftstore/safe-ts-changed': {
          const held = past.replicaContents(region, id.node);
          claims.delete(replica);
          if (held === null || event.safeTs === 0) return null;
          const claim = { region, safeTs: event.safeTs, held, by: id };
          claims.set(replica, claim);
          return missingCommit(claim, past, relocked);
        }
        // Recheck the safe-ts after a merge or snapshot, because it may now cover a different key range.
        case 'raftstore/region-merged':
        case 'raftstore/snapshot-installed': {
          const claim = claims.get(replica);
          const held = past.replicaContents(region, id.node, event.index);
          if (claim === undefined || held === null) return null;
          return missingCommit({ ...claim, held: { ...held, range: event.to } }, past, relocked);
        }
        case 'mvcc/lock-written':
          if (past.txns.torn.has(tsOf(event.startTs)) && past.isFirst(region, id.node))
            relocked.add(tsOf(event.startTs));
          return null;
        case 'mvcc/write-written':
          if (!past.isFirst(region, id.node) || relocked.has(tsOf(event.startTs))) return null;
          return lateCommit(event, claims.values(), past);
      }
    },
  });
}

/** Finds a commit at or below this replica's safe-ts that another replica has applied but this one has not. */
function missingCommit(
  claim: SafeTsClaim,
  past: RaftPast,
  excused: ReadonlySet<Ts>,
): Finding | null {
  const { region, safeTs, held, by } = claim;
  if (!held.isBehind) return null;
  for (const key of keysIn(past, held.range)) {
    const missed = past.txns.keys.get(key)?.writes.findLast((write) => {
      const { ts, startTs, replaced } = write;
      // If a rollback flag was later added to this commit record, use the position of the original write.
      const { n } = replaced?.startTs === startTs ? replaced : write;
      return n > held.upTo && ts <= safeTs && isData(write) && !excused.has(startTs);
    });
    if (missed === undefined) continue;
    const { ts, startTs } = missed;
    const txn = txnWords(past, startTs);
    return {
      says: phrase(
        '{store} has the safe-ts {safeTs} for {key}, but lacks what {txn} committed at {ts}.',
        { store: nodeLabel(by.node), safeTs, key: printable(key), txn, ts },
      ),
      facts: { node: by.node, region, key, safeTs, commitTs: ts },
      witnesses: [missed.by],
    };
  }
  return null;
}

/** Reports a new commit whose timestamp is at or below some replica's safe-ts. */
function lateCommit(
  event: EventOfType<'mvcc/write-written'>,
  claims: Iterable<SafeTsClaim>,
  past: RaftPast,
): Finding | null {
  const { key, writeType: type } = event;
  if (!isData({ type }) || isRewrite(event, past.txns.keys.get(key))) return null;
  const ts = tsOf(event.commitTs);
  const bound = boundOf('txn', key);
  for (const { region, safeTs, by } of claims) {
    const held = safeTs < ts ? null : past.replicaContents(region, by.node);
    if (held === null || !regionHolds(held.range, bound)) continue;
    const txn = txnWords(past, tsOf(event.startTs));
    return {
      says: phrase('{txn} commits {key} at {ts}, but {store} already has the safe-ts {safeTs}.', {
        txn,
        key: printable(key),
        ts,
        store: nodeLabel(by.node),
        safeTs,
      }),
      facts: { node: by.node, region, key, safeTs, commitTs: ts },
      witnesses: [by],
    };
  }
  return null;
}

function keysIn({ txns }: RaftPast, range: Bounds): Bytes[] {
  const start = keyOfBound(range.startKey);
  const end = keyOfBound(range.endKey);
  if (end?.space === 'raw') return [];
  const keys = keysInRange(txns.keys, start?.space === 'txn' ? start.key : '', end?.key ?? null);
  return keys.filter((key) => regionHolds(range, boundOf('txn', key)));
}
