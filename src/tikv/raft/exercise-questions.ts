// Restates Raft's decisions in the simpler terms of the exercises, in which students write the rules themselves.
// Exercises that replace a whole step of the protocol are in written.ts.

import type { ExerciseLink } from '../rules/rule.ts';

export const VOTE: ExerciseLink<{ term: number; index: number; myTerm: number; myIndex: number }> =
  {
    name: 'vote',
    question: (facts) => ({ facts }),
  };

/**
 * The student's rule is skipped in two cases. A pre-vote for a later term is always allowed, and a peer that follows a
 * leader without having voted rejects every candidate in that term.
 */
export const VOTE_AGAIN: ExerciseLink<{
  candidate: number;
  vote: number;
  leader: number;
  pre: boolean;
  term: number;
  messageTerm: number;
  longerLog: boolean;
}> = {
  name: 'vote-again',
  question({ candidate, vote, leader, pre, term, messageTerm, longerLog }) {
    if ((pre && messageTerm > term) || (vote === 0 && leader !== 0)) return null;
    return { facts: { candidate, votedFor: vote === 0 ? null : vote, longerLog } };
  },
};

export const FIT: ExerciseLink<{
  index: number;
  logTerm: number;
  myTerm: number;
  lastIndex: number;
}> = {
  name: 'fit',
  question: ({ index, logTerm, myTerm, lastIndex }) => ({
    facts: {
      prevIndex: index,
      prevTerm: logTerm,
      myLastIndex: lastIndex,
      myTermThere: index > lastIndex ? null : myTerm,
    },
  }),
};
