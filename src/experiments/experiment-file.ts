// Declares an experiment's file for `readData`, and builds the experiment from it.

import * as v from 'valibot';
import { must } from '../base/assert.ts';
import { inLanguage, mainText, ownedText, type LocalizedText } from '../language/authored.ts';
import { perLanguage, t } from '../language/translate.ts';
import { capital } from '../projections/state/format.ts';
import { EXPERIMENT_FORMAT } from '../lab/files/formats.ts';
import {
  FieldError,
  readData,
  refuseField,
  type DataRead,
  type FileFormat,
} from '../scenes/file-format.ts';
import { validateExperiment, isCondition } from './validate-experiment.ts';
import { FILE_SCHEMA, type FileFields } from './experiment-schema.ts';
import {
  type ClusterTemplate,
  type Experiment,
  type Measure,
  type SweepPoint,
  type ExperimentRemark,
  type VariedParam,
} from './experiment.ts';
import { MEASURES_MAX, SERIES_MAX } from './limits.ts';
import { theoryOf } from './theory.ts';
import { unitOf, withUnit } from './value-words.ts';

export const EXPERIMENT_FILE: FileFormat<FileFields, { readonly experiment: Experiment }> = {
  kind: 'experiment',
  names: [EXPERIMENT_FORMAT],
  mark: '#e=',
  notThisKind: (format) =>
    t('This is not an experiment. An experiment begins with format: {format}', { format }),
  // Refuse the file if YAML silently dropped part of a value. Losing a leading `!` would invert a condition.
  yaml: { refusesCut: () => true },
  schema: FILE_SCHEMA,
  // The library and recordings call the cluster's configuration `settings`.
  adviceFor: (field) =>
    field === 'settings' || field === 'config'
      ? t('is not a field here. Settings go into `cluster.config`.')
      : null,
  build(_, file) {
    validateExperiment(experimentOf(file, mainText));
    return { experiment: reworded({ file }) };
  },
};

/** Returns the experiment with this number of seeds. Its file is updated too, so that links and saved copies match. */
export const withSeeds = (
  { file }: Experiment,
  seeds: number,
): DataRead<{ readonly experiment: Experiment }> => readData(EXPERIMENT_FILE, { ...file, seeds });

const cache = perLanguage(() => new WeakMap<object, Experiment>());

/** Returns the experiment in the current language, which may differ from the one in which it was read. */
export function reworded({ file }: Pick<Experiment, 'file'>): Experiment {
  const localize: Localize = (text) => ownedText('experiment', String(file['id']), text);
  const experiment = cache().get(file) ?? experimentOf(file, localize);
  cache().set(file, experiment);
  return experiment;
}

export const experimentIn = ({ file }: Experiment, language: string): Experiment =>
  experimentOf(file, (text) => inLanguage(text, language));

/** Collects every user-facing string, as its author wrote it. */
export function textsOfExperiment({ file }: Pick<Experiment, 'file'>): LocalizedText[] {
  const texts: LocalizedText[] = [];
  experimentOf(file, (text) => {
    texts.push(text);
    return mainText(text);
  });
  return texts;
}

/** Picks one language's version of a localized string. */
type Localize = (text: LocalizedText) => string;

/** Translates a unit, except `ms`, which must stay recognizable so that its values can be converted to seconds. */
const unitWords = (unit: LocalizedText, localize: Localize): string =>
  unit === 'ms' ? unit : localize(unit);

function experimentOf(file: Experiment['file'], localize: Localize): Experiment {
  const fields = v.parse(FILE_SCHEMA, file);
  const { id, about, same, cluster, seeds, script, ask } = fields;
  const heading = {
    title: localize(fields.title),
    question: localize(fields.question ?? fields.title),
    about: about === null ? null : localize(about),
    same:
      same?.map(({ label, value }) => [localize(label), localize(value)] as const) ??
      fixedIn(cluster),
  };
  const { x, series } = axesOf(fields, localize);
  const points = pointsOf(x, series);
  const remarkOf = (remark: FileFields['note'][number]): ExperimentRemark => ({
    when: remark.when,
    title: localize(remark.title),
    say: remark.say.map(localize),
  });
  return {
    id,
    ...heading,
    cluster,
    x,
    series,
    points,
    seeds,
    script,
    measures: measuresOf(fields, localize),
    theories: fields.theory.map(({ name, source, ...theory }, i) =>
      theoryOf(
        { ...theory, name: localize(name), source: source === null ? null : localize(source) },
        { x, points },
        ['theory', i],
      ),
    ),
    conclusions: fields.conclusion.map(remarkOf),
    notes: fields.note.map(remarkOf),
    ask: ask && {
      question: localize(ask.question),
      options: ask.options.map((option) => ({ id: option.id, text: localize(option.text) })),
      answer: ask.answer,
    },
    file,
  };
}

