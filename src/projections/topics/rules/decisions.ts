// Builds `Decision`s (one rule check each, with its inputs and result) from the journal. Rules are never re-evaluated
// here, so the results show only what actually happened.

import type { JournalRecord } from '../../../sim/record.ts';
import { ALL_RULES, ruleById } from '../../../tikv/node/all-rules.ts';
import { type AnyRule, type Verdict } from '../../../tikv/rules/rule.ts';
import { type Query, type RecordOf } from '../journal/search.ts';
import { exerciseOf, overrideAt, switchAt } from './decision-overrides.ts';
import { type Decision, type RuleOverride } from './decision.ts';
import { must } from '../../../base/assert.ts';
import type { RuleAnswer } from '../../../tikv/rules/written-rules.ts';
import { impliedVerdict } from './decision-implied.ts';
import { valuesOf } from './decision-values.ts';
import { answersBehind } from './decision-written.ts';
import { predicateUnder } from '../../../tikv/rules/switches.ts';

/**
 * Creates a `Decision` that names a rule but has no verdict or values. Its `override` says whether the rule was
 * switched off or replaced at the time of `record`, or at present if no record is given.
 */
export function ruleStatus(
  query: Query,
  id: string,
  record: JournalRecord | null = null,
): Decision {
  const rule = ruleById(id);
  const override = rule ? overrideAt(query, rule, record?.n ?? query.world.records) : null;
  return { rule: id, record: record?.n ?? null, override, holds: null, values: null };
}

/** Whether the rule's verdicts can be recorded some time after the decision, as happens in transactions. */
export const isRecordedLate = ({ id }: AnyRule): boolean => /^(txn|mvcc)\//.test(id);

export function verdictsIn({ event }: JournalRecord): readonly Verdict[] {
  if ('verdicts' in event) return event.verdicts;
  return 'verdict' in event && event.verdict ? [event.verdict] : [];
}

/** Expands a recorded verdict into a `Decision`, which also says which code ran and with which input values. */
export function decisionOf(query: Query, record: JournalRecord, verdict: Verdict): Decision {
  const rule = must(ruleById(verdict.rule), `the rule ${verdict.rule}`);
  const override = switchBehind(query, record, verdict, rule);
  // An exercise leaves edge cases to the built-in rule, so credit the student's expression only if `written` is set.
  const written = 'written' in verdict.facts ? writtenDecision(query, record, verdict, rule) : null;
  if (written !== null) return written;
  const values = valuesOf(verdict) ?? noValuesNeeded(rule, override);
  return { rule: rule.id, record: record.n, override, holds: verdict.holds, values };
}

/**
 * Returns the switch or older engine edition that disabled or weakened the rule for this verdict, if any. A
 * transaction's verdict is recorded some time after the decision, and a switch may have been toggled in between. For
 * those verdicts, the switch's name is read from the verdict itself.
 */
function switchBehind(
  query: Query,
  { n }: JournalRecord,
  { facts }: Verdict,
  rule: AnyRule,
): RuleOverride | null {
  if (!isRecordedLate(rule)) return switchAt(query, rule, n);
  const { broken: name } = facts;
  return typeof name === 'string' ? { type: 'switch', name } : null;
}

/** Returns `{}` if a switch made the rule's result constant, since it then needs no inputs. Otherwise returns null (unknown). */
const noValuesNeeded = (rule: AnyRule, override: RuleOverride | null): Decision['values'] =>
  override?.type === 'switch' &&
  rule.holds !== undefined &&
  predicateUnder(rule, override.name).length === 0
    ? {}
    : null;

/** Returns the decision made by a student's expression that replaced the rule, or null if no such expression decided. */
function writtenDecision(
  query: Query,
  record: JournalRecord,
  verdict: Verdict,
  rule: AnyRule,
): Decision | null {
  const override = overrideAt(query, rule, record.n);
  const decision = { rule: rule.id, record: record.n, holds: verdict.holds };
  const [answer, ...others] =
    [exerciseOf(rule) ?? rule.id, rule.id]
      .map((name) => answersBehind(query, record, verdict, name))
      .find((answers) => answers.length > 0) ?? [];
  if (answer === undefined)
    return override?.type === 'written' ? { ...decision, override, values: null } : null;
  // If a rule is both rewritten and switched off, the node evaluates the student's expression but ignores the result.
  if (answer.rule === rule.id && override?.type === 'switch') return null;
  const values = others.length === 0 ? answer.facts : null;
  return { ...decision, override: overrideBy(answer), values };
}

const overrideBy = ({ rule: name, text }: RuleAnswer): RuleOverride => ({
  type: 'written',
  name,
  text,
});

/** Some exercises replace two rules at once. Their results are shown under the rule that checks for a majority. */
const MAIN_RULES: Readonly<Record<string, string>> = {
  commit: 'raft/commit-quorum',
  read: 'raft/read-index-quorum',
};

/** Converts a recorded evaluation of a student's expression into a `Decision` for the rule that it replaces. */
export function decisionOfAnswer({ n, event }: RecordOf<'node/rule-asked'>): Decision {
  const name = event.rule;
  const rule = MAIN_RULES[name] ?? ALL_RULES.find((each) => exerciseOf(each) === name)?.id ?? name;
  return { rule, record: n, override: overrideBy(event), holds: event.said, values: event.facts };
}

/** Infers a decision from an event that does not record the rule's result. Returns null if none can be inferred. */
export function impliedDecision(query: Query, record: JournalRecord): Decision | null {
  const implied = impliedVerdict(query, record);
  if (implied === null) return null;
  const { rule: id, holds, assumesRule = false } = implied;
  const rule = must(ruleById(id), `the rule ${id}`);
  const override = overrideAt(query, rule, record.n);
  const values = assumesRule && override !== null ? noValuesNeeded(rule, override) : implied.facts;
  if (override?.type === 'written')
    return writtenDecision(query, record, { rule: id, holds, facts: values ?? {} }, rule);
  // If the rule was overridden, the rejection may have come from a different check, so infer nothing.
  if (override !== null && !holds) return null;
  return { rule: id, record: record.n, override, holds, values };
}

/** Returns the decisions that a record contains, followed by the one that it implies, if any. */
export function decisionsIn(query: Query, record: JournalRecord): Decision[] {
  const { event } = record;
  if (event.type === 'node/rule-asked') return [decisionOfAnswer({ ...record, event })];
  const recorded = verdictsIn(record).map((verdict) => decisionOf(query, record, verdict));
  return recorded.concat(impliedDecision(query, record) ?? []);
}
