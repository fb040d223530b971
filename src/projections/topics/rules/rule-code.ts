// Prepares a rule's source code for display, annotated with the values from one decision (evaluation of the rule). Also
// defines the format in which `scripts/rule-code.mjs` extracts that code.

import type { Plain } from '../../../base/plain.ts';
import { printable } from '../../../base/printable.ts';
import { physicalOf } from '../../../tikv/mvcc/timestamp.ts';
import { ordinalOf, type Transactions } from '../../state/mvcc.ts';
import type { Decision } from './decision.ts';

export interface PredicateCode {
  /** The expression, on one line. */
  readonly text: string;
  /** The identifiers in `text` that refer to the rule's inputs, which are called facts. */
  readonly facts: readonly string[];
}

export interface FactCode {
  readonly name: string;
  /**
   * The input's doc comment, which is also a translatable message. It may be empty only if no predicate uses the input.
   */
  readonly comment: string;
  readonly isTimestamp: boolean;
  /** True if the value is the id of a peer. */
  readonly isPeer: boolean;
}

export interface RuleCode {
  /** The path of the file that declares the rule, relative to the project root. */
  readonly file: string;
  /** The name under which that file exports the rule. */
  readonly name: string;
  readonly facts: readonly FactCode[];
  /** The rule's normal predicate, or null if the rule is a series of steps with no single expression. */
  readonly holds: PredicateCode | null;
  /** The predicate that runs while the rule is switched off, unless `variants` has one for that switch. */
  readonly off: PredicateCode | null;
  readonly variants: Readonly<Record<string, PredicateCode>>;
}

/** One token of an expression. An access to a rule input, such as `keys.length` or `physicalOf(lockTs)`, is one token. */
export interface CodePiece {
  readonly text: string;
  /** The name of the rule input that this token reads, or null for an operator, a literal or a space. */
  readonly fact: string | null;
  /**
   * The piece's value in this decision, or null if it is unknown. The value is written as code, such as `6`, `'Put'` or
   * `TS_MAX`. A timestamp between the 12th and the 13th that PD issued is written as `12½`.
   */
  readonly value: string | null;
}

export interface ShownCode {
  /** Concatenating the texts of these pieces gives the whole expression. */
  readonly pieces: readonly CodePiece[];
  /** The recorded verdict, or null if this code did not run or its values are unknown. */
  readonly result: boolean | null;
  /** Whether timestamps are shown in full or numbered in the order PD issued them. Null if none are shown. */
  readonly timestamps: 'numbered' | 'full' | null;
}

/** Matches one token. For a possible rule input, the groups capture its name and any member access, such as `.length`. */
const TOKEN =
  /'[^']*'|"[^"]*"|physicalOf\((?<timed>\w+)\)|(?<!\.)(?<name>[A-Za-z_]\w*)(?<member>\.length\b|\[\d+\])?|\w+|[-+*/%<>=!&|?:]+\s*|./gsu;

/**
 * Matches arithmetic and nonzero constants. An expression that contains either depends on exact values, so its
 * timestamps must be shown in full rather than numbered in the order in which PD issued them.
 */
const COMPUTES = /^(?:[-+*/%1-9]|[<>=]+-|physicalOf)/;

/** Returns the predicate that made the decision, either the original or its replacement, or null if there is none. */
function predicateThatRan(code: RuleCode, { override, values }: Decision): PredicateCode | null {
  if (override === null) return code.holds;
  if (override.type === 'written') return { text: override.text, facts: Object.keys(values ?? {}) };
  return (override.type === 'switch' ? code.variants[override.name] : undefined) ?? code.off;
}

/**
 * Splits the expression that made a decision into tokens with their values, for display. Returns null if the rule has
 * no single expression. Timestamps are shown in full if `transactions` is omitted.
 */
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
    const factValue = fact === null ? undefined : values?.[fact];
    if (timed !== undefined && typeof factValue === 'number')
      return { text, fact, value: physicalOf(factValue), isTimestamp: false };
    const isTimestamp = fact !== null && member !== '.length' && factIs('isTimestamp', code, fact);
    return { text, fact, value: memberOf(factValue, member), isTimestamp };
  });
  const timestamps = tokens
    .flatMap(({ value, isTimestamp }) => (isTimestamp ? value : []))
    .filter((value): value is number => typeof value === 'number' && value !== 0);
  const onlyCompares = tokens.every(
    ({ text, value, isTimestamp }) =>
      !COMPUTES.test(text) && (isTimestamp || typeof value !== 'number'),
  );
  const numbers = onlyCompares && transactions ? numbered(timestamps, transactions) : null;
  const timestampStyle = numbers === null ? 'full' : 'numbered';
  return {
    pieces: tokens.map(({ text, fact, value, isTimestamp }) => ({
      text,
      fact,
      value: value === undefined ? null : valueText(value, isTimestamp, numbers),
    })),
    result: values === null ? null : decision.holds,
    timestamps: timestamps.length === 0 ? null : timestampStyle,
  };
}

/**
 * Returns the normal expression of a rule that was switched off or replaced, or null if the rule has none. Values are
 * filled in only if the decision has all the inputs. `result` is always null, because this expression did not run.
 */
export function usualCode(
  code: RuleCode,
  decision: Decision,
  transactions: Transactions,
): ShownCode | null {
  const hasAllFacts = code.holds?.facts.every((fact) => decision.values?.[fact] !== undefined);
  const values = hasAllFacts === true ? decision.values : null;
  const shown = shownCode(code, { ...decision, override: null, values }, transactions);
  return shown && { ...shown, result: null };
}

/**
 * Whether a rule input is a timestamp or a peer id. An exercise may use a name that the rule does not declare. That
 * input is assumed to be of the given kind if any declared input is.
 */
export const factIs = (
  kind: 'isTimestamp' | 'isPeer',
  { facts }: RuleCode,
  fact: string,
): boolean => facts.find(({ name }) => name === fact)?.[kind] ?? facts.some((each) => each[kind]);

function memberOf(factValue: Plain | undefined, member: string | undefined): Plain | undefined {
  if (member === undefined) return factValue;
  if (typeof factValue !== 'string' && !Array.isArray(factValue)) return undefined;
  return member === '.length'
    ? factValue.length
    : (factValue[Number(member.slice(1, -1))] as Plain);
}

type Numbers = ReadonlyMap<number, string | null>;

/**
 * Maps each timestamp to its position among those that PD has issued. Returns null if a position is unknown or two
 * timestamps share one, because comparing the positions could then give a different result.
 */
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
