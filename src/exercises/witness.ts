// Watches a run that uses a student's rule, and records the rule's wrong answers and any safety violation that follows.

import { type Phrase } from '../base/phrase.ts';
import { filledIn, evaluateRule, type FlatRule } from '../base/flat-rule.ts';
import { OperationHistory } from '../sim/judges/operation-history.ts';
import { InvariantMonitor } from '../sim/judges/invariant-monitor.ts';
import type { Violation } from '../sim/judges/judge.ts';
import { checkLinearizable } from '../sim/judges/linearizable.ts';
import type { JournalRecord } from '../sim/record.ts';
import { knownCauseOf } from '../storm/run/storm-run.ts';
import type { Micros } from '../tikv/ids.ts';
import { ENDLESS_TALK } from '../tikv/node/written-step.ts';
import { EXERCISE_RULES } from '../tikv/node/writable-rules.ts';
import type { RuleAnswer } from '../tikv/rules/written-rules.ts';
import { compileExerciseRule, rightAnswers } from './cases.ts';
import type { Exercise } from './exercise.ts';
import type { WrongDecision } from './verdict.ts';

export interface RuleHarm {
  /** The violated invariant's name, `stopped` if a node panicked, or `history` if the results are not linearizable. */
  readonly name: string;
  readonly text: string;
  /** A translatable form of `text`. Absent for a node's panic. */
  readonly says?: Phrase;
  readonly node: string;
  readonly at: Micros;
  /** The number of the journal record that shows the violation. */
  readonly seq: number;
}

/**
 * Invariants that only check Raft's procedure, and so do not make a rule unsafe. A rule can violate them without losing
 * data, for example by committing an earlier term's entry that every voter has.
 */
const PROCEDURAL_INVARIANTS: ReadonlySet<string> = new Set([
  'current-term-commit',
  'quorum-durability',
  'durable-ack',
  'term-monotonic',
  'persist-before-reply',
  'read-index',
  'lease-exclusivity',
]);

export class RuleWitness {
  readonly wrongDecisions: WrongDecision[] = [];
  /** The first invariant violation or panic after the student's rule gave an answer that was wrong or differed from TiKV's. */
  harm: RuleHarm | null = null;
  /** The first store that was stopped for endlessly sending messages without making progress. */
  floodingStore: string | null = null;
  /**
   * The first answer from the student's rule that differed from TiKV's. It does not always count as a wrong answer,
   * because a faulty exercise's own solution can differ from TiKV too.
   */
  firstDisagreement: RuleAnswer | null = null;
  evaluationCount = 0;
  records = 0;
  readonly #monitor = new InvariantMonitor();
  readonly #operationHistory = new OperationHistory();
  readonly #exercise: Exercise;
  readonly #rightAnswer: ReturnType<typeof rightAnswers>;
  readonly #possible: FlatRule;
  #lastResponse: JournalRecord | null = null;

  constructor(exercise: Exercise) {
    this.#exercise = exercise;
    this.#rightAnswer = rightAnswers(exercise);
    this.#possible = compileExerciseRule(exercise, exercise.possible);
  }

  /** Whether the student's rule has given an answer that was wrong or differed from TiKV's. */
  get hasStrayed(): boolean {
    return this.wrongDecisions.length > 0 || this.firstDisagreement !== null;
  }

  /**
   * Processes new journal records. A caller that has already checked them against the invariants passes the resulting
   * `violations`, so that the checks do not run twice.
   */
  take(
    records: readonly JournalRecord[],
    violations: readonly Violation[] = this.#monitor.observe(records),
  ): void {
    this.records += records.length;
    this.#operationHistory.observe(records);
    for (const record of records) {
      const { n: seq, at, id, event } = record;
      if (event.type === 'node/rule-asked') this.#onAnswer(record, event);
      else if (event.type === 'client/op-ended') this.#lastResponse = record;
      else if (event.type === 'node/panicked' && event.message === ENDLESS_TALK)
        this.floodingStore ??= event.node;
      else if (event.type === 'node/panicked')
        this.#blame({ name: 'stopped', text: event.message, node: event.node, at, seq });
      for (const violation of violations) {
        const { name, text, says } = violation;
        const isExcused = this.#exercise.rule in EXERCISE_RULES && PROCEDURAL_INVARIANTS.has(name);
        if (violation.record === seq && !isExcused && knownCauseOf(violation) === null)
          this.#blame({ name, text, says, node: id.node, at, seq });
      }
    }
  }

  #onAnswer({ n: seq, at, id, cause }: JournalRecord, answer: RuleAnswer): void {
    const { rule, text, facts, said } = answer;
    this.evaluationCount += 1;
    if (said !== answer.tikvSays) this.firstDisagreement ??= answer;
    // The students' copy of an exercise has no solution, only a table of right answers for a small set of inputs. For
    // any other input, TiKV's answer counts as right, because the teacher's solution was checked against TiKV.
    if (rule !== this.#exercise.rule || said === (this.#rightAnswer(facts) ?? answer.tikvSays))
      return;
    if (!evaluateRule(this.#possible, facts)) return;
    const from = cause === null || cause.node === id.node ? null : cause.node;
    this.wrongDecisions.push({
      facts,
      said,
      filledIn: filledIn(text, facts),
      at,
      seq,
      node: id.node,
      from,
    });
  }

  #blame(harm: RuleHarm): void {
    if (this.hasStrayed) this.harm ??= harm;
  }

  /** Checks that the clients' results so far are linearizable. This is too slow to do after every record. */
  linearizabilityViolation(): RuleHarm | null {
    if (!this.hasStrayed || this.#lastResponse === null) return null;
    const order = checkLinearizable(this.#operationHistory.entries());
    if (order.verdict !== 'violated') return null;
    const { n: seq, at, id } = this.#lastResponse;
    return { name: 'history', text: order.text, says: order.says, node: id.node, at, seq };
  }
}
