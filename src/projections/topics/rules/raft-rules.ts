// Provides the text for each Raft rule: a one-sentence statement, and a description of each check's result (verdict).

import { t } from '../../../language/translate.ts';
import type { RuleWords } from './rule-entry.ts';

export const RAFT_RULES: Readonly<Record<string, RuleWords>> = {
  'raft/election-timeout': {
    rule: () =>
      t(
        'A store starts an election when it has not heard from a leader for a whole election timeout.',
      ),
    found: (f) =>
      t('its election timer had counted {elapsed} of {timeout} ticks', {
        elapsed: f('electionElapsed'),
        timeout: f('randomizedElectionTimeout'),
      }),
  },
  'raft/vote-majority': {
    rule: () => t('A candidate wins when more than half of the voters have voted for it.'),
    found: (f) => t('it had {votes} of {voters} votes', { votes: f('votes'), voters: f('voters') }),
  },
  'raft/higher-term': {
    rule: () => t('A store that learns of a higher term adopts it and becomes a follower.'),
    found: (f) =>
      t('it was in term {term}, and received a message from term {messageTerm}', {
        term: f('term'),
        messageTerm: f('messageTerm'),
      }),
  },
  'raft/check-quorum': () =>
    t('A leader steps down unless it has heard from a majority during the last election timeout.'),
  'raft/vote-stickiness': {
    rule: () => t('A store that has just heard from its leader ignores vote requests.'),
    found: (f, holds) =>
      holds
        ? t('it has not heard from a leader lately')
        : t('it heard from its leader {ticks, plural, one {# tick} other {# ticks}} ago', {
            ticks: Number(f('electionElapsed')),
          }),
  },
  'raft/vote-once': {
    rule: () => t('A store votes once per term.'),
    found: (_, holds) =>
      holds ? t('it had not voted in this term') : t('it has already voted in this term'),
  },
  'raft/vote-log': {
    rule: () =>
      t(
        'A store votes only for a candidate whose log is at least as up to date as its own: the later last term wins, then the longer log.',
      ),
    found: (f, holds) =>
      holds
        ? t(
            "the candidate's log ends at entry {index} of term {term}, its own at entry {myIndex} of term {myTerm}",
            { index: f('index'), term: f('term'), myIndex: f('myIndex'), myTerm: f('myTerm') },
          )
        : t(
            "the candidate's log ends at entry {index} of term {term}, its own at entry {myIndex} of term {myTerm}, which is newer",
            { index: f('index'), term: f('term'), myIndex: f('myIndex'), myTerm: f('myTerm') },
          ),
  },
  'raft/vote-priority': {
    rule: () => t('A store does not vote for a candidate of lower priority.'),
    found: (f) =>
      t('the candidate has priority {priority}, and it has {mine}', {
        priority: f('priority'),
        mine: f('mine'),
      }),
  },
  'raft/vote-count-once': {
    rule: () => t('A candidate counts each vote once.'),
    found: (_, holds) => (holds ? t('this is its first answer') : t('it has answered before')),
  },
  'raft/campaign-voter': {
    rule: () => t('Only a voter may start an election.'),
    found: (_, holds) => (holds ? t('it is a voter') : t('it is not a voter')),
  },
  'raft/campaign-pending-conf': {
    rule: () => t('A peer applies a committed membership change before it starts an election.'),
    found: (f, holds) =>
      holds
        ? t('no membership change is pending')
        : t('it has not applied the membership change in entry {pending}', {
            pending: f('pending'),
          }),
  },
  'raft/append-term': {
    rule: () => t('A store rejects appends from an older term.'),
    found: (f) =>
      t('it is from term {messageTerm}, and the term is now {term}', {
        messageTerm: f('messageTerm'),
        term: f('term'),
      }),
  },
  'raft/append-match': {
    rule: () => t('A follower appends entries only after an entry that it shares with the leader.'),
    found: (f, holds) =>
      holds
        ? t('entry {index} matches', { index: f('index') })
        : t('its log has no entry {index} of term {logTerm}', {
            index: f('index'),
            logTerm: f('logTerm'),
          }),
  },
  'raft/append-truncate': {
    rule: () => t('A follower deletes entries only where they conflict with the leader.'),
    found: (f) => t('the first conflict is entry {conflict}', { conflict: f('conflict') }),
  },
  'raft/append-commit-bound': {
    rule: () => t('A follower commits only entries that it has compared with the leader.'),
    found: (f) =>
      t('it compared up to {lastNew} and committed up to {commit}', {
        lastNew: f('lastNew'),
        commit: f('commit'),
      }),
  },
  'raft/heartbeat-commit-bound': {
    rule: () => t('A heartbeat tells a follower only about commits of entries that it has.'),
    found: (f) =>
      t('it has up to {matched}, and {committed} is committed', {
        matched: f('matched'),
        committed: f('committed'),
      }),
  },
  'raft/commit-quorum': {
    rule: () => t('An entry is committed when a majority has it on disk.'),
    found: (f) =>
      t('the leader knew that {holders} of {voters} voters had entry {index} on disk', {
        index: f('index'),
        holders: f('holders'),
        voters: f('voters'),
      }),
  },
  'raft/commit-current-term': {
    rule: () =>
      t(
        'A leader counts copies only of entries from its own term; older entries are committed along with them.',
      ),
    found: (f) =>
      t('entry {index} is from term {entryTerm}, and the term is now {term}', {
        index: f('index'),
        entryTerm: f('entryTerm'),
        term: f('term'),
      }),
  },
  'raft/leader-counts-persisted': {
    rule: () => t('A leader counts its own copy only when it is on disk.'),
    found: (f) => t('its disk has entries up to {persisted}', { persisted: f('persisted') }),
  },
  'raft/persist-before-send': {
    rule: () => t('A store sends a promise only after it is on disk.'),
    found: (f) => t('the message is {message}', { message: f('message') }),
  },
  'raft/persist-vote': {
    rule: () => t('A store writes its vote to disk before it answers.'),
    found: (_, holds) => (holds ? t('the vote has changed') : t('the vote has not changed')),
  },
  'raft/persist-term': {
    rule: () => t('A store writes a new term to disk before it tells anyone.'),
    found: (f) =>
      t('the term is {term}, and the disk has {stored}', { term: f('term'), stored: f('stored') }),
  },
  'raft/must-sync': {
    rule: () => t('Terms, votes and entries must be synced to disk.'),
    found: (f) =>
      t('{count, plural, one {# entry} other {# entries}}', { count: Number(f('entries')) }),
  },
  'raft/read-index-own-term': {
    rule: () => t('A leader reads only after it has committed an entry of its own term.'),
    found: (f, holds) =>
      holds
        ? t('entry {committed} is from its term, {term}', {
            committed: f('committed'),
            term: f('term'),
          })
        : t('the last committed entry is from term {committedTerm}, and the term is now {term}', {
            committedTerm: f('committedTerm'),
            term: f('term'),
          }),
  },
  'raft/read-index-by-peer': () =>
    t('A leader keeps the reads of different replicas apart, even if their ids are equal.'),
  'raft/read-index-quorum': {
    rule: () =>
      t('A leader answers a read only after a majority has confirmed that it is still the leader.'),
    found: (f) =>
      t('{acks} of {voters} voters confirmed it', { acks: f('acks'), voters: f('voters') }),
  },
  'raft/conf-change-pending': {
    rule: () => t('Only one membership change may be pending.'),
    found: (f) =>
      t('entry {pending} is pending, and {applied} is applied', {
        pending: f('pending'),
        applied: f('applied'),
      }),
  },
  'raft/conf-change-joint': {
    rule: () => t('In a joint configuration, the only change allowed is to leave it.'),
    found: (_, holds) => (holds ? t('the change is allowed') : t('the change is not allowed now')),
  },
  'raft/conf-one-voter': {
    rule: () => t('A change of several voters goes through a joint configuration.'),
    found: (f) =>
      t('it changes {count, plural, one {# voter} other {# voters}}', {
        count: Number(f('changes')),
      }),
  },
  'raft/needs-snapshot': {
    rule: () =>
      t(
        'A leader sends a snapshot if the next entry that a follower needs is no longer in its log.',
      ),
    found: (f) =>
      t('the follower needed entry {nextIndex}, and the leader’s log began at entry {firstIndex}', {
        nextIndex: f('nextIndex'),
        firstIndex: f('firstIndex'),
      }),
  },
  'raft/snapshot-newer': {
    rule: () => t('A store takes a snapshot only if it brings something new.'),
    found: (f) =>
      t('the snapshot ends at {index}, and {committed} is committed here', {
        index: f('index'),
        committed: f('committed'),
      }),
  },
  'raft/snapshot-member': {
    rule: () => t('A store takes a snapshot only if it is a member in it.'),
    found: (_, holds) => (holds ? t('it is a member') : t('it is not a member')),
  },
  'raft/transfer-caught-up': {
    rule: () => t('Leadership is transferred only to a peer that has the whole log.'),
    found: (f) =>
      t('it has {matched} of {lastIndex} entries', {
        matched: f('matched'),
        lastIndex: f('lastIndex'),
      }),
  },
};
