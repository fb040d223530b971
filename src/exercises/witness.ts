// Watches one run on a learner's rule: where the rule answered wrongly, and what harm followed.

import { type Phrase } from '../base/phrase.ts';
import { filledIn, ruleSays, type FlatRule } from '../base/flat-rule.ts';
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
import { ownRule, rightAnswers } from './cases.ts';
import type { Exercise } from './exercise.ts';
import type { Decision } from './verdict.ts';

export interface RuleHarm {
  /** An invariant's name, `stopped` for a node that stopped, or `history` for answers that no order explains. */
  readonly name: string;
  readonly text: string;
  /** The same for the reader's language, if a judge found it. */
  readonly says?: Phrase;
  readonly node: string;
  readonly at: Micros;
  /** The number of the record that shows it. */
  readonly seq: number;
}

/**
 * These judges check that a node keeps to Raft's own way, which only restates the right answer. A rule can break them
 * and still lose nothing, as one does that commits an old entry which every voter has.
 */
const ONLY_PROCEDURE: ReadonlySet<string> = new Set([
  'current-term-commit',
  'quorum-durability',
  'durable-ack',
  'term-monotonic',
  'persist-before-reply',
  'read-index',
  'lease-exclusivity',
]);

export class Witness {
  readonly wrong: Decision[] = [];
  /** The first one. It counts only after a wrong answer. */
  harm: RuleHarm | null = null;
  /** A store that was stopped because it talked without getting anywhere. */
  talker: string | null = null;
  /** The first answer that was not TiKV's own. With a faulty exercise, the right answer can give one too. */
  departure: RuleAnswer | null = null;
  asked = 0;
  records = 0;
  readonly #monitor = new InvariantMonitor();
  readonly #operationHistory = new OperationHistory();
  readonly #exercise: Exercise;
  readonly #right: ReturnType<typeof rightAnswers>;
  readonly #possible: FlatRule;
  #lastAnswer: JournalRecord | null = null;

  constructor(exercise: Exercise) {
    this.#exercise = exercise;
    this.#right = rightAnswers(exercise);
    this.#possible = ownRule(exercise, exercise.possible);
  }

  get hasStrayed(): boolean {
    return this.wrong.length > 0 || this.departure !== null;
  }

  /** A caller that has judges of its own passes what they found in these records. */
  take(
    records: readonly JournalRecord[],
    violations: readonly Violation[] = this.#monitor.observe(records),
  ): void {
    this.records += records.length;
    this.#operationHistory.observe(records);
    for (const record of records) {
      const { n: seq, at, id, event } = record;
      if (event.type === 'node/rule-asked') this.#hear(record, event);
      else if (event.type === 'client/op-ended') this.#lastAnswer = record;
      else if (event.type === 'node/panicked' && event.message === ENDLESS_TALK)
        this.talker ??= event.node;
      else if (event.type === 'node/panicked')
        this.#blame({ name: 'stopped', text: event.message, node: event.node, at, seq });
      for (const violation of violations) {
        const { name, text, says } = violation;
        const isExcused = this.#exercise.rule in EXERCISE_RULES && ONLY_PROCEDURE.has(name);
        if (violation.record === seq && !isExcused && knownCauseOf(violation) === null)
          this.#blame({ name, text, says, node: id.node, at, seq });
      }
    }
  }

  #hear({ n: seq, at, id, cause }: JournalRecord, answer: RuleAnswer): void {
    const { rule, text, facts, said } = answer;
    this.asked += 1;
    if (said !== answer.tikvSays) this.departure ??= answer;
    // Beyond its small cases, the students' copy goes by TiKV, with which the teacher's answer was checked to agree.
    if (rule !== this.#exercise.rule || said === (this.#right(facts) ?? answer.tikvSays)) return;
    if (!ruleSays(this.#possible, facts)) return;
    const from = cause === null || cause.node === id.node ? null : cause.node;
    this.wrong.push({ facts, said, filledIn: filledIn(text, facts), at, seq, node: id.node, from });
  }

  #blame(harm: RuleHarm): void {
    if (this.hasStrayed) this.harm ??= harm;
  }

  /** Checks the clients' answers so far, which takes too long to do on every record. */
  wrongAnswers(): RuleHarm | null {
    if (!this.hasStrayed || this.#lastAnswer === null) return null;
    const order = checkLinearizable(this.#operationHistory.entries());
    if (order.verdict !== 'violated') return null;
    const { n: seq, at, id } = this.#lastAnswer;
    return { name: 'history', text: order.text, says: order.says, node: id.node, at, seq };
  }
}
