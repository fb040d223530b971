// A rule's source text, as `scripts/rule-code.mjs` takes it from the engine, and the code that ran in one decision, with
// the value of each fact.

import type { Plain } from '../../../base/plain.ts';
import { printable } from '../../../base/printable.ts';
import { physicalOf } from '../../../tikv/mvcc/timestamp.ts';
import { ordinalOf, type Transactions } from '../../state/mvcc.ts';
import type { Decision } from './decision.ts';

export interface PredicateCode {
  /** The expression, on one line. */
  readonly text: string;
  /** The names in the text that are facts. */
  readonly facts: readonly string[];
}

export interface FactCode {
  readonly name: string;
  /** The comment above the fact, or an empty string. */
  readonly comment: string;
  readonly isTimestamp: boolean;
}

export interface RuleCode {
  /** The path of the file that declares the rule, from the project's root. */
  readonly file: string;
  /** The name under which that file exports the rule. */
  readonly name: string;
  /** The comment above the declaration, with one line for each paragraph. */
  readonly comment: string;
  readonly facts: readonly FactCode[];
  /** A procedure has no predicate, so this is null. */
  readonly holds: PredicateCode | null;
  readonly off: PredicateCode | null;
  readonly variants: Readonly<Record<string, PredicateCode>>;
}

/** One token of an expression. A use of a fact, such as `keys.length` or `physicalOf(lockTs)`, counts as one token. */
export interface Piece {
  readonly text: string;
  /** The fact that the piece reads, or null for an operator, a literal or a space. */
  readonly fact: string | null;
  /**
   * What the piece was in this decision, or null if that is unknown. It is written as code, such as `6`, `'Put'` or
   * `TS_MAX`, except that a timestamp between PD's 12th and 13th is `12½`.
   */
  readonly value: string | null;
}

export interface ShownCode {
  /** Together, their texts are the whole expression. */
  readonly pieces: readonly Piece[];
  /** The recorded verdict, or null if the code is shown without values. */
  readonly result: boolean | null;
  /** Whether timestamps are numbered in PD's order as elsewhere on the page, or given in full. Null if none is shown. */
  readonly timestamps: 'numbered' | 'full' | null;
}

/** A token that may use a fact captures the fact's name, and the member that it reads. */
const TOKEN =
  /'[^']*'|"[^"]*"|physicalOf\((?<timed>\w+)\)|(?<!\.)(?<name>[A-Za-z_]\w*)(?<member>\.length\b|\[\d+\])?|\w+|[-+*/%<>=!&|?:]+\s*|./gsu;

/** With arithmetic or a constant, the result depends on more than the order of the timestamps. */
const COMPUTES = /^(?:[-+*/%1-9]|[<>=]+-|physicalOf)/;

/** The predicate that decided, or null for a procedure. */
function predicateThatRan(code: RuleCode, { override, values }: Decision): PredicateCode | null {
  if (override === null) return code.holds;
  if (override.type === 'written') return { text: override.text, facts: Object.keys(values ?? {}) };
  return (override.type === 'switch' ? code.variants[override.name] : undefined) ?? code.off;
}

/** The code that made this decision, or null for a procedure. Without `transactions`, timestamps are given in full. */
export function shownCode(
  code: RuleCode,
  decision: Decision,
  transactions?: Transactions,
): ShownCode | null {
  const predicate = predicateThatRan(code, decision);
  if (predicate === null) return null;
  const values = decision.holds === null ? null : decision.values;
  const tokens = [...predicate.text.matchAll(TOKEN)].map(({ 0: text, groups = {} }) => {
    const { timed, name = timed, member } = groups;
    const fact = name !== undefined && predicate.facts.includes(name) ? name : null;
    const whole = fact === null ? undefined : values?.[fact];
    if (timed !== undefined && typeof whole === 'number')
      return { text, fact, value: physicalOf(whole), isTimestamp: false };
    const isTimestamp = fact !== null && member !== '.length' && isTimestampIn(code, fact);
    return { text, fact, value: memberOf(whole, member), isTimestamp };
  });
  const timestamps = tokens
    .flatMap(({ value, isTimestamp }) => (isTimestamp ? value : []))
    .filter((value): value is number => typeof value === 'number' && value !== 0);
  const onlyCompares = tokens.every(
    ({ text, value, isTimestamp }) =>
      !COMPUTES.test(text) && (isTimestamp || typeof value !== 'number'),
  );
  const numbers = onlyCompares && transactions ? numbered(timestamps, transactions) : null;
  return {
    pieces: tokens.map(({ text, fact, value, isTimestamp }) => ({
      text,
      fact,
      value: value === undefined ? null : valueText(value, isTimestamp, numbers),
    })),
    result: values === null ? null : decision.holds,
    timestamps: timestamps.length === 0 ? null : numbers === null ? 'full' : 'numbered',
  };
}

/** An exercise renames the facts. If its rule is about timestamps, so are all of its numbers. */
const isTimestampIn = ({ facts }: RuleCode, fact: string): boolean =>
  facts.find(({ name }) => name === fact)?.isTimestamp ?? facts.some((each) => each.isTimestamp);

function memberOf(whole: Plain | undefined, member: string | undefined): Plain | undefined {
  if (member === undefined) return whole;
  if (typeof whole !== 'string' && !Array.isArray(whole)) return undefined;
  return member === '.length' ? whole.length : (whole[Number(member.slice(1, -1))] as Plain);
}

type Numbers = ReadonlyMap<number, string | null>;

/** The page's number for each timestamp. It is null if one has no number or two share one, because a comparison would then change. */
function numbered(timestamps: readonly number[], transactions: Transactions): Numbers | null {
  const numbers = new Map(timestamps.map((ts) => [ts, ordinalOf(transactions, ts)]));
  const distinct = new Set(numbers.values());
  return distinct.size === numbers.size && !distinct.has(null) ? numbers : null;
}

function valueText(value: Plain, isTimestamp: boolean, numbers: Numbers | null): string {
  if (Array.isArray(value))
    return `[${value.map((item: Plain) => valueText(item, isTimestamp, numbers)).join(', ')}]`;
  if (typeof value === 'number') return numbers?.get(value) ?? String(value);
  if (typeof value !== 'string') return JSON.stringify(value);
  if (isTimestamp && value === 'max') return 'TS_MAX';
  return `'${printable(value).replaceAll("'", String.raw`\'`)}'`;
}
