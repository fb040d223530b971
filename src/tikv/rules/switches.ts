// The names that switch a rule off, and what decides under each of them.

import type { AnyRule, Broken, MutationId, Predicate, Rule } from './rule.ts';

const known = new WeakMap<AnyRule, readonly string[]>();

/** Every name that switches the rule off or weakens it. There is none for a rule that always decides. */
export function switchesOf(rule: AnyRule): readonly string[] {
  let names = known.get(rule);
  if (names === undefined) {
    const isProcedure = rule.holds === undefined;
    names = [
      ...(isProcedure || rule.off !== undefined ? [rule.id] : []),
      ...(rule.mutation === undefined ? [] : [rule.mutation]),
      ...(isProcedure ? [] : Object.keys(rule.variants ?? {})),
    ];
    known.set(rule, names);
  }
  return names;
}

/** The name under which the rule is switched off, if it is. Of several, the latest counts. */
export function switchOf(rule: AnyRule, broken: Broken): string | undefined {
  if (broken.length === 0) return undefined;
  const names = switchesOf(rule);
  return broken.findLast((name) => names.includes(name));
}

/** The predicate that decides while the rule is switched off under this name. */
export const predicateUnder = <Facts>(rule: Rule<Facts>, name: string): Predicate<Facts> =>
  rule.variants?.[name as MutationId] ?? rule.off ?? rule.holds;
