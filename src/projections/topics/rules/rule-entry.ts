// Defines the text that each rule provides: its statement, and a description of its verdicts.

export interface RuleWords {
  /** States the rule in one sentence. */
  readonly rule: () => string;
  /** Describes what a verdict found, as a full clause. `f` returns one of its facts as text. Some rules record no verdict. */
  readonly found?: (f: (name: string) => string, holds: boolean) => string;
}
