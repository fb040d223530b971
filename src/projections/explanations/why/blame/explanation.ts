// Builds the explanation for a “Why?” question. The summary and the details are derived from the same tree of causes.

import { t } from '../../../../language/translate.ts';
import type { Violation } from '../../../../sim/judges/judge.ts';
import type { Micros, RegionId } from '../../../../tikv/ids.ts';
import { instantAt, type Query } from '../../../topics/journal/search.ts';
import { withoutPeriod } from '../../../topics/wording/line.ts';
import { blameAmong, effectAlong, withEffect, type Blame } from './blame.ts';
import { chosenSteps, stepAt, stepOf, tieSteps } from './summary-steps.ts';
import {
  reasonOf,
  type WhySummary,
  type SummaryStep,
  type SummaryReason,
} from '../answer/summary.ts';
import { ofKind, type Cause, type CauseKind, type AnswerRoot } from '../answer/cause.ts';
import type { WhyClaim } from '../answer/claims.ts';
import {
  culpritFor,
  harmStep,
  isOverturned,
  judgedHarm,
  deviationIn,
  switchedOff,
} from './rule-causes.ts';

export interface Explanation {
  /** The short answer, shown above the details. */
  readonly brief: WhySummary;
  /** The top-level statements of the detailed answer. Their causes are listed below them as a chain of steps. */
  readonly roots: readonly AnswerRoot[];
  /** The causes behind the summary. The rule shown below the summary is chosen from these. Defaults to `roots`. */
  readonly grounds?: readonly AnswerRoot[] | undefined;
  /** The summary's assertions, as data that tests check against the journal. Each cause carries its own claims. */
  readonly claims: readonly WhyClaim[];
}

/** The input to `explainTopic`: a question about a state or an event, and the causes that were found for it. */
export interface WhyTopic extends Partial<Omit<Explanation, 'brief'>> {
  readonly question: string;
  /** The direct answer. It supplies the summary if no cause can be blamed, and is the default for `roots`. */
  readonly answer: AnswerRoot;
  /** The causes to search for a root cause. Defaults to all causes of `answer`. */
  readonly causes?: readonly Cause[];
  /** A clause that says what the root cause led to. By default it is derived from the causes. */
  readonly effect?: string | undefined;
  /** A summary to use instead of the answer's sentence when no cause is blamed. It has no final period. */
  readonly plain?: string | undefined;
  /** Set if the answer is a sufficient reason, such as a rule's verdict. Its causes then only supply the steps. */
  readonly isDecided?: boolean;
  /** Set if the replica is healthy. The answer may then focus on something else, such as the store's CPU load. */
  readonly isWell?: boolean;
  readonly region?: RegionId | null;
  /** The time at which the subject got stuck. If a student's rule has wrongly said no since then, that rule is blamed. */
  readonly since?: Micros | undefined;
  /** The time of the event in question, if it is in the past. */
  readonly until?: Micros | undefined;
  /** Tests whether an invariant violation is relevant to the question. */
  readonly concerns?: (violation: Violation) => boolean;
}

export function explainTopic(query: Query, topic: WhyTopic): Explanation {
  const { question, answer, grounds, roots = [answer], causes = answer.because() } = topic;
  const blame = blameAmong(query, causes, topic.region ?? null);
  const causeSteps = historyOf(topic, blame);
  const [root = null, ...later] = causeSteps;
  // The summary shows the root cause, the first symptom, and as many turning points (`turns`) as fit.
  const turns = [
    ...tieSteps(causes),
    ...(blame?.others.slice(0, 1).map(stepOf) ?? []),
    ...later.toReversed(),
  ];
  const effect = topic.effect ?? blame?.reason.effect ?? effectAlong(query, causes);
  const summary = ruleBehind(query, topic, effect, causeSteps) ?? {
    reason: reasonFor(query, topic, blame),
    ...chosenSteps({ root, symptom: later[0] ?? null, turns, end: null }),
  };
  const claims = [...(topic.claims ?? [])];
  const rootCause = summary.reason.root;
  const to = topic.until ?? query.world.at;
  if (rootCause.kind === 'command')
    claims.push({ type: 'caused', command: rootCause.n, from: rootCause.at, to });
  return { brief: { question, trace: null, remarks: [], ...summary }, roots, grounds, claims };
}

