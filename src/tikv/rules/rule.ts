// The types that describe rules. A rule is a named decision that the engine makes, declared once in a file next to the
// code that evaluates it. Declarations are the same in every cluster. A user can switch a rule off or replace it with an
// expression (a written rule), and decide.ts applies those overrides.

import type { Facts as FlatFacts, FactType } from '../../base/flat-rule.ts';
import type { Plain } from '../../base/plain.ts';

export type Repository = 'raft-rs' | 'tikv' | 'pd' | 'client-go' | 'tidb' | 'etcd';

/** Names a repository, a file, and a function or type, such as `raft-rs src/raft_log.rs is_up_to_date`. */
export type SourcePlace = `${Repository} ${string} ${string}`;

/** A numbered bug that can be planted on purpose, such as `mut:M03`. */
export type MutationId = `mut:${string}`;

/**
 * A pure function that destructures its facts and consists of a single expression. The UI shows its source text, so it
 * must make sense without the code around it.
 */
export type Predicate<Facts> = (facts: Facts) => boolean;

interface Declaration {
  /** The rule's id. It must never change, because journals and commands contain it. */
  readonly id: string;
  /** Where a paper describes the rule, such as `Raft §5.4.1`. */
  readonly paper?: string;
  /** Where TiKV makes the same decision, or null if only Loom does. */
  readonly source: SourcePlace | null;
  /** The engine version that added the rule. Recordings from earlier versions run with the rule switched off. */
  readonly edition?: number;
  /** The numbered bug that has the same effect as switching this rule off. */
  readonly mutation?: MutationId;
}

/** A rule that answers a question with yes or no. */
export interface Rule<Facts> extends Declaration {
  readonly holds: Predicate<Facts>;
  /**
   * The predicate that replaces `holds` while the rule is switched off. Without it, the rule cannot be switched off.
   */
  readonly off?: Predicate<Facts>;
  /** Weaker predicates that can replace `holds`, keyed by the mutation that selects each one. */
  readonly variants?: Readonly<Record<MutationId, Predicate<Facts>>>;
  /** If a user may replace this rule with an expression, these are the recorded facts that the expression can use. */
  readonly writable?: Readonly<Record<string, FactType>>;
  readonly exercise?: ExerciseLink<Facts>;
  /**
   * Converts the facts to the form that the journal records. By default, they are recorded unchanged. A fact that has the
   * same name in both forms must have the same meaning.
   */
  readonly recorded?: (facts: Facts) => Verdict['facts'];
}

/** Links a rule to the exercise in which a student writes it, using simpler facts. */
export interface ExerciseLink<Facts> {
  readonly name: string;
  /**
   * Restates a decision in the exercise's terms, or returns null for a special case that the engine's rule decides. An
   * exercise that replaces a whole step of the protocol has no such function, because that step evaluates the student's
   * expression directly.
   */
  readonly question?: (facts: Facts) => ExerciseQuestion | null;
}

export interface ExerciseQuestion {
  readonly facts: FlatFacts;
  /** The correct answer to the exercise's simplified question, if it can differ from the rule's verdict. */
  readonly tikvSays?: boolean;
  /** True if a yes from the student is ignored, because the engine says no for a reason that the exercise omits. */
  readonly ignoresYes?: boolean;
}

/** A rule that is a series of steps, so it has no predicate. The engine skips those steps while it is switched off. */
export interface Procedure extends Declaration {
  readonly holds?: undefined;
}

export type AnyRule = Rule<never> | Procedure;

/**
 * A rule's answer, and the facts that it was based on. `holds` is true if the answer was yes. See the rule's declaration
 * for what a yes means, since the name alone does not tell you: `txn/write-conflict` holds if there is a conflict, but
 * `raft/persist-before-send` holds if a message need not wait. Switching a rule off can add the fact `broken`, and a
 * user-written rule adds the fact `written`.
 */
export interface Verdict {
  readonly rule: string;
  readonly holds: boolean;
  readonly facts: Readonly<Record<string, Plain>>;
}

/**
 * The overrides that apply to a node's rules. The list contains the ids of rules that are switched off or missing from
 * the node's edition, the active mutations, and the written rules. It is empty in an ordinary cluster.
 */
export type Broken = readonly string[];
