// Defines the tree of causes behind a “Why?” answer. The journal alone is not enough, because a record names only its
// trigger: following the triggers of an expired timer leads back to the node's boot, not to the reason that it expired.
// Each branch of the tree ends at a user's action or a random event.

import type { JournalRecord } from '../../../../sim/record.ts';
import type { RecordedAct } from '../../../state/acts.ts';
import { asSentence } from '../../../topics/wording/line.ts';
import { verdictWords } from '../../../topics/rules/rule-words.ts';
import type { Query } from '../../../topics/journal/search.ts';
import { paragraph, t } from '../../../../language/translate.ts';
import { capital } from '../../../state/format.ts';
import type { WhyClaim } from './claims.ts';
import { actWords } from './command-clauses.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { ElectionLink } from './summary.ts';
import type { Decision } from '../../../topics/rules/decision.ts';
import { decisionOf, impliedDecision } from '../../../topics/rules/decisions.ts';
import type { World } from '../../../state/world.ts';
import { tsWord } from '../../../topics/transactions/txn-words.ts';
import type { Verdict } from '../../../../tikv/rules/rule.ts';

export const CHANCE_KINDS = ['split-vote', 'timeout-drawn', 'messages-lost', 'pd-chance'] as const;

export type CauseKind =
  | 'answer'
  // A generic kind, for causes that no code needs to tell apart.
  | 'fact'
  | 'action'
  | (typeof CHANCE_KINDS)[number]
  // Nodes, disks and messages
  | 'stopped'
  | 'disk-wait'
  | 'sent'
  | 'synced'
  | 'routine'
  // Elections
  | 'campaign'
  | 'ordered-tie'
  | 'unwon'
  | 'transfer'
  | 'elected'
  | 'stepped-down'
  | 'vacancy'
  | 'no-majority'
  | 'too-tight'
  // The Raft log
  | 'committed'
  | 'replaced'
  | 'behind'
  // Requests and transactions
  | 'waited'
  | 'refused'
  | 'crowd'
  | 'no-route'
  | 'earlier-failure'
  | 'locked'
  | 'held-up'
  | 'conflict'
  | 'rolled-back'
  | 'unrenewed'
  // Regions and PD
  | 'operator'
  | 'region-changed'
  | 'frozen'
  | 'grown'
  | 'unreported'
  // Unsafe recovery
  | 'recovery-stage'
  | 'recovery-effect'
  | 'lost-entry';

type Detail = string | number;

/**
 * One node in the tree behind a “Why?” answer: a sentence, its journal record, and its own causes. Only a root may lack
 * a record, because the present state alone can answer a question.
 */
export interface Cause<Source extends JournalRecord | null = JournalRecord> {
  readonly kind: CauseKind;
  /** Values that distinguish causes with the same kind and record, such as the waits for two different stores. */
  readonly details: readonly Detail[];
  readonly sentence: string;
  readonly record: Source;
  /** The rule decision that the sentence is based on. */
  readonly decision?: Decision | null;
  /**
   * The text to show above the rule's code when `sentence` is too long or empty. It is not needed if the verdict is
   * known, because the heading is then built from the decision's record.
   */
  readonly heading?: string;
  readonly act?: RecordedAct;
  readonly claims?: readonly WhyClaim[];
  /** The sentence rephrased as a clause, which the summary uses to say what the root cause led to. */
  readonly effect?: string;
  readonly election?: ElectionLink;
  /** True if the summary already says this, in which case the sentence is not repeated right below it. */
  readonly isInBrief?: true;
  /** The duration of the wait, if this cause describes one. */
  readonly took?: Micros;
  /**
   * Returns the underlying causes. They are computed on demand, because branches often overlap and a long history has
   * more causes than anyone would read.
   */
  readonly because: () => readonly Cause[];
}

export type AnswerRoot = Cause<JournalRecord | null>;

const NONE = (): Cause[] => [];

export function cause<Source extends JournalRecord | null>(
  topic: CauseKind | readonly [CauseKind, ...Detail[]],
  record: Source,
  sentence: string,
  because: Cause['because'] = NONE,
): Cause<Source> {
  const [kind, ...details] = typeof topic === 'string' ? [topic] : topic;
  return { kind, details, sentence, record, because };
}

/** Creates a cause from a clause, which serves as both its sentence and its `effect`. */
export const effectCause = (
  topic: Parameters<typeof cause>[0],
  record: JournalRecord,
  effect: string,
  because: Cause['because'],
): Cause => ({ ...cause(topic, record, asSentence(capital(effect)), because), effect });

