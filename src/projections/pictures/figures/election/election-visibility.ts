// Decides what the Election figure hides, so that a lesson step shows only its subject and does not give away answers.

import type { ElectionFacts } from './election-facts.ts';
import { isOpen, type Candidacy, type VoteRound, type Vote } from './vote-rounds.ts';

/** Decides whether to show when running timers will expire. That would give away which store campaigns first. */
export const showsDeadlines = ({ highlight }: ElectionFacts, isSecret: boolean): boolean =>
  highlight.length === 0
    ? !isSecret
    : highlight.some((ref) => ref.startsWith('timer:') || ref === 'mark:timers');

/** Decides whether to show the line that marks a majority of votes. It would give away how the round ends. */
export const showsMajority = (facts: ElectionFacts, round: VoteRound, isSecret: boolean): boolean =>
  facts.highlight.includes('mark:majority') ||
  (!isSecret && (!isOpen(round) || facts.highlight.length === 0));

const ORDER: readonly Vote['state'][] = [
  'counted',
  'on-its-way',
  'uncounted',
  'refused',
  'asked',
  'silent',
];

/** Whether a vote was granted. Granted votes are drawn on a candidate's stack, and the rest are listed below it. */
export const isGranted = ({ state }: Vote): boolean =>
  state === 'counted' || state === 'on-its-way' || state === 'uncounted';

/**
 * Returns the ballots to draw for a candidate, granted ones first. A rival's refusal is usually left out, because the
 * rival's own stack shows that it voted for itself.
 */
export function ballotsOf(facts: ElectionFacts, round: VoteRound, { votes }: Candidacy): Vote[] {
  const isMarked = (mark: string) =>
    round === facts.roundsWithBallots.at(-1) && facts.highlight.includes(mark);
  const isAlone = round.candidacies.length === 1;
  const isShown = ({ state, refusal, voter }: Vote): boolean => {
    if (state === 'refused') {
      const isRival = round.candidacies.some(({ store }) => store === voter);
      return !isRival || refusal?.kind === 'old-log' || isMarked('mark:refusals');
    }
    const isUnanswered = state === 'asked' || state === 'silent';
    return !isUnanswered || isAlone || isMarked('mark:requests') || isMarked('mark:refusals');
  };
  return votes.filter(isShown).toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state));
}

/** The rows that a round needs: `above` for the stacks of votes and the majority line, `below` for other ballots. */
export function rowsOf(
  facts: ElectionFacts,
  round: VoteRound,
  isSecret: boolean,
): { above: number; below: number } {
  const ballots = round.candidacies.map((candidacy) => ballotsOf(facts, round, candidacy));
  return {
    above: Math.max(
      showsMajority(facts, round, isSecret) ? (round.needed ?? 0) : 0,
      ...ballots.map((each) => each.filter(isGranted).length),
    ),
    below: Math.max(0, ...ballots.map((each) => each.filter((vote) => !isGranted(vote)).length)),
  };
}
