// A written rule is an expression that a user wrote to replace one of TiKV's rules. It is stored in the node's `Broken`
// list, along with the rules that are switched off, so any code that has that list can evaluate it.

import { must } from '../../base/assert.ts';
import {
  filledIn,
  parseCheckedRule,
  evaluateRule,
  type Facts,
  type FlatRule,
} from '../../base/flat-rule.ts';
import type { Broken, Verdict } from './rule.ts';

/** The expressions, keyed by the exercise or rule that each one replaces. */
export type WrittenRules = ReadonlyMap<string, FlatRule>;

/** One evaluation of a user's expression: its inputs, its result, and the result that TiKV's rule would have given. */
export interface RuleAnswer {
  readonly rule: string;
  readonly text: string;
  readonly facts: Facts;
  readonly said: boolean;
  readonly tikvSays: boolean;
}

const MARK = 'written:';

/** Encodes an expression as an entry of a node's `Broken` list. */
export const writtenEntry = (rule: string, text: string): string => `${MARK}${rule} ${text}`;

/** Applies a `rule` command to the cluster's expressions. A null text restores TiKV's rule. */
export function withWrittenRule(
  written: Readonly<Record<string, string>>,
  { rule, text }: { readonly rule: string; readonly text: string | null },
): Record<string, string> {
  const { [rule]: _replaced, ...others } = written;
  return text === null ? others : { ...others, [rule]: text };
}

const compiled = new WeakMap<Broken, WrittenRules | null>();

/** Parses the user's expressions in a node's `Broken` list, and caches them. Returns null if there are none. */
export function writtenIn(broken: Broken): WrittenRules | null {
  if (broken.length === 0) return null;
  const known = compiled.get(broken);
  if (known !== undefined) return known;
  const rules = new Map<string, FlatRule>();
  for (const entry of broken.filter((each) => each.startsWith(MARK))) {
    const end = entry.indexOf(' ', MARK.length);
    const name = entry.slice(MARK.length, end);
    rules.set(name, parseCheckedRule(entry.slice(end + 1)));
  }
  const found = rules.size === 0 ? null : rules;
  compiled.set(broken, found);
  return found;
}

/**
 * Collects the results of the user's expressions during one synchronous step of one node, for the journal. It is a
 * module variable because rules are evaluated in pure functions, which cannot emit events.
 */
let collected: RuleAnswer[] | null = null;

/** Runs `work`, and appends each evaluation of a user's expression to `answers`, even if `work` then throws. */
export function collectAnswers<T>(answers: RuleAnswer[], work: () => T): T {
  collected = answers;
  try {
    return work();
  } finally {
    collected = null;
  }
}

/** Evaluates the user's expression for `rule`, which must exist, and records the result for the journal. */
export function ask(written: WrittenRules, rule: string, facts: Facts, tikvSays: boolean): boolean {
  const flat = must(written.get(rule), `the written rule ${rule}`);
  const said = evaluateRule(flat, facts);
  collected?.push({ rule, text: flat.text, facts, said, tikvSays });
  return said;
}

/**
 * Returns a copy of `verdict` that has the result of the user's expression. The added fact `written` holds the
 * expression and its values, which the `why` command shows in place of TiKV's reason.
 */
export function decidedBy(
  verdict: Verdict,
  { text }: FlatRule,
  facts: Facts,
  holds: boolean,
): Verdict {
  const written = `\`${text}\` is \`${filledIn(text, facts)}\` here`;
  return { ...verdict, holds, facts: { ...verdict.facts, written } };
}
