// Runs a schedule's steps on a cluster, one at a time. A step that waits for a lock blocks only its own transaction, and
// a transaction that fails is rolled back without a retry. A wait never times out, and a deadlock's victim is the step
// that closes the cycle.

import { assert, must } from '../../base/assert.ts';
import { isInRange, type Bytes } from '../../base/bytes.ts';
import { isTrue } from '../../base/expression-interpreter.ts';
import type { ClusterLab } from '../../lab/lab.ts';
import { runStep, STEP_WITHIN } from '../../lab/try/run-step.ts';
import { settleInTurn } from '../../lab/core/settle.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import { isInTransaction } from '../../projections/explanations/actions/obstacles.ts';
import { RELATIVE_VALUE } from '../../projections/explanations/actions/offer.ts';
import {
  beginCommands,
  stepCommands,
  type ResolvedStep,
  type StepOwner,
} from '../../projections/explanations/actions/step-commands.ts';
import { isBalance } from '../../projections/state/mvcc.ts';
import type { ReadPair } from '../../projections/state/txn-log.ts';
import { valuesIn } from '../../projections/topics/attempts/steps.ts';
import { operation } from '../../projections/topics/cluster/selectors.ts';
import type { Command } from '../../sim/command.ts';
import type { InvariantMonitor } from '../../sim/judges/invariant-monitor.ts';
import type { Mark } from '../../sim/mark.ts';
import type { Micros } from '../../tikv/ids.ts';
import { printKey } from '../notation/print-schedule.ts';
import {
  isChange,
  isEnding,
  keysOf,
  nameOfTxn,
  txnsOf,
  type ChangeStep,
  type ScheduleStep,
} from '../notation/schedule.ts';
import {
  computeValue,
  COUNT,
  evaluateOver,
  defaultWriteValues,
  valueOfLiteral,
  withValues,
  type ReadValues,
} from '../notation/step-values.ts';
import {
  clientOfTxn,
  clusterFor,
  copierOf,
  type JudgedCluster,
  type RunPlan,
} from './prepared-cluster.ts';

/** What happened when a step was played. */
export interface StepOutcome {
  /** The length of the journal when the step was started. */
  readonly n: number;
  /** The numbers of the client operations that the step started. */
  readonly ops: number[];
  /** The reason the step sent no request: its `if` was false, it had no value, or its transaction had failed. */
  readonly skipped?: 'condition' | 'no-value' | 'failure';
  /** The step's `if` or value, with the values that its transaction had read filled in. */
  readonly expression?: string;
  /** True if this step was delayed by its transaction's wait, so that a later step ran before it. */
  readonly isLate: boolean;
  hasWaited?: true;
  hasFailed?: true;
  values?: readonly ReadPair[];
}

/** One transaction's progress. It is `failing` from the time a step fails until it has been rolled back. */
interface Program extends StepOwner {
  readonly txn: number;
  /** The values that the transaction has read so far. */
  readonly read: Map<Bytes, Bytes | null>;
  /** The index of the step that is waiting for a response. */
  open: number | null;
  state: 'running' | 'failing' | 'failed';
}

export class SchedulePlayer {
  readonly plan: RunPlan;
  readonly lab: ClusterLab;
  readonly monitor: InvariantMonitor;
  /** The result of each step, by index. Undefined for steps that have not started. */
  readonly results: (StepOutcome | undefined)[];
  readonly #cluster: JudgedCluster;
  readonly #programs: readonly Program[];
  /** The default value of each write that does not specify one, by step index. */
  readonly #defaultValues: ReadonlyMap<number, Bytes>;

  private constructor(
    plan: RunPlan,
    cluster: JudgedCluster,
    programs: readonly Program[],
    results: (StepOutcome | undefined)[],
  ) {
    this.plan = plan;
    this.lab = cluster.lab;
    this.monitor = cluster.monitor;
    this.results = results;
    this.#cluster = cluster;
    this.#programs = programs;
    this.#defaultValues = defaultWriteValues(plan.schedule);
  }

