// Finds out whether a rule was overridden at a given point in the journal. It may have been switched off, missing from an
// older edition (engine version), or replaced by a user's expression.

import type { Command } from '../../../sim/command.ts';
import { NEWEST_EDITION } from '../../../tikv/editions.ts';
import { expressionWins } from '../../../tikv/rules/decide.ts';
import type { AnyRule } from '../../../tikv/rules/rule.ts';
import { switchOf } from '../../../tikv/rules/switches.ts';
import { during, type Query } from '../journal/search.ts';
import type { RuleOverride } from './decision.ts';

/** Returns the commands of one type, split into those before record `n` and those since. */
function commandsAround<Type extends Command['type']>(
  query: Query,
  type: Type,
  n: number,
): Record<'before' | 'since', Extract<Command, { type: Type }>[]> {
  const { world } = query;
  const before: Extract<Command, { type: Type }>[] = [];
  const since: typeof before = [];
  for (const issued of during(query, 'command/given', { from: 0, to: world.at })) {
    const { command } = issued.event;
    if (command.type === type && issued.n < world.records)
      (issued.n < n ? before : since).push(command as (typeof before)[number]);
  }
  return { before, since };
}

/** Returns the edition (engine version) that the cluster was running at journal record `n`. */
export function editionAt(query: Query, n: number): number {
  const { edition = NEWEST_EDITION, firstEdition = edition, records } = query;
  const { before, since } = commandsAround(query, 'upgrade', n);
  // If old records have been dropped, an upgrade may have been among them, so the first edition cannot be assumed.
  return (
    before.at(-1)?.edition ??
    (since.length > 0 || records.completeFrom === 0 ? firstEdition : edition)
  );
}

/**
 * Returns the rules that were switched off at record `n`, oldest first. Works backward from the current set by undoing
 * later commands, because the earlier commands may have been dropped from the journal.
 */
function switchesAt(query: Query, n: number): string[] {
  const { before, since } = commandsAround(query, 'mutate', n);
  const names = new Set(query.world.broken);
  for (const { rule, on } of since.toReversed()) {
    if (on) names.delete(rule);
    else names.add(rule);
  }
  const order = [...(query.world.cluster.broken ?? []), ...before.map(({ rule }) => rule)];
  return [...names].toSorted((a, b) => order.lastIndexOf(a) - order.lastIndexOf(b));
}

/** Returns why the rule was off at record `n` (a switch or an older engine version), or null if it was on. */
export function switchAt(query: Query, rule: AnyRule, n: number): RuleOverride | null {
  if (rule.edition !== undefined) {
    const edition = editionAt(query, n);
    if (edition < rule.edition) return { type: 'edition', edition };
  }
  const name = switchOf(rule, switchesAt(query, n));
  return name === undefined ? null : { type: 'switch', name };
}

/** Returns the user's expression for the rule or exercise `name` as of record `n`, or null if there was none. */
function writtenAt(query: Query, name: string, n: number): RuleOverride | null {
  const { before, since } = commandsAround(query, 'write-rule', n);
  const text = since.some(({ rule }) => rule === name)
    ? before.findLast(({ rule }) => rule === name)?.text
    : query.world.written[name];
  return typeof text === 'string' ? { type: 'written', name, text } : null;
}

export const exerciseOf = (rule: AnyRule): string | null =>
  rule.holds === undefined ? null : (rule.exercise?.name ?? null);

/**
 * Returns the override that applied to the rule at record `n`, or null if there was none. A student's answer to an
 * exercise takes precedence over all other overrides.
 */
export function overrideAt(query: Query, rule: AnyRule, n: number): RuleOverride | null {
  const exercise = exerciseOf(rule);
  const answer = exercise === null ? null : writtenAt(query, exercise, n);
  const off = switchAt(query, rule, n);
  const written = writtenAt(query, rule.id, n);
  return answer ?? (expressionWins(rule) ? (written ?? off) : (off ?? written));
}
