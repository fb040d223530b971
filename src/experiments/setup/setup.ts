// Holds the state of an experiment's "Change the setup" form as plain data, with each field exactly as typed.

import { must } from '../../base/assert.ts';
import { writeFields } from '../experiment-text.ts';
import { variedIn, type Experiment, type Measure } from '../experiment.ts';
import type { Knob } from './knobs.ts';

export interface KnobRow {
  readonly knob: Knob['id'];
  readonly values: string;
  /** Overrides for the label and unit shown on the chart's axis. */
  readonly label?: string;
  readonly unit?: string;
}

export type MeasureRow = Pick<Measure, 'name' | 'value' | 'label' | 'unit'>;

export interface Setup {
  /** The first row is the x axis, and the optional second row defines the series. */
  readonly varied: readonly KnobRow[];
  readonly fixed: readonly KnobRow[];
  /** The script's steps, as YAML text. */
  readonly steps: string;
  readonly measure: MeasureRow;
  readonly seeds: string;
}

export function setupOf(experiment: Experiment): Setup {
  const { cluster, measures, seeds, file } = experiment;
  const { stores, clients, pds, config } = cluster;
  const sizes = Object.entries({ stores, clients, pds }).filter(
    ([id, count]) => id === 'stores' || count !== 1,
  );
  const constants = [...sizes, ...Object.entries(config)].filter(
    ([, value]) => typeof value !== 'string',
  );
  return {
    varied: variedIn(experiment).map((varied) =>
      variedRow({ id: varied.name, values: varied.values }),
    ),
    fixed: constants.map(([id, usual]) => fixedRow({ id, usual })),
    steps: writeFields(file['script']),
    measure: measureRow(measures[0]),
    seeds: `${seeds}`,
  };
}

/** Returns the parameter that a form row refers to, with the row's label and unit applied. */
export function knobOf(knobs: readonly Knob[], row: KnobRow): Knob {
  const found = knobs.find(({ id }) => id === row.knob);
  const knob = must(found, 'a knob');
  return { ...knob, label: row.label?.trim() || knob.label, unit: (row.unit ?? knob.unit).trim() };
}

export function measureRow({ name, value, label, unit }: MeasureRow): MeasureRow {
  return { name, value, label, unit };
}

export const variedRow = ({ id, values }: Pick<Knob, 'id' | 'values'>): KnobRow => ({
  knob: id,
  values: values.join(', '),
});

export const fixedRow = ({ id, usual }: Pick<Knob, 'id' | 'usual'>): KnobRow => ({
  knob: id,
  values: `${usual}`,
});

/** Returns the form's fixed-value rows, adding one for each used variable that is no longer varied and dropping varied ones. */
export function fixedRowsOf(
  experiment: Experiment,
  knobs: readonly Knob[],
  setup: Setup,
): KnobRow[] {
  const { varied, fixed } = setup;
  const used = namesUsed(experiment, setup);
  const names = variedIn(experiment).map(({ name }) => name);
  const variables = knobs
    .filter(({ id }) => names.includes(id) && used.has(id))
    .map((knob) => fixed.find((row) => row.knob === knob.id) ?? fixedRow(knob));
  const others = fixed.filter(({ knob }) => !names.includes(knob));
  return [...variables, ...others].filter(({ knob }) => !varied.some((row) => row.knob === knob));
}

/** Lists the variables still in use. Those in a cluster placeholder that a form row overrides do not count. */
export function namesUsed(
  { cluster }: Experiment,
  { varied, fixed, steps, measure }: Setup,
): Set<string> {
  const { config, ...sizes } = cluster;
  const replaced = [...varied, ...fixed].map(({ knob }) => knob);
  const kept = Object.entries({ ...sizes, ...config }).filter(([id]) => !replaced.includes(id));
  return new Set(JSON.stringify([kept, steps, measure.value]).match(/\$\w+/g));
}
