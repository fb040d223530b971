// Encodes an exercise's answer as the expected result of each test case, so that the students' copy does not reveal the
// expression. Existing links depend on the order of the cases, so it must never change.

import type { Facts } from '../base/flat-rule.ts';
import type { Fact, CaseOutcomes } from './exercise.ts';

/** Lists every combination of the facts' values, including impossible ones. The last fact varies fastest. */
export function everyCase(facts: readonly Fact[]): Facts[] {
  let cases: Facts[] = [{}];
  for (const { name, values } of facts)
    cases = cases.flatMap((known) => values.map((value) => ({ ...known, [name]: value })));
  return cases;
}

/** The index of a case in `everyCase`, or null if one of its values is not listed. */
export function caseIndexOf(facts: readonly Fact[], given: Facts): number | null {
  let index = 0;
  for (const { name, values } of facts) {
    const at = values.indexOf(given[name] ?? null);
    if (at < 0) return null;
    index = index * values.length + at;
  }
  return index;
}

/** Returns a key for a case, with each number replaced by its rank, so that only the numbers' relative order matters. */
function rankKey(facts: readonly Fact[], given: Facts): string {
  const values = facts.map(({ name }) => given[name] ?? null);
  const numbers = values.filter((value) => typeof value === 'number');
  const rank = (number: number) => numbers.filter((other) => other < number).length;
  return JSON.stringify(values.map((value) => (typeof value === 'number' ? rank(value) : value)));
}

const feedbackCache = new WeakMap<CaseOutcomes, Map<string, string>>();

/**
 * Returns the index of the feedback for a case. An unlisted case gets the feedback of the listed cases whose numbers are
 * in the same relative order, if they all agree.
 */
export function mistakeIn(
  facts: readonly Fact[],
  outcomes: CaseOutcomes,
  given: Facts,
): number | null {
  const { mistakes = '' } = outcomes;
  let byRankKey = feedbackCache.get(outcomes);
  if (byRankKey === undefined) {
    byRankKey = new Map();
    feedbackCache.set(outcomes, byRankKey);
    for (const [i, each] of everyCase(facts).entries()) {
      const key = rankKey(facts, each);
      const code = mistakes.charAt(i);
      // Ignore cases that cannot occur.
      if (outcomes.answers[i] === '-') continue;
      byRankKey.set(key, (byRankKey.get(key) ?? code) === code ? code : '-');
    }
  }
  const index = caseIndexOf(facts, given);
  const code = index === null ? byRankKey.get(rankKey(facts, given)) : mistakes[index];
  return code === undefined || code === '-' ? null : Number(code);
}
