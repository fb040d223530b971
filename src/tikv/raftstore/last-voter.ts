// Removing one of two voters. The removed peer destroys itself as soon as it hears, from the leader or from a learner, that the change is committed. If the leader then
// lost power before its own disk knew of the commit, it would wait forever for the vote of a peer that is gone.

import { inForce } from '../editions.ts';
import { decodeConfChange } from '../raft/conf-change.ts';
import type { Message } from '../raft/message.ts';
import { hasPendingConf, type Raft } from '../raft/raft.ts';
import type { Region } from './region.ts';

/** Whether the message would tell of the other voter's removal before the sender has stored it. Such a message is dropped. */
export function revealsRemovalEarly(
  { from: sender, commit }: Message,
  { raft, region }: { readonly raft: Raft; readonly region: Region },
  broken: readonly string[],
): boolean {
  const { log } = raft;
  if (!hasPendingConf(raft) || commit <= log.applied) return false;
  const voters = region.peers.filter(({ role }) => role !== 'Learner');
  const others = voters.filter(({ id }) => id !== sender);
  if (voters.length !== 2 || others.length !== 1) return false;
  if (!inForce('raftstore/last-voter-stores-first', broken)) return false;
  const from = Math.max(log.applied + 1, log.firstIndex());
  const entries = from > commit ? [] : (log.slice(from, commit + 1) ?? []);
  return entries
    .filter(({ entryType }) => entryType !== 'EntryNormal')
    .map(decodeConfChange)
    .flatMap((change) => ('changes' in change ? change.changes : []))
    .some(({ type, nodeId }) => type === 'RemoveNode' && nodeId === others[0]?.id);
}
