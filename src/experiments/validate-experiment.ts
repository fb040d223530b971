// Validates an experiment before its first run: the cluster at every point, the script, the measures and the remarks.

import { parseExpression } from '../base/expression-parser.ts';
import type { Expression } from '../base/expression.ts';
import { placedMistakeWords } from '../lab/conditions/evaluation.ts';
import type { Shape } from '../lab/conditions/shape.ts';
import type { FieldPath } from '../lab/syntax/field-path.ts';
import { durationOf } from '../lab/syntax/read-duration.ts';
import { t } from '../language/translate.ts';
import { series } from '../projections/state/format.ts';
import { brokenFunction } from '../scenes/referee.ts';
import { Typos } from '../scenes/scene-typos.ts';
import { ScriptChecker, nodesJoinedBy } from '../scenes/script-check.ts';
import { nodesOfCluster } from '../sim/simulation.ts';
import type {
  ExperimentQuestion,
  Experiment,
  SweepPoint,
  ExperimentRemark,
  ExperimentStep,
} from './experiment.ts';
import { FieldError, refuseField } from '../scenes/file-format.ts';
import { RUN_SECONDS_MAX, runTooLongWords, secondsOf, seedsProblem } from './limits.ts';
import { evaluateWith, expand, expressionsIn, PLACEHOLDER } from './placeholders.ts';
import { clusterAt } from './point-cluster.ts';
import { resultVocabulary } from './remarks.ts';
import { pointCode } from './value-words.ts';

/** Throws a `FieldError` for the first problem. */
export function validateExperiment(experiment: Experiment): void {
  refuseField(['seeds'], seedsProblem(experiment, experiment.seeds));
  const validator = new ScriptValidator(experiment.points, nodesIn(experiment));
  for (const [i, step] of experiment.script.entries()) validator.step(step, ['script', i]);
  for (const { name, value } of experiment.measures) validator.expression(value, ['measure', name]);
  for (const point of experiment.points) checkWaits(experiment.script, point);
  checkRemarks(experiment, 'conclusion', experiment.conclusions);
  checkRemarks(experiment, 'note', experiment.notes);
  if (experiment.ask !== null) checkAsk(experiment.ask);
}

/** Expands a text's placeholders at one point. Returns no lines if a placeholder needs a running cluster. */
function linesAt(text: string, point: SweepPoint): string[] {
  const expanded = expand(text, evaluateWith(point.values));
  return expanded.ok ? expanded.lines : [];
}

/** Lists every node that exists at some point of the experiment, validating each point's cluster along the way. */
function nodesIn({ cluster, points, script }: Experiment): string[] {
  const joins = script.flatMap((step) => step.do).filter((line) => /\bjoin\s/i.test(line));
  const nodesAt = (point: SweepPoint): string[] => {
    try {
      const joined = joins.flatMap((line) => linesAt(line, point)).flatMap(nodesJoinedBy);
      return [...nodesOfCluster(clusterAt(cluster, point)), ...joined];
    } catch (error) {
      if (!(error instanceof FieldError)) throw error;
      throw new FieldError(
        error.problem.path,
        error.message,
        t('With {point}: {problem}', { point: pointCode(point), problem: error.message }),
      );
    }
  };
  return [...new Set(points.flatMap(nodesAt))];
}

const newChecker = (nodes: readonly string[]): ScriptChecker =>
  new ScriptChecker(nodes, { broken: brokenFunction(() => []) });

class ScriptValidator {
  readonly #points: readonly SweepPoint[];
  readonly #checker: ScriptChecker;
  readonly #typos = new Typos();
  readonly #shapes = new Map<string, Shape>();

  constructor(points: readonly SweepPoint[], nodes: readonly string[]) {
    this.#points = points;
    this.#checker = newChecker(nodes);
    for (const name of Object.keys(points[0]?.values ?? {})) this.#bind(name, null);
  }

  step(step: ExperimentStep, path: FieldPath): void {
    for (const [name, draw] of Object.entries(step.draw)) {
      for (const [field, text] of Object.entries(draw))
        this.expression(text, [...path, 'draw', name, field]);
      this.#bind(name, null);
    }
    for (const [i, line] of step.do.entries())
      this.#template(line, [...path, 'do', i], (filled) => this.#checker.line(filled, true));
    if (step.until !== null) this.#until(step.until, [...path, 'until']);
    for (const [name, text] of Object.entries(step.bind))
      this.#bind(name, this.expression(text, [...path, 'bind', name]));
    for (const [i, text] of step.expect.entries()) this.expression(text, [...path, 'expect', i]);
  }