export const withClaims = <Item extends { readonly claims?: readonly WhyClaim[] }>(
  item: Item,
  ...claims: readonly WhyClaim[]
): Item => ({ ...item, claims: [...(item.claims ?? []), ...claims] });

/** Creates a cause that describes a user's command or an operator that PD planned. */
export function actionCause(
  record: JournalRecord,
  act: RecordedAct,
  because: Cause['because'] = NONE,
): Cause {
  const kind = act.type === 'command' ? 'action' : 'operator';
  return { ...cause(kind, record, asSentence(actWords(act)), because), act };
}

export const answer = (
  record: JournalRecord | null,
  sentence: string,
  because: Cause['because'] = NONE,
): AnswerRoot => cause('answer', record, sentence, because);

/** Builds an answer that states what is known, and admits that the journal gives no reason for it. */
export function unexplained(query: Query, known: string | null): AnswerRoot {
  const isKept = hasFullHistory(query);
  const caveat = isKept
    ? t('The records give no reason, so Loom cannot tell more.')
    : t('The older records are no longer kept, so Loom cannot tell more.');
  return { ...answer(null, paragraph([known, caveat])), claims: [{ type: 'cannot-tell', isKept }] };
}

/** Whether the records reach back to the start of the cluster. */
export const hasFullHistory = ({ records }: Query): boolean => records.completeFrom === 0;

/** Rules whose verdict text is just a count of stores, and so stays accurate even when the rule is disabled. */
const COUNTING_RULES: readonly string[] = ['raft/commit-quorum', 'raft/read-index-quorum'];

/**
 * Builds an answer of the form "statement: finding.", where the finding describes the rule's verdict in words. Pass
 * `statement` without a final period.
 */
export function verdictAnswer(
  query: Query,
  record: JournalRecord,
  statement: string,
  verdict: Verdict | null,
): AnswerRoot {
  if (verdict === null) return answer(record, asSentence(statement));
  const decision = decisionOf(query, record, verdict);
  // Omit the finding if the rule was disabled, because it would wrongly suggest that the rule was satisfied.
  if (decision.override?.type === 'switch' && !COUNTING_RULES.includes(verdict.rule))
    return { ...answer(record, asSentence(statement)), decision };
  const finding = findingWords(query.world, record, verdict);
  return { ...answer(record, t('{statement}: {finding}.', { statement, finding })), decision };
}

/** Describes what a verdict found. As elsewhere, timestamps are shown by their position among those that PD issued. */
export function findingWords(world: World, { event }: JournalRecord, verdict: Verdict): string {
  const facts = Object.entries(verdict.facts).map(([name, value]) => [
    name,
    /^ts$|Ts$/.test(name) && typeof value === 'number' ? tsWord(world, value) : value,
  ]);
  // Only the event type shows whether the check used start_ts or a lock statement's for_update_ts.
  const isLocking = event.type === 'txn/lock-rejected' || event.type === 'txn/keys-locked';
  return verdictWords({ ...verdict, facts: { ...Object.fromEntries(facts), isLocking } });
}

/** Whether the verdict is marked as coming from a rule that was switched off, or that a student rewrote. */
export const isMarked = ({ facts }: Verdict): boolean => 'broken' in facts || 'written' in facts;

/**
 * Picks the verdict that best explains the outcome `holds`. Among the verdicts that agree with the outcome, one from a
 * changed rule is preferred. If none agrees, the last verdict is used.
 */
export function decisiveVerdict(verdicts: readonly Verdict[], holds: boolean): Verdict | null {
  const agreeing = verdicts.filter((verdict) => verdict.holds === holds);
  return agreeing.find(isMarked) ?? agreeing[0] ?? verdicts.at(-1) ?? null;
}

/** Returns a copy of the cause with the rule decision that can be inferred from its journal record, if any. */
export const withDecision = <Item extends AnswerRoot>(query: Query, item: Item): Item => ({
  ...item,
  decision: item.record && impliedDecision(query, item.record),
});

export const withCauses = (root: AnswerRoot, more: Cause['because']): AnswerRoot => ({
  ...root,
  because: () => [...root.because(), ...more()],
});

export const ofKind = (causes: readonly Cause[], ...kinds: readonly CauseKind[]): Cause[] =>
  causes.filter(({ kind }) => kinds.includes(kind));
