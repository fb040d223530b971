// The engine evaluates a rule many times in a run. This file finds the evaluation that a lesson step explains.

import type { Query } from '../projections/topics/journal/search.ts';
import type { Decision } from '../projections/topics/rules/decision.ts';
import { decisionsIn, ruleStatus } from '../projections/topics/rules/decisions.ts';
import type { JournalRecord } from '../sim/record.ts';
import { ruleLinkOf, rulesSwitchedBy } from './rule-link.ts';
import type { SceneQuestion, AlternativeRun, RuleLink } from './scene-format.ts';
import type { StepDone } from './scene-run.ts';

/** The ids of the rules that these console lines switch off. */
export const rulesSwitchedIn = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => {
    const [verb, name = '', state] = line.trim().toLowerCase().split(/\s+/);
    return verb === 'mutate' && state !== 'off' ? rulesSwitchedBy(name) : [];
  });

/**
 * An answer option can have an alternative script (`world`) in which that answer is right. Returns a reference to the
 * rule that the script switches off, or null if there is none. If the question refers to the same rule, the expected
 * result (`holds`) is inverted, because the rule gives the opposite result in that script.
 */
export function alternativeRuleLink(
  ask: SceneQuestion,
  { script }: AlternativeRun,
): RuleLink | null {
  const rules = rulesSwitchedIn(script.flatMap((step) => step.do));
  const link = ruleLinkOf(ask);
  if (link !== null && rules.includes(link.rule))
    return { rule: link.rule, ...(link.holds !== undefined && { holds: !link.holds }) };
  return rules[0] === undefined ? null : { rule: rules[0] };
}

interface Candidate {
  readonly decision: Decision;
  /** The keys, Regions or log entries that the decision concerns, in highlight syntax such as `key:ann`. */
  readonly subjects: readonly string[];
}

/**
 * Returns the last evaluation of `link.rule` during the step `link.step`, which defaults to the last of `steps`. If the
 * evaluations in that step differ in outcome or subject, it is unclear which one the lesson means. The rule is then
 * returned without any values, because values from the wrong evaluation would mislead.
 */
export function stepDecision(query: Query, link: RuleLink, steps: readonly StepDone[]): Decision {
  const index = steps.findLastIndex(({ id }) => id === (link.step ?? id));
  const highlights = (steps.at(-1)?.highlight ?? []).map(asSubject);
  const isHighlighted = (subject: string): boolean => highlights.includes(subject);
  const isUnrelated = (subject: string): boolean =>
    !isHighlighted(subject) && highlights.some((each) => kindOf(each) === kindOf(subject));
  const candidates = recordsBetween(query, steps[index - 1]?.at ?? 0, steps[index]?.at ?? 0)
    .flatMap((record) => candidatesIn(query, record, link))
    .filter(({ subjects }) => !subjects.some(isUnrelated));
  const cases = candidates.map(({ decision, subjects }) =>
    [
      isCommitRule(link) || decision.holds,
      ...subjects.filter((subject) => !isHighlighted(subject)),
    ].join(),
  );
  const last = candidates.at(-1);
  return last !== undefined && new Set(cases).size === 1
    ? last.decision
    : ruleStatus(query, link.rule);
}

/** A leader evaluates Raft's commit rules repeatedly until an entry commits, so only their last outcome matters. */
const isCommitRule = ({ rule }: RuleLink): boolean => rule.startsWith('raft/commit-');

/** Normalizes a highlight for comparison: `lock:ann` becomes `key:ann`, and `entry:s1/7` becomes `entry:7`. */
const asSubject = (highlight: string): string =>
  highlight.replace(/^lock:/, 'key:').replace(/^entry:s\d+\//, 'entry:');

const kindOf = (subject: string): string => subject.slice(0, subject.indexOf(':'));

function candidatesIn(query: Query, record: JournalRecord, link: RuleLink): Candidate[] {
  const { event } = record;
  return decisionsIn(query, record)
    .filter(({ rule, holds }) => rule === link.rule && holds === (link.holds ?? holds))
    .map((decision) => {
      const { key = 'key' in event ? event.key : null, index } = decision.values ?? {};
      if (typeof key === 'string') return { decision, subjects: [`key:${key}`] };
      const subjects: string[] = [];
      if ('region' in event && typeof event.region === 'number')
        subjects.push(`region:r${event.region}`);
      if (isCommitRule(link) && typeof index === 'number') subjects.push(`entry:${index}`);
      return { decision, subjects };
    });
}

/** Returns the records between `from` and `to`, which are the end times of two steps in milliseconds. */
function recordsBetween({ world, records }: Query, from: number, to: number): JournalRecord[] {
  const found: JournalRecord[] = [];
  for (let n = records.completeFrom; n < world.records; n++) {
    const record = records.numbered(n);
    if (record === null || isAfter(record, to)) break;
    if (found.length > 0 || isAfter(record, from)) found.push(record);
  }
  return found;
}

/**
 * Whether a record comes after the step that ended at `millis`. A command at exactly that instant does, because the next
 * step issues its commands without letting time pass.
 */
function isAfter({ at, event }: JournalRecord, millis: number): boolean {
  const end = Math.round(millis * 1000);
  return at > end || (at === end && event.type === 'command/given');
}
