// Defines the seven built-in Raft exercises. In each one, a student writes one of Raft's rules as an expression.
// Untranslated file: every string that is not a message is an expression.

import { t } from '../language/translate.ts';
import type { Exercise, Fact, CaseKind } from './exercise.ts';
import { countFact, countOrNullFact, flagFact, upTo } from './fact-kinds.ts';

const INDEXES = [...upTo(7), 20];
const TERMS = upTo(4);

const vote = (): Exercise => ({
  name: 'vote',
  number: 1,
  rule: 'vote',
  source: 'Raft',
  picture: 'two-logs',
  title: t('Who gets a vote?'),
  intro: t(
    'The winner’s log overwrites the others, so it must hold every confirmed write. You know only how each log ends.',
  ),
  prompt: t('Vote for the candidate if'),
  facts: [
    countFact('index', t('the candidate’s last index'), INDEXES),
    countFact('term', t('the term of that entry'), TERMS),
    countFact('myIndex', t('your last index'), INDEXES),
    countFact('myTerm', t('the term of your last entry'), TERMS),
  ],
  possible: 'true',
  answer: 'term > myTerm || (term == myTerm && index >= myIndex)',
  hints: [t('Can a longer log be older?'), t('Compare the terms first.')],
  example: { index: 5, term: 1, myIndex: 4, myTerm: 2 },
  table: {
    caption: t('What your rule says to each kind of candidate.'),
    rows: [
      { label: t('newer term'), when: 'term > myTerm' },
      { label: t('same term'), when: 'term == myTerm' },
      { label: t('older term'), when: 'term < myTerm' },
    ],
    columns: [
      { label: t('shorter log'), when: 'index < myIndex' },
      { label: t('same length'), when: 'index == myIndex' },
      { label: t('longer log'), when: 'index > myIndex' },
    ],
  },
  mistakes: [
    {
      when: 'term < myTerm',
      unsafe: true,
      cost: t('A log that ends in an older term may lack confirmed writes, however long it is.'),
      think: t('A longer log is not always a newer one. Which facts would have warned the voter?'),
    },
    {
      when: 'term == myTerm && index < myIndex',
      unsafe: true,
      cost: t('A shorter log of the same term may lack confirmed writes.'),
      think: t('Both logs end in the same term. What else tells you which one is behind?'),
    },
    {
      when: 'term > myTerm',
      cost: t(
        'This candidate has the newer log. If it is refused and only a bare majority is up, nobody can win.',
      ),
      think: t('When length and term disagree, which should decide?'),
    },
    {
      when: 'true',
      cost: t(
        'This candidate has everything that you have. Refusing it delays the election, or prevents it.',
      ),
      think: t('Must a candidate’s log be better than yours, or only as good?'),
    },
  ],
});

const voteAgain = (): Exercise => ({
  name: 'vote-again',
  number: 2,
  rule: 'vote-again',
  source: 'Raft',
  picture: 'ballot',
  title: t('Can I vote again this term?'),
  intro: t(
    'A term must have at most one leader. Requests and answers can be lost or arrive twice. Loom still checks that the candidate’s log is new enough.',
  ),
  prompt: t('Give this candidate your vote if'),
  facts: [
    countFact('candidate', t('the id of the replica that asks'), upTo(5)),
    countOrNullFact('votedFor', t('who has your vote in this term, or null'), upTo(5)),
    flagFact('longerLog', t('whether the candidate’s log is longer than yours')),
  ],
  possible: 'true',
  answer: 'votedFor == null || votedFor == candidate',
  hints: [
    t('Two majorities always share a voter. What must that voter never do?'),
    t('The same candidate’s request can arrive twice.'),
  ],
  example: { candidate: 2, votedFor: 1, longerLog: true },
  table: {
    caption: t('What your rule says to each kind of request.'),
    rows: [
      { label: t('not voted yet'), when: 'votedFor == null' },
      { label: t('voted for it'), when: 'votedFor == candidate' },
      { label: t('voted for another'), when: 'votedFor != null && votedFor != candidate' },
    ],
    columns: [
      { label: t('log not longer'), when: '!longerLog' },
      { label: t('longer log'), when: 'longerLog' },
    ],
  },
  mistakes: [
    {
      when: 'votedFor == null',
      cost: t(
        'Your vote is still free. Keeping it from a fit candidate delays the election, or prevents it.',
      ),
      think: t('You have not voted in this term. What is there to lose by voting?'),
    },
    {
      when: 'votedFor == candidate',
      cost: t(
        'This candidate already has your vote. If your first answer was lost, refusing the repeated request wastes an election.',
      ),
      think: t('Does repeating the same vote count as a second vote?'),
    },
    {
      when: 'true',
      unsafe: true,
      cost: t('A second vote in one term can give two candidates a majority each.'),
      think: t('The first candidate has already counted your vote. Can you take it back?'),
    },
  ],
});