function reasonFor(query: Query, topic: WhyTopic, blame: Blame | null): SummaryReason {
  const { answer, isDecided = false } = topic;
  if (blame !== null && !isDecided) {
    if (!blame.isComplete) return withEffect(blame, topic.effect ?? blame.reason.effect);
    // A root cause such as a split or a PD operator explains itself. Add an effect only if it led to an election or to
    // another operator.
    const followUps = ofKind(blame.suspect.path, 'elected', 'campaign', 'operator');
    return withEffect(blame, effectAlong(query, followUps));
  }
  // Prefer the causes that the caller chose for this question over a description of the present state.
  const chosen = isDecided ? undefined : topic.causes?.[0];
  const { sentence = '' } = chosen ?? (answer.sentence ? answer : answer.because()[0]) ?? {};
  const clause = topic.plain ?? (withoutPeriod(sentence) || t('No cause is on record'));
  return reasonOf({ kind: 'none', clause });
}

/** The kinds of cause that describe a period rather than one record, and so are not shown as steps. */
const PERIODS: readonly CauseKind[] = ['vacancy', 'no-majority', 'behind', 'held-up', 'waited'];

/** Returns the steps for the root cause and the events that followed from it, oldest first. */
function historyOf({ answer, isDecided = false }: WhyTopic, blame: Blame | null): SummaryStep[] {
  const { record, sentence, kind } = answer;
  const root = blame?.step ?? null;
  const path = blame?.suspect.path.filter((each) => !PERIODS.includes(each.kind)) ?? [];
  const hasOwnStep = record !== null && sentence !== '' && (isDecided || kind === 'sent');
  const later = [...path, ...ofKind(answer.because(), 'committed')]
    .map(stepOf)
    .concat(hasOwnStep ? [stepAt(record, sentence)] : [])
    .filter(({ n }) => n > (root?.n ?? -1))
    .toSorted((a, b) => a.n - b.n);
  return root === null ? later : [root, ...later];
}

/**
 * Builds a summary that blames a disabled or rewritten rule, or a disk or clock fault that broke an invariant. Returns
 * null if there is no evidence for any of these.
 */
function ruleBehind(
  query: Query,
  { question, answer: { record }, concerns, since }: WhyTopic,
  effect: string | null,
  causeSteps: readonly SummaryStep[],
): Omit<WhySummary, 'trace' | 'remarks'> | null {
  const harm = concerns === undefined ? null : judgedHarm(query, concerns);
  const violationCulprit = harm && culpritFor(query, harm);
  const stuckSpan = since === undefined ? null : { from: since, to: query.world.at };
  // A deviation is an answer of a student's rule that differs from TiKV's. `said` is that rule's yes or no.
  const blockingCulprit = stuckSpan && deviationIn(query, stuckSpan, ({ event }) => !event.said);
  const recordCulprit =
    record &&
    (deviationIn(query, instantAt(record.at), ({ id }) => id.node === record.id.node) ??
      (isOverturned(record) ? switchedOff(query, record.at) : null));
  const culprit = violationCulprit ?? blockingCulprit ?? recordCulprit;
  if (culprit === null) return null;
  // Use `effect` for the last step, because the answer's sentence would quote TiKV's rule, which was overridden.
  const recordEffect = !blockingCulprit && record && effect ? { record, effect } : null;
  const result = violationCulprit ? harm : recordEffect;
  const end = result && harmStep(result);
  const [root = null, ...deviations] = culprit.steps;
  const turns = [...deviations, ...causeSteps.toReversed()].filter(({ n }) => n > (root?.n ?? -1));
  return {
    question: violationCulprit ? t('What went wrong here?') : question,
    reason: { ...reasonOf(culprit.root, result?.effect ?? effect), more: culprit.more },
    ...chosenSteps({ root, symptom: deviations[0] ?? end, turns, end }),
  };
}
