// Works out what a formula or a paper predicts at each point of an experiment.

import type { Value } from '../base/expression.ts';
import { valueWords } from '../lab/conditions/evaluation.ts';
import type { FieldPath } from '../lab/syntax/field-path.ts';
import { t } from '../language/translate.ts';
import type { FileFields } from './experiment-schema.ts';
import type { Experiment, SweepPoint, Theory } from './experiment.ts';
import { accepted, FieldError } from '../scenes/file-format.ts';
import { evaluateWith } from './placeholders.ts';

type TheoryFields = FileFields['theory'][number] & Pick<Theory, 'name' | 'source'>;

export function theoryOf(
  fields: TheoryFields,
  { x, points }: Pick<Experiment, 'x' | 'points'>,
  path: FieldPath,
): Theory {
  const { name, source, value, bind } = fields;
  if ((value === undefined) === (fields.points === undefined))
    throw new FieldError(
      path,
      t('A theory has either `points` or a `value`. Give it exactly one of them.'),
    );
  if (value !== undefined) {
    const values = points.map((point) => predicted(value, bind, point, path));
    return { name, source, kind: 'formula', values };
  }
  const known = new Map<unknown, number>(fields.points);
  const values = points.map(({ column }) => known.get(x.values[column]) ?? null);
  return { name, source, kind: 'points', values };
}

function predicted(
  formula: string,
  bind: TheoryFields['bind'],
  point: SweepPoint,
  path: FieldPath,
): number | null {
  const names: Record<string, Value> = { ...point.values };
  for (const [name, expression] of Object.entries(bind))
    names[name] = accepted([...path, 'bind', name], evaluateWith(names)(expression)).value;
  const { value } = accepted([...path, 'value'], evaluateWith(names)(formula));
  if (value === null) return null;
  if (typeof value === 'boolean' || Number.isFinite(value)) return Number(value);
  throw new FieldError(
    [...path, 'value'],
    t('This gives {value}, and a theory needs a number.', { value: valueWords(value) }),
  );
}
