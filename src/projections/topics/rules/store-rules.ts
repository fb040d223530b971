// The sentences that state each raftstore and PD rule, and that describe the result of checking it.

import { t } from '../../../language/translate.ts';
import type { RuleWords } from './rule-entry.ts';

export const STORE_RULES: Readonly<Record<string, RuleWords>> = {
  'raftstore/leader-only': {
    rule: () =>
      t('Only a Region’s leader accepts requests, except for replica reads and stale reads.'),
    found: (_, holds) =>
      holds
        ? t('it was the leader, or the request did not need one')
        : t('it was not the leader, and only the leader may serve this request'),
  },
  'raftstore/deadline-exceeded': () =>
    t('A store drops a waiting request that it cannot serve before its deadline.'),
  'raftstore/count-every-read': () =>
    t('A store counts every read for PD, with its keys, whether they exist or not.'),
  'raftstore/report-replica-reads': () =>
    t('A store reports to PD the follower reads and stale reads that it serves.'),
  'raftstore/key-in-region': () => t('A Region reads and writes only the keys in its own range.'),
  'raftstore/split-size': () =>
    t('A leader splits its Region once it has too many bytes or too many keys.'),
  'raftstore/merge-target-unchanged': () =>
    t('A merge goes ahead only if the target’s range and members have not changed since it began.'),
  'raftstore/epoch-current': {
    rule: () =>
      t('A store executes a command only if the Region still has the range that the client knows.'),
    found: (f) =>
      t('the client knows version {version}, and the Region is at {currentVersion}', {
        version: f('version'),
        currentVersion: f('currentVersion'),
      }),
  },
  'raftstore/conf-ver-current': {
    rule: () => t('A membership change applies only to the members that it was requested for.'),
    found: (f) =>
      t('it was requested for conf_ver {confVer}, and the Region is at {currentConfVer}', {
        confVer: f('confVer'),
        currentConfVer: f('currentConfVer'),
      }),
  },
  'raftstore/proposal-alive': () =>
    t('A store rejects a proposal once the committed log has moved past it.'),
  'raftstore/write-in-term-of-read': () =>
    t('A command that reads before it writes must do both in the same term.'),
  'raftstore/change-keeps-log': () =>
    t(
      'A leader changes the members only if a majority of the new voters can catch up from its log.',
    ),
  'raftstore/change-keeps-quorum': () =>
    t('A leader refuses a membership change that would cost the Region its responsive majority.'),
  'raftstore/transfer-ready': () =>
    t('A leader transfers its leadership only to a voter that has nearly caught up.'),
  'raftstore/snapshot-valid': () =>
    t(
      'A leader sends a snapshot only if it has the current members and the log continues from it.',
    ),
  'raftstore/term-recent': {
    rule: () => t('A store rejects a client that knows only a much older term.'),
    found: (f) =>
      t('the client knows term {known}, and the term is now {term}', {
        known: f('known'),
        term: f('term'),
      }),
  },
  'raftstore/read-applied': {
    rule: () => t('A store answers a read after it has applied everything up to the read index.'),
    found: (f) =>
      t('it applied up to {applied}, and the read needs {readIndex}', {
        applied: f('applied'),
        readIndex: f('readIndex'),
      }),
  },
  'raftstore/read-own-term': {
    rule: () => t('A leader reads only after it has committed an entry of its own term.'),
    found: (f) =>
      t('the last committed entry is from term {committedTerm}, and the term is now {term}', {
        committedTerm: f('committedTerm'),
        term: f('term'),
      }),
  },
  'raftstore/vote-after-start': {
    rule: () =>
      t(
        'A store does not vote for one election timeout after it starts: it may have promised a leader its lease before.',
      ),
    found: (_, holds) => (holds ? t('that time is over') : t('it has just started')),
  },
  'raftstore/tombstone-keeps-id': {
    rule: () =>
      t('A tombstone names the peer that it replaces, even if that peer never had any data.'),
    found: (_, holds) => (holds ? t('the tombstone names its peer') : t('the tombstone is empty')),
  },
  'raftstore/persisted-before-send': {
    rule: () => t('A store sends a promise only after it is on disk.'),
    found: (f) =>
      t('it promised {promised}, and its disk has {durable}', {
        promised: f('promised'),
        durable: f('durable'),
      }),
  },
  'raftstore/lease-valid': {
    rule: () => t('A leader answers reads alone only while its lease is valid.'),
    found: (_, holds) => (holds ? t('the lease is valid') : t('the lease has expired')),
  },
  'raftstore/creates-peer': {
    rule: () => t('A message creates a replica only on a store that is a member.'),
    found: (_, holds) => (holds ? t('it is a member') : t('it is not a member')),
  },
  'raftstore/snapshot-acceptable': {
    rule: () =>
      t(
        'A store takes a snapshot only if it includes its own peer, brings something new, and overlaps no other Region.',
      ),
    found: (_, holds) => (holds ? t('it does') : t('it does not')),
  },
  'raftstore/merge-freezes-source': () =>
    t('After PrepareMerge, the source of a merge rejects reads and writes.'),
  'raftstore/merge-suspects-lease': () =>
    t('A leader stops trusting its lease as soon as PrepareMerge is committed.'),
  'raftstore/merge-catches-up': () =>
    t(
      'A store applies CommitMerge only after its replica of the source has applied everything up to PrepareMerge.',
    ),
  'raftstore/merge-rollback-quorum': () =>
    t(
      'A merge is rolled back only if a majority of the source’s replicas have seen the target change.',
    ),
  'raftstore/merge-syncs-max-ts': () =>
    t(
      'After a merge, the leader gets a fresh timestamp before it computes commit timestamps, because another store may have served later reads.',
    ),
  'raftstore/force-needs-survivors': () =>
    t(
      'A forced leader needs the vote of every surviving voter, and commits an entry only when all of them have it, so that whichever survivor leads next has that entry.',
    ),
  'raftstore/recover-through-log': () =>
    t('Unsafe recovery takes failed stores out of a Region with a log entry.'),
  'raftstore/cancel-own-removal': () =>
    t(
      'A forced leader cancels its own removal if its log holds one, and a replica whose removal another survivor has applied is never forced to lead.',
    ),
  'raftstore/force-from-applied': () =>
    t(
      'A survivor that has applied more than its log holds replaces that log with a snapshot of its own data before it leads by force.',
    ),
  'raftstore/distrust-lost-news': () =>
    t(
      'During an unsafe recovery, a store destroys no replica because another node says that it was removed or merged.',
    ),
  'raftstore/outrank-tombstones': () =>
    t(
      'Unsafe recovery raises a Region’s epoch above those of the tombstones on surviving stores, and removes the members that ended there.',
    ),
  'raftstore/ignore-failed-stores': () =>
    t('Stores and PD drop messages from a store that an unsafe recovery has given up.'),
  'pd/keep-last-copy': () =>
    t(
      'PD does not tell a replica of its removal while the Region has no majority, or an unsafe recovery is running.',
    ),
  'pd/count-coming-voters': () =>
    t(
      'Unsafe recovery also counts the voters that a Region will have once its survivor has applied its whole log.',
    ),
  'pd/forget-unheld-regions': () =>
    t(
      'During an unsafe recovery, PD forgets every Region that no survivor holds in that state, even if most of its listed voters are alive.',
    ),
  'pd/salvage-keys': () =>
    t('Keys that only an outdated replica holds become a new Region with that replica’s data.'),
  'pd/name-holdup': () =>
    t(
      'When an unsafe recovery times out, PD names the stores that a forced leader was waiting for.',
    ),
  'pd/force-above-terms': () =>
    t('A survivor that is forced to lead asks for votes in a term above those of all survivors.'),
  'pd/await-readers': () =>
    t(
      'After PD was paused or cut off, or its clock jumped, the safe point waits until readers have had time to report.',
    ),
  'pd/outrank-forgotten': () =>
    t(
      'A PD that has restarted gives a recovered Region a version above any that it may have allowed before.',
    ),
  'raftstore/removal-lease': () =>
    t(
      'A store deletes a replica on another node’s word only if PD has just confirmed that its keys have a majority.',
    ),
  'pd/outrank-missed-split': () =>
    t('Salvaged keys get a version above that of any split that a survivor may still apply.'),
  'pd/bury-with-whole-map': () =>
    t(
      'PD makes a deleted store a tombstone only while it knows a Region for every key, and no unsafe recovery is running.',
    ),
  'pd/store-down': () =>
    t(
      'PD replaces a store’s replicas only after the store has been silent for pd.max-store-down-time.',
    ),
  'pd/liveness-by-heartbeat': () =>
    t('PD tells whether a store is alive by its heartbeats, even after the store was deleted.'),
  'raftstore/safe-removal': () =>
    t(
      'A peer is destroyed only on proof of its removal, and the last voter of a Region never forgets or misses that proof.',
    ),
  'pd/hot-peer-cache': () =>
    t(
      'A Region is hot once its bytes, keys or queries have stayed above a minimum, however busy the other Regions are.',
    ),
  'pd/weigh-hot-moves': () =>
    t('PD relieves any busy store, but moves a hot Region only for a clear gain.'),
  'pd/balance-when-all-hot': () =>
    t('If most Regions are hot, any balancer may move one, as long as that evens out the load.'),
  'pd/region-limit': () =>
    t('PD allows a split only if the cluster stays within Loom’s limit of Regions.'),
  'pd/refit-replicas': () =>
    t(
      'When no free store can repair a placement rule, PD lets replicas change roles if that meets all rules.',
    ),
  'raftstore/report-full-disk': () =>
    t('A store’s heartbeats tell PD that its disk is full or almost full.'),
  'raftstore/room-among-answering': () =>
    t(
      'When a leader looks for a majority with room on its disks, it counts only the replicas that answer.',
    ),
  'raftstore/force-feeds-survivors': () =>
    t('A forced leader sends its entries to every survivor, even to one whose disk is full.'),
  'raftstore/drop-leftovers': () =>
    t(
      'A store deletes its replica of a Region that no longer exists, once PD confirms that newer, working Regions hold all its keys.',
    ),
  'raftstore/drop-unused-peers': () =>
    t(
      'A store drops an empty replica that has long been without a leader, unless PD lists it as a member.',
    ),
  'pd/try-every-repair': () =>
    t('When one repair of a Region is impossible, PD goes on to the others that the Region needs.'),
  'pd/drop-tombstone-replicas': () =>
    t('PD removes a replica on a tombstone store, even if no other store can take its place.'),
  'pd/step-makes-progress': () =>
    t(
      'PD cancels an operator whose step cannot succeed or makes no progress for a few seconds, and plans again.',
    ),
  'pd/leader-lease': {
    rule: () =>
      t(
        'PD’s leader serves only while its lease is valid by its own clock, and a majority of the members renews it.',
      ),
    found: (_, holds) => (holds ? t('the lease is valid') : t('the lease has expired')),
  },
  'pd/wait-out-lease': {
    rule: () =>
      t(
        'A member that wins PD’s election takes over only after the old leader’s lease has surely ended.',
      ),
    found: (_, holds) => (holds ? t('that lease has ended') : t('that lease may still be valid')),
  },
  'pd/delete-by-revision': {
    rule: () =>
      t(
        'An order to delete the key of PD’s leader names the key’s revision, and does nothing to a newer key.',
      ),
    found: (_, holds) => (holds ? t('the revision matches') : t('the key is newer')),
  },
  'pd/tso-above-saved-bound': {
    rule: () =>
      t(
        'A new leader of PD starts its timestamps above the bound that the group has saved, whatever its clock says.',
      ),
    found: (_, holds) => (holds ? t('it starts above the bound') : t('it starts below the bound')),
  },
  'pd/tso-stays-cleared': {
    rule: () =>
      t(
        'A member that stops leading PD clears its timestamp, and nothing fills it again until the member has saved a new bound.',
      ),
    found: (_, holds) => (holds ? t('it is cleared') : t('it was filled again')),
  },
  'pd/heartbeat-fresh': {
    rule: () =>
      t(
        'PD accepts a heartbeat only if it knows nothing newer: neither a later term or epoch of the Region, nor a newer Region over the same keys.',
      ),
    found: heartbeatFound,
  },
};

function heartbeatFound(f: (name: string) => string, holds: boolean): string {
  const state = (version: string, confVer: string, term: string): string =>
    t('version {version}, conf_ver {confVer}, term {term}', { version, confVer, term });
  const reported = state(f('version'), f('confVer'), f('term'));
  const known = state(f('knownVersion'), f('knownConfVer'), f('knownTerm'));
  const region = f('knownRegion');
  if (region === '?')
    return t('it reports {reported}, and PD knew nothing of these keys', { reported });
  if (region === f('region'))
    return holds
      ? t('it reports {reported}, and PD knows {known}', { reported, known })
      : t('it reports {reported}, and PD knows {known}, which is newer', { reported, known });
  return holds
    ? t('it reports {reported}, and PD knows Region {region} there with {known}', {
        reported,
        region,
        known,
      })
    : t('it reports {reported}, and PD knows Region {region} there with {known}, which is newer', {
        reported,
        region,
        known,
      });
}