function axesOf({ vary }: FileFields, localize: Localize): Pick<Experiment, 'x' | 'series'> {
  const [x, series = null, third] = Object.entries(vary).map(([name, fields]) =>
    variedOf(name, fields, localize),
  );
  if (x === undefined || third !== undefined)
    throw new FieldError(
      ['vary'],
      t('must have one or two names: the x axis, and then the series.'),
    );
  if (series !== null && series.values.length > SERIES_MAX)
    refuseField(
      ['vary', series.name],
      t('A chart has at most {most} series. List fewer values, or put this name first.', {
        most: SERIES_MAX,
      }),
    );
  return { x, series };
}

type VariedFields = FileFields['vary'][string];

function variedOf(name: string, fields: VariedFields, localize: Localize): VariedParam {
  const { values, names, scale, label = capital(name.slice(1)), unit = '' } = fields;
  const path = ['vary', name];
  const duplicate = values.map(String).find((value, i, all) => all.indexOf(value) < i);
  if (name === '$seed')
    refuseField(path, t('Loom varies the seed by itself. Say how many under `seeds`.'));
  if (duplicate !== undefined)
    refuseField(path, t('{value} is listed twice. Remove one.', { value: duplicate }));
  if (names !== null && names.length !== values.length)
    refuseField([...path, 'names'], t('must have one name for each value.'));
  if (scale === 'log' && !values.every((value) => typeof value === 'number' && value > 0))
    refuseField([...path, 'scale'], logProblem());
  return {
    ...fields,
    name,
    label: localize(label),
    unit: unitWords(unit, localize),
    names: names && names.map(localize),
  };
}

const logProblem = (): string =>
  t('A logarithmic axis needs numbers above 0. Change them, or remove `scale`.');

function pointsOf(x: VariedParam, second: VariedParam | null): SweepPoint[] {
  const others = second?.values.map((value) => ({ [second.name]: value })) ?? [{}];
  return x.values.flatMap((value, column) =>
    others.map((other, series) => ({ column, series, values: { [x.name]: value, ...other } })),
  );
}

function measuresOf(fields: FileFields, localize: Localize): Experiment['measures'] {
  const names = Object.keys(fields.measure);
  if (names.length === 0 || names.length > MEASURES_MAX)
    refuseField(['measure'], t('must have 1 to {most} measures.', { most: MEASURES_MAX }));
  const [first, ...others] = names.map((name) => measureOf(name, fields, localize));
  return [must(first, 'a measure'), ...others];
}

function measureOf(name: string, file: FileFields, localize: Localize): Measure {
  const fields = must(file.measure[name], 'the fields of a measure');
  const { value, range, scale, label = capital(name), unit = '' } = fields;
  const path = ['measure', name];
  if (name === 'seed' || Object.hasOwn(file.vary, `$${name}`))
    refuseField(
      path,
      t('The results already have a column {name}. Choose another name.', { name }),
    );
  if (range !== null && range[0] >= range[1])
    refuseField([...path, 'range'], t('must go from the lower number to the higher one.'));
  if (range !== null && range[0] <= 0 && scale === 'log')
    refuseField([...path, 'range'], logProblem());
  const summary = fields.summary ?? (isCondition(value) ? 'share' : 'median');
  const percent = fields.percent || summary === 'share';
  const texts = { label: localize(label), unit: unitWords(unit, localize) };
  return { ...fields, name, ...texts, summary, percent };
}

/** Builds the default list of what all runs have in common: the cluster settings that contain no placeholder. */
function fixedIn({ stores, config }: ClusterTemplate): Experiment['same'] {
  return [[t('Stores'), stores] as const, ...Object.entries(config)]
    .filter(([, value]) => typeof value !== 'string')
    .map(([label, value]) => [label, withUnit(`${value}`, unitOf(label))]);
}
