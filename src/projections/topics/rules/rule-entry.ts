// Defines the display text for an engine rule: a statement of the rule, and a description of each check's result.

export interface RuleWords {
  /** States the rule in one sentence. */
  readonly rule: () => string;
  /** Describes a check's result as a clause, if the rule records results. `f` returns a rule input as text. */
  readonly found?: (f: (name: string) => string, holds: boolean) => string;
}
