// Selects the few steps that the summary of a “Why?” answer shows, and builds their text.

import type { JournalRecord } from '../../../../sim/record.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Query } from '../../../topics/journal/search.ts';
import type { WhySummary, SummaryStep } from '../answer/summary.ts';
import { ofKind, type Cause } from '../answer/cause.ts';
import { nodesNamed } from './suspects.ts';
import { treeOf } from '../answer/chain.ts';

export const SUMMARY_STEPS_MAX = 5;

export const stepAt = ({ at, n, id }: JournalRecord, sentence: string): SummaryStep => ({
  sentence,
  at,
  n,
  node: /^(?:s|c|pd)\d+$/.test(id.node) ? id.node : null,
});

/** Creates a summary step for the current moment. */
export const stepNow = ({ world }: Query, sentence: string, node: NodeId | null): SummaryStep => ({
  sentence,
  at: world.at,
  n: world.records,
  node,
});

export function stepOf(cause: Cause): SummaryStep {
  const { record, sentence, act, election, claims } = cause;
  const step = {
    ...stepAt(record, sentence),
    ...(act && { act }),
    ...(election && { election }),
    ...(claims && { claims }),
  };
  return act?.type === 'command'
    ? { ...step, node: nodesNamed(act.given.command)[0] ?? null }
    : step;
}

/** If failed elections preceded the successful one that these causes explain, returns a step for the last of them. */
export const tieSteps = (causes: readonly Cause[]): SummaryStep[] =>
  treeOf(causes)
    .filter(({ cause, path }) => cause.election && ofKind(path, 'elected').length <= 1)
    .map(({ cause }) => stepOf(cause))
    .toSorted((a, b) => a.n - b.n)
    .slice(-1);

export interface StepCandidates {
  readonly root: SummaryStep | null;
  readonly symptom: SummaryStep | null;
  /** The turning points, most informative first. */
  readonly turns: readonly (SummaryStep | null)[];
  readonly end: SummaryStep | null;
}

/** Picks the summary's steps: the root cause, first symptom and outcome, plus as many turning points as fit. */
export function chosenSteps(candidates: StepCandidates): Pick<WhySummary, 'steps' | 'symptom'> {
  const { root, symptom, turns, end } = candidates;
  const inTime = turns.filter((turn) => (turn?.n ?? 0) <= (end?.n ?? Infinity));
  const steps = [root, end, symptom, ...inTime]
    .filter((step) => step !== null)
    .filter((step, i, all) => all.findIndex(({ n }) => n === step.n) === i)
    .slice(0, SUMMARY_STEPS_MAX)
    .toSorted((a, b) => a.at - b.at || a.n - b.n);
  const index = steps.findIndex(({ n }) => n === symptom?.n);
  return { steps, symptom: index < 0 ? null : index };
}
