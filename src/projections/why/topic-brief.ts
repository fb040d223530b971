// The brief about anything but an operation.

import { t } from '../../language/translate.ts';
import type { Asked } from '../journal/search.ts';
import { withoutStop } from '../wording/line.ts';
import { blameAmong, withEffect, type Blame } from './blame.ts';
import { chosenSteps, stepAt, stepOf } from './brief-steps.ts';
import { reasonOf, type Brief, type BriefStep, type Reason } from './brief.ts';
import { ofKind, type CauseKind } from './cause.ts';
import { effectAlong } from './effects.ts';
import type { Explanation } from './explanation.ts';
import {
  culpritFor,
  harmStep,
  isOverturned,
  judgedHarm,
  strayIn,
  switchedOff,
  type Culprit,
} from './rule-causes.ts';
import type { Topic } from './topic.ts';

/** These causes sum up a time, and borrow the record of another one. */
const TIMELESS: readonly CauseKind[] = [
  'vacancy',
  'no-majority',
  'behind',
  'away',
  'held-up',
  'waited',
];

/** The brief and the details of one finding. */
export function explain(asked: Asked, topic: Topic): Explanation {
  const brief = topicBrief(asked, topic);
  const { root } = brief.reason;
  const claims = [...(topic.claims ?? [])];
  if (root.kind === 'command')
    claims.push({
      type: 'caused',
      command: root.n,
      from: root.at,
      to: topic.until ?? asked.world.at,
    });
  return { brief, roots: topic.roots ?? [topic.answer], claims };
}

export function topicBrief(asked: Asked, topic: Topic): Brief {
  const { question, answer, region = null } = topic;
  const causes = topic.causes ?? answer.because();
  const blame = blameAmong(asked, causes, region);
  const history = historyOf(asked, topic, blame);
  const effect = topic.effect ?? blame?.reason.effect ?? topic.orElse ?? null;
  const ruled = ruleBehind(asked, topic, effect ?? effectAlong(asked, causes));
  if (ruled !== null) {
    const { culprit, end } = ruled;
    const [root = null, ...turns] = culprit.steps;
    const since = [...turns, ...history.toReversed()].filter(({ n }) => n > (root?.n ?? -1));
    return {
      question: ruled.question ?? question,
      reason: { ...reasonOf(culprit.root, ruled.effect), more: culprit.more },
      trace: null,
      remarks: [],
      ...chosenSteps({ root, symptom: turns[0] ?? end, turns: since, end }),
    };
  }
  const [root = null, ...later] = history;
  const others = blame?.others.map((each) => stepOf(asked, each)) ?? [];
  const steps = chosenSteps({
    root,
    symptom: later[0] ?? null,
    turns: [...others.slice(0, 1), ...later.toReversed()],
    end: null,
  });
  if (blame !== null && topic.isDecided !== true)
    return {
      question,
      reason: blame.isWhole ? wholeReason(asked, blame) : withEffect(blame, effect),
      trace: null,
      remarks: [],
      ...steps,
    };
  // Causes that were chosen for this question answer it better than the present state does.
  const [chosen] = topic.isDecided === true ? [] : (topic.causes ?? []);
  const sentence = (chosen ?? (answer.sentence === '' ? causes[0] : answer))?.sentence;
  const clause =
    topic.plain ?? (sentence === undefined ? t('No cause is on record') : withoutStop(sentence));
  return {
    question,
    reason: reasonOf({ kind: 'none', clause }),
    trace: null,
    remarks: [],
    ...steps,
  };
}

/** A split or a plan says enough, unless the question is about an election or a plan that followed. */
function wholeReason(asked: Asked, blame: Blame): Reason {
  const sequels = ofKind(blame.suspect.path, 'elected', 'campaign', 'operator');
  return withEffect(blame, effectAlong(asked, sequels));
}

/** The root and what followed from it, oldest first. */
function historyOf(asked: Asked, topic: Topic, blame: Blame | null): BriefStep[] {
  const { answer, ends = [], isDecided = false } = topic;
  const root = blame?.step ?? null;
  const path = blame?.suspect.path.filter(({ kind }) => !TIMELESS.includes(kind)) ?? [];
  const isTold =
    answer.record !== null && answer.sentence !== '' && (isDecided || answer.kind === 'sent');
  const later = [
    ...[...path, ...ends].map((cause) => stepOf(asked, cause)),
    ...(isTold ? [stepAt(answer.record, answer.sentence)] : []),
  ]
    .filter(({ n }) => n > (root?.n ?? -1))
    .toSorted((a, b) => a.n - b.n);
  return root === null ? later : [root, ...later];
}

interface Ruled {
  readonly culprit: Culprit;
  readonly effect: string | null;
  readonly end: BriefStep | null;
  readonly question?: string;
}

/** Null unless a changed rule is behind the thing in question. */
function ruleBehind(
  asked: Asked,
  { answer, concerns, since }: Topic,
  effect: string | null,
): Ruled | null {
  const harm = concerns === undefined ? null : judgedHarm(asked, concerns);
  const culprit = harm && culpritFor(asked, harm);
  if (harm !== null && culprit !== null)
    return {
      culprit,
      effect: harm.effect,
      end: harmStep(harm),
      question: t('What went wrong here?'),
    };
  const blocking =
    since === undefined
      ? null
      : strayIn(asked, { from: since, to: asked.world.at }, ({ event }) => !event.said);
  if (blocking !== null) return { culprit: blocking, effect, end: null };
  const { record } = answer;
  if (record === null) return null;
  const instant = { from: record.at, to: record.at };
  const own =
    strayIn(asked, instant, ({ id }) => id.node === record.id.node) ??
    (isOverturned(record) ? switchedOff(asked, record.at) : null);
  // The answer's own sentence would quote the rule that did not decide.
  const end = effect === null ? null : harmStep({ record, effect });
  return own && { culprit: own, effect, end };
}
