// The referee scores a student's attempt at a challenge. It tracks which goals are met, whether the student did
// something forbidden, and when the challenge is solved. It reads only the journal, so a replay gets the same result.

import { must } from '../base/assert.ts';
import { evaluate, isTrue } from '../base/expression-interpreter.ts';
import { parseExpression } from '../base/expression-parser.ts';
import {
  BadArgument,
  type Expression,
  type Vocabulary,
  type VocabularyFunction,
} from '../base/expression.ts';
import { equalPlain } from '../base/plain.ts';
import { withPeriod, series } from '../projections/state/format.ts';
import type { World } from '../projections/state/world.ts';
import { ruleIdOf } from '../sim/broken-rules.ts';
import type { Command } from '../sim/command.ts';
import {
  allJudges,
  InvariantMonitor,
  type InvariantStatus,
} from '../sim/judges/invariant-monitor.ts';
import type { JournalRecord } from '../sim/record.ts';
import { durationOf } from '../lab/syntax/read-duration.ts';
import { nextGoalStates, type GoalMoment, type GoalState } from './goal-progress.ts';
import type { Challenge, Scene } from './scene-format.ts';
import { isQuiet } from '../lab/conditions/vocabulary.ts';
import type { ClusterLab } from '../lab/lab.ts';
import { isolationOf } from '../lab/commands/zone-fault.ts';
import { zoneNames } from '../projections/topics/cluster/zone.ts';
import { t } from '../language/translate.ts';
import { attemptFailureWords, type ChallengeAttempt } from './attempt.ts';
import { allowanceRefusal, allowanceViolation, type Allowance } from '../lab/commands/allowance.ts';

const NEW_ATTEMPT = {
  early: [],
  overtaken: [],
  broken: [],
  actions: 0,
  rule: null,
  failed: null,
  solvedAt: null,
  because: null,
  endsAt: null,
};

const NO_ACTIONS = { lastRequest: 0, lastOther: 0 };

/** How far ahead `dueAt` looks, in milliseconds. */
const LONGEST_COUNTDOWN = 600_000;

/**
 * Builds `broken()`, with which a condition can test whether an invariant has been violated. The caller must run the
 * invariant checks and supply their results through `verdicts`.
 */
export function brokenFunction(verdicts: () => readonly InvariantStatus[]): VocabularyFunction {
  const known = allJudges().map(({ name }) => name);
  return {
    usage: "broken('leader-completeness')",
    min: 0,
    max: 1,
    call: ([name]) => {
      if (name !== undefined && !known.includes(name as string))
        throw new BadArgument(
          t('No promise has that name. Use one of: {names}.', { names: series(known) }),
        );
      return verdicts().some((each) => !each.holds && (name ?? each.name) === each.name);
    },
  };
}

/** Builds the extra functions that a challenge's conditions can use. The defaults are enough for parsing them. */
export function refereeFunctions(
  verdicts: () => readonly InvariantStatus[] = () => [],
  ruleOff: () => string | null = () => null,
): Vocabulary['functions'] {
  return {
    broken: brokenFunction(verdicts),
    ruleOff: {
      usage: "ruleOff('M01')",
      min: 1,
      max: 1,
      call: ([name]) => {
        const id = typeof name === 'string' ? ruleIdOf(name) : null;
        if (id === null) throw new BadArgument(t("Name a rule in quotes, such as ruleOff('M01')."));
        return id === ruleOff();
      },
    },
  };
}

/**
 * Attaches a referee to `lab`, or returns null if the scene has no challenge. Call it before the first record. For a
 * replay, `scripted` is the number of commands that the script issued when it was played, and must never come from a
 * hand-in. Pass null if the script is about to be played, and call `endScript` afterward.
 */
export function refereeIn(lab: ClusterLab, scene: Scene, scripted: number | null): Referee | null {
  const { challenge } = scene;
  if (challenge === null) return null;
  return lab.supervise(
    (world, vocabulary) => new Referee({ ...scene, challenge }, { world, vocabulary, scripted }),
  );
}

export class Referee {
  readonly #scene: Scene;
  readonly #challenge: Challenge;
  readonly #world: World;
  readonly #vocabulary: Vocabulary;
  readonly #goals: readonly Expression[];
  readonly #never: readonly Expression[];
  readonly #momentEnd: Expression | null;
  readonly #monitor = new InvariantMonitor();
  /** How many commands the whole script issues, or null while it is playing. The attempt begins after the last one. */
  #scripted: number | null;
  #goalStates: readonly GoalState[] = [];
  #latest: Omit<GoalMoment, 'at'> = NO_ACTIONS;
  #attempt: ChallengeAttempt;
  #winningRecord: number | null = null;
  /**
   * The latest record that advanced the time or issued a command. If the challenge sets `moment.before`, the winning
   * state is shown from just before this record, because a later state could include a half-finished change.
   */
  #instantStart: JournalRecord | null = null;

