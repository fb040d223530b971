// The seven exercises on Raft.

import type { Exercise } from './exercise.ts';
import { count, countOrNull, flag, kinds, upTo } from './fact-kinds.ts';

const INDEXES = [...upTo(7), 20];
const TERMS = upTo(4);

const VOTE: Exercise = {
  name: 'vote',
  number: 1,
  rule: 'vote',
  source: 'Raft',
  picture: 'two-logs',
  title: 'Who gets a vote?',
  intro:
    'The winner’s log overwrites the others, so it must hold every confirmed write. You know only how each log ends.',
  prompt: 'Vote for the candidate if',
  facts: [
    count('index', 'the candidate’s last index', INDEXES),
    count('term', 'the term of that entry', TERMS),
    count('myIndex', 'your last index', INDEXES),
    count('myTerm', 'the term of your last entry', TERMS),
  ],
  possible: 'true',
  answer: 'term > myTerm || (term == myTerm && index >= myIndex)',
  hints: ['Can a longer log be older?', 'Compare the terms first.'],
  example: { index: 5, term: 1, myIndex: 4, myTerm: 2 },
  table: {
    caption: 'What your rule says to each kind of candidate.',
    rows: kinds({
      'newer term': 'term > myTerm',
      'same term': 'term == myTerm',
      'older term': 'term < myTerm',
    }),
    columns: kinds({
      'shorter log': 'index < myIndex',
      'same length': 'index == myIndex',
      'longer log': 'index > myIndex',
    }),
  },
  mistakes: [
    {
      when: 'term < myTerm',
      unsafe: true,
      cost: 'A log that ends in an older term may lack confirmed writes, however long it is.',
      think: 'A longer log is not always a newer one. Which facts would have warned the voter?',
    },
    {
      when: 'term == myTerm && index < myIndex',
      unsafe: true,
      cost: 'A shorter log of the same term may lack confirmed writes.',
      think: 'Both logs end in the same term. What else tells you which one is behind?',
    },
    {
      when: 'term > myTerm',
      cost: 'This candidate has the newer log. If it is refused and only a bare majority is up, nobody can win.',
      think: 'When length and term disagree, which should decide?',
    },
    {
      when: 'true',
      cost: 'This candidate has everything that you have. Refusing it delays the election, or prevents it.',
      think: 'Must a candidate’s log be better than yours, or only as good?',
    },
  ],
};

const VOTE_AGAIN: Exercise = {
  name: 'vote-again',
  number: 2,
  rule: 'vote-again',
  source: 'Raft',
  picture: 'ballot',
  title: 'Can I vote again this term?',
  intro:
    'A term must have at most one leader. Requests and answers can be lost or arrive twice. Loom still checks that the candidate’s log is new enough.',
  prompt: 'Give this candidate your vote if',
  facts: [
    count('candidate', 'the id of the replica that asks', upTo(5)),
    countOrNull('votedFor', 'who has your vote in this term, or null', upTo(5)),
    flag('longerLog', 'whether the candidate’s log is longer than yours'),
  ],
  possible: 'true',
  answer: 'votedFor == null || votedFor == candidate',
  hints: [
    'Two majorities always share a voter. What must that voter never do?',
    'The same candidate’s request can arrive twice.',
  ],
  example: { candidate: 2, votedFor: 1, longerLog: true },
  table: {
    caption: 'What your rule says to each kind of request.',
    rows: kinds({
      'not voted yet': 'votedFor == null',
      'voted for it': 'votedFor == candidate',
      'voted for another': 'votedFor != null && votedFor != candidate',
    }),
    columns: kinds({ 'log not longer': '!longerLog', 'longer log': 'longerLog' }),
  },
  mistakes: [
    {
      when: 'votedFor == null',
      cost: 'Your vote is still free. Keeping it from a fit candidate delays the election, or prevents it.',
      think: 'You have not voted in this term. What is there to lose by voting?',
    },
    {
      when: 'votedFor == candidate',
      cost: 'This candidate already has your vote. If your first answer was lost, refusing the repeated request wastes an election.',
      think: 'Does repeating the same vote count as a second vote?',
    },
    {
      when: 'true',
      unsafe: true,
      cost: 'A second vote in one term can give two candidates a majority each.',
      think: 'The first candidate has already counted your vote. Can you take it back?',
    },
  ],
};