const accept = (): Exercise => ({
  name: 'accept',
  number: 3,
  rule: 'accept',
  source: 'Raft',
  picture: 'terms',
  title: t('Whose entries do I accept?'),
  intro: t(
    'A leader that was cut off does not know that it has been replaced, and keeps sending entries. Each message carries its sender’s term.',
  ),
  prompt: t('Accept the sender as your leader if'),
  facts: [
    countFact('senderTerm', t('the term of the leader that sends the entries'), upTo(9)),
    countFact('myTerm', t('the newest term that you knew before this message'), upTo(9)),
  ],
  possible: 'true',
  answer: 'senderTerm >= myTerm',
  hints: [
    t('What does an older term tell you about the sender?'),
    t('You may have voted for this leader, or you may have missed its election.'),
  ],
  example: { senderTerm: 2, myTerm: 3 },
  table: {
    caption: t('What your rule says to each kind of sender.'),
    rows: [{ label: t('sender'), when: 'true' }],
    columns: [
      { label: t('older term'), when: 'senderTerm < myTerm' },
      { label: t('same term'), when: 'senderTerm == myTerm' },
      { label: t('newer term'), when: 'senderTerm > myTerm' },
    ],
  },
  mistakes: [
    {
      when: 'senderTerm < myTerm',
      unsafe: true,
      cost: t('This sender has been replaced. Its entries can overwrite those of the new leader.'),
      think: t('You know of a newer term than the sender does. Can it still be the leader?'),
    },
    {
      when: 'senderTerm == myTerm',
      cost: t(
        'This is the leader of your own term. Without followers that accept its entries, nothing commits.',
      ),
      think: t('After you vote for a leader, how does your term compare with its term?'),
    },
    {
      when: 'true',
      cost: t(
        'You missed this leader’s election. Its entries must be sent again after a heartbeat has raised your term, so writes wait longer.',
      ),
      think: t('What does a newer term tell you about who is out of date?'),
    },
  ],
});

const fit = (): Exercise => ({
  name: 'fit',
  number: 4,
  rule: 'fit',
  source: 'Raft',
  picture: 'append',
  title: t('Do these entries fit my log?'),
  intro: t(
    'The leader sends new entries, and names the entry just before them. If you refuse, it tries again from an earlier one.',
  ),
  prompt: t('Take the entries if'),
  facts: [
    countFact('prevIndex', t('the index of the entry before the new ones'), upTo(7)),
    countFact('prevTerm', t('the term of that entry in the leader’s log'), TERMS),
    countFact('myLastIndex', t('your last index'), INDEXES),
    countOrNullFact('myTermThere', t('the term of your entry at prevIndex, or null'), TERMS),
  ],
  possible: '(myTermThere == null) == (prevIndex > myLastIndex)',
  answer: 'prevIndex <= myLastIndex && prevTerm == myTermThere',
  hints: [
    t('Two entries at the same index can come from different leaders.'),
    t('Your log may go on past prevIndex. Does that matter here?'),
  ],
  example: { prevIndex: 4, prevTerm: 2, myLastIndex: 5, myTermThere: 1 },
  table: {
    caption: t('What your rule says about your entry at prevIndex.'),
    rows: [
      { label: t('older term'), when: 'myTermThere < prevTerm' },
      { label: t('same term'), when: 'myTermThere == prevTerm' },
      { label: t('newer term'), when: 'myTermThere > prevTerm' },
      { label: t('no entry'), when: 'myTermThere == null' },
    ],
    columns: [
      { label: t('log ends before'), when: 'myLastIndex < prevIndex' },
      { label: t('ends there'), when: 'myLastIndex == prevIndex' },
      { label: t('goes on'), when: 'myLastIndex > prevIndex' },
    ],
  },
  mistakes: [
    {
      when: 'myTermThere == null',
      unsafe: true,
      cost: t('Your log ends before prevIndex, so the new entries would leave a hole in it.'),
      think: t('What would your log hold between its end and the new entries?'),
    },
    {
      when: 'myTermThere != prevTerm',
      unsafe: true,
      cost: t(
        'Your entry at prevIndex is not the leader’s, so the two logs would differ for good.',
      ),
      think: t('You have an entry at that index. How do you know that it is the same entry?'),
    },
    {
      when: 'true',
      cost: t('The logs agree up to prevIndex. A replica that refuses here may never catch up.'),
      think: t('If the logs agree at prevIndex, what else could the leader send you?'),
    },
  ],
});

