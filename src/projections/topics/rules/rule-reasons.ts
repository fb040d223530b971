// Explains why each rule exists, usually by saying what would go wrong without it. A rule whose statement already gives
// the reason is omitted, unless a lesson teaches it: lessons show the reason on its own.

import { t, paragraph } from '../../../language/translate.ts';
import { ruleWords } from './rule-words.ts';

export const REASONS: Readonly<Record<string, () => string>> = {
  'raft/election-timeout': () => t('A leader that crashes cannot announce it.'),
  'raft/vote-majority': () =>
    t('Any two majorities share a store, so a term has at most one leader.'),
  'raft/higher-term': () => t('Otherwise an old leader would carry on after it has been replaced.'),
  'raft/check-quorum': () =>
    t('Otherwise clients would keep waiting for a leader that can commit nothing.'),
  'raft/needs-snapshot': () =>
    t('The data contains the effect of every deleted entry, so logs need not grow forever.'),
  'raft/vote-stickiness': () =>
    t('Otherwise one store with a bad link could unseat a leader that all others can reach.'),
  'raft/vote-once': () =>
    t('With two votes from one store, two candidates could both have a majority.'),
  'raft/vote-log': () =>
    t(
      'Every majority includes a store that has all committed entries, so a candidate that lacks one cannot win.',
    ),
  'raft/vote-priority': () => t('So leaders stay on the stores that are meant for them.'),
  'raft/vote-count-once': () => t('The network may deliver an answer twice.'),
  'raft/campaign-voter': () => t('A learner’s copy may be incomplete.'),
  'raft/campaign-pending-conf': () => t('Otherwise it would ask the wrong stores for their votes.'),
  'raft/append-term': () => t('A newer leader may already have replaced these entries.'),
  'raft/append-match': () =>
    t('Two logs that match at one entry match at all earlier ones, so a log has no holes.'),
  'raft/append-truncate': () =>
    t('An old message that arrives late must not delete newer entries.'),
  'raft/append-commit-bound': () => t('Later entries may come from an old leader and be replaced.'),
  'raft/heartbeat-commit-bound': () =>
    t('It could mistake an old leader’s entry for the committed one.'),
  'raft/commit-quorum': () =>
    t(
      'Any two majorities share a store, so every later election involves a store that has the entry.',
    ),
  'raft/commit-current-term': () =>
    t(
      'A store without an old entry can still be elected and replace it, however many disks have it.',
    ),
  'raft/leader-counts-persisted': () =>
    t('After a power cut, a copy that was counted would be gone.'),
  'raft/persist-before-send': () =>
    t('A power cut would make the store forget what others rely on.'),
  'raft/persist-vote': () => t('After a power cut it could vote a second time in the same term.'),
  'raft/persist-term': () =>
    t('After a power cut it could act in a term that it had already left.'),
  'raft/must-sync': () => t('Data that is only in a cache is lost with the power.'),
  'raft/read-index-own-term': () => t('Until then it cannot know which entries are committed.'),
  'raft/read-index-by-peer': () =>
    t('Otherwise Raft mistakes one read for a retry of another, and ignores it.'),
  'raft/read-index-quorum': () =>
    t('A newer leader may have accepted writes that this one has not seen.'),
  'raft/conf-change-pending': () =>
    t('Two changes at once could leave two majorities without a common store.'),
  'raft/conf-change-joint': () => t('The old and the new members still decide together.'),
  'raft/conf-one-voter': () =>
    t('If the members changed in one step, the old and the new ones could each elect a leader.'),
  'raft/snapshot-newer': () => t('An older one would undo what the store has already applied.'),
  'raft/snapshot-member': () => t('It may have been removed while the snapshot was on its way.'),
  'raft/transfer-caught-up': () =>
    t('Otherwise the others would refuse their votes, and nobody would lead.'),
  'raftstore/leader-only': () =>
    t('One store must put all writes in order, and a follower may lack the latest ones.'),
  'raftstore/key-in-region': () =>
    t('Otherwise two Regions could hold different values for one key.'),
  'raftstore/split-size': () => t('A small Region can be copied or moved quickly.'),
  'raftstore/merge-target-unchanged': () =>
    t('The two Regions might no longer be neighbors, or be on the same stores.'),
  'raftstore/proposal-alive': () =>
    t('Its entry can never be committed, so the client can safely try again.'),
  'raftstore/write-in-term-of-read': () => t('Another leader may have changed the key in between.'),
  'raftstore/change-keeps-log': () => t('Otherwise every write would have to wait for a snapshot.'),
  'raftstore/transfer-ready': () =>
    t('The Region accepts no writes during a transfer, so it must be short.'),
  'raftstore/snapshot-valid': () =>
    t('Otherwise the follower would need another snapshot right away.'),
  'txn/amend-allowed': () => t('The value that the transaction read is then still the latest.'),
  'raftstore/epoch-current': () => t('After a split, the key may belong to another Region.'),
  'raftstore/conf-ver-current': () => t('The members may have changed since then.'),
  'raftstore/term-recent': () => t('The client’s knowledge is too old to trust.'),
  'raftstore/lease-valid': () =>
    t('Followers wait for longer than the lease lasts before they elect another leader.'),
  'raftstore/read-applied': () =>
    t('Before that, the newest writes are in the log, not yet in the data.'),
  'raftstore/read-own-term': () => t('Until then it cannot know which entries are committed.'),
  'raftstore/vote-after-start': () =>
    t(
      'A restarted store that voted at once could elect a second leader while the first still reads under its lease.',
    ),
  'raftstore/persisted-before-send': () =>
    t('A power cut would make the store forget what others rely on.'),
  'raftstore/creates-peer': () =>
    t('A late message must not bring back a replica that was removed.'),
  'raftstore/tombstone-keeps-id': () =>
    t(
      'Without the peer’s id in the tombstone, a late vote request could bring back an older replica that was removed.',
    ),
  'raftstore/snapshot-acceptable': () =>
    t('Two Regions on one store must never hold the same key.'),
  'raftstore/merge-freezes-source': () =>
    t(
      'The target takes over the source’s log only up to PrepareMerge, so a later write could be lost.',
    ),
  'raftstore/merge-suspects-lease': () =>
    t('Other stores can finish the merge and accept new writes without this leader.'),
  'raftstore/merge-catches-up': () =>
    t('Otherwise this store would lack the source’s last writes forever.'),
  'raftstore/merge-rollback-quorum': () =>
    t('One store alone may have skipped the merge with a snapshot of the target.'),
  'raftstore/change-keeps-quorum': () => t('Without a majority nobody could undo the change.'),
  'raftstore/recover-through-log': () =>
    t('The log gives all survivors the same membership changes in the same order.'),
  'raftstore/cancel-own-removal': () =>
    t('The forced leader may hold the last copy of the Region.'),
  'raftstore/force-from-applied': () =>
    t(
      'Its new entries would otherwise get indexes that it has already applied, and never take effect.',
    ),
  'raftstore/distrust-lost-news': () =>
    t('That removal or merge may be part of the history that the recovery discards.'),
  'raftstore/outrank-tombstones': () =>
    t(
      'A tombstone from the discarded history would otherwise destroy the recovered Region, or refuse its new replica.',
    ),
  'raftstore/ignore-failed-stores': () =>
    t('A late message may carry a term, an epoch or a snapshot from the discarded history.'),
  'pd/keep-last-copy': () => t('That replica may hold the last copy of the Region.'),
  'pd/count-coming-voters': () =>
    t(
      'A membership change that is not applied yet can take the majority away, or add a voter that will never answer.',
    ),
  'pd/forget-unheld-regions': () =>
    t('PD would otherwise refuse the heartbeats of the Region that now has those keys.'),
  'pd/salvage-keys': () => t('An outdated copy is better than none.'),
  'pd/name-holdup': () =>
    t('The forced leader cannot report until every other survivor has answered it.'),
  'pd/force-above-terms': () => t('A voter ignores a vote request from a term below its own.'),
  'pd/outrank-missed-split': () =>
    t('Otherwise that split could bring back a second Region for the same keys.'),
  'pd/bury-with-whole-map': () =>
    t(
      'A missing Region may have its leader on that store, and PD would refuse its heartbeats for good.',
    ),
  'pd/outrank-forgotten': () =>
    t(
      'A client may have cached a lost version. If that version came back with other keys, its scans would skip some.',
    ),
  'raftstore/removal-lease': () =>
    t('Otherwise news of a removal can overtake a recovery, and destroy the last copy.'),
  'pd/await-readers': () => t('Readers that had no chance to report may still be reading.'),
  'client/keep-reporting': () =>
    t('PD forgets a silent reader, and garbage collection then removes what it needs.'),
  'client/withdraw-own-report': () =>
    t('The client’s next transaction may have reported by then, and PD would forget it.'),
  'client/try-every-replica': () =>
    t(
      'Otherwise one failed attempt leaves the read waiting for a leader, beside a replica that could answer.',
    ),
  'client/recheck-outcome': () =>
    t('An unsafe recovery may have lost that commit, and then the lock can never be committed.'),
  'client/leave-silent-leader': () =>
    t('Raw writes are not retried, so they would go to a paused leader forever.'),
  'client/bound-retries': () => t('Otherwise it would repeat a hopeless request forever.'),
  'client/steady-heartbeats': () =>
    t('Otherwise each delay stretches the interval, until a running client’s lock expires.'),
  'client/outwait-busy-store': () =>
    t('A busy store is still working, so the request can succeed once the load falls.'),
  'raftstore/count-every-read': () =>
    t('Otherwise a Region could keep its store busy, and still look idle to PD.'),
  'raftstore/report-replica-reads': () =>
    t('The leader does not serve them, so it cannot tell PD where that load is.'),
  'pd/hot-peer-cache': () =>
    t('Otherwise PD would merge equally busy Regions, or leave them on one full store.'),
  'pd/weigh-hot-moves': () =>
    t('Otherwise chance differences between the stores would send leaders back and forth.'),
  'pd/balance-when-all-hot': () =>
    t('Otherwise heavy traffic would leave most balancers with nothing to move.'),
  'pd/region-limit': () =>
    t('Even an idle Region costs memory and time, and a browser tab has only so much of both.'),
  'raftstore/deadline-exceeded': () =>
    t('Otherwise every answer comes too late, and retries keep the store overloaded.'),
  'raftstore/report-full-disk': () =>
    t('Otherwise PD keeps moving replicas to a store that cannot hold them.'),
  'pd/liveness-by-heartbeat': () =>
    t(
      'Otherwise a dead store that was deleted looks healthy, and no spare replica may take its place.',
    ),
  'raftstore/safe-removal': () =>
    t(
      'The Region would otherwise wait forever for the vote or the data of a peer that has destroyed itself.',
    ),
  'pd/refit-replicas': () =>
    t(
      'Otherwise a Region would wait for a new store, although the stores that exist could meet all its rules.',
    ),
  'raftstore/room-among-answering': () =>
    t(
      'Otherwise one dead store and one almost full disk would stop a Region that still has a majority.',
    ),
  'raftstore/force-feeds-survivors': () =>
    t(
      'It commits an entry only when every survivor has it, so one full disk would hold up the recovery.',
    ),
  'raftstore/drop-leftovers': () =>
    t('Otherwise the old replica would keep its store from ever taking a replica of those keys.'),
  'raftstore/drop-unused-peers': () =>
    t('If its Region no longer exists, nobody else will ever remove it.'),
  'pd/try-every-repair': () =>
    t(
      'Otherwise a healthy learner would get no vote while PD waits for a store that may never come.',
    ),
  'pd/drop-tombstone-replicas': () =>
    t('That store can never return, and a voter on it still counts toward the size of a majority.'),
  'pd/step-makes-progress': () =>
    t('Only a few repairs run at a time, so stuck ones would keep all others waiting for minutes.'),
  'pd/leader-lease': () =>
    t('A leader that was paused or cut off may have been replaced without knowing it.'),
  'pd/wait-out-lease': () => t('Until then the old leader may still give out timestamps.'),
  'pd/delete-by-revision': () =>
    t(
      'A late order would delete the next leader’s key, and nobody would wait for that leader’s lease.',
    ),
  'pd/tso-above-saved-bound': () => t('The old leader’s clock may have been ahead of its own.'),
  'pd/tso-stays-cleared': () =>
    t(
      'A reelected member that kept its old timestamp would fall behind those that other leaders gave out meanwhile.',
    ),
  'pd/store-down': () => t('Copying a store’s data is expensive, and most outages are short.'),
  'pd/heartbeat-fresh': () => t('A leader that was cut off may still report an outdated state.'),
  'client/cache-covers-key': () => t('Otherwise every request would have to wait for PD.'),
  'client/outcome-unknown': () =>
    t('A lost request and a lost answer look the same to the client.'),
  'client/certain-outcome': () =>
    t(
      'A request whose answer was lost may have committed the transaction, and a rollback would then undo only some of its writes.',
    ),
  'client/options-in-transactions': () =>
    t('Otherwise the leader would serve a read that you sent to a follower.'),
  'client/commit-record-decides': () =>
    t(
      'Otherwise no client could resolve its remaining locks, and their keys could never be read again.',
    ),
  'client/outwait-lock-wait': () =>
    t(
      'Only the store’s answer names the lock. Without it, the client could never resolve an expired one.',
    ),
  'client/release-unanswered-locks': () =>
    t('The store may have taken the lock, and others would wait until it expires.'),
  'resolved-ts/stop-at-locks': () =>
    t('An unfinished transaction may still commit at any timestamp after its start.'),
  'mvcc/version-visible': () =>
    t('If later commits were visible, a transaction’s snapshot would change between its reads.'),
  'mvcc/lock-blocks-read': () => t('The reader would see only half of the transaction.'),
  'txn/commit-ts-after-prewrite': () =>
    t(
      'If the commit timestamp came before the locks, a later reader could find a key unlocked and miss the commit.',
    ),
  'txn/primary-first': () => t('The primary’s record decides the outcome for all the other keys.'),
  'txn/primary-decides': () =>
    t('The lock’s owner may have committed the primary just before it crashed.'),
  'txn/async-all-locked': () =>
    t('Any client can work out the outcome from the transaction’s keys.'),
  'txn/lock-blocks-write': () =>
    t('The lock’s owner relies on the key staying unchanged until it commits.'),
  'txn/write-conflict': () =>
    t('Without this check, a transaction could overwrite a change that it has never seen.'),
  'txn/self-rolled-back': () => t('Others have already been told that it failed.'),
  'txn/lock-expired': () =>
    t('If locks never expired, a client that died would block its keys forever.'),
  'txn/own-lock-stands': () => t('Without the lock, another transaction may have changed the key.'),
  'txn/rollback-protected': () => t('The transaction would be rolled back and committed at once.'),
  'txn/push-min-commit-ts': () => t('So a reader need not wait for a slow writer.'),
  'txn/rollback-leaves-mark': () => t('A message may arrive long after its sender gave up on it.'),
  'txn/min-commit-ts-above-reads': () =>
    t('A commit below an earlier read would change what that read returned.'),
  'txn/max-ts-synced': () =>
    t('A new leader does not know which reads the old leader has answered.'),
  'txn/deadlock': () => t('In a cycle of waits, no transaction can continue.'),
  'txn/gc-removes-version': () =>
    t('Reads before the safe point are not allowed, so nobody can see the older versions anymore.'),
  'txn/safe-point-behind-readers': () =>
    t('It would delete versions that a transaction still reads.'),
};

export function reasonedRule(rule: string): string {
  return paragraph([ruleWords(rule), REASONS[rule]?.() ?? null]);
}
