// Detects a known raft-rs bug that Loom reproduces: a leader aborts a transfer and renews its lease, but the target still
// obeys the old MsgTimeoutNow. Followers grant a transfer's votes immediately, so the lease no longer protects the
// leader.

import { phrase } from '../../base/phrase.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { CAMPAIGN_TRANSFER } from '../../tikv/raft/message.ts';
import type { RecordId } from '../record-id.ts';
import type { RaftPast } from './raft-past.ts';
import { nodeLabel, replicaKey, type Finding } from './judge.ts';
import type { PeerPast } from './peer-past.ts';
import type { RecordOf } from './record-of.ts';

/** A leader that has sent MsgTimeoutNow in this term. */
interface Transfer {
  readonly term: number;
  /** The record in which the leader aborted the transfer, if it did. */
  abandoned: RecordId | null;
  /** The store that started an election because of the message. */
  obeyed: { readonly node: NodeId; readonly by: RecordId } | null;
}

/** Transfers keyed by the leader's `replicaKey`. */
export type Transfers = Map<number, Transfer>;

export const TRANSFER_EVENTS = [
  'raft/transfer-timeout-now-sent',
  'raft/transfer-aborted',
  'network/sent',
] as const;

export function noteTransfer(
  transfers: Transfers,
  { event, id }: RecordOf<(typeof TRANSFER_EVENTS)[number]>,
  past: RaftPast,
): void {
  if (event.type === 'network/sent') {
    if (event.message.type !== 'raft') return;
    const { regionId, message } = event.message;
    if (message.msgType !== 'MsgRequestVote' || message.context !== CAMPAIGN_TRANSFER) return;
    for (const { node } of past.region(regionId)?.peers ?? []) {
      const transfer = transfers.get(replicaKey(regionId, node));
      if (transfer?.term === message.term - 1) transfer.obeyed ??= { node: event.from, by: id };
    }
    return;
  }
  const key = replicaKey(event.region, id.node);
  const transfer = transfers.get(key);
  const term = past.peer(event.region, id.node)?.term ?? 0;
  if (event.type === 'raft/transfer-aborted') {
    if (transfer?.term === term) transfer.abandoned ??= id;
  } else if (transfer?.term !== term) transfers.set(key, { term, abandoned: null, obeyed: null });
}

/** If this bug caused a violation of `holder`'s lease, says so in the violation's text and adds the fact `lateTimeoutNow`. */
export function withLateTransfer(
  finding: Finding,
  holder: PeerPast,
  transfers: Transfers,
): Finding {
  const transfer = transfers.get(replicaKey(holder.region, holder.node));
  if (transfer?.term !== holder.term) return finding;
  const { abandoned, obeyed } = transfer;
  if (abandoned === null || obeyed === null) return finding;
  return {
    says: phrase(
      '{finding} {store} had given up a leadership transfer, but its MsgTimeoutNow still made {otherStore} start an election. This is a known bug of raft-rs (#234), which Loom keeps.',
      { finding: finding.says, store: nodeLabel(holder.node), otherStore: nodeLabel(obeyed.node) },
    ),
    facts: { ...finding.facts, lateTimeoutNow: true },
    witnesses: [...finding.witnesses, abandoned, obeyed.by],
  };
}
