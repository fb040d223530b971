// A written rule is an expression that a user wrote to replace one of TiKV's rules. It is stored in the node's `Broken`
// list, along with the rules that are switched off, so any code that has that list can evaluate it.

import { must } from '../../base/assert.ts';
import {
  filledIn,
  parseCheckedRule,
  ruleSays,
  type Facts,
  type FlatRule,
} from '../../base/flat-rule.ts';
import type { Broken, Verdict } from './rule.ts';

/** The expressions, keyed by the exercise or rule that each one replaces. */
export type WrittenRules = ReadonlyMap<string, FlatRule>;

/** What a written rule said, and what TiKV's own would have said. */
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

/** The written rules in a node's list, or null if it has none. */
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
 * Collects the answers for the journal during one synchronous step of one node. It is a module variable because rules
 * are asked from pure functions, which have no outbox to write to.
 */
let heard: RuleAnswer[] | null = null;

/** Runs `work`, and adds every answer of a written rule to `answers`, even if it throws. */
export function hearingAnswers<T>(answers: RuleAnswer[], work: () => T): T {
  heard = answers;
  try {
    return work();
  } finally {
    heard = null;
  }
}

/** Asks the written rule of this name, which must exist. */
export function ask(written: WrittenRules, rule: string, facts: Facts, tikvSays: boolean): boolean {
  const flat = must(written.get(rule), `the written rule ${rule}`);
  const said = ruleSays(flat, facts);
  heard?.push({ rule, text: flat.text, facts, said, tikvSays });
  return said;
}

/**
 * Returns the verdict with a written rule's answer. The added fact `written` holds the expression and its values, which
 * the `why` command shows in place of TiKV's reason.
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
