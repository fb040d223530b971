// What the figure Election holds back, so that a step shows only what it is about and no question is given away.

import type { ElectionFacts } from './election-facts.ts';
import { isOpen, type Candidacy, type Round, type Vote } from './vote-rounds.ts';

/** The ends of running timers tell who will ask first. */
export const showsDeadlines = ({ highlight }: ElectionFacts, isSecret: boolean): boolean =>
  highlight.length === 0
    ? !isSecret
    : highlight.some((ref) => ref.startsWith('timer:') || ref === 'mark:timers');

/** The line that a stack must reach tells how a round will end. */
export const showsMajority = (facts: ElectionFacts, round: Round, isSecret: boolean): boolean =>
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

/** The ballots of one stack, from the bottom up. A voter's own stack already shows that it voted for itself. */
export function ballotsOf(facts: ElectionFacts, round: Round, { votes }: Candidacy): Vote[] {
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
