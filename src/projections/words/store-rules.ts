// The rules of the raftstore and of PD in words.

import type { RuleWords } from './rule-entry.ts';

export const STORE_RULES: Readonly<Record<string, RuleWords>> = {
  'raftstore/epoch-current': {
    rule: 'A store executes a command only if the Region still has the range that the client knows.',
    found: (f) =>
      `the client knows version ${f('version')}, and the Region is at ${f('currentVersion')}`,
  },
  'raftstore/conf-ver-current': {
    rule: 'A membership change applies only to the members that it was requested for.',
    found: (f) =>
      `it was requested for conf_ver ${f('confVer')}, and the Region is at ${f('currentConfVer')}`,
  },
  'raftstore/term-recent': {
    rule: 'A store rejects a client that knows only a much older term.',
    found: (f) => `the client knows term ${f('known')}, and the term is now ${f('term')}`,
  },
  'raftstore/read-applied': {
    rule: 'A store answers a read after it has applied everything up to the read index.',
    found: (f) => `it applied up to ${f('applied')}, and the read needs ${f('readIndex')}`,
  },
  'raftstore/read-own-term': {
    rule: 'A leader reads only after it has committed an entry of its own term.',
    found: (f) =>
      `the last committed entry is from term ${f('committedTerm')}, and the term is now ${f('term')}`,
  },
  'raftstore/vote-after-start': {
    rule: 'A store does not vote for one election timeout after it starts: it may have promised a leader its lease before.',
    found: (_, holds) => (holds ? 'that time is over' : 'it has just started'),
  },
  'raftstore/tombstone-keeps-id': {
    rule: 'A tombstone names the peer that it replaces, even if that peer never had any data.',
    found: (_, holds) => (holds ? 'the tombstone names its peer' : 'the tombstone is empty'),
  },
  'raftstore/persisted-before-send': {
    rule: 'A store sends a promise only after it is on disk.',
    found: (f) => `it promised ${f('promised')}, and its disk has ${f('durable')}`,
  },
  'raftstore/lease-valid': {
    rule: 'A leader answers reads alone only while its lease is valid, because its followers wait that long before they elect another.',
    found: (_, holds) => (holds ? 'the lease is valid' : 'the lease has expired'),
  },
  'raftstore/creates-peer': {
    rule: 'A message creates a replica only on a store that is a member.',
    found: (_, holds) => (holds ? 'it is a member' : 'it is not a member'),
  },
  'raftstore/snapshot-acceptable': {
    rule: 'A store takes a snapshot only if it includes its own peer, brings something new, and overlaps no other Region.',
    found: (_, holds) => (holds ? 'it does' : 'it does not'),
  },
  'raftstore/merge-freezes-source': {
    rule: 'After PrepareMerge, the source of a merge rejects reads and writes, because its target takes over only the log up to there.',
    found: (_, holds) => (holds ? 'it is not merging' : 'it is frozen'),
  },
  'raftstore/merge-suspects-lease': {
    rule: 'A leader stops trusting its lease as soon as PrepareMerge is committed, because other stores can finish the merge without it.',
    found: (_, holds) => (holds ? 'no PrepareMerge is committed' : 'PrepareMerge is committed'),
  },
  'raftstore/merge-catches-up': {
    rule: 'A store applies CommitMerge only after its replica of the source has applied everything up to PrepareMerge.',
    found: (f) => `it applied up to ${f('applied')}, and PrepareMerge is entry ${f('commit')}`,
  },
  'raftstore/merge-rollback-quorum': {
    rule: 'A merge is rolled back only if a majority of the source’s replicas have seen the target change.',
    found: (_, holds) => (holds ? 'a majority has' : 'no majority has'),
  },
  'raftstore/merge-syncs-max-ts': {
    rule: 'After a merge, the leader gets a fresh timestamp before it computes commit timestamps, because another store may have served later reads.',
    found: (_, holds) => (holds ? 'it has one' : 'it waits for PD'),
  },
  'raftstore/force-needs-survivors': {
    rule: 'A forced leader needs the vote of every surviving voter, and commits an entry only when all of them have it, so that whichever survivor leads next has that entry.',
    found: (_, holds) => (holds ? 'all survivors agree' : 'a survivor has not answered'),
  },
  'raftstore/recover-through-log': {
    rule: 'Unsafe recovery takes failed stores out of a Region with a log entry, so that all survivors agree on the members.',
    found: (_, holds) => (holds ? 'the change is in the log' : 'each survivor edits its own list'),
  },
  'raftstore/cancel-own-removal': {
    rule: 'A forced leader cancels its own removal if its log holds one, and a replica whose removal another survivor has applied is never forced to lead.',
    found: (_, holds) => (holds ? 'the removal is canceled' : 'the removal is applied'),
  },
  'raftstore/force-from-applied': {
    rule: 'A survivor that has applied more than its log holds replaces that log with a snapshot of its own data before it leads by force.',
    found: (_, holds) => (holds ? 'it goes on from its data' : 'it goes on from its log'),
  },
  'raftstore/distrust-lost-news': {
    rule: 'During an unsafe recovery, a store destroys no replica because another node says that it was removed or merged.',
    found: (_, holds) => (holds ? 'the replica stays' : 'the replica goes'),
  },
  'raftstore/outrank-tombstones': {
    rule: 'Unsafe recovery raises a Region’s epoch above those of the tombstones on surviving stores, and removes the members that ended there.',
    found: (_, holds) => (holds ? 'the tombstones are outdated' : 'a tombstone may look newer'),
  },
  'raftstore/ignore-failed-stores': {
    rule: 'Stores and PD drop messages from a store that an unsafe recovery has given up.',
    found: (_, holds) => (holds ? 'the message is dropped' : 'the message counts'),
  },
  'pd/keep-last-copy': {
    rule: 'PD does not tell a replica of its removal while the Region has no majority, or an unsafe recovery is running.',
    found: (_, holds) => (holds ? 'PD does not answer' : 'PD answers'),
  },
  'pd/count-coming-voters': {
    rule: 'Unsafe recovery also counts the voters that a Region will have once its survivor has applied its whole log.',
    found: (_, holds) =>
      holds ? 'the log’s membership changes count' : 'only applied changes count',
  },
  'pd/forget-unheld-regions': {
    rule: 'During an unsafe recovery, PD forgets every Region that no survivor holds in that state, even if most of its listed voters are alive.',
    found: (_, holds) => (holds ? 'PD forgets it' : 'PD keeps it'),
  },
  'pd/salvage-keys': {
    rule: 'Keys that only an outdated replica holds become a new Region with that replica’s data.',
    found: (_, holds) => (holds ? 'the data is kept' : 'the keys get an empty Region'),
  },
  'pd/name-holdup': {
    rule: 'When an unsafe recovery times out, PD names the stores that a forced leader was waiting for.',
    found: (_, holds) => (holds ? 'PD names those stores' : 'PD names the forced leader'),
  },
  'pd/liveness-by-heartbeat': {
    rule: 'PD tells whether a store is alive by its heartbeats, even after the store was deleted.',
    found: (_, holds) => (holds ? 'its heartbeats arrive' : 'its heartbeats do not arrive'),
  },
  'raftstore/safe-removal': {
    rule: 'A peer is destroyed only on proof of its removal, and the last voter of a Region never forgets or misses that proof.',
    found: (_, holds) => (holds ? 'the change is on disk' : 'the change is not on disk yet'),
  },
  'pd/refit-replicas': {
    rule: 'When no free store can repair a placement rule, PD lets replicas change roles if that meets all rules.',
    found: (_, holds) => (holds ? 'PD plans all replicas together' : 'PD waits for a free store'),
  },
  'raftstore/room-among-answering': {
    rule: 'When a leader looks for a majority with room on its disks, it counts only the replicas that answer.',
    found: (_, holds) => (holds ? 'silent replicas do not count' : 'silent replicas count too'),
  },
  'raftstore/force-feeds-survivors': {
    rule: 'A forced leader sends its entries to every survivor, even to one whose disk is full.',
    found: (_, holds) => (holds ? 'every survivor gets them' : 'a full store gets none'),
  },
  'raftstore/drop-leftovers': {
    rule: 'A store deletes its replica of a Region that no longer exists, once PD confirms that newer, working Regions hold all its keys.',
    found: (_, holds) => (holds ? 'newer Regions hold its keys' : 'the replica stays'),
  },
  'raftstore/drop-unused-peers': {
    rule: 'A store drops an empty replica that has long been without a leader, unless PD lists it as a member.',
    found: (_, holds) => (holds ? 'PD does not list it' : 'the replica stays'),
  },
  'pd/try-every-repair': {
    rule: 'When one repair of a Region is impossible, PD goes on to the others that the Region needs.',
    found: (_, holds) => (holds ? 'PD tries the next repair' : 'PD waits for the first repair'),
  },
  'pd/drop-tombstone-replicas': {
    rule: 'PD removes a replica on a tombstone store, even if no other store can take its place.',
    found: (_, holds) => (holds ? 'PD removes the replica' : 'PD waits for a free store'),
  },
  'pd/step-makes-progress': {
    rule: 'PD cancels an operator whose step cannot succeed or makes no progress for a few seconds, and plans again.',
    found: (_, holds) => (holds ? 'the step makes progress' : 'the step is stuck'),
  },
  'pd/leader-lease': {
    rule: 'PD’s leader serves only while its lease is valid by its own clock, and a majority of the members renews it.',
    found: (_, holds) => (holds ? 'the lease is valid' : 'the lease has expired'),
  },
  'pd/wait-out-lease': {
    rule: 'A member that wins PD’s election takes over only after the old leader’s lease has surely ended.',
    found: (_, holds) => (holds ? 'that lease has ended' : 'that lease may still be valid'),
  },
  'pd/delete-by-revision': {
    rule: 'An order to delete the key of PD’s leader names the key’s revision, and does nothing to a newer key.',
    found: (_, holds) => (holds ? 'the revision matches' : 'the key is newer'),
  },
  'pd/tso-above-saved-bound': {
    rule: 'A new leader of PD starts its timestamps above the bound that the group has saved, whatever its clock says.',
    found: (_, holds) => (holds ? 'it starts above the bound' : 'it starts below the bound'),
  },
  'pd/tso-stays-cleared': {
    rule: 'A member that stops leading PD clears its timestamp, and nothing fills it again until the member has saved a new bound.',
    found: (_, holds) => (holds ? 'it is cleared' : 'it was filled again'),
  },
  'pd/heartbeat-fresh': {
    rule: 'PD accepts a heartbeat only if it knows nothing newer: neither a later term or epoch of the Region, nor a newer Region over the same keys.',
    found: (f, holds) => {
      const said = `it reports version ${f('version')}, conf_ver ${f('confVer')}, term ${f('term')}`;
      const known = `version ${f('knownVersion')}, conf_ver ${f('knownConfVer')}, term ${f('knownTerm')}`;
      if (f('knownRegion') === '?') return `${said}, and PD knew nothing of these keys`;
      const whose =
        f('knownRegion') === f('region') ? '' : `Region ${f('knownRegion')} there with `;
      return `${said}, and PD knows ${whose}${known}${holds ? '' : ', which is newer'}`;
    },
  },
};