const ACCEPT: Exercise = {
  name: 'accept',
  number: 3,
  rule: 'accept',
  source: 'Raft',
  picture: 'terms',
  title: 'Whose entries do I accept?',
  intro:
    'A leader that was cut off does not know that it has been replaced, and keeps sending entries. Each message carries its sender’s term.',
  prompt: 'Accept the sender as your leader if',
  facts: [
    count('senderTerm', 'the term of the leader that sends the entries', upTo(9)),
    count('myTerm', 'the newest term that you knew before this message', upTo(9)),
  ],
  possible: 'true',
  answer: 'senderTerm >= myTerm',
  hints: [
    'What does an older term tell you about the sender?',
    'You may have voted for this leader, or you may have missed its election.',
  ],
  example: { senderTerm: 2, myTerm: 3 },
  table: {
    caption: 'What your rule says to each kind of sender.',
    rows: kinds({ sender: 'true' }),
    columns: kinds({
      'older term': 'senderTerm < myTerm',
      'same term': 'senderTerm == myTerm',
      'newer term': 'senderTerm > myTerm',
    }),
  },
  mistakes: [
    {
      when: 'senderTerm < myTerm',
      unsafe: true,
      cost: 'This sender has been replaced. Its entries can overwrite those of the new leader.',
      think: 'You know of a newer term than the sender does. Can it still be the leader?',
    },
    {
      when: 'senderTerm == myTerm',
      cost: 'This is the leader of your own term. Without followers that accept its entries, nothing commits.',
      think: 'After you vote for a leader, how does your term compare with its term?',
    },
    {
      when: 'true',
      cost: 'You missed this leader’s election. Its entries must be sent again after a heartbeat has raised your term, so writes wait longer.',
      think: 'What does a newer term tell you about who is out of date?',
    },
  ],
};

const FIT: Exercise = {
  name: 'fit',
  number: 4,
  rule: 'fit',
  source: 'Raft',
  picture: 'append',
  title: 'Do these entries fit my log?',
  intro:
    'The leader sends new entries, and names the entry just before them. If you refuse, it tries again from an earlier one.',
  prompt: 'Take the entries if',
  facts: [
    count('prevIndex', 'the index of the entry before the new ones', upTo(7)),
    count('prevTerm', 'the term of that entry in the leader’s log', TERMS),
    count('myLastIndex', 'your last index', INDEXES),
    countOrNull('myTermThere', 'the term of your entry at prevIndex, or null', TERMS),
  ],
  possible: '(myTermThere == null) == (prevIndex > myLastIndex)',
  answer: 'prevIndex <= myLastIndex && prevTerm == myTermThere',
  hints: [
    'Two entries at the same index can come from different leaders.',
    'Your log may go on past prevIndex. Does that matter here?',
  ],
  example: { prevIndex: 4, prevTerm: 2, myLastIndex: 5, myTermThere: 1 },
  table: {
    caption: 'What your rule says about your entry at prevIndex.',
    rows: kinds({
      'older term': 'myTermThere < prevTerm',
      'same term': 'myTermThere == prevTerm',
      'newer term': 'myTermThere > prevTerm',
      'no entry': 'myTermThere == null',
    }),
    columns: kinds({
      'log ends before': 'myLastIndex < prevIndex',
      'ends there': 'myLastIndex == prevIndex',
      'goes on': 'myLastIndex > prevIndex',
    }),
  },
  mistakes: [
    {
      when: 'myTermThere == null',
      unsafe: true,
      cost: 'Your log ends before prevIndex, so the new entries would leave a hole in it.',
      think: 'What would your log hold between its end and the new entries?',
    },
    {
      when: 'myTermThere != prevTerm',
      unsafe: true,
      cost: 'Your entry at prevIndex is not the leader’s, so the two logs would differ for good.',
      think: 'You have an entry at that index. How do you know that it is the same entry?',
    },
    {
      when: 'true',
      cost: 'The logs agree up to prevIndex. A replica that refuses here may never catch up.',
      think: 'If the logs agree at prevIndex, what else could the leader send you?',
    },
  ],
};

const shares = (name: string): Record<string, string> => ({
  minority: `${name} * 2 < voters`,
  half: `${name} * 2 == voters`,
  majority: `${name} * 2 > voters && ${name} < voters`,
  all: `${name} == voters`,
});

const VOTERS = count('voters', 'how many replicas vote; / does not round', upTo(7));

const COMMIT: Exercise = {
  name: 'commit',
  number: 5,
  rule: 'commit',
  source: 'Raft',
  picture: 'copies',
  title: 'When is it committed?',
  intro:
    'You are the leader. Once you commit an entry, it and all entries before it must survive every later election.',
  prompt: 'Commit the entry if',
  facts: [
    count('copies', 'how many voters have the entry on disk', upTo(7)),
    VOTERS,
    count('entryTerm', 'the term in which the entry was created', TERMS),
    count('myTerm', 'your term', TERMS),
  ],
  possible: 'copies <= voters && entryTerm <= myTerm',
  answer: 'copies > voters / 2 && entryTerm == myTerm',
  hints: [
    'Every group that can elect a leader must include one of the copies.',
    'An entry of an earlier term can lose an election, even if most voters have it.',
  ],
  example: { copies: 3, voters: 5, entryTerm: 2, myTerm: 3 },
  table: {
    caption: 'What your rule says, by how many voters have the entry.',
    rows: kinds({ 'your term': 'entryTerm == myTerm', 'earlier term': 'entryTerm < myTerm' }),
    columns: kinds(shares('copies')),
  },
  mistakes: [
    {
      when: 'copies * 2 < voters',
      unsafe: true,
      cost: 'The voters without this entry can elect a leader that overwrites it.',
      think: 'Could the voters that lack the entry win an election on their own?',
    },
    {
      when: 'entryTerm < myTerm',
      unsafe: true,
      cost: 'Raft never commits an entry of an earlier term by counting copies, because a log that ends in a newer term can still win and overwrite it.',
      think: 'Voters compare terms first. Who could still beat a log that ends with this entry?',
    },
    {
      when: 'copies * 2 == voters',
      cost: 'Half is not a majority. While a voter is added or removed, a leader can be elected without either copy.',
      think: 'What does your rule say when the number of voters is even?',
    },
    {
      when: 'true',
      cost: 'A majority has this entry, so it is safe. Waiting for more lets a slow or dead store hold up writes.',
      think: 'How many stores may fail before writes should stop?',
    },
  ],
};