const shares = (name: string): CaseKind[] => [
  { label: t('minority'), when: `${name} * 2 < voters` },
  { label: t('half'), when: `${name} * 2 == voters` },
  { label: t('majority'), when: `${name} * 2 > voters && ${name} < voters` },
  { label: t('all'), when: `${name} == voters` },
];

const voters = (): Fact => countFact('voters', t('the number of voters; 3 / 2 is 1.5'), upTo(7));

const commit = (): Exercise => ({
  name: 'commit',
  number: 5,
  rule: 'commit',
  source: 'Raft',
  picture: 'copies',
  title: t('When is it committed?'),
  intro: t(
    'You are the leader. Once you commit an entry, it and all entries before it must survive every later election.',
  ),
  prompt: t('Commit the entry if'),
  facts: [
    countFact('copies', t('how many voters have the entry on disk'), upTo(7)),
    voters(),
    countFact('entryTerm', t('the term in which the entry was created'), TERMS),
    countFact('myTerm', t('your term'), TERMS),
  ],
  possible: 'copies <= voters && entryTerm <= myTerm',
  answer: 'copies > voters / 2 && entryTerm == myTerm',
  hints: [
    t('Every group that can elect a leader must include one of the copies.'),
    t('An entry of an earlier term can lose an election, even if most voters have it.'),
  ],
  example: { copies: 3, voters: 5, entryTerm: 2, myTerm: 3 },
  table: {
    caption: t('What your rule says, by how many voters have the entry.'),
    rows: [
      { label: t('your term'), when: 'entryTerm == myTerm' },
      { label: t('earlier term'), when: 'entryTerm < myTerm' },
    ],
    columns: shares('copies'),
  },
  mistakes: [
    {
      when: 'copies * 2 < voters',
      unsafe: true,
      cost: t('The voters without this entry can elect a leader that overwrites it.'),
      think: t('Could the voters that lack the entry win an election on their own?'),
    },
    {
      when: 'entryTerm < myTerm',
      unsafe: true,
      cost: t(
        'Raft never commits an entry of an earlier term by counting copies, because a log that ends in a newer term can still win and overwrite it.',
      ),
      think: t('Voters compare terms first. Who could still beat a log that ends with this entry?'),
    },
    {
      when: 'copies * 2 == voters',
      cost: t(
        'Half is not a majority. While a voter is added or removed, a leader can be elected without either copy.',
      ),
      think: t('What does your rule say when the number of voters is even?'),
    },
    {
      when: 'true',
      cost: t(
        'A majority has this entry, so it is safe. Waiting for more lets a slow or dead store hold up writes.',
      ),
      think: t('How many stores may fail before writes should stop?'),
    },
  ],
});