  static async start(plan: RunPlan): Promise<SchedulePlayer> {
    const { schedule, mode, path } = plan;
    const programs = txnsOf(schedule).map((txn): Program => ({
      txn,
      mode,
      ...(path && { path: path === '1pc' ? { onePc: true } : { asyncCommit: true } }),
      client: clientOfTxn(schedule, txn),
      name: nameOfTxn(txn),
      read: new Map(),
      open: null,
      state: 'running',
    }));
    const results = schedule.steps.map(() => undefined);
    return new SchedulePlayer(plan, await clusterFor(plan), programs, results);
  }

  /** Returns an independent copy of the player at the same moment of the run. */
  async fork(): Promise<SchedulePlayer> {
    const copy = await copierOf(this.#cluster);
    const programs = this.#programs.map((program) => ({ ...program, read: new Map(program.read) }));
    const results = this.results.map((result) => result && { ...result });
    return new SchedulePlayer(this.plan, await copy(), programs, results);
  }

  #programOf({ txn }: Pick<ScheduleStep, 'txn'>): Program {
    return must(
      this.#programs.find((program) => program.txn === txn),
      'a program',
    );
  }

  statusOf(txn: number): 'running' | 'waiting' | 'failed' {
    const { state, open } = this.#programOf({ txn });
    if (state !== 'running') return 'failed';
    return open === null ? 'running' : 'waiting';
  }

  get next(): number {
    return this.nextOf([...this.results.keys()]);
  }

  /** Returns the first of these indexes whose step can run now, or −1 if there is none or if a rollback must run first. */
  nextOf(indexes: readonly number[]): number {
    if (this.#programs.some(({ state }) => state === 'failing')) return -1;
    const canRun = (index: number): boolean =>
      this.results[index] === undefined &&
      this.#programOf(must(this.plan.schedule.steps[index], 'a step')).open === null;
    return indexes.find(canRun) ?? -1;
  }

  async playAll(): Promise<void> {
    while (await this.playNext());
    assert(!this.results.includes(undefined), 'every wait ends with its lock’s transaction');
  }

  /** Runs one step or a failed transaction's rollback, and lets the clients settle. Returns false if neither is left. */
  async playNext({
    index = this.next,
    stepwise = false,
    within = STEP_WITHIN,
  }: { index?: number; stepwise?: boolean; within?: Micros } = {}): Promise<boolean> {
    const failing = this.#programs.find(({ state }) => state === 'failing');
    const step = this.plan.schedule.steps[index];
    if (failing !== undefined) await this.#rollBack(failing);
    else if (step !== undefined) await this.#play(step, index, stepwise, within);
    else return false;
    this.takeAnswers();
    return true;
  }

  async #play(step: ScheduleStep, index: number, stepwise: boolean, within: Micros): Promise<void> {
    const program = this.#programOf(step);
    const isLate = this.results.some(
      (other, place) => place > index && other !== undefined && other.skipped !== 'failure',
    );
    const result: StepOutcome = { n: this.lab.world.records, ops: [], isLate };
    const { plain, ...decision } = isChange(step)
      ? decideChange(step, program.read, this.plan.edition, this.#defaultValues.get(index))
      : { plain: plainStep(step, stepwise) };
    this.results[index] = { ...result, ...decision };
    program.open = index;
    if (plain !== null) return this.run(program, plain, this.results[index], within);
    // Begin the transaction even though this step sends no request, because it may be the transaction's first step.
    if (program.mode !== 'none')
      for (const command of beginCommands(this.lab.world, program)) await this.give(command);
    await settleInTurn(this.lab, within);
    this.results[index] = { ...result, ...decision, n: this.lab.world.records };
  }

  /** Issues a step's requests and adds their operations to `ops`. */
  async run(
    program: StepOwner,
    step: ResolvedStep,
    { ops, expression }: Pick<StepOutcome, 'ops' | 'expression'> = { ops: [] },
    within: Micros = STEP_WITHIN,
  ): Promise<void> {
    const { lab } = this;
    const { mode, name: group } = program;
    const give = async (command: Command, mark: Mark): Promise<RunAnswer & { ok: true }> => {
      const answer = await this.give(command, {
        ...mark,
        ...(ops.length > 0 && { continues: true }),
      });
      if (answer.kind === 'command' && answer.op !== null) ops.push(answer.op);
      return answer;
    };
    const commands = stepCommands(lab.world, program, step);
    const mark = { does: step.does, mode, group, ...(expression && { expression }) };
    await runStep(lab, { commands, hint: '', within }, mark, give);
  }

  async give(command: Command, mark?: Mark): Promise<RunAnswer & { ok: true }> {
    const answer = await this.lab.giveInTurn(command, { mark });
    assert(answer.ok, 'the cluster takes a schedule’s command');
    return answer;
  }

  /** Rolls back a failed transaction, unless a failed commit has already ended it, and skips its remaining steps. */
  async #rollBack(program: Program): Promise<void> {
    program.state = 'failed';
    if (program.mode === 'none' || isInTransaction(this.lab.world, program.client))
      await this.run(program, { does: 'rollback' });
    const n = this.lab.world.records;
    for (const [index, step] of this.plan.schedule.steps.entries())
      if (step.txn === program.txn)
        this.results[index] ??= { n, ops: [], skipped: 'failure', isLate: false };
  }

