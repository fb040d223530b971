// Defines the summary, which is the short answer to a “Why?” question: one sentence, a trace of where the time went,
// and at most five steps. Actions are stored as data, not text, so that a lesson can choose how to name the actor.

import { paragraph, t } from '../../../../language/translate.ts';
import type { RegionId, Micros, NodeId } from '../../../../tikv/ids.ts';
import type { OperatorPlan } from '../../../../tikv/pd/operator-types.ts';
import type { Decision } from '../../../topics/rules/decision.ts';
import { brokenName } from '../../../topics/rules/mutation-words.ts';
import { yesOrNo } from '../../../topics/rules/written-words.ts';
import type { RecordedAct, IssuedCommand } from '../../../state/acts.ts';
import { requestWords } from '../../../topics/clients/request-words.ts';
import { namesIn, nodeName } from '../../../state/format.ts';
import type { Trace } from '../../../topics/trace/trace.ts';
import type { BreakdownPart } from '../../../topics/traffic/wait-breakdown.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { actorSubject, AS_USER, type PerspectiveAt } from '../../../topics/wording/perspective.ts';
import { actWords, commandClause, withRole } from './command-clauses.ts';
import type { WhyClaim } from './claims.ts';
import { ruleOffWords } from '../../../topics/commands/settings.ts';

export interface RecordedCommand {
  readonly given: IssuedCommand;
  readonly at: Micros;
  /** The command's position in the journal. */
  readonly n: number;
}

/** The root cause that the summary names. If it is a command, “What if you had not?” replays the run without it. */
export type RootCause =
  /** If several nodes were killed at the same instant, `killed` lists all of them. */
  | ({ readonly kind: 'command'; readonly killed?: readonly NodeId[] } & RecordedCommand)
  /** A rule that a student wrote gave a different answer from TiKV's rule. */
  | ({
      readonly kind: 'written';
      readonly rule: string;
      readonly said: boolean;
      readonly decision: Decision;
    } & RecordedCommand)
  /** The cluster started with this rule disabled. */
  | { readonly kind: 'rule'; readonly rule: string }
  | { readonly kind: 'operator'; readonly plan: OperatorPlan; readonly at: Micros }
  /** `none` means that nothing went wrong, or that a rule or the request itself is the whole reason. */
  | { readonly kind: 'setting' | 'chance' | 'none'; readonly clause: string };

export interface SummaryReason {
  readonly root: RootCause;
  /** A clause that says what the root cause led to. */
  readonly effect: string | null;
  /** A clause that names a contributing setting or fact. It follows “because” in the summary. */
  readonly because: string | null;
  /** The number of other root causes, which the summary counts but does not name. */
  readonly more: number;
  /**
   * Puts the effect before the cause. Needed when the root cause is another client's request, which a reader would
   * otherwise mistake for the request in question.
   */
  readonly isEffectFirst?: true;
  /** What happened, as a headline would state it. It comes first in text, and the panel sets it apart from the answer. */
  readonly result?: string | undefined;
  /** Full sentences that come before the cause, such as which version a read got. */
  readonly lead?: string;
  /** If true, the summary consists of `lead` alone. */
  readonly isLeadEnough?: boolean;
}

/** A request and its response. */
export interface RequestExchange {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly isAnswered: boolean;
  readonly isRefused: boolean;
  /** The text to show: the reply in quotation marks, or a note that no reply came. */
  readonly words: string;
}

/** A link that opens the Election figure at a moment when a term had no winner. */
export interface ElectionLink {
  readonly region: RegionId;
  readonly at: Micros;
}

export interface SummaryStep {
  readonly sentence: string;
  /** The command or PD operator that this step describes, if any. */
  readonly act?: RecordedAct;
  readonly at: Micros;
  readonly n: number;
  /** The node on which the step happened. */
  readonly node: NodeId | null;
  readonly exchange?: RequestExchange;
  readonly election?: ElectionLink;
  readonly claims?: readonly WhyClaim[];
}