  /** Create the referee before the journal's first record, because its invariant checks need to see every record. */
  constructor(
    scene: Scene & { readonly challenge: Challenge },
    context: {
      readonly world: World;
      readonly vocabulary: Vocabulary;
      readonly scripted: number | null;
    },
  ) {
    const { challenge } = scene;
    this.#scene = scene;
    this.#challenge = challenge;
    this.#scripted = context.scripted;
    this.#world = context.world;
    const { names, functions } = context.vocabulary;
    this.#vocabulary = {
      ...context.vocabulary,
      // `now` is the time of the record that is being judged. The simulation's clock may already be further ahead.
      names: { ...names, now: () => this.#world.at / 1000 },
      functions: {
        ...functions,
        ...refereeFunctions(
          () => this.#monitor.verdicts(),
          () => this.#attempt.rule,
        ),
      },
    };
    this.#goals = challenge.goals.map(({ when }) => this.#parse(when));
    this.#never = challenge.never.map(({ when }) => this.#parse(when));
    const before = challenge.moment?.before;
    this.#momentEnd = before === undefined ? null : this.#parse(before);
    this.#attempt = this.#newAttempt(0);
  }

  #newAttempt(scripted: number): ChallengeAttempt {
    return { ...NEW_ATTEMPT, scripted, goals: this.#challenge.goals.map(() => null) };
  }

  /** Declares that the commands so far are the whole script. */
  endScript(): void {
    this.#scripted = this.#attempt.scripted;
  }

  /** Whether the script has issued its last command. All later commands count as the student's. */
  get hasBegun(): boolean {
    return this.#attempt.scripted === this.#scripted;
  }

  /** The state of the attempt. Every change creates a new object, so callers can compare by identity. */
  get attempt(): ChallengeAttempt {
    return this.#attempt;
  }

