// Reads the decisions of rules from the journal. Nothing is decided again here.

import type { JournalRecord } from '../../../sim/record.ts';
import { ALL_RULES, ruleById } from '../../../tikv/node/all-rules.ts';
import { type AnyRule, type Verdict } from '../../../tikv/rules/rule.ts';
import { type Asked, type RecordOf } from '../journal/search.ts';
import { exerciseOf, overrideAt, switchAt } from './decision-overrides.ts';
import { type Decision, type Override } from './decision.ts';
import { must } from '../../../base/assert.ts';
import type { RuleAnswer } from '../../../tikv/rules/written-rules.ts';
import { impliedVerdict } from './decision-implied.ts';
import { valuesOf } from './decision-values.ts';
import { answersBehind } from './decision-written.ts';
import { predicateUnder } from '../../../tikv/rules/switches.ts';

/** A rule without a recorded verdict, as it was at this record, or else as it is now. */
export function ruleAlone(asked: Asked, id: string, record: JournalRecord | null = null): Decision {
  const rule = ruleById(id);
  const override = rule ? overrideAt(asked, rule, record?.n ?? asked.world.records) : null;
  return { rule: id, record: record?.n ?? null, override, holds: null, values: null };
}

export function verdictsIn({ event }: JournalRecord): readonly Verdict[] {
  if ('verdicts' in event) return event.verdicts;
  return 'verdict' in event && event.verdict ? [event.verdict] : [];
}

/** The decision behind one of a record's verdicts. */
export function decisionOf(asked: Asked, record: JournalRecord, verdict: Verdict): Decision {
  const rule = must(ruleById(verdict.rule), `the rule ${verdict.rule}`);
  const override = switchBehind(asked, record, verdict, rule);
  // An exercise leaves special cases to the rule itself, so only the verdict's mark shows that a written rule was asked.
  const written = 'written' in verdict.facts ? writtenDecision(asked, record, verdict, rule) : null;
  const { holds } = verdict;
  return (
    written ?? {
      rule: rule.id,
      record: record.n,
      override,
      holds,
      values: valuesOf(verdict) ?? noValuesNeeded(rule, override),
    }
  );
}

/** A transaction's rules name their switch in the verdict. Their record comes later, when the switch may have changed. */
function switchBehind(
  asked: Asked,
  { n }: JournalRecord,
  { facts }: Verdict,
  rule: AnyRule,
): Override | null {
  if (!/^(txn|mvcc)\//.test(rule.id)) return switchAt(asked, rule, n);
  const { broken: name } = facts;
  return typeof name === 'string' ? { type: 'switch', name } : null;
}

/** Most switches leave a constant in the rule's place, which needs no facts. For any other code this returns null. */
const noValuesNeeded = (rule: AnyRule, override: Override | null): Decision['values'] =>
  override?.type === 'switch' &&
  rule.holds !== undefined &&
  predicateUnder(rule, override.name).length === 0
    ? {}
    : null;

/** The decision as a written rule made it, or null if none was in force. */
function writtenDecision(
  asked: Asked,
  record: JournalRecord,
  verdict: Verdict,
  rule: AnyRule,
): Decision | null {
  const override = overrideAt(asked, rule, record.n);
  const decision = { rule: rule.id, record: record.n, holds: verdict.holds };
  const [answer, ...others] =
    [exerciseOf(rule) ?? rule.id, rule.id]
      .map((name) => answersBehind(asked, record, verdict, name))
      .find((answers) => answers.length > 0) ?? [];
  if (answer === undefined)
    return override?.type === 'written' ? { ...decision, override, values: null } : null;
  // A store or PD still asks an expression that was written under the rule's id, even if a switch then overrules it.
  if (answer.rule === rule.id && override?.type === 'switch') return null;
  return {
    ...decision,
    override: overrideBy(answer),
    values: others.length === 0 ? answer.facts : null,
  };
}

const overrideBy = ({ rule: name, text }: RuleAnswer): Override => ({
  type: 'written',
  name,
  text,
});

/** These exercises replace two rules each. Their answers are shown with the rule that counts the majority. */
const MAIN_RULES: Readonly<Record<string, string>> = {
  commit: 'raft/commit-quorum',
  read: 'raft/read-index-quorum',
};

/** One answer of a written rule, as a decision of the rule that it replaces. */
export function decisionOfAnswer({ n, event }: RecordOf<'node/rule-asked'>): Decision {
  const name = event.rule;
  const rule = MAIN_RULES[name] ?? ALL_RULES.find((each) => exerciseOf(each) === name)?.id ?? name;
  return { rule, record: n, override: overrideBy(event), holds: event.said, values: event.facts };
}

/** The decision that an event proves without having its verdict, or null if there is none. */
export function impliedDecision(asked: Asked, record: JournalRecord): Decision | null {
  const implied = impliedVerdict(asked, record);
  if (implied === null) return null;
  const { rule: id, holds, assumesRule = false } = implied;
  const rule = must(ruleById(id), `the rule ${id}`);
  const override = overrideAt(asked, rule, record.n);
  const values = assumesRule && override !== null ? noValuesNeeded(rule, override) : implied.facts;
  if (override?.type === 'written')
    return writtenDecision(asked, record, { rule: id, holds, facts: values ?? {} }, rule);
  // While a rule is switched off, a refusal may have come from another check.
  return override !== null && !holds
    ? null
    : { rule: id, record: record.n, override, holds, values };
}

/** All decisions of one record. */
export function decisionsIn(asked: Asked, record: JournalRecord): Decision[] {
  const { event } = record;
  if (event.type === 'node/rule-asked') return [decisionOfAnswer({ ...record, event })];
  const recorded = verdictsIn(record).map((verdict) => decisionOf(asked, record, verdict));
  return recorded.concat(impliedDecision(asked, record) ?? []);
}

/** The records from number `from` up to, but not including, number `to`. */
interface Stretch {
  readonly from: number;
  readonly to: number;
}

/** The rule's last decision in a stretch of the journal, optionally with this outcome. If there is none, the rule alone. */
export function latestDecision(
  asked: Asked,
  rule: string,
  { from, to }: Stretch,
  holds?: boolean,
): Decision {
  for (let n = Math.min(to, asked.world.records) - 1; n >= from; n--) {
    const record = asked.records.numbered(n);
    if (record === null) break;
    const found = decisionsIn(asked, record).findLast(
      (each) => each.rule === rule && each.holds === (holds ?? each.holds),
    );
    if (found !== undefined) return found;
  }
  return ruleAlone(asked, rule);
}
