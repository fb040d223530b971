// Why a rule is there: what would go wrong without it. Rules that give their reason themselves are not here.

export const REASONS: Readonly<Record<string, string>> = {
  'raft/vote-stickiness':
    'Otherwise one store with a bad link could unseat a leader that all others can reach.',
  'raft/vote-once': 'With two votes from one store, two candidates could both have a majority.',
  'raft/vote-log':
    'Every majority includes a store that has all committed entries, so a candidate that lacks one cannot win.',
  'raft/vote-priority': 'So leaders stay on the stores that are meant for them.',
  'raft/vote-count-once': 'The network may deliver an answer twice.',
  'raft/campaign-voter': 'A learner’s copy may be incomplete.',
  'raft/campaign-pending-conf': 'Otherwise it would ask the wrong stores for their votes.',
  'raft/append-term': 'A newer leader may already have replaced these entries.',
  'raft/append-match':
    'Two logs that match at one entry match at all earlier ones, so a log has no holes.',
  'raft/append-truncate': 'An old message that arrives late must not delete newer entries.',
  'raft/append-commit-bound': 'Later entries may come from an old leader and be replaced.',
  'raft/heartbeat-commit-bound': 'It could mistake an old leader’s entry for the committed one.',
  'raft/commit-current-term':
    'A store without an old entry can still be elected and replace it, however many disks have it.',
  'raft/leader-counts-persisted': 'After a power cut, a copy that was counted would be gone.',
  'raft/persist-before-send': 'A power cut would make the store forget what others rely on.',
  'raft/persist-vote': 'After a power cut it could vote a second time in the same term.',
  'raft/persist-term': 'After a power cut it could act in a term that it had already left.',
  'raft/must-sync': 'Data that is only in a cache is lost with the power.',
  'raft/read-index-own-term': 'Until then it cannot know which entries are committed.',
  'raft/read-index-quorum': 'A newer leader may have accepted writes that this one has not seen.',
  'raft/conf-change-pending':
    'Two changes at once could leave two majorities without a common store.',
  'raft/conf-change-joint': 'The old and the new members still decide together.',
  'raft/conf-one-voter':
    'If the members changed in one step, the old and the new ones could each elect a leader.',
  'raft/snapshot-newer': 'An older one would undo what the store has already applied.',
  'raft/snapshot-member': 'It may have been removed while the snapshot was on its way.',
  'raft/transfer-caught-up':
    'Otherwise the others would refuse their votes, and nobody would lead.',
  'raftstore/epoch-current': 'After a split, the key may belong to another Region.',
  'raftstore/conf-ver-current': 'The members may have changed since then.',
  'raftstore/term-recent': 'The client’s knowledge is too old to trust.',
  'raftstore/read-applied': 'Before that, the newest writes are in the log, not yet in the data.',
  'raftstore/read-own-term': 'Until then it cannot know which entries are committed.',
  'raftstore/vote-after-start':
    'Its vote could elect a second leader while the first still reads alone.',
  'raftstore/persisted-before-send': 'A power cut would make the store forget what others rely on.',
  'raftstore/creates-peer': 'A late message must not bring back a replica that was removed.',
  'raftstore/tombstone-keeps-id':
    'Otherwise a late vote request could bring back an older replica that was removed.',
  'raftstore/snapshot-acceptable': 'Two Regions on one store must never hold the same key.',
  'raftstore/merge-catches-up': 'Otherwise this store would lack the source’s last writes forever.',
  'raftstore/merge-rollback-quorum':
    'One store alone may have skipped the merge with a snapshot of the target.',
  'raftstore/change-keeps-quorum': 'Without a majority nobody could undo the change.',
  'raftstore/cancel-own-removal': 'The forced leader may hold the last copy of the Region.',
  'raftstore/force-from-applied':
    'Its new entries would otherwise get indexes that it has already applied, and never take effect.',
  'raftstore/distrust-lost-news':
    'That removal or merge may be part of the history that the recovery discards.',
  'raftstore/outrank-tombstones':
    'A tombstone from the discarded history would otherwise destroy the recovered Region, or refuse its new replica.',
  'raftstore/ignore-failed-stores':
    'A late message may carry a term, an epoch or a snapshot from the discarded history.',
  'pd/keep-last-copy': 'That replica may hold the last copy of the Region.',
  'pd/count-coming-voters':
    'A membership change that is not applied yet can take the majority away, or add a voter that will never answer.',
  'pd/forget-unheld-regions':
    'PD would otherwise refuse the heartbeats of the Region that now has those keys.',
  'pd/salvage-keys': 'An outdated copy is better than none.',
  'pd/name-holdup': 'The forced leader cannot report until every other survivor has answered it.',
  'pd/liveness-by-heartbeat':
    'Otherwise a dead store that was deleted looks healthy, and no spare replica may take its place.',
  'raftstore/safe-removal':
    'The Region would otherwise wait forever for the vote or the data of a peer that has destroyed itself.',
  'pd/refit-replicas':
    'Otherwise a Region would wait for a new store, although the stores that exist could meet all its rules.',
  'raftstore/room-among-answering':
    'Otherwise one dead store and one almost full disk would stop a Region that still has a majority.',
  'raftstore/force-feeds-survivors':
    'It commits an entry only when every survivor has it, so one full disk would hold up the recovery.',
  'raftstore/drop-leftovers':
    'Otherwise the old replica would keep its store from ever taking a replica of those keys.',
  'raftstore/drop-unused-peers': 'If its Region no longer exists, nobody else will ever remove it.',
  'pd/try-every-repair':
    'Otherwise a healthy learner would get no vote while PD waits for a store that may never come.',
  'pd/drop-tombstone-replicas':
    'That store can never return, and a voter on it still counts toward the size of a majority.',
  'pd/step-makes-progress':
    'Only a few repairs run at a time, so stuck ones would keep all others waiting for minutes.',
  'pd/leader-lease':
    'A leader that was paused or cut off may have been replaced without knowing it.',
  'pd/wait-out-lease': 'Until then the old leader may still give out timestamps.',
  'pd/delete-by-revision':
    'A late order would delete the next leader’s key, and nobody would wait for that leader’s lease.',
  'pd/tso-above-saved-bound': 'The old leader’s clock may have been ahead of its own.',
  'pd/tso-stays-cleared':
    'If it is elected again, it would answer from before the timestamps that other leaders gave out meanwhile.',
  'pd/heartbeat-fresh': 'A leader that was cut off may still report an outdated state.',
  'client/certain-outcome':
    'A request whose answer was lost may have committed the transaction, and a rollback would then undo only some of its writes.',
  'client/options-in-transactions':
    'Otherwise the leader would serve a read that you sent to a follower.',
  'client/commit-record-decides':
    'Otherwise no client could resolve its remaining locks, and their keys could never be read again.',
  'client/outwait-lock-wait':
    'Only the store’s answer names the lock. Without it, the client could never resolve an expired one.',
  'client/release-unanswered-locks':
    'The store may have taken the lock, and others would wait until it expires.',
  'mvcc/lock-blocks-read': 'The reader would see only half of the transaction.',
  'txn/write-conflict': 'It would undo a change that it has never seen.',
  'txn/self-rolled-back': 'Others have already been told that it failed.',
  'txn/lock-expired': 'A client that died would block the key forever.',
  'txn/own-lock-stands': 'Without the lock, another transaction may have changed the key.',
  'txn/rollback-protected': 'The transaction would be rolled back and committed at once.',
  'txn/push-min-commit-ts': 'So a reader need not wait for a slow writer.',
  'txn/rollback-leaves-mark': 'A message may arrive long after its sender gave up on it.',
  'txn/min-commit-ts-above-reads':
    'A commit below an earlier read would change what that read returned.',
  'txn/max-ts-synced': 'It does not know which reads the old leader has answered.',
  'txn/safe-point-behind-readers': 'It would delete versions that a transaction still reads.',
};
