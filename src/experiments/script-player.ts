// Executes an experiment's script in one cluster and evaluates its measures.

import type { Value } from '../base/expression.ts';
import { below, chance, newRng, type Rng } from '../base/rng.ts';
import { valueWords } from '../lab/conditions/evaluation.ts';
import type { ClusterLab } from '../lab/lab.ts';
import type { Read } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import { failureWords } from '../scenes/scene-run.ts';
import {
  bindValues,
  checkExpectations,
  lineProblem,
  waitFor,
  type StepProblem,
} from '../scenes/step-parts.ts';
import type { ExperimentDraw, Measure, ExperimentStep } from './experiment.ts';
import { expand, fill, type Evaluate } from './placeholders.ts';

/** Thrown to fail a single run. The message appears in the results as the reason. */
export class RunFailure extends Error {}

/** A script's state apart from its cluster. It is plain data, so that a fork can copy it. */
export interface ScriptState {
  stepsDone: number;
  isLate: boolean;
  readonly bound: Record<string, Value>;
  /** One random stream per drawn variable, so that a seed gives the same values at every point of the experiment. */
  readonly streams: Record<string, Rng>;
}

export class ScriptPlayer {
  readonly lab: ClusterLab;
  readonly state: ScriptState;
  readonly #seed: number;
  readonly #evaluate: Evaluate = (expression) => this.lab.evaluate(expression);

  constructor(
    lab: ClusterLab,
    seed: number,
    state: ScriptState = { stepsDone: 0, isLate: false, bound: {}, streams: {} },
  ) {
    this.lab = lab;
    this.state = state;
    this.#seed = seed;
    this.bind(state.bound);
  }

  bind(values: Readonly<Record<string, Value>>): void {
    Object.assign(this.state.bound, values);
    for (const [name, value] of Object.entries(values)) this.lab.bind(name, value);
  }

  /** Runs the steps that have not run yet. */
  async play(script: readonly ExperimentStep[]): Promise<void> {
    for (const step of script.slice(this.state.stepsDone)) {
      for (const [name, draw] of Object.entries(step.draw))
        this.bind({ [name]: this.#draw(name, draw) });
      for (const [i, text] of step.do.entries()) await this.#runCommands(`do[${i}]`, text);
      await this.#wait(step);
      const problem =
        (await bindValues(this.lab, step.bind, this.state.bound)) ??
        (await checkExpectations(this.lab, step.expect));
      if (problem !== null) throw this.#failure(problem);
      this.state.stepsDone += 1;
    }
  }

  measure({ name, value: expression, summary }: Measure): number | null {
    const failure = (reason: string): RunFailure =>
      new RunFailure(t('Measure {name}: {reason}', { name, reason }));
    const found = this.lab.evaluate(expression);
    if (!found.ok) throw failure(found.reason);
    if (found.value === null) return null;
    // Accept numeric strings, because a key's value is always text, even if it looks like a number.
    const number =
      typeof found.value === 'object' || found.value === '' ? Number.NaN : Number(found.value);
    if (!Number.isFinite(number))
      throw failure(
        t('This gives {value}, and a measure needs a number, true or false.', {
          value: valueWords(found.value),
        }),
      );
    if (summary === 'share' && (number < 0 || number > 1))
      throw failure(
        t('This gives {value}, and a share needs true or false. Write summary: median.', {
          value: number,
        }),
      );
    // Round away floating-point noise, such as that from subtracting two times.
    return Number(number.toFixed(6));
  }

  #draw(name: string, draw: ExperimentDraw): Value {
    const stream = (this.state.streams[name] ??= newRng(this.#seed, name));
    const place = `draw.${name}`;
    if ('below' in draw) return below(stream, this.#numberIn(place, draw.below, [1, 1e9]));
    const { value } = this.#orFail(place, draw.of, this.lab.evaluate(draw.of));
    if (!Array.isArray(value)) throw this.#failureAt(place, draw.of, t('This must give a list.'));
    const perMillion = this.#numberIn(place, draw.percent, [0, 100]) * 10_000;
    return (value as Value[]).filter(() => chance(stream, perMillion));
  }

  #numberIn(place: string, text: string, [least, most]: readonly [number, number]): number {
    const { value } = this.#orFail(place, text, this.lab.evaluate(text));
    if (typeof value === 'number' && value >= least && value <= most) return value;
    const reason = t('This gives {value}, and must be a number from {least} to {most, number}.', {
      value: valueWords(value),
      least,
      most,
    });
    throw this.#failureAt(place, text, reason);
  }

  async #runCommands(place: string, text: string): Promise<void> {
    for (const line of this.#orFail(place, text, expand(text, this.#evaluate)).lines) {
      const answer = await this.lab.run(line);
      if (!answer.ok) throw this.#failure(lineProblem(place, line, answer));
    }
  }

  async #wait({ until, within, late }: ExperimentStep): Promise<void> {
    if (until === null) return;
    const { text } = this.#orFail('until', until, fill(until, this.#evaluate));
    const problem = await waitFor(this.lab, text, within);
    if (problem === null) return;
    if (problem.kind !== 'timed-out' || late === 'fail') throw this.#failure(problem);
    this.state.isLate = true;
  }

  #orFail<Found>(place: string, text: string, read: Read<Found>): Found {
    if (!read.ok) throw this.#failureAt(place, text, read.reason);
    return read;
  }

  #failureAt(place: string, text: string, reason: string): RunFailure {
    return this.#failure({ place, text, reason, values: [] });
  }

  #failure(problem: StepProblem): RunFailure {
    return new RunFailure(failureWords({ ...problem, id: `${this.state.stepsDone + 1}` }));
  }
}