const truncate = (): Exercise => ({
  name: 'truncate',
  number: 6,
  rule: 'truncate',
  source: 'Raft',
  picture: 'tail',
  title: t('When do I delete my log’s tail?'),
  intro: t(
    'The leader’s entries fit your log. Say yes, and your log ends with them. Say no, and you keep what you have and add only what is new. Messages can arrive late.',
  ),
  prompt: t('Delete the tail of your log if'),
  facts: [
    flagFact('conflict', t('whether one of your entries differs from the one sent for its index')),
    countFact('lastSent', t('the index of the last entry in the message'), INDEXES),
    countFact('myLastIndex', t('your last index'), INDEXES),
  ],
  possible: 'true',
  answer: 'conflict',
  hints: [
    t('An old message can arrive after a newer one. What have you promised by then?'),
    t('Does the length of your log tell you whether its entries are wrong?'),
  ],
  example: { conflict: false, lastSent: 4, myLastIndex: 6 },
  table: {
    caption: t('What your rule says, by where your log ends.'),
    rows: [
      { label: t('conflict'), when: 'conflict' },
      { label: t('no conflict'), when: '!conflict' },
    ],
    columns: [
      { label: t('before lastSent'), when: 'myLastIndex < lastSent' },
      { label: t('at lastSent'), when: 'myLastIndex == lastSent' },
      { label: t('after lastSent'), when: 'myLastIndex > lastSent' },
    ],
  },
  mistakes: [
    {
      when: 'conflict',
      unsafe: true,
      cost: t(
        'Your entry is not the leader’s. If it stays, you apply a write that was never committed.',
      ),
      think: t('One of your entries differs from the leader’s. Can it ever be right to keep it?'),
    },
    {
      when: 'myLastIndex > lastSent',
      unsafe: true,
      cost: t(
        'This may be a late message. Deleting what follows it erases entries that you have acknowledged.',
      ),
      think: t('The message ends before your log does. Does that make the rest of your log wrong?'),
    },
    {
      when: 'true',
      cost: t(
        'Your log has nothing to delete here, so this answer costs nothing, but it asks for a deletion without a reason.',
      ),
      think: t('What is the one reason to delete an entry?'),
    },
  ],
});

const read = (): Exercise => ({
  name: 'read',
  number: 7,
  rule: 'read',
  source: 'Raft',
  picture: 'acks',
  title: t('Can the leader answer this read?'),
  intro: t(
    'You think that you are the leader, and a read must see every confirmed write. You send heartbeats, and the rule is asked again as the answers arrive.',
  ),
  prompt: t('Answer the read if'),
  facts: [
    countFact('acks', t('how many voters confirmed you since the read, including you'), upTo(7)),
    voters(),
    countFact('committedTerm', t('the term of the last entry that you know is committed'), TERMS),
    countFact('myTerm', t('your term'), TERMS),
  ],
  possible: 'acks <= voters && committedTerm <= myTerm',
  answer: 'acks > voters / 2 && committedTerm == myTerm',
  hints: [
    t('Could another leader have been elected without your knowing?'),
    t('A new leader has every committed entry. Does it know which ones they are?'),
  ],
  example: { acks: 2, voters: 3, committedTerm: 2, myTerm: 3 },
  table: {
    caption: t('What your rule says, by how many voters confirmed you.'),
    rows: [
      { label: t('committed in your term'), when: 'committedTerm == myTerm' },
      { label: t('not yet'), when: 'committedTerm < myTerm' },
    ],
    columns: shares('acks'),
  },
  mistakes: [
    {
      when: 'acks * 2 < voters',
      unsafe: true,
      cost: t('The other voters may have elected a new leader, so your data may be old.'),
      think: t('Could the voters that did not answer have elected someone else?'),
    },
    {
      when: 'committedTerm < myTerm',
      unsafe: true,
      cost: t(
        'A new leader does not know how far the log is committed, so it can miss confirmed writes.',
      ),
      think: t('When does a new leader learn what its predecessor committed?'),
    },
    {
      when: 'acks * 2 == voters',
      cost: t(
        'Half is not a majority. While a voter is added or removed, the others can elect a leader without you.',
      ),
      think: t('What does your rule say when the number of voters is even?'),
    },
    {
      when: 'true',
      cost: t(
        'A majority has confirmed you. Waiting for more lets a slow or dead store hold up reads.',
      ),
      think: t('How many stores may fail before reads should stop?'),
    },
  ],
});

export const raftExercises = (): Exercise[] => [
  vote(),
  voteAgain(),
  accept(),
  fit(),
  commit(),
  truncate(),
  read(),
];
