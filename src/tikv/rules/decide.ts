// Evaluates the engine's rules, which are named yes-or-no decisions. A rule's own predicate normally decides, but the
// rule may be switched off, missing from the node's engine version (edition), or replaced by an expression that a user
// wrote. This file applies those overrides, which are listed in `broken`.

import type { FactValue } from '../../base/flat-rule.ts';
import type { AnyRule, Broken, Rule, Verdict } from './rule.ts';
import { predicateUnder, switchOf } from './switches.ts';
import { ask, decidedBy, writtenIn } from './written-rules.ts';

/** Returns the rule's verdict on these facts. The caller acts on the verdict, and may record it in the journal. */
export function decide<Facts>(rule: Rule<Facts>, facts: NoInfer<Facts>, broken: Broken): Verdict {
  const recorded = rule.recorded?.(facts) ?? (facts as Verdict['facts']);
  const verdict = { rule: rule.id, holds: rule.holds(facts), facts: recorded };
  if (broken.length === 0) return verdict;
  return askLearner(rule, facts, overridden(rule, facts, verdict, broken), broken);
}

/** Like `decide`, but returns only yes or no. While `broken` is empty, this saves the cost of building a verdict. */
export const holds = <Facts>(rule: Rule<Facts>, facts: NoInfer<Facts>, broken: Broken): boolean =>
  broken.length === 0 ? rule.holds(facts) : decide(rule, facts, broken).holds;

/** Returns true unless the rule is switched off or weakened. It guards steps that have no predicate to evaluate. */
export const isOn = (rule: AnyRule, broken: Broken): boolean =>
  switchOf(rule, broken) === undefined;

/** Checks whether switching the rule off reversed this verdict. Does not work for `txn` and `mvcc` rules (see `overridden`). */
export const wasOverruled = ({ facts }: Verdict): boolean => facts['broken'] === true;

/** Checks whether a user's expression takes precedence over switching the rule off, which is true only for Raft rules. */
export const expressionWins = ({ id }: Pick<AnyRule, 'id'>): boolean => id.startsWith('raft/');

/**
 * Overrides the verdict if the rule is switched off, or if a user wrote an expression for it. A `txn` or `mvcc` verdict
 * always records the name under which the rule was switched off. Other verdicts get `broken: true`, and only if the
 * answer changed. Stored journals depend on these differences.
 */
function overridden<Facts>(
  rule: Rule<Facts>,
  facts: Facts,
  verdict: Verdict,
  broken: Broken,
): Verdict {
  const name = switchOf(rule, broken);
  if (name === undefined) return rewritten(rule, verdict, broken);
  const answer = predicateUnder(rule, name)(facts);
  if (expressionWins(rule)) return rewritten(rule, overruled(verdict, answer), broken);
  if (rule.id.startsWith('txn/') || rule.id.startsWith('mvcc/')) {
    const first = broken.find((id) => id === rule.id || id === rule.mutation) ?? name;
    return { ...verdict, holds: answer, facts: { ...verdict.facts, broken: first } };
  }
  return overruled(rewritten(rule, verdict, broken), answer);
}

/** Sets the verdict's result to that of the switched-off rule, and adds `broken: true` if this changes it. */
const overruled = (verdict: Verdict, answer: boolean): Verdict =>
  verdict.holds === answer
    ? verdict
    : { ...verdict, holds: answer, facts: { ...verdict.facts, broken: true } };

/** If a user wrote an expression for this rule, returns that expression's verdict instead of the given one. */
function rewritten({ id, writable = {} }: Rule<never>, verdict: Verdict, broken: Broken): Verdict {
  const written = writtenIn(broken);
  const expression = written?.get(id);
  if (written === null || expression === undefined) return verdict;
  const facts = Object.fromEntries(
    Object.keys(writable).map((name) => [name, (verdict.facts[name] ?? null) as FactValue]),
  );
  return decidedBy(verdict, expression, facts, ask(written, id, facts, verdict.holds));
}

/**
 * If a student wrote an expression for the rule's exercise, returns that expression's verdict. In the special cases
 * that the exercise does not cover, the given verdict is returned unchanged.
 */
function askLearner<Facts>(
  { exercise }: Rule<Facts>,
  facts: Facts,
  verdict: Verdict,
  broken: Broken,
): Verdict {
  if (exercise?.question === undefined) return verdict;
  const written = writtenIn(broken);
  const expression = written?.get(exercise.name);
  if (written === null || expression === undefined) return verdict;
  const question = exercise.question(facts);
  if (question === null) return verdict;
  const answer = ask(written, exercise.name, question.facts, question.tikvSays ?? verdict.holds);
  if (answer && question.ignoresYes === true) return verdict;
  return decidedBy(verdict, expression, question.facts, answer);
}
