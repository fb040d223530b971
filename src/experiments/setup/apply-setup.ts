// Converts the "Change the setup" form into an experiment. It builds the fields of an experiment file and parses them
// like any other file, so the form gets the same validation and its result can be shared and saved.

import { must } from '../../base/assert.ts';
import { fieldOf } from '../../lab/syntax/field-path.ts';
import { ownedText, type LocalizedText } from '../../language/authored.ts';
import { paragraph, t } from '../../language/translate.ts';
import { readYaml } from '../../scenes/yaml-text.ts';
import { EXPERIMENT_FILE, textsOfExperiment } from '../experiment-file.ts';
import {
  variedIn,
  type ClusterTemplate,
  type Experiment,
  type VariedValue,
} from '../experiment.ts';
import { readData, accepted, FieldError, refuseField } from '../../scenes/file-format.ts';
import { evaluateWith, fill } from '../placeholders.ts';
import { settingValue } from '../point-cluster.ts';
import { EXPERIMENT_FORMAT } from '../../lab/files/formats.ts';
import { knobsOf, readValues, variedName, type Knob } from './knobs.ts';
import { fixedRowsOf, knobOf, namesUsed, setupOf, type KnobRow, type Setup } from './setup.ts';
import { kindProblem, valueProblem, withSubject, type KnobChoice } from './setup-problems.ts';

export type SetupResult =
  | { readonly ok: true; readonly experiment: Experiment }
  /** `field` is the top-level field of the experiment file that has the problem, such as `script`. */
  | { readonly ok: false; readonly field: string; readonly reason: string };

const isSame = (one: unknown, other: unknown): boolean =>
  JSON.stringify(one) === JSON.stringify(other);

export function applySetup(original: Experiment, setup: Setup): SetupResult {
  try {
    const read = readData(EXPERIMENT_FILE, fileOf(original, setup));
    if (read.ok) return read;
    const { path, message } = read.problem;
    const knobs = knobsOf(original);
    const varied = setup.varied.map((row) => knobOf(knobs, row));
    const reason = withSubject(path, message, [...varied, ...knobs]);
    return { ok: false, field: `${path[0] ?? ''}`, reason };
  } catch (error) {
    if (!(error instanceof FieldError)) throw error;
    return { ok: false, field: `${error.problem.path[0] ?? ''}`, reason: error.message };
  }
}

function fileOf(original: Experiment, setup: Setup): Experiment['file'] {
  const seeds = Number(setup.seeds.replaceAll(',', ''));
  const originalSetup = setupOf(original);
  if (isSame({ ...setup, seeds }, { ...originalSetup, seeds })) return { ...original.file, seeds };
  const knobs = knobsOf(original);
  const varied = choicesOf(knobs, setup.varied, 'vary');
  const fixed = choicesOf(knobs, fixedRowsOf(original, knobs, setup), 'cluster');
  checkChoices(varied, fixed, namesUsed(original, setup));
  const script = JSON.stringify([original.cluster, setup.steps, setup.measure.value]);
  for (const choice of varied) refuseField(['vary'], kindProblem(choice, script));
  for (const choice of fixed) refuseField(['cluster'], kindProblem(choice, script));
  // Keep the theory if only the varied values changed. Always drop the author's remarks, which may no longer be true.
  const withoutValues = (each: Setup): unknown => ({
    ...each,
    seeds,
    varied: each.varied.map(({ knob }) => knob),
  });
  const theory = isSame(withoutValues(setup), withoutValues(originalSetup))
    ? original.file['theory']
    : undefined;
  const file = {
    format: EXPERIMENT_FORMAT,
    // Derive the id from the original's, so that texts shared with a built-in experiment still find their translations.
    id: original.id.replace(/^(?:my-)?/, 'my-').slice(0, 40),
    title: titleOf(setup, must(varied[0], 'an x axis').knob),
    ...aboutOf(varied),
    cluster: clusterOf(original.cluster, fixed, varied),
    vary: Object.fromEntries(
      varied.map((choice) => [variedName(choice.knob), axisOf(original, choice)]),
    ),
    seeds,
    script: inlineFixed(readSteps(setup.steps), fixed),
    measure: inlineFixed(measureOf(original, setup), fixed),
    ...(theory !== undefined && { theory }),
  };
  for (const choice of varied) refuseField(['vary'], valueProblem(original, file, choice));
  return file;
}

const choicesOf = (knobs: readonly Knob[], rows: readonly KnobRow[], field: string): KnobChoice[] =>
  rows.map((row) => {
    const knob = knobOf(knobs, row);
    return { knob, values: accepted([field], readValues(knob, row.values)).values };
  });

/** Validates the form's choices. Varying an unused name is rejected, because its flat curve would look like a real result. */
function checkChoices(
  varied: readonly KnobChoice[],
  fixed: readonly KnobChoice[],
  used: ReadonlySet<string>,
): void {
  const names = varied.map(({ knob }) => variedName(knob));
  if (names[0] === names[1])
    refuseField(['vary'], t('Both rows vary the same thing. Change one of them.'));
  for (const { knob } of varied)
    if (knob.kind === 'name' && !used.has(knob.id))
      refuseField(
        ['vary'],
        t('Nothing uses “{label}”. Vary something else, or write {placeholder} in a step.', {
          label: knob.label,
          placeholder: `{{${variedName(knob)}}}`,
        }),
      );
  for (const { knob, values } of fixed)
    if (values.length > 1)
      refuseField(
        ['cluster'],
        t('Enter only one value for {label}, without commas.', { label: knob.label }),
      );
}

