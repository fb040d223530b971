// Asks a rule. This is the only place where a switch, an edition or a written rule takes the place of a predicate.

import type { FactValue } from '../../base/flat-rule.ts';
import type { AnyRule, Broken, Rule, Verdict } from './rule.ts';
import { predicateUnder, switchOf } from './switches.ts';
import { ask, decidedBy, writtenIn } from './written-rules.ts';

/** The rule's verdict on these facts. The caller acts on it, and may put it into the journal. */
export function decide<Facts>(rule: Rule<Facts>, facts: NoInfer<Facts>, broken: Broken): Verdict {
  const recorded = rule.recorded?.(facts) ?? (facts as Verdict['facts']);
  const verdict = { rule: rule.id, holds: rule.holds(facts), facts: recorded };
  if (broken.length === 0) return verdict;
  return askLearner(rule, facts, overridden(rule, facts, verdict, broken), broken);
}

/** The same decision as a plain yes or no. It is faster in an ordinary cluster, because it builds no verdict. */
export const holds = <Facts>(rule: Rule<Facts>, facts: NoInfer<Facts>, broken: Broken): boolean =>
  broken.length === 0 ? rule.holds(facts) : decide(rule, facts, broken).holds;

/** Whether a node carries out a procedure, or the further steps that belong to a rule. */
export const isOn = (rule: AnyRule, broken: Broken): boolean =>
  switchOf(rule, broken) === undefined;

/** Whether a switch reversed this verdict of a store's rule. */
export const wasOverruled = ({ facts }: Verdict): boolean => facts['broken'] === true;

/**
 * Applies the rule's switch, and an expression that was written under its id. The layers differ in how they mark a
 * verdict, and in what wins if a rule is both switched off and written. Stored journals depend on these differences.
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
  switch (rule.id.slice(0, rule.id.indexOf('/'))) {
    case 'raft':
      return rewritten(rule, overruled(verdict, answer), broken);
    case 'txn':
    case 'mvcc': {
      const first = broken.find((id) => id === rule.id || id === rule.mutation) ?? name;
      return { ...verdict, holds: answer, facts: { ...verdict.facts, broken: first } };
    }
    default:
      return overruled(rewritten(rule, verdict, broken), answer);
  }
}

/** Marks the verdict only if the switch changed it. */
const overruled = (verdict: Verdict, answer: boolean): Verdict =>
  verdict.holds === answer
    ? verdict
    : { ...verdict, holds: answer, facts: { ...verdict.facts, broken: true } };

/** Lets an expression that was written under the rule's id decide. Without one, the verdict is unchanged. */
function rewritten({ id, writable = {} }: Rule<never>, verdict: Verdict, broken: Broken): Verdict {
  const written = writtenIn(broken);
  const expression = written?.get(id);
  if (written === null || expression === undefined) return verdict;
  const facts = Object.fromEntries(
    Object.keys(writable).map((name) => [name, (verdict.facts[name] ?? null) as FactValue]),
  );
  return decidedBy(verdict, expression, facts, ask(written, id, facts, verdict.holds));
}

/** Lets a learner's answer to the rule's exercise decide, unless the exercise leaves this case to TiKV. */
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
  const said = ask(written, exercise.name, question.facts, question.tikvSays ?? verdict.holds);
  if (said && question.ignoresYes === true) return verdict;
  return decidedBy(verdict, expression, question.facts, said);
}
