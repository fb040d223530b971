// The outcomes whose odds Loom can measure, and their names on the command line and in a link.

import { parseExpression } from '../../../base/expression-parser.ts';
import { closestWord } from '../../../base/closest-word.ts';
import type { Expression, Vocabulary } from '../../../base/expression.ts';
import { placedMistakeWords } from '../../../lab/conditions/evaluation.ts';
import { JournalTail } from '../../../lab/conditions/journal-tail.ts';
import { unknownFields } from '../../../lab/conditions/unknown-fields.ts';
import { vocabularyOf, type ConditionContext } from '../../../lab/conditions/vocabulary.ts';
import { refuse, type Read } from '../../../lab/recording/recording-format.ts';
import { paragraph, t } from '../../../language/translate.ts';
import { suggestion } from '../../../projections/state/format.ts';
import { newWorld } from '../../../projections/state/world.ts';
import { brokenFunction } from '../../../scenes/referee.ts';
import { allJudges, type InvariantStatus } from '../../../sim/judges/invariant-monitor.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';

/**
 * The outcome of a split vote: the Region's first election at or after `since` has several candidates at once that
 * can each reach a majority, and no winner. `term` is that election's term in the original run.
 */
export interface SplitVoteOutcome {
  readonly kind: 'split-vote';
  readonly region: RegionId;
  readonly term: number;
  readonly since: Micros;
}

/**
 * The outcome in which `store` is the Region's first leader elected at or after `since`. `term` is the term that it won
 * in the original run.
 */
export interface ElectedOutcome extends Omit<SplitVoteOutcome, 'kind'> {
  readonly kind: 'elected';
  readonly store: NodeId;
}

/**
 * The outcome in which a client operation fails. Operation numbers can differ between runs, so it is identified by its
 * request time (`at`) and its position among simultaneous requests (`rank`).
 */
export interface FailedOpOutcome {
  readonly kind: 'failed-op';
  readonly op: number;
  readonly request: ClientRequest;
  readonly at: Micros;
  readonly rank: number;
}

export type RunOutcome =
  | SplitVoteOutcome
  | ElectedOutcome
  | FailedOpOutcome
  /** The invariant called `name` is violated. If `name` is null, a violation of any invariant counts. */
  | { readonly kind: 'broken-rule'; readonly name: string | null }
  | { readonly kind: 'condition'; readonly text: string; readonly expression: Expression };

/** A possible outcome of a run. `at` is the time at which it happened, or null if it did not happen. */
export interface TimedOutcome {
  readonly outcome: RunOutcome;
  readonly at: Micros | null;
}

const NAMED_KINDS: readonly string[] = ['broken-rule', 'split-vote', 'failed-op', 'elected'];

export function outcomeName(outcome: RunOutcome): string {
  switch (outcome.kind) {
    case 'split-vote':
    case 'elected':
      return `${outcome.kind}:r${outcome.region}:${outcome.term}`;
    case 'failed-op':
      return `failed-op:${outcome.op}`;
    case 'broken-rule':
      return outcome.name === null ? 'broken-rule' : `broken-rule:${outcome.name}`;
    case 'condition':
      return outcome.text;
  }
}

/** Parses an outcome. If several candidates match, it picks the last one that happened, or the last one if none did. */
export function readOutcome(text: string, candidates: readonly TimedOutcome[]): Read<TimedOutcome> {
  const [kind = '', detail = null] = text.split(':');
  if (!NAMED_KINDS.includes(kind)) return readCondition(text);
  const matches = candidates.filter(({ outcome }) =>
    `${outcomeName(outcome)}:`.startsWith(`${text}:`),
  );
  const found = matches.findLast(({ at }) => at !== null) ?? matches.at(-1);
  if (found !== undefined) return { ok: true, ...found };
  if (kind === 'broken-rule') return readUnbrokenRule(detail);
  const others = candidates.filter(({ outcome }) => outcome.kind === kind).slice(-5);
  const names = others.map(({ outcome }) => outcomeName(outcome));
  return refuse(
    paragraph([
      kind === 'failed-op'
        ? t('This run has no such operation.')
        : t('This run has no such election.'),
      names.length > 0 ? suggestion(null, names) : t('Choose another outcome.'),
    ]),
  );
}

function readUnbrokenRule(name: string | null): Read<TimedOutcome> {
  const names = allJudges().map((judge) => judge.name);
  if (name === null || names.includes(name))
    return { ok: true, outcome: { kind: 'broken-rule', name }, at: null };
  return refuse(
    paragraph([
      t('There is no safety check `{name}`.', { name }),
      suggestion(closestWord(name, names), names),
    ]),
  );
}

/** Returns the usual condition vocabulary plus `broken`, which tests whether an invariant has been violated. */
export function conditionVocabulary(
  context: ConditionContext,
  verdicts: () => readonly InvariantStatus[],
): Vocabulary {
  const base = vocabularyOf(context);
  const functions = { ...base.functions, broken: brokenFunction(verdicts) };
  return { ...base, functions, readsNumbers: () => context.world.dialect.readsNumbers };
}

export function readCondition(text: string): Read<TimedOutcome> {
  const context = { world: newWorld(), journal: new JournalTail(), now: () => 0 };
  const vocabulary = conditionVocabulary(context, () => []);
  const parsed = parseExpression(text, vocabulary);
  if (!parsed.ok) {
    const near = closestWord(text, NAMED_KINDS);
    const reason =
      near === null ? placedMistakeWords(parsed.problem) : suggestion(near, NAMED_KINDS);
    return refuse(reason, 'bad-expression');
  }
  const { expression } = parsed;
  const { problems } = unknownFields(expression, text, new Map());
  if (problems.length > 0) return refuse(paragraph(problems), 'bad-expression');
  return { ok: true, outcome: { kind: 'condition', text, expression }, at: null };
}