  /** Collects the responses to pending steps. Call it after advancing time. */
  takeAnswers(): void {
    for (const program of this.#programs) {
      const result = this.results[program.open ?? -1];
      const step = this.plan.schedule.steps[program.open ?? -1];
      if (result === undefined || step === undefined) continue;
      const operations = result.ops.map((op) =>
        must(operation(this.lab.world, op), 'an operation'),
      );
      if (operations.some(({ outcome }) => outcome === null)) {
        result.hasWaited = true;
        continue;
      }
      program.open = null;
      const hasError = operations.some(({ outcome }) => outcome?.status !== 'ok');
      if (result.skipped === 'no-value' || hasError) {
        result.hasFailed = true;
        program.state = 'failing';
      } else if (!isChange(step) && !isEnding(step) && step.does !== 'begin') {
        const answers = operations.map(({ request, outcome }) =>
          outcome?.status === 'ok' ? valuesIn(request, outcome.result) : null,
        );
        result.values = answers.findLast((values) => values !== null) ?? [];
        this.#remember(program, step, result.values);
      }
    }
  }

  #remember({ read }: Program, step: ScheduleStep, values: readonly ReadPair[]): void {
    if (step.does === 'scan') {
      read.set(COUNT, `${values.filter(([, value]) => value !== null).length}`);
      for (const key of keysOf(this.plan.schedule)) if (isInRange(key, step)) read.set(key, null);
    }
    for (const [key, value] of values) read.set(key, value);
  }
}

/** How to run a step. `plain` is the step with its value computed, or null if it sends no request. */
type StepPlan = Pick<StepOutcome, 'skipped' | 'expression'> & {
  readonly plain: ResolvedStep | null;
};

function plainStep(
  step: Exclude<ScheduleStep, ChangeStep>,
  stepwise: boolean,
): ResolvedStep | null {
  if ('key' in step || step.does === 'scan') return step;
  if (step.does === 'begin') return null;
  return step.does === 'commit' ? { does: 'commit', stepwise } : { does: 'rollback' };
}

function decideChange(
  step: ChangeStep,
  read: ReadValues,
  edition: number,
  defaultValue: Bytes = '',
): StepPlan {
  const { does, key, value, condition } = step;
  if (condition !== undefined) {
    const holds = evaluateOver(condition, read, edition);
    const expression = withValues(condition, read);
    if (!holds.ok || !isTrue(holds.value))
      return { plain: null, skipped: holds.ok ? 'condition' : 'no-value', expression };
  }
  if (does === 'delete') return { plain: { does, key } };
  const literal = value === undefined ? defaultValue : valueOfLiteral(value);
  if (literal !== null || value === undefined)
    return { plain: { does, key, value: literal ?? '' } };
  const computed = computeValue(value, read, edition);
  const expression = withValues(value, read);
  if (computed === null) return { plain: null, skipped: 'no-value', expression };
  // Record `x=x+10` as `+10`, the form that the Transactions tab uses, so that the tab can continue from this step.
  const compact = value.replaceAll(' ', '');
  const change = compact.startsWith(printKey(key)) ? compact.slice(printKey(key).length) : '';
  const isAddition = RELATIVE_VALUE.test(change) && isBalance(read.get(key) ?? null);
  return { plain: { does, key, value: computed }, expression: isAddition ? change : expression };
}