  /**
   * Returns the time in milliseconds at which all remaining goals will hold, if nothing changes but the clock. Returns
   * null if waiting is not enough, or if the attempt would be over first.
   */
  dueAt(): number | null {
    const { goals, failed, endsAt } = this.#attempt;
    if (failed !== null || !goals.includes(null)) return null;
    const now = Math.floor(this.#world.at / 1000);
    const limit = Math.min(now + LONGEST_COUNTDOWN, Math.floor(endsAt ?? Infinity));
    const times: number[] = [];
    for (const [i, goal] of this.#goals.entries()) {
      const time = goals[i] === null ? this.#firstHoldsAt(goal, now, limit) : now;
      if (time === null) return null;
      const isTooEarly = this.#goalStates[i]?.held === true || time < (times.at(-1) ?? now);
      if (goals[i] === null && this.#challenge.goals[i]?.then === true && isTooEarly) return null;
      times.push(time);
    }
    const due = Math.max(...times);
    return this.#never.some((when) => this.#holdsAt(when, due)) ? null : due;
  }

  /** Finds the first millisecond after `from` at which the condition holds. Returns null if it is false at `to`. */
  #firstHoldsAt(condition: Expression, from: number, to: number): number | null {
    if (!this.#holdsAt(condition, to)) return null;
    let early = from;
    let late = to;
    while (late - early > 1) {
      const middle = Math.floor((early + late) / 2);
      if (this.#holdsAt(condition, middle)) late = middle;
      else early = middle;
    }
    return late;
  }

  #holdsAt(condition: Expression, ms: number): boolean {
    const names = { ...this.#vocabulary.names, now: () => ms };
    return this.#holds(condition, { ...this.#vocabulary, names });
  }

  /** The journal position to display once the challenge is solved, or null while it is unsolved. */
  get winningRecord(): number | null {
    return this.#attempt.solvedAt === null ? null : this.#winningRecord;
  }

  get allowance(): Allowance {
    const { allow, budget, rules } = this.#challenge;
    // `isolate zone=west` is recorded as a partition, which the verb `isolate` would not allow.
    const zones = allow.includes('isolate') ? zoneNames(this.#world) : [];
    return {
      allow,
      also: zones.map((zone) => isolationOf(this.#world, zone)),
      rules: rules.flatMap(({ rule }) => ruleIdOf(rule) ?? []),
      rule: this.#attempt.rule,
      actionsLeft: (budget.actions ?? Infinity) - this.#attempt.actions,
      over: this.#whyOver(),
    };
  }

  /** Returns why the student may not issue these commands now, or null if they are allowed. */
  refusal(...commands: readonly Command[]): string | null {
    return allowanceRefusal(this.allowance, commands);
  }

  #whyOver(): string | null {
    const { failed, solvedAt } = this.#attempt;
    if (solvedAt !== null) return t('The challenge is solved. Start again to try another way.');
    if (failed === null) return null;
    // The author's text for a `never` condition may lack its final period.
    const words = attemptFailureWords(this.#scene, failed);
    const reason = failed.kind === 'never' ? withPeriod(words) : words;
    return t('This attempt is over: {reason} Start again.', { reason });
  }

  /**
   * Updates the attempt with the next journal record. The caller must already have applied the record to the state that
   * the goals' conditions read (`world` and `vocabulary`).
   */
  take(record: JournalRecord): void {
    const violations = this.#monitor.observe([record]);
    const { at, event } = record;
    if (!this.hasBegun && event.type === 'command/given') return this.#beginAfterCommand();
    // While a script is playing, any command may turn out to be its last, so the records after each one are judged.
    if (!this.hasBegun && this.#scripted !== null) return;
    if (this.#attempt.failed !== null || this.#attempt.solvedAt !== null) return;
    // Loom issues `upgrade` automatically, so it does not count as one of the student's actions.
    if (event.type === 'command/given' && event.command.type !== 'upgrade')
      this.#countCommand(event.command);
    if (violations.length > 0) {
      const broken = this.#monitor.verdicts().filter(({ holds }) => !holds);
      this.#change({ broken: broken.map(({ name }) => name) });
    }
    this.#judge(at);
    this.#winningRecord ??= this.#winningRecordAt(record);
  }

  #beginAfterCommand(): void {
    this.#attempt = this.#newAttempt(this.#attempt.scripted + 1);
    this.#goalStates = [];
    this.#latest = NO_ACTIONS;
    this.#winningRecord = null;
    this.#instantStart = null;
  }

  #winningRecordAt(record: JournalRecord): number | null {
    if (this.#instantStart?.at !== record.at || record.event.type === 'command/given')
      this.#instantStart = record;
    if (this.#momentEnd !== null && this.#holds(this.#momentEnd)) return this.#instantStart.n - 1;
    return this.#attempt.solvedAt === null ? null : record.n;
  }

  #countCommand(command: Command): void {
    const violation = allowanceViolation(this.allowance, command);
    if (violation !== null) return this.#change({ failed: violation });
    if (command.type === 'mutate') return this.#change({ rule: command.on ? command.rule : null });
    const actions = this.#attempt.actions + 1;
    const isRequest = command.type === 'request' || command.type === 'continue-commit';
    this.#latest = { ...this.#latest, [isRequest ? 'lastRequest' : 'lastOther']: actions };
    this.#change({ actions });
  }

  #judge(at: number): void {
    const { goals, budget, because } = this.#challenge;
    const wrong = this.#never.findIndex((when) => this.#holds(when));
    if (wrong >= 0) return this.#change({ failed: { kind: 'never', index: wrong } });
    const limit = budget.time === null ? null : durationOf(budget.time);
    if (limit !== null && this.#attempt.endsAt === null)
      this.#change({ endsAt: (at + limit) / 1000 });
    if (at / 1000 > (this.#attempt.endsAt ?? Infinity))
      return this.#change({ failed: { kind: 'time-over' } });
    const holds = (i: number): boolean => this.#holds(must(this.#goals[i], 'a goal'));
    this.#goalStates = nextGoalStates(goals, this.#goalStates, holds, {
      ...this.#latest,
      at: at / 1000,
    });
    const met = this.#goalStates.map(({ metAt }) => metAt);
    const early = this.#goalStates.flatMap(({ isEarly, isOvertaken }, i) =>
      isEarly || isOvertaken ? i : [],
    );
    const overtaken = early.filter((i) => this.#goalStates[i]?.isOvertaken);
    if (!equalPlain(met, this.#attempt.goals)) this.#change({ goals: met });
    if (!equalPlain([early, overtaken], [this.#attempt.early, this.#attempt.overtaken]))
      this.#change({ early, overtaken });
    const needsQuiet = goals.some(({ end }) => end === true);
    if (met.includes(null) || (needsQuiet && !isQuiet(this.#world))) return;
    const reason = because.find(({ when }) => when === undefined || this.#holds(this.#parse(when)));
    this.#change({ solvedAt: at / 1000, because: reason?.text ?? null });
  }

  /** An invalid condition, such as one that uses a step's variable, counts as false. `typosOf` reports it. */
  #parse(text: string): Expression {
    const parsed = parseExpression(text, this.#vocabulary);
    return parsed.ok ? parsed.expression : this.#parse('false');
  }

  /** A condition is false if it cannot be evaluated yet, as when it reads a key that nobody has written. */
  #holds(expression: Expression, vocabulary = this.#vocabulary): boolean {
    const found = evaluate(expression, vocabulary);
    return found.ok && isTrue(found.value);
  }

  #change(change: Partial<ChallengeAttempt>): void {
    this.#attempt = { ...this.#attempt, ...change };
  }
}
