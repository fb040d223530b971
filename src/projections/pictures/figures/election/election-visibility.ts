// Decides what the Election figure hides, so that a lesson step shows only its subject and gives no answers away.

import type { ElectionFacts } from './election-facts.ts';
import { isOpen, type Candidacy, type VoteRound, type Vote } from './vote-rounds.ts';

/** The ends of running timers reveal who will campaign first. */
export const showsDeadlines = ({ highlight }: ElectionFacts, isSecret: boolean): boolean =>
  highlight.length === 0
    ? !isSecret
    : highlight.some((ref) => ref.startsWith('timer:') || ref === 'mark:timers');

/** The majority line that a stack must reach reveals how a round will end. */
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

/** Only granted votes go on a stack. The other ballots are listed below it. */
export const isGranted = ({ state }: Vote): boolean =>
  state === 'counted' || state === 'on-its-way' || state === 'uncounted';

/** The ballots of one candidate, with the granted ones first. A voter's own stack already shows that it voted for itself. */
export function ballotsOf(facts: ElectionFacts, round: VoteRound, { votes }: Candidacy): Vote[] {
  const isPointed = (mark: string) =>
    round === facts.opened.at(-1) && facts.highlight.includes(mark);
  const isAlone = round.candidacies.length === 1;
  const isShown = ({ state, refusal, voter }: Vote): boolean => {
    if (state === 'refused') {
      const isRival = round.candidacies.some(({ store }) => store === voter);
      return !isRival || refusal?.kind === 'old-log' || isPointed('mark:refusals');
    }
    const isOpenEnded = state === 'asked' || state === 'silent';
    return !isOpenEnded || isAlone || isPointed('mark:requests') || isPointed('mark:refusals');
  };
  return votes.filter(isShown).toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state));
}

/** The number of rows that a round needs for its stacks and majority line, and the number below them. */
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