const TRUNCATE: Exercise = {
  name: 'truncate',
  number: 6,
  rule: 'truncate',
  source: 'Raft',
  picture: 'tail',
  title: 'When do I delete my log’s tail?',
  intro:
    'The leader’s entries fit your log. Say yes, and your log ends with them. Say no, and you keep what you have and add only what is new. Messages can arrive late.',
  prompt: 'Delete the tail of your log if',
  facts: [
    flag('conflict', 'whether one of your entries differs from the one sent for its index'),
    count('lastSent', 'the index of the last entry in the message', INDEXES),
    count('myLastIndex', 'your last index', INDEXES),
  ],
  possible: 'true',
  answer: 'conflict',
  hints: [
    'An old message can arrive after a newer one. What have you promised by then?',
    'Does the length of your log tell you whether its entries are wrong?',
  ],
  example: { conflict: false, lastSent: 4, myLastIndex: 6 },
  table: {
    caption: 'What your rule says, by where your log ends.',
    rows: kinds({ conflict: 'conflict', 'no conflict': '!conflict' }),
    columns: kinds({
      'before lastSent': 'myLastIndex < lastSent',
      'at lastSent': 'myLastIndex == lastSent',
      'after lastSent': 'myLastIndex > lastSent',
    }),
  },
  mistakes: [
    {
      when: 'conflict',
      unsafe: true,
      cost: 'Your entry is not the leader’s. If it stays, you apply a write that was never committed.',
      think: 'One of your entries differs from the leader’s. Can it ever be right to keep it?',
    },
    {
      when: 'myLastIndex > lastSent',
      unsafe: true,
      cost: 'This may be a late message. Deleting what follows it erases entries that you have acknowledged.',
      think: 'The message ends before your log does. Does that make the rest of your log wrong?',
    },
    {
      when: 'true',
      cost: 'Your log has nothing to delete here, so this answer costs nothing, but it asks for a deletion without a reason.',
      think: 'What is the one reason to delete an entry?',
    },
  ],
};

const READ: Exercise = {
  name: 'read',
  number: 7,
  rule: 'read',
  source: 'Raft',
  picture: 'acks',
  title: 'Can the leader answer this read?',
  intro:
    'You think that you are the leader, and a read must see every confirmed write. You send heartbeats, and the rule is asked again as the answers arrive.',
  prompt: 'Answer the read if',
  facts: [
    count('acks', 'how many voters confirmed you since the read, including you', upTo(7)),
    VOTERS,
    count('committedTerm', 'the term of the last entry that you know is committed', TERMS),
    count('myTerm', 'your term', TERMS),
  ],
  possible: 'acks <= voters && committedTerm <= myTerm',
  answer: 'acks > voters / 2 && committedTerm == myTerm',
  hints: [
    'Could another leader have been elected without your knowing?',
    'A new leader has every committed entry. Does it know which ones they are?',
  ],
  example: { acks: 2, voters: 3, committedTerm: 2, myTerm: 3 },
  table: {
    caption: 'What your rule says, by how many voters confirmed you.',
    rows: kinds({
      'committed in your term': 'committedTerm == myTerm',
      'not yet': 'committedTerm < myTerm',
    }),
    columns: kinds(shares('acks')),
  },
  mistakes: [
    {
      when: 'acks * 2 < voters',
      unsafe: true,
      cost: 'The other voters may have elected a new leader, so your data may be old.',
      think: 'Could the voters that did not answer have elected someone else?',
    },
    {
      when: 'committedTerm < myTerm',
      unsafe: true,
      cost: 'A new leader does not know how far the log is committed, so it can miss confirmed writes.',
      think: 'When does a new leader learn what its predecessor committed?',
    },
    {
      when: 'acks * 2 == voters',
      cost: 'Half is not a majority. While a voter is added or removed, the others can elect a leader without you.',
      think: 'What does your rule say when the number of voters is even?',
    },
    {
      when: 'true',
      cost: 'A majority has confirmed you. Waiting for more lets a slow or dead store hold up reads.',
      think: 'How many stores may fail before reads should stop?',
    },
  ],
};

export const RAFT_EXERCISES = [VOTE, VOTE_AGAIN, ACCEPT, FIT, COMMIT, TRUNCATE, READ];
