// What the function for each subject gives: the short answer and its details, from the same findings.

import { t } from '../../../../language/translate.ts';
import type { Violation } from '../../../../sim/judges/judge.ts';
import type { Micros, RegionId } from '../../../../tikv/ids.ts';
import { instantAt, type Asked } from '../../../topics/journal/search.ts';
import { withoutStop } from '../../../topics/wording/line.ts';
import { blameAmong, effectAlong, withEffect, type Blame } from './blame.ts';
import { chosenSteps, stepAt, stepOf, tieSteps } from './brief-steps.ts';
import { reasonOf, type Brief, type BriefStep, type Reason } from '../answer/brief.ts';
import { ofKind, type Cause, type CauseKind, type Root } from '../answer/cause.ts';
import type { Claim } from '../answer/claims.ts';
import {
  culpritFor,
  harmStep,
  isOverturned,
  judgedHarm,
  strayIn,
  switchedOff,
} from './rule-causes.ts';

export interface Explanation {
  readonly brief: Brief;
  /** The details. Each has the causes that the chain shows. */
  readonly roots: readonly Root[];
  /** The causes that the brief's sentence rests on. The main rule is chosen among them. They default to `roots`. */
  readonly grounds?: readonly Root[] | undefined;
  /** The claims of the brief. A root or a cause carries its own. */
  readonly claims: readonly Claim[];
}

/** The findings about a question without a duration. */
export interface Topic extends Partial<Omit<Explanation, 'brief' | 'grounds'>> {
  readonly question: string;
  /** Its sentence is the answer if no cause can be blamed. By default it is also all of the details. */
  readonly answer: Root;
  /** The causes that answer this very question. By default they are all of the answer's. */
  readonly causes?: readonly Cause[];
  /** What the root led to. By default the causes say it. */
  readonly effect?: string | undefined;
  /** What to say in place of the answer's own sentence, without a period. */
  readonly plain?: string | undefined;
  /** A rule decided, so the answer is the reason, and the causes are only its history. */
  readonly isDecided?: boolean;
  /** Nothing holds the replica up, so another question about its store may come first. */
  readonly isWell?: boolean;
  readonly region?: RegionId | null;
  /** Since when something has been stuck. A written rule that has said no since then is the reason. */
  readonly since?: Micros | undefined;
  /** When the thing in question happened, if it is over. */
  readonly until?: Micros | undefined;
  /** Whether a judge's finding is about this thing. */
  readonly concerns?: (violation: Violation) => boolean;
}

export function explain(asked: Asked, topic: Topic): Explanation {
  const { question, answer, roots = [answer], causes = answer.because() } = topic;
  const blame = blameAmong(asked, causes, topic.region ?? null);
  const history = historyOf(topic, blame);
  const [root = null, ...later] = history;
  const turns = [
    ...tieSteps(causes),
    ...(blame?.others.slice(0, 1).map(stepOf) ?? []),
    ...later.toReversed(),
  ];
  const effect = topic.effect ?? blame?.reason.effect ?? effectAlong(asked, causes);
  const found = ruleBehind(asked, topic, effect, history) ?? {
    reason: reasonFor(asked, topic, blame),
    ...chosenSteps({ root, symptom: later[0] ?? null, turns, end: null }),
  };
  const claims = [...(topic.claims ?? [])];
  const deed = found.reason.root;
  const to = topic.until ?? asked.world.at;
  if (deed.kind === 'command') claims.push({ type: 'caused', command: deed.n, from: deed.at, to });
  return { brief: { question, trace: null, remarks: [], ...found }, roots, claims };
}

function reasonFor(asked: Asked, topic: Topic, blame: Blame | null): Reason {
  const { answer, isDecided = false } = topic;
  if (blame !== null && !isDecided) {
    if (!blame.isWhole) return withEffect(blame, topic.effect ?? blame.reason.effect);
    // A split or a plan says enough, unless the question is about an election or a plan that followed.
    const sequels = ofKind(blame.suspect.path, 'elected', 'campaign', 'operator');
    return withEffect(blame, effectAlong(asked, sequels));
  }
  // Causes that were chosen for this question answer it better than the present state does.
  const chosen = isDecided ? undefined : topic.causes?.[0];
  const { sentence = '' } = chosen ?? (answer.sentence ? answer : answer.because()[0]) ?? {};
  const clause = topic.plain ?? (withoutStop(sentence) || t('No cause is on record'));
  return reasonOf({ kind: 'none', clause });
}

/** These causes sum up a time, and borrow the record of another one. */
const TIMELESS: readonly CauseKind[] = ['vacancy', 'no-majority', 'behind', 'held-up', 'waited'];

/** The root and what followed from it, oldest first. */
function historyOf({ answer, isDecided = false }: Topic, blame: Blame | null): BriefStep[] {
  const { record, sentence, kind } = answer;
  const root = blame?.step ?? null;
  const path = blame?.suspect.path.filter((each) => !TIMELESS.includes(each.kind)) ?? [];
  const isTold = record !== null && sentence !== '' && (isDecided || kind === 'sent');
  const later = [...path, ...ofKind(answer.because(), 'committed')]
    .map(stepOf)
    .concat(isTold ? [stepAt(record, sentence)] : [])
    .filter(({ n }) => n > (root?.n ?? -1))
    .toSorted((a, b) => a.n - b.n);
  return root === null ? later : [root, ...later];
}

/** Null unless a changed rule is behind the thing in question. */
function ruleBehind(
  asked: Asked,
  { question, answer: { record }, concerns, since }: Topic,
  effect: string | null,
  history: readonly BriefStep[],
): Omit<Brief, 'trace' | 'remarks'> | null {
  const harm = concerns === undefined ? null : judgedHarm(asked, concerns);
  const judged = harm && culpritFor(asked, harm);
  const stuck = since === undefined ? null : { from: since, to: asked.world.at };
  const blocking = stuck && strayIn(asked, stuck, ({ event }) => !event.said);
  const own =
    record &&
    (strayIn(asked, instantAt(record.at), ({ id }) => id.node === record.id.node) ??
      (isOverturned(record) ? switchedOff(asked, record.at) : null));
  const culprit = judged ?? blocking ?? own;
  if (culprit === null) return null;
  // The answer's own sentence would quote the rule that did not decide.
  const result = judged ? harm : !blocking && record && effect ? { record, effect } : null;
  const end = result && harmStep(result);
  const [root = null, ...strays] = culprit.steps;
  const turns = [...strays, ...history.toReversed()].filter(({ n }) => n > (root?.n ?? -1));
  return {
    question: judged ? t('What went wrong here?') : question,
    reason: { ...reasonOf(culprit.root, result?.effect ?? effect), more: culprit.more },
    ...chosenSteps({ root, symptom: strays[0] ?? end, turns, end }),
  };
}
