// Defines `Decision`: one evaluation of an engine rule, with its inputs and result. The “Why?” explanations and the
// lessons pass it to the panel that shows the rule's code.

import type { Plain } from '../../../base/plain.ts';

/** What replaced the rule's own predicate when the decision was made. */
export type RuleOverride =
  /** The rule was switched off or weakened. `name` is the id of the rule or of a mutation. */
  | { readonly type: 'switch'; readonly name: string }
  /** The cluster was running an older edition (engine version) that lacks the rule. */
  | { readonly type: 'edition'; readonly edition: number }
  /** A user's expression replaced the rule. `name` is the rule's id or the name of an exercise. */
  | { readonly type: 'written'; readonly name: string; readonly text: string };

export interface Decision {
  readonly rule: string;
  /** The number of the journal record that contains the decision, or null if only the rule itself is being shown. */
  readonly record: number | null;
  /** The override that applied at `record`, if any. Without a record, this is the override that applies now. */
  readonly override: RuleOverride | null;
  /** The recorded verdict, or null if the journal has none. */
  readonly holds: boolean | null;
  /** The predicate's inputs by name, or null if the journal lacks a required one. `TS_MAX` is represented as `'max'`. */
  readonly values: Readonly<Record<string, Plain>> | null;
}
