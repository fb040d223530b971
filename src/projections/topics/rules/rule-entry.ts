// The words of one rule.

export interface RuleWords {
  /** The rule as a sentence of its own. */
  readonly rule: () => string;
  /** What a verdict found, as a complete clause. `f` gives one of its facts as text. Some rules record no verdict. */
  readonly found?: (f: (name: string) => string, holds: boolean) => string;
}
