// Rules that somebody wrote as expressions, which decide in place of TiKV's. They reach a node as entries of its list
// of rules that are switched off, so every part of the engine that has that list can ask them.

import { assert, must } from '../../base/assert.ts';
import {
  compileRule,
  filledIn,
  ruleSays,
  type Compiled,
  type Facts,
  type FactValue,
  type FlatRule,
} from '../../base/flat-rule.ts';
import type { Plain } from '../../base/plain.ts';
import { WRITABLE_RULES } from './writable-rules.ts';

/** By the name of the decision. */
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

/** The entry for a node's list. */
export const writtenEntry = (rule: string, text: string): string => `${MARK}${rule} ${text}`;

export const compileWritten = (rule: string, text: string): Compiled =>
  compileRule(text, must(WRITABLE_RULES.get(rule), `the facts of ${rule}`));

/** The written rules after this command. */
export function withWrittenRule(
  written: Readonly<Record<string, string>>,
  { rule, text }: { readonly rule: string; readonly text: string | null },
): Record<string, string> {
  const { [rule]: _replaced, ...others } = written;
  return text === null ? others : { ...others, [rule]: text };
}

const compiled = new WeakMap<readonly string[], WrittenRules | null>();

/** The written rules in a node's list, or null if it has none. */
export function writtenIn(broken: readonly string[]): WrittenRules | null {
  if (broken.length === 0) return null;
  const known = compiled.get(broken);
  if (known !== undefined) return known;
  const rules = new Map<string, FlatRule>();
  for (const entry of broken.filter((each) => each.startsWith(MARK))) {
    const end = entry.indexOf(' ', MARK.length);
    const name = entry.slice(MARK.length, end);
    const result = compileWritten(name, entry.slice(end + 1));
    assert(result.ok, 'a written rule was checked before it reached a node');
    rules.set(name, result.rule);
  }
  const found = rules.size === 0 ? null : rules;
  compiled.set(broken, found);
  return found;
}

/** Set only during one synchronous step of one node. Rules are pure functions, so they have no outbox to write to. */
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

interface AnyVerdict {
  readonly rule: string;
  readonly holds: boolean;
  readonly facts: Readonly<Record<string, Plain>>;
}

/** The verdict as a written rule decided it. `why` shows its fact `written` in place of TiKV's reason. */
export function decidedBy<V extends AnyVerdict>(
  verdict: V,
  { text }: FlatRule,
  facts: Facts,
  holds: boolean,
): V {
  const written = `\`${text}\` is \`${filledIn(text, facts)}\` here`;
  return { ...verdict, holds, facts: { ...verdict.facts, written } };
}

/** The verdict of the written rule of this name on these facts, or TiKV's own if there is none. */
export function rewritten<V extends AnyVerdict>(
  verdict: V,
  written: WrittenRules | null,
  rule: string,
  facts: Facts,
): V {
  const flat = written?.get(rule);
  if (written === null || flat === undefined) return verdict;
  return decidedBy(verdict, flat, facts, ask(written, rule, facts, verdict.holds));
}

/** The same for a rule that is written under the verdict's own name, over the verdict's own facts. */
export function rewrittenByName<V extends AnyVerdict>(verdict: V, written: WrittenRules | null): V {
  if (written === null || !written.has(verdict.rule)) return verdict;
  const names = Object.keys(WRITABLE_RULES.get(verdict.rule) ?? {});
  const facts = names.map((name) => [name, (verdict.facts[name] ?? null) as FactValue] as const);
  return rewritten(verdict, written, verdict.rule, Object.fromEntries(facts));
}
