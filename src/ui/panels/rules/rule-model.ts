// Works out what the panel shows about a rule and one of its decisions. It omits anything that would give away the
// answer to an unsolved exercise.

import { t } from '../../../language/translate.ts';
import { nodeName, seconds } from '../../../projections/state/format.ts';
import type { Query } from '../../../projections/topics/journal/search.ts';
import type { Decision } from '../../../projections/topics/rules/decision.ts';
import { brokenName } from '../../../projections/topics/rules/mutation-words.ts';
import {
  shownCode,
  usualCode,
  type RuleCode,
  type ShownCode,
} from '../../../projections/topics/rules/rule-code.ts';
import { hasFinding } from '../../../projections/topics/rules/rule-words.ts';
import { reasonedRule, REASONS } from '../../../projections/topics/rules/rule-reasons.ts';
import { switchOffTime } from '../../../projections/topics/rules/switch-off-time.ts';
import { findingWords } from '../../../projections/explanations/why/answer/cause.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { unsolvedExercise, type PosedExercise } from '../../state/library/unsolved-rules.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { meaningsOf, peerWords, specialValues, type Meaning } from './rule-legend.ts';

export interface RuleModel {
  /** The rule and its rationale in the reader's language, or null while the rule is hidden for an unsolved exercise. */
  readonly words: string | null;
  /** Why the rule exists, for a panel whose heading already states the rule. Falls back to `words` if there is no such text. */
  readonly reason: string | null;
  /** The code extracted from the rule's declaration, or null while it is hidden for an unsolved exercise. */
  readonly declared: RuleCode | null;
  /** A sentence saying that the rule was switched off, weakened, rewritten or absent, or null if it ran unchanged. */
  readonly change: string | null;
  /** The expression that actually ran, with its values. */
  readonly ran: ShownCode | null;
  /** The rule's normal expression, shown for comparison when the rule was switched off or replaced. */
  readonly usual: ShownCode | null;
  /** Says why the code or its values are missing, or how to read the values. */
  readonly note: string | null;
  /** A sentence that says which node made the decision, when, and what it found. */
  readonly finding: string | null;
  /** The simulated time at which the "What if this rule were off?" experiment switches the rule off. */
  readonly offAt: Micros;
  /** The unsolved exercise for which the rule is hidden, or null if it is not hidden. */
  readonly exercise: PosedExercise | null;
  readonly meanings: readonly Meaning[];
  /** Says which store each peer in the code is on. It is empty if the code shows no peer. */
  readonly peers: string;
}

export function ruleModel(query: Query, code: RuleCode, decision: Decision): RuleModel {
  const { rule, override, holds } = decision;
  const exercise = unsolvedExercise(rule);
  const isHidden = exercise !== null;
  // While the rule's exercise is unsolved, show only code that the student wrote. Even a weakened version of the real
  // predicate would give away most of the solution.
  const mayShow = !isHidden || override?.type === 'written';
  const ran = mayShow ? shownCode(code, decision, query.world.transactions) : null;
  const usual =
    isHidden || override === null ? null : usualCode(code, decision, query.world.transactions);
  const record =
    holds === null || decision.record === null ? null : query.records.numbered(decision.record);
  const pieces = [ran, usual].flatMap((each) => each?.pieces ?? []);
  return {
    words: isHidden ? null : reasonedRule(rule),
    reason: isHidden ? null : (REASONS[rule]?.() ?? reasonedRule(rule)),
    declared: isHidden ? null : code,
    change: changeWords(code, decision),
    ran,
    usual,
    note: isHidden ? hiddenNote(exercise) : noteOn(ran, usual),
    finding: isHidden || record === null ? null : findingOf(query, record, decision),
    offAt: switchOffTime(query, decision),
    exercise,
    meanings: [...specialValues(pieces), ...meaningsOf(pieces, isHidden ? null : code, decision)],
    peers: record === null ? '' : peerWords(pieces, code, query, record),
  };
}

const hiddenNote = ({ route }: PosedExercise): string =>
  route === null
    ? t(
        'This rule’s code stays hidden until you have solved its exercise. To continue, open your teacher’s link again.',
      )
    : t('This rule’s code stays hidden until you have solved its exercise.');

function findingOf({ world }: Query, record: JournalRecord, decision: Decision): string {
  const { id, at } = record;
  const { rule, override, holds, values } = decision;
  const node = nodeName(id.node);
  const time = seconds(at);
  if (override !== null || holds === null || values === null || !hasFinding(rule))
    return t('{node} decided this at {time}.', { node, time });
  const finding = findingWords(world, record, { rule, holds, facts: values });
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

function noteOn(ran: ShownCode | null, usual: ShownCode | null): string | null {
  if (ran === null) return t('This rule is a series of steps, so it has no single expression.');
  if (ran.result === null) return t('Loom does not record the values here.');
  return ran.timestamps === 'full' || usual?.timestamps === 'full'
    ? t('Timestamps are shown in full here, because the exact values matter.')
    : null;
}
