// Finds the values in the "Change the setup" form that make no sense, and words each error with the form's own labels.

import { fieldOf, type FieldPath } from '../../lab/syntax/field-path.ts';
import { t } from '../../language/translate.ts';
import { series } from '../../projections/state/format.ts';
import { EXPERIMENT_FILE } from '../experiment-file.ts';
import { readData } from '../../scenes/file-format.ts';
import { variedIn, type Experiment, type VariedValue } from '../experiment.ts';
import { withUnit } from '../value-words.ts';
import { FREE_NAME, variedName, type Knob } from './knobs.ts';

/** A knob is a variable (kind `name`), a cluster size or a setting. The form gives it one value, or several to vary it. */
export interface KnobChoice {
  readonly knob: Knob;
  readonly values: readonly VariedValue[];
}

/** Puts the name of the form's field before a problem, which is worded to follow one. */
export function withSubject(path: FieldPath, problem: string, knobs: readonly Knob[]): string {
  const [field, key, part = ''] = path;
  if (field === 'script' && typeof key === 'number')
    return t('Step {number}, {part}: {problem}', { number: key + 1, part, problem });
  const place = subjectOf(path, knobs);
  return place === undefined || problem.startsWith(place)
    ? problem
    : t('{place}: {problem}', { place, problem });
}

function subjectOf([field, key, part]: FieldPath, knobs: readonly Knob[]): string | undefined {
  switch (field) {
    case 'seeds':
      return t('Runs at each point');
    case 'script':
      return t('Steps');
    case 'measure':
      return t('Expression');
    case 'theory':
      return t('Formula');
    case 'vary':
      return knobs.find((knob) => variedName(knob) === key)?.label;
    default:
      return knobs.find(({ id }) => id === (part ?? key))?.label;
  }
}

/**
 * Checks that a variable's values are of the kind that it had. A script that only compares a word would otherwise treat
 * any other word like one of its cases, and draw that case's curve under the wrong name.
 */
export function kindProblem({ knob, values }: KnobChoice, script: string): string | null {
  if (knob.kind !== 'name' || knob.id === FREE_NAME) return null;
  const { label } = knob;
  if (knob.values.every((value) => typeof value === 'number')) {
    const value = values.find((each) => typeof each !== 'number');
    return value === undefined ? null : t('{label}: `{value}` is not a number.', { label, value });
  }
  if (script.includes(`{{${knob.id}}}`)) return null;
  const isKnown = (value: VariedValue): boolean =>
    typeof value === 'boolean' || knob.values.includes(value) || script.includes(`'${value}'`);
  const value = values.find((each) => !isKnown(each));
  return value === undefined
    ? null
    : t('{label}: the steps have no case for `{value}`. Use one of: {known}.', {
        label,
        value,
        known: series(knob.values.map(String)),
      });
}

/**
 * Finds a new value with which no run could work, although another value of its knob is fine. A file may have such
 * values, whose runs then fail, but in the form they are slips.
 */
export function valueProblem(
  original: Experiment,
  file: Experiment['file'],
  { knob, values }: KnobChoice,
): string | null {
  const name = variedName(knob);
  const known = variedIn(original).find((varied) => varied.name === name)?.values ?? [];
  const { theory: _theory, ...fields } = file;
  const problemWith = (value: VariedValue): string | null => {
    const vary = { ...(fieldOf(file, 'vary') as object), [name]: [value] };
    const read = readData(EXPERIMENT_FILE, { ...fields, vary });
    return read.ok ? null : withSubject(read.problem.path, read.problem.message, []);
  };
  for (const value of values.filter((each) => !known.includes(each))) {
    const problem = problemWith(value);
    if (problem === null) continue;
    if ([...values, knob.usual].every((other) => problemWith(other) !== null)) return null;
    return t('“{label}” cannot be {value}. {problem}', {
      label: knob.label,
      value: typeof value === 'number' ? withUnit(`${value}`, knob.unit) : `${value}`,
      problem,
    });
  }
  return null;
}
