// Raft's rules in words.

import type { Verdict } from '../../tikv/raft/event.ts';
import { plural } from '../state/format.ts';
import type { RuleWords } from './rule-entry.ts';

export const RAFT_RULES: Readonly<Record<Verdict['rule'], RuleWords>> = {
  'raft/vote-stickiness': {
    rule: 'A store that has just heard from its leader ignores vote requests.',
    found: (f, holds) =>
      holds
        ? 'it has not heard from a leader lately'
        : `it heard from its leader ${plural(Number(f('electionElapsed')), 'tick')} ago`,
  },
  'raft/vote-once': {
    rule: 'A store votes once per term.',
    found: (_, holds) =>
      holds ? 'it has not voted in this term' : 'it has already voted in this term',
  },
  'raft/vote-log': {
    rule: 'A store votes only for a candidate whose log is at least as up to date as its own: the later last term wins, then the longer log.',
    found: (f, holds) =>
      `the candidate's log ends at entry ${f('index')} of term ${f('term')}, its own at entry ${f('myIndex')} of term ${f('myTerm')}${holds ? '' : ', which is newer'}`,
  },
  'raft/vote-priority': {
    rule: 'A store does not vote for a candidate of lower priority.',
    found: (f) => `the candidate has priority ${f('priority')}, and it has ${f('mine')}`,
  },
  'raft/vote-count-once': {
    rule: 'A candidate counts each vote once.',
    found: (_, holds) => (holds ? 'this is its first answer' : 'it has answered before'),
  },
  'raft/campaign-voter': {
    rule: 'Only a voter may start an election.',
    found: (_, holds) => (holds ? 'it is a voter' : 'it is not a voter'),
  },
  'raft/campaign-pending-conf': {
    rule: 'A peer applies a committed membership change before it starts an election.',
    found: (f, holds) =>
      holds
        ? 'no membership change is pending'
        : `it has not applied the membership change in entry ${f('pending')}`,
  },
  'raft/append-term': {
    rule: 'A store rejects appends from an older term.',
    found: (f) => `it is from term ${f('messageTerm')}, and the term is now ${f('term')}`,
  },
  'raft/append-match': {
    rule: 'A follower appends entries only after an entry that it shares with the leader.',
    found: (f, holds) =>
      holds
        ? `entry ${f('index')} matches`
        : `its log has no entry ${f('index')} of term ${f('logTerm')}`,
  },
  'raft/append-truncate': {
    rule: 'A follower deletes entries only where they conflict with the leader.',
    found: (f) => `the first conflict is entry ${f('conflict')}`,
  },
  'raft/append-commit-bound': {
    rule: 'A follower commits only entries that it has compared with the leader.',
    found: (f) => `it compared up to ${f('lastNew')} and committed up to ${f('commit')}`,
  },
  'raft/heartbeat-commit-bound': {
    rule: 'A heartbeat tells a follower only about commits of entries that it has.',
    found: (f) => `it has up to ${f('matched')}, and ${f('committed')} is committed`,
  },
  'raft/commit-quorum': {
    rule: 'An entry is committed when a majority has it on disk, because any two majorities share a store.',
    found: (f) => `entry ${f('index')} is on ${f('holders')} of ${f('voters')} disks`,
  },
  'raft/commit-current-term': {
    rule: 'A leader counts copies only of entries from its own term; older entries are committed along with them.',
    found: (f) =>
      `entry ${f('index')} is from term ${f('entryTerm')}, and the term is now ${f('term')}`,
  },
  'raft/leader-counts-persisted': {
    rule: 'A leader counts its own copy only when it is on disk.',
    found: (f) => `its disk has entries up to ${f('persisted')}`,
  },
  'raft/persist-before-send': {
    rule: 'A store sends a promise only after it is on disk.',
    found: (f) => `the message is ${f('message')}`,
  },
  'raft/persist-vote': {
    rule: 'A store writes its vote to disk before it answers.',
    found: (_, holds) => (holds ? 'the vote has changed' : 'the vote has not changed'),
  },
  'raft/persist-term': {
    rule: 'A store writes a new term to disk before it tells anyone.',
    found: (f) => `the term is ${f('term')}, and the disk has ${f('stored')}`,
  },
  'raft/must-sync': {
    rule: 'Terms, votes and entries must be synced to disk.',
    found: (f) => plural(Number(f('entries')), 'entry', 'entries'),
  },
  'raft/read-index-own-term': {
    rule: 'A leader reads only after it has committed an entry of its own term.',
    found: (f, holds) =>
      holds
        ? `entry ${f('committed')} is from its term, ${f('term')}`
        : `the last committed entry is from term ${f('committedTerm')}, and the term is now ${f('term')}`,
  },
  'raft/read-index-quorum': {
    rule: 'A leader answers a read only after a majority has confirmed that it is still the leader.',
    found: (f) => `${f('acks')} of ${f('voters')} voters confirmed it`,
  },
  'raft/conf-change-pending': {
    rule: 'Only one membership change may be pending.',
    found: (f) => `entry ${f('pending')} is pending, and ${f('applied')} is applied`,
  },
  'raft/conf-change-joint': {
    rule: 'In a joint configuration, the only change allowed is to leave it.',
    found: (_, holds) => (holds ? 'the change is allowed' : 'the change is not allowed now'),
  },
  'raft/conf-one-voter': {
    rule: 'A change of several voters goes through a joint configuration.',
    found: (f) => `it changes ${plural(Number(f('changes')), 'voter')}`,
  },
  'raft/snapshot-newer': {
    rule: 'A store takes a snapshot only if it brings something new.',
    found: (f) => `the snapshot ends at ${f('index')}, and ${f('committed')} is committed here`,
  },
  'raft/snapshot-member': {
    rule: 'A store takes a snapshot only if it is a member in it.',
    found: (_, holds) => (holds ? 'it is a member' : 'it is not a member'),
  },
  'raft/transfer-caught-up': {
    rule: 'Leadership is transferred only to a peer that has the whole log.',
    found: (f) => `it has ${f('matched')} of ${f('lastIndex')} entries`,
  },
};