const TITLE_LABEL_MAX = 45;

function titleOf({ measure }: Setup, x: Knob): string {
  const result = (measure.label.trim() || measure.value).slice(0, TITLE_LABEL_MAX);
  const label = x.label.slice(0, TITLE_LABEL_MAX);
  return t('How does “{result}” depend on “{label}”?', { result, label });
}

/** Describes each varied setting, for people who open the link without having seen the form. */
function aboutOf(varied: readonly KnobChoice[]): { readonly about?: string } {
  const sentences = varied
    .filter(({ knob }) => knob.kind === 'setting')
    .map(({ knob }) => t('{name}: {note}', { name: knob.id, note: knob.about }));
  return sentences.length === 0 ? {} : { about: paragraph(sentences) };
}

function clusterOf(
  original: ClusterTemplate,
  fixed: readonly KnobChoice[],
  varied: readonly KnobChoice[],
): object {
  const { config: settings, mutations, accounts, ...counts } = original;
  // Copy only the placeholders from the original, because the form's rows supply the constant values.
  const placeholders = (fields: Readonly<Record<string, unknown>>): Record<string, unknown> =>
    Object.fromEntries(
      Object.entries(inlineFixed(fields, fixed)).flatMap(([id, value]) =>
        typeof value === 'string' ? [[id, constantOr(value)]] : [],
      ),
    );
  const sizes = placeholders(counts);
  const config = placeholders(settings);
  const set = ({ id, kind }: Knob, value: unknown): void => {
    if (kind === 'size') sizes[id] = value;
    if (kind === 'setting') config[id] = value;
  };
  for (const { knob, values } of fixed) set(knob, values[0]);
  for (const { knob } of varied) set(knob, `{{${variedName(knob)}}}`);
  const lists = Object.entries({ mutations, accounts }).filter(([, list]) => list.length > 0);
  return { ...sizes, config, ...inlineFixed(Object.fromEntries(lists), fixed) };
}

/** Evaluates a placeholder that no longer uses a variable, so that the form shows it as a plain value from now on. */
function constantOr(placeholder: string): VariedValue {
  const filled = fill(placeholder, evaluateWith({}));
  return (filled.ok ? settingValue(filled.text) : null) ?? placeholder;
}

/** Replaces each variable that is no longer varied with its fixed value, in every expression that uses it. */
function inlineFixed<Data>(data: Data, fixed: readonly KnobChoice[]): Data {
  const literal = (name: string): string => {
    const fixedValue = fixed.find(({ knob }) => knob.id === name)?.values[0];
    return fixedValue === undefined ? name : JSON.stringify(fixedValue);
  };
  return JSON.parse(JSON.stringify(data), (_, value: unknown) =>
    typeof value === 'string' ? value.replace(/\$\w+/g, literal) : value,
  ) as Data;
}

function readSteps(text: string): unknown {
  const read = readYaml<{ readonly steps: unknown }>(text, { aliasesMax: 0 }, (steps) => ({
    ok: true,
    steps,
  }));
  refuseField(['script'], read.cuts?.[0]?.message ?? null);
  return accepted(['script'], read).steps ?? [];
}

/** The form shows only one language, so this restores the translations of any text that was not edited. */
const asWritten = (original: Experiment, words: string): LocalizedText =>
  textsOfExperiment(original).find(
    (text) => ownedText('experiment', original.id, text) === words,
  ) ?? words;

/** Use a log axis if the values span more than this factor, because they would crowd one end of a linear axis. */
const LOG_FROM_RATIO = 50;

function axisOf(original: Experiment, { knob, values }: KnobChoice): unknown {
  const isUnchanged = variedIn(original).some(({ name, label, unit, values: old }) =>
    isSame([name, label, unit, old], [knob.id, knob.label, knob.unit, values]),
  );
  if (isUnchanged) return fieldOf(original.file['vary'], knob.id);
  const numbers = values.map(Number);
  const isWide =
    Math.min(...numbers) > 0 && Math.max(...numbers) > LOG_FROM_RATIO * Math.min(...numbers);
  return {
    values,
    label: asWritten(original, knob.label),
    ...(knob.unit !== '' && { unit: asWritten(original, knob.unit) }),
    ...(isWide && { scale: 'log' }),
  };
}

function measureOf(original: Experiment, { measure }: Setup): object {
  const { name, value } = measure;
  const known = original.measures.find((each) => each.value === value);
  const texts = { label: measure.label.trim() || value.slice(0, 80), unit: measure.unit.trim() };
  const textFields = Object.fromEntries(
    Object.entries(texts)
      .filter(([, words]) => words !== '')
      .map(([field, words]) => [field, asWritten(original, words)]),
  );
  // Keep the original's display options but not its axis range, which the new results may not fit.
  const display = known && { summary: known.summary, scale: known.scale, percent: known.percent };
  return { [name]: { value, ...textFields, ...display } };
}
