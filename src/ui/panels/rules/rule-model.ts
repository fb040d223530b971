// What the panel says about a rule and one of its decisions. Whatever would give an exercise away is left out here.

import { builtInExercises } from '../../../exercises/catalog.ts';
import { t } from '../../../language/translate.ts';
import { nodeName, seconds } from '../../../projections/state/format.ts';
import { during, type Asked } from '../../../projections/topics/journal/search.ts';
import type { Decision } from '../../../projections/topics/rules/decision.ts';
import { brokenName } from '../../../projections/topics/rules/mutation-words.ts';
import {
  shownCode,
  type RuleCode,
  type ShownCode,
} from '../../../projections/topics/rules/rule-code.ts';
import { hasFinding, verdictWords } from '../../../projections/topics/rules/rule-words.ts';
import { reasonedRule } from '../../../projections/topics/rules/rule-reasons.ts';
import { withPositions } from '../../../projections/explanations/why/answer/cause.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isUnsolved } from '../../state/library/unsolved-rules.ts';
import type { JournalRecord } from '../../../sim/record.ts';

export interface Meaning {
  readonly name: string;
  readonly about: string;
}

export interface RuleModel {
  /** The rule and its reason in the reader's language. It is null, like `declared`, while the rule is an unsolved exercise. */
  readonly words: string | null;
  readonly declared: RuleCode | null;
  /** Says that something else decided in the rule's place. */
  readonly change: string | null;
  readonly ran: ShownCode | null;
  /** The rule's own expression, if another one ran. */
  readonly usual: ShownCode | null;
  /** Says why the code or its values are missing, or how to read the values. */
  readonly note: string | null;
  /** Who decided, when, and what they found. */
  readonly finding: string | null;
  readonly decidedAt: Micros | null;
  readonly meanings: readonly Meaning[];
}

export function ruleModel(asked: Asked, code: RuleCode, decision: Decision): RuleModel {
  const { rule, override, holds } = decision;
  const isHidden = isUnsolved(rule, everWritten(asked));
  // A weakened rule is most of the answer, so only the learner's own expression may show.
  const mayShow = !isHidden || override?.type === 'written';
  const ran = mayShow ? shownCode(code, decision, asked.world.transactions) : null;
  const plain = { ...decision, override: null, holds: null };
  const usual = isHidden || override === null ? null : shownCode(code, plain);
  const record =
    holds === null || decision.record === null ? null : asked.records.numbered(decision.record);
  const used = [ran, usual].flatMap((each) => each?.pieces ?? []).map(({ fact }) => fact);
  return {
    words: isHidden ? null : reasonedRule(rule),
    declared: isHidden ? null : code,
    change: changeWords(code, decision),
    ran,
    usual,
    note: isHidden
      ? t('This rule’s code stays hidden until you have solved its exercise.')
      : noteOn(ran, decision),
    finding: isHidden || record === null ? null : findingOf(asked, record, decision),
    decidedAt: record?.at ?? null,
    meanings: (exerciseMeanings(decision) ?? (isHidden ? [] : meaningsIn(code))).filter(
      ({ name }) => used.includes(name),
    ),
  };
}

/** Restoring TiKV's rule does not end an exercise, so earlier commands count too. */
function everWritten(asked: Asked): string[] {
  const given = [...during(asked, 'command/given', { from: 0, to: asked.world.at })];
  return [
    ...Object.keys(asked.world.written),
    ...given.flatMap(({ event: { command } }) =>
      command.type === 'write-rule' ? command.rule : [],
    ),
  ];
}

function findingOf({ world }: Asked, { id, at }: JournalRecord, decision: Decision): string {
  const { rule, override, holds, values } = decision;
  const node = nodeName(id.node);
  const time = seconds(at);
  if (override !== null || holds === null || values === null || !hasFinding(rule))
    return t('{node} decided this at {time}.', { node, time });
  const finding = verdictWords(withPositions(world, { rule, holds, facts: values }));
  return t('{node} decided this at {time}: {finding}.', { node, time, finding });
}

function changeWords({ variants }: RuleCode, { override }: Decision): string | null {
  if (override === null) return null;
  if (override.type === 'written') return t('Your rule decides in place of this one.');
  if (override.type === 'edition')
    return t('This was recorded with edition {edition} of the engine, which lacks this rule.', {
      edition: override.edition,
    });
  return override.name in variants
    ? t('The mutation {name} weakens this rule here.', { name: brokenName(override.name) })
    : t('This rule is switched off here.');
}

function noteOn(ran: ShownCode | null, { record }: Decision): string | null {
  if (ran === null) return t('This rule is a series of steps, so it has no single expression.');
  if (ran.result === null)
    return record === null
      ? t('There is no recorded decision to take values from.')
      : t('Loom did not record the values of this decision.');
  return ran.timestamps === 'full'
    ? t('Timestamps are shown in full here, because the exact values matter.')
    : null;
}

/** The answer to an exercise uses that exercise's names for the facts. */
function exerciseMeanings({ override }: Decision): readonly Meaning[] | undefined {
  if (override?.type !== 'written') return undefined;
  const exercise = builtInExercises().find(({ rule }) => rule === override.name);
  return exercise?.facts;
}

const meaningsIn = ({ facts }: RuleCode): Meaning[] =>
  facts.flatMap(({ name, comment }) => (comment === '' ? [] : { name, about: comment }));