  /** Validates an expression. Misspelled fields are rejected too, because they would silently be null in every run. */
  expression(text: string, path: FieldPath): Shape {
    refuseField(path, this.#checker.expression(text));
    const shape = this.#typos.condition(text, path, this.#shapes);
    refuseField(path, this.#typos.found[0]?.message ?? null);
    return shape;
  }

  #bind(name: string, shape: Shape): void {
    this.#checker.bind(name);
    this.#shapes.set(name, shape);
  }

  #until(text: string, path: FieldPath): void {
    if (text.includes('{{')) this.#template(text, path, (filled) => this.#checker.until(filled));
    else if (durationOf(text) === null) this.expression(text, path);
  }

  /** Validates a text with placeholders. Rejects it only if it is invalid at every point, so that valid points still run. */
  #template(text: string, path: FieldPath, problemIn: (filled: string) => string | null): void {
    if (text.replace(PLACEHOLDER, '').includes('{{'))
      refuseField(
        path,
        t("A placeholder needs an expression between '{{' and '}}', such as '{{$delay}}'."),
      );
    for (const expression of expressionsIn(text)) this.expression(expression, path);
    let firstProblem: string | null = null;
    for (const point of this.#points) {
      const [filled] = linesAt(text, point);
      const problem = filled === undefined ? null : problemIn(filled);
      if (problem === null) return;
      firstProblem ??= problem;
    }
    refuseField(path, firstProblem);
  }
}

function checkWaits(script: readonly ExperimentStep[], point: SweepPoint): void {
  let seconds = 0;
  for (const [i, { until, within }] of script.entries()) {
    seconds += secondsOf(linesAt(until ?? '', point)[0] ?? null);
    if (seconds > RUN_SECONDS_MAX) refuseField(['script', i, 'until'], runTooLongWords());
    if (secondsOf(within) > RUN_SECONDS_MAX)
      refuseField(['script', i, 'within'], runTooLongWords());
  }
}

function checkRemarks(
  experiment: Experiment,
  field: string,
  remarks: readonly ExperimentRemark[],
): void {
  const vocabulary = resultVocabulary(experiment, [], 0);
  for (const [i, { when, title, say }] of remarks.entries())
    for (const expression of [when, ...[title, ...say].flatMap(expressionsIn)]) {
      const parsed = parseExpression(expression, vocabulary);
      if (!parsed.ok) refuseField([field, i], placedMistakeWords(parsed.problem));
    }
}

function checkAsk({ options, answer }: ExperimentQuestion): void {
  const ids = options.map(({ id }) => id);
  const id = ids.find((each, i) => ids.indexOf(each) < i);
  if (id !== undefined)
    refuseField(['ask', 'options'], t('Another option already has the id {id}.', { id }));
  if (answer !== null && !ids.includes(answer))
    refuseField(['ask', 'answer'], t('must be the id of an option: {ids}.', { ids: series(ids) }));
}

/** Checks whether an expression is clearly boolean, in which case its results are summarized as a proportion. */
export function isCondition(text: string): boolean {
  const check = newChecker([]);
  for (const [name] of text.matchAll(/\$\w+/g)) check.bind(name);
  const parsed = parseExpression(text, check.vocabulary);
  return parsed.ok && givesBoolean(parsed.expression);
}

/** The operators, methods, functions and fields that mark an expression as boolean. */
const BOOLEAN_WORDS: ReadonlySet<string> = new Set([
  '==',
  '!=',
  '<',
  '<=',
  '>',
  '>=',
  '&&',
  '!',
  'some',
  'every',
  'includes',
  'seen',
  'broken',
  'quiet',
  'ok',
  'ended',
]);

function givesBoolean(expression: Expression): boolean {
  if (expression.type === 'binary' && expression.operator === '||')
    return givesBoolean(expression.left);
  if ('operator' in expression) return BOOLEAN_WORDS.has(expression.operator);
  if ('field' in expression) return BOOLEAN_WORDS.has(expression.field);
  return 'name' in expression && BOOLEAN_WORDS.has(expression.name);
}
