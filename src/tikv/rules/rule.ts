// The shape of a rule: a named decision of the engine, declared once in a file of rules beside the code that asks it.
// A declaration knows nothing about the cluster that it runs in. Switches and written rules are applied in decide.ts.

import type { Facts as FlatFacts, FactType } from '../../base/flat-rule.ts';
import type { Plain } from '../../base/plain.ts';

/** A repository, a file in it, and the function or type in that file, such as `raft-rs src/raft_log.rs is_up_to_date`. */
export type SourcePlace =
  `${'raft-rs' | 'tikv' | 'pd' | 'client-go' | 'tidb' | 'etcd'} ${string} ${string}`;

/** A numbered bug that can be planted on purpose, such as `mut:M03`. */
export type MutationId = `mut:${string}`;

/**
 * One pure expression over the facts that its parameter destructures. The page shows its text, so it must make sense
 * without the code around it.
 */
export type Predicate<Facts> = (facts: Facts) => boolean;

interface Declaration {
  /** Journals and commands contain the id, so it never changes. */
  readonly id: string;
  /** Where a paper describes the rule, such as `Raft §5.4.1`. */
  readonly paper?: string;
  /** Where TiKV makes the same decision, or null if only Loom does. */
  readonly source: SourcePlace | null;
  /** The edition that added the rule. Recordings of earlier editions run with it switched off. */
  readonly edition?: number;
  /** This mutation is another name for switching the rule off. */
  readonly mutation?: MutationId;
}

/** A rule that answers a question with yes or no. */
export interface Rule<Facts> extends Declaration {
  readonly holds: Predicate<Facts>;
  /** What decides while the rule is switched off. A rule without this cannot be switched off. */
  readonly off?: Predicate<Facts>;
  /** Mutations that weaken the rule without removing it, each with what decides instead. */
  readonly variants?: Readonly<Record<MutationId, Predicate<Facts>>>;
  /** The recorded facts that an expression may use, if one can be written under the rule's id. */
  readonly writable?: Readonly<Record<string, FactType>>;
  readonly exercise?: ExerciseLink<Facts>;
  /** The facts as the journal has them, if that differs. A fact that keeps its name must keep its meaning. */
  readonly recorded?: (facts: Facts) => Verdict['facts'];
}

/** The exercise in which a learner writes the rule, over simpler facts. */
export interface ExerciseLink<Facts> {
  readonly name: string;
  /**
   * Restates a decision in the exercise's terms, or returns null for a special case that stays with TiKV. It is missing
   * if the exercise replaces a whole step of the protocol, because that step then asks the learner's expression itself.
   */
  readonly question?: (facts: Facts) => ExerciseQuestion | null;
}

export interface ExerciseQuestion {
  readonly facts: FlatFacts;
  /** The right answer to the simpler question, if it can differ from the rule's verdict. */
  readonly tikvSays?: boolean;
  /** True if the rule says no here for a reason that the exercise leaves out. */
  readonly ignoresYes?: boolean;
}

/** A rule that is a series of steps, so it has no predicate. The engine skips those steps while it is switched off. */
export interface Procedure extends Declaration {
  readonly holds?: undefined;
}

export type AnyRule = Rule<never> | Procedure;

/**
 * What a rule said, and what it looked at. `holds` means that the rule's name is true of the facts: `txn/write-conflict`
 * holds if there is a conflict. A switch adds the fact `broken`, and a written rule adds the fact `written`.
 */
export interface Verdict {
  readonly rule: string;
  readonly holds: boolean;
  readonly facts: Readonly<Record<string, Plain>>;
}

/**
 * How a node departs from the rules: the ids and mutations that are switched off, the rules that its edition lacks, and
 * the written rules. It is empty in an ordinary cluster.
 */
export type Broken = readonly string[];
