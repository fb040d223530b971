// A switch is a name that turns a rule off or weakens it: either the rule's id or a mutation. This file finds a rule's
// switches, and the predicate that each one selects.

import type { AnyRule, Broken, MutationId, Predicate, Rule } from './rule.ts';

const known = new WeakMap<AnyRule, readonly string[]>();

/** Returns every name that switches the rule off or weakens it. Some rules have no such name. */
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

/** Returns the rule's active switch, if it has one. If `broken` contains several, the last one wins. */
export function switchOf(rule: AnyRule, broken: Broken): string | undefined {
  if (broken.length === 0) return undefined;
  const names = switchesOf(rule);
  return broken.findLast((name) => names.includes(name));
}

/** The predicate that decides while the rule is switched off under this name. */
export const predicateUnder = <Facts>(rule: Rule<Facts>, name: string): Predicate<Facts> =>
  rule.variants?.[name as MutationId] ?? rule.off ?? rule.holds;
