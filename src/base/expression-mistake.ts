// Defines the possible errors in an expression or a user-written rule, as data. Their messages are in
// `projections/topics/wording`.

export type ValueKind = 'nothing' | 'list' | 'text' | 'number' | 'boolean' | 'record';

/** An unknown word, the list of known words, and the closest match, if any. */
interface UnknownWord {
  readonly name: string;
  readonly known: readonly string[];
  readonly near: string | null;
}

/** The punctuation that the parser expected. */
export type MissingPunctuation =
  | 'choice-colon'
  | 'index-bracket'
  | 'parenthesis'
  | 'list-bracket'
  | 'item-comma'
  | 'argument-comma';

type TokenMistake =
  /** Conditions often involve time, so `mayBeDuration` adds a hint about units to the message. */
  | { readonly type: 'not-a-number'; readonly text: string; readonly mayBeDuration: boolean }
  | { readonly type: 'foreign-text'; readonly text: string }
  | { readonly type: 'curly-quotes' }
  | { readonly type: 'bad-escape'; readonly escape: string }
  | { readonly type: 'unclosed-quote'; readonly quote: string };

type SyntaxMistake =
  | { readonly type: 'too-long'; readonly limit: number }
  | { readonly type: 'too-deep' }
  | { readonly type: 'empty' }
  | { readonly type: 'incomplete' }
  | { readonly type: 'missing-sign'; readonly sign: MissingPunctuation }
  | { readonly type: 'wrong-sign'; readonly written: string; readonly meant: string }
  | { readonly type: 'misplaced'; readonly text: string }
  | { readonly type: 'assignment' }
  | { readonly type: 'not-callable' }
  | { readonly type: 'missing-field' }
  | { readonly type: 'bad-index' }
  | { readonly type: 'loose-predicate' }
  | {
      readonly type: 'argument-count';
      readonly name: string;
      readonly min: number;
      readonly max: number;
      /** The call signature to show in the message, or null for a method. */
      readonly usage: string | null;
    }
  | { readonly type: 'value-called'; readonly name: string }
  | { readonly type: 'function-not-called'; readonly name: string; readonly usage: string }
  | { readonly type: 'unquoted-name'; readonly name: string }
  | ({ readonly type: 'unknown-name' } & UnknownWord)
  | ({ readonly type: 'unknown-method' } & UnknownWord);

export type ExpectedArgument = 'number' | 'numbers' | 'predicate' | 'value';

type EvaluationMistake =
  | { readonly type: 'too-many-steps'; readonly limit: number }
  | { readonly type: 'text-too-long' }
  | { readonly type: 'cannot-negate'; readonly operand: ValueKind }
  | {
      readonly type: 'bad-operands';
      readonly operator: string;
      readonly left: ValueKind;
      readonly right: ValueKind;
    }
  | { readonly type: 'unknown-function'; readonly name: string }
  | { readonly type: 'not-a-list'; readonly method: string; readonly found: ValueKind }
  | { readonly type: 'wrong-argument'; readonly wanted: ExpectedArgument }
  /** A vocabulary function rejected its arguments and supplied its own error message. */
  | { readonly type: 'refused-arguments'; readonly sentence: string };

/** The type of a subexpression in a user-written rule. */
export type RuleType = 'number' | 'number or null' | 'boolean' | 'text' | 'null';

/** A position in a user-written rule that requires a boolean. */
export type BooleanContext = 'rule' | '!' | '?' | '&&' | '||';

type RuleMistake =
  | { readonly type: 'rule-too-long'; readonly limit: number; readonly length: number }
  | { readonly type: 'not-flat' }
  | ({ readonly type: 'unknown-fact' } & UnknownWord)
  | { readonly type: 'not-an-answer'; readonly place: BooleanContext; readonly found: RuleType }
  | {
      readonly type: 'not-numeric';
      readonly operator: string;
      readonly found: RuleType;
      /** The operand is itself a comparison, as in `a < b < c`. */
      readonly isChain: boolean;
    }
  | { readonly type: 'mixed-types'; readonly left: RuleType; readonly right: RuleType };

export type Mistake = TokenMistake | SyntaxMistake | EvaluationMistake | RuleMistake;