export interface WhySummary {
  readonly question: string;
  readonly reason: SummaryReason;
  /** A breakdown of where the time went, or null if the question is not about something with a duration. */
  readonly trace: Trace | null;
  /** Set if the reason has nothing to do with where the time went, so that the panel draws no bar for the trace. */
  readonly isTimeIrrelevant?: boolean;
  /** A breakdown of the time spent by all load requests, if the question is about them. */
  readonly breakdown?: readonly BreakdownPart[];
  /** Sentences that follow the reason. */
  readonly remarks: readonly string[];
  /** A sentence that says which transaction belongs to each client in the answer. */
  readonly transactionNames?: string;
  /** The key events, oldest first. */
  readonly steps: readonly SummaryStep[];
  /** The index of the step that shows the first sign of trouble, or null if no step does. */
  readonly symptom: number | null;
}

/** The sentences that the page shows below the summary. */
export const remarksOf = ({ remarks, transactionNames }: WhySummary): readonly string[] =>
  transactionNames === undefined ? remarks : [...remarks, transactionNames];

export const reasonOf = (root: RootCause, effect: string | null = null): SummaryReason => ({
  root,
  effect,
  because: null,
  more: 0,
});

function rootWords(root: RootCause, perspectiveAt: PerspectiveAt): string {
  switch (root.kind) {
    case 'command': {
      const { given, at, killed } = root;
      if (killed === undefined)
        return withRole(commandClause(given, perspectiveAt(at, given.command)), given);
      const actor = actorSubject(perspectiveAt(at).actor);
      return t('{actor} killed {nodes}', { actor, nodes: namesIn(given, killed) });
    }
    case 'written':
      return t('{actor} rewrote the rule “{rule}”, which said {said} where TiKV says {tikvSays}', {
        actor: actorSubject(perspectiveAt(root.at, root.given.command).actor),
        rule: root.rule,
        said: yesOrNo(root.said),
        tikvSays: yesOrNo(!root.said),
      });
    case 'rule':
      return perspectiveAt(0).isRuleSecret
        ? ruleOffWords()
        : t('The rule {name} is switched off', { name: brokenName(root.rule) });
    case 'operator':
      return actWords({ type: 'operator', plan: root.plan }, perspectiveAt(root.at));
    default:
      return root.clause;
  }
}

function statementOf(
  { root, effect, isEffectFirst }: SummaryReason,
  perspectiveAt: PerspectiveAt,
): string {
  const cause = rootWords(root, perspectiveAt);
  if (effect === null) return cause;
  const command = root.kind === 'command' ? root.given.command : null;
  return isEffectFirst && command?.type === 'request'
    ? t('{effect}, because of {client}’s request to {operation}', {
        effect,
        client: nodeName(command.client),
        operation: requestWords(command.request),
      })
    : t('{cause}, and {effect}', { cause, effect });
}

/** Builds the summary sentence from its lead, the root cause and its effect. */
export function reasonSentence(
  reason: SummaryReason,
  perspectiveAt: PerspectiveAt = () => AS_USER,
): string {
  const { result = null, lead = null, isLeadEnough } = reason;
  return paragraph([result, lead, isLeadEnough ? null : causeSentence(reason, perspectiveAt)]);
}

function causeSentence(reason: SummaryReason, perspectiveAt: PerspectiveAt): string {
  const { because, more } = reason;
  const statement = statementOf(reason, perspectiveAt);
  const clause =
    because === null ? statement : t('{statement}, because {because}', { statement, because });
  return more === 0
    ? asSentence(clause)
    : t(
        '{whole} (and {more, plural, one {one more cause} =2 {two more causes} other {# more causes}}).',
        { whole: clause, more },
      );
}

/** Whether a reason or step only repeats the summary sentence. */
export const isRepeat = (
  { reason }: WhySummary,
  item: { readonly sentence: string; readonly isInBrief?: true },
): boolean => item.isInBrief === true || item.sentence === reasonSentence(reason);

/**
 * Whether a step tells the reader nothing new except when it happened. That is the case if it repeats the summary, or
 * if it is the only step and shows the command that the summary blames.
 */
export const isOnlyMoment = (summary: WhySummary, step: SummaryStep): boolean =>
  isRepeat(summary, step) ||
  (summary.steps.length === 1 &&
    !summary.reason.isLeadEnough &&
    'n' in summary.reason.root &&
    summary.reason.root.n === step.n);

/**
 * Returns the label that replaces a step's sentence when the summary already says the same. A command gets its own
 * wording, because it may come long before the event in question.
 */
export const momentWords = ({ act }: SummaryStep): string =>
  act?.type === 'command'
    ? t('This is when the command was given.')
    : t('This is when it happened.');
