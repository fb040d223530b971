// Defines the display text for an engine rule: a statement of the rule, and a description of each check's result.

/** States a rule in one sentence. */
type Statement = () => string;

/** A rule's statement, together with a description of the result of checking it. */
interface CheckedRuleWords {
  readonly rule: Statement;
  /** Describes a check's result as a clause. `f` returns one of the rule's inputs (its facts) as text. */
  readonly found: (f: (name: string) => string, holds: boolean) => string;
}

/** A rule that has no results to describe needs only its statement. */
export type RuleWords = Statement | CheckedRuleWords;
