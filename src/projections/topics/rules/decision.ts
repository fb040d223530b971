// One decision that a rule made, as Why and lessons hand it to the panel that shows the rule's code.

import type { Plain } from '../../../base/plain.ts';

/** What decided in place of the rule's own predicate. */
export type Override =
  /** `name` is the rule's id or a mutation. */
  | { readonly type: 'switch'; readonly name: string }
  /** The cluster ran this edition, which lacks the rule. */
  | { readonly type: 'edition'; readonly edition: number }
  /** `name` is the rule's id or an exercise. */
  | { readonly type: 'written'; readonly name: string; readonly text: string };

export interface Decision {
  readonly rule: string;
  /** The number of the record that has the decision, or null if the rule is named without one. */
  readonly record: number | null;
  /** As it was at that record, or else as it is now. */
  readonly override: Override | null;
  /** The recorded verdict, or null if the journal has none. */
  readonly holds: boolean | null;
  /**
   * The values of the names in the code that ran, or null if the journal lacks one that the result depends on. The highest
   * timestamp is `'max'`.
   */
  readonly values: Readonly<Record<string, Plain>> | null;
}
