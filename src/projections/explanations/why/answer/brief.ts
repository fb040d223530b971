// The short answer to why: the question, one sentence, where the time went, and at most five steps. It is plain data, and
// whatever says who acted stays a fact, so that the page can say it in a lesson's voice.

import { t } from '../../../../language/translate.ts';
import type { RegionId, Micros, NodeId } from '../../../../tikv/ids.ts';
import type { OperatorPlan } from '../../../../tikv/pd/operator-types.ts';
import { brokenName } from '../../../topics/rules/mutation-words.ts';
import { yesOrNo } from '../../../topics/rules/written-words.ts';
import type { Act, GivenCommand } from '../../../state/acts.ts';
import { namesIn } from '../../../state/format.ts';
import type { Trace } from '../../../topics/trace/trace.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { actorSubject, OWN_VOICE, type VoiceAt } from '../../../topics/wording/voice.ts';
import { actWords, deedWords, ruleOffWords, withStanding } from './deed-words.ts';
import type { Claim } from './claims.ts';

export interface Deed {
  readonly given: GivenCommand;
  readonly at: Micros;
  /** The command's place in the journal. */
  readonly n: number;
}

/** A root that is a `Deed` is the command that “What if you had not?” leaves out. */
export type BriefRoot =
  /** If the command is one of several kills at one instant, `killed` has all their nodes. */
  | ({ readonly kind: 'command'; readonly killed?: readonly NodeId[] } & Deed)
  /** A written rule gave another answer than TiKV's own. */
  | ({ readonly kind: 'written'; readonly rule: string; readonly said: boolean } & Deed)
  /** The cluster began with this rule switched off. */
  | { readonly kind: 'rule'; readonly rule: string }
  | { readonly kind: 'operator'; readonly plan: OperatorPlan; readonly at: Micros }
  /** `none` means that nothing went wrong, or that a rule or the request itself is the whole reason. */
  | { readonly kind: 'setting' | 'chance' | 'none'; readonly clause: string };

export interface Reason {
  readonly root: BriefRoot;
  /** What came of the root, as a clause. */
  readonly effect: string | null;
  /** A setting or a fact that made the effect what it was, as a clause. */
  readonly because: string | null;
  /** How many other roots there are. */
  readonly more: number;
}

/** A request, and what came of it. */
export interface Exchange {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly isAnswered: boolean;
  readonly isRefused: boolean;
  /** The reply in quotation marks, or that none came. */
  readonly words: string;
}

/** The figure Election shows a term without a winner at this moment. */
export interface ElectionLink {
  readonly region: RegionId;
  readonly at: Micros;
}

export interface BriefStep {
  readonly sentence: string;
  /** The facts of a step that says who acted. */
  readonly act?: Act;
  readonly at: Micros;
  readonly n: number;
  /** Where it happened. */
  readonly node: NodeId | null;
  readonly exchange?: Exchange;
  readonly election?: ElectionLink;
  readonly claims?: readonly Claim[];
}

export interface Brief {
  readonly question: string;
  readonly reason: Reason;
  /** Null for a question without a duration. */
  readonly trace: Trace | null;
  /** Sentences that follow the reason. */
  readonly remarks: readonly string[];
  /** Oldest first. */
  readonly steps: readonly BriefStep[];
  /** The index of the first symptom, if a step shows one. */
  readonly symptom: number | null;
}

export const reasonOf = (root: BriefRoot, effect: string | null = null): Reason => ({
  root,
  effect,
  because: null,
  more: 0,
});

function rootWords(root: BriefRoot, voiceAt: VoiceAt): string {
  switch (root.kind) {
    case 'command':
      return root.killed === undefined
        ? withStanding(deedWords(root.given, voiceAt(root.at, root.given.command)), root.given)
        : t('{actor} killed {nodes}', {
            actor: actorSubject(voiceAt(root.at).actor),
            nodes: namesIn(root.given, root.killed),
          });
    case 'written':
      return t('{actor} rewrote the rule “{rule}”, which said {said} where TiKV says {tikvSays}', {
        actor: actorSubject(voiceAt(root.at).actor),
        rule: root.rule,
        said: yesOrNo(root.said),
        tikvSays: yesOrNo(!root.said),
      });
    case 'rule':
      return voiceAt(0).isRuleSecret
        ? ruleOffWords()
        : t('The rule {name} is switched off', { name: brokenName(root.rule) });
    case 'operator':
      return actWords({ type: 'operator', plan: root.plan }, voiceAt(root.at));
    default:
      return root.clause;
  }
}

/** The one sentence. */
export function reasonSentence(
  { root, effect, because, more }: Reason,
  voiceAt: VoiceAt = () => OWN_VOICE,
): string {
  const cause = rootWords(root, voiceAt);
  const statement = effect === null ? cause : t('{cause}, and {effect}', { cause, effect });
  const whole =
    because === null ? statement : t('{statement}, because {because}', { statement, because });
  return more === 0
    ? asSentence(whole)
    : t(
        '{whole} (and {more, plural, one {one more cause} =2 {two more causes} other {# more causes}}).',
        { whole, more },
      );
}

/** Whether the one sentence already says all that this reason or step does. */
export const isRepeat = (
  { reason }: Brief,
  told: { readonly sentence: string; readonly isInBrief?: true },
): boolean => told.isInBrief === true || told.sentence === reasonSentence(reason);

/** A step that adds nothing to the one sentence but its moment: it says the same, or it is the sentence's root and stands alone. */
export const isOnlyMoment = (brief: Brief, step: BriefStep): boolean =>
  isRepeat(brief, step) ||
  (brief.steps.length === 1 && 'n' in brief.reason.root && brief.reason.root.n === step.n);

/** Labels a step that adds only its time. A command may come long before the event that the question is about. */
export const momentWords = ({ act }: BriefStep): string =>
  act?.type === 'command'
    ? t('This is when the command was given.')
    : t('This is when it happened.');
