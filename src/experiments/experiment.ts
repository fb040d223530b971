// Defines the types of a parsed `loom-experiment/1` file. An experiment runs one script at many points (combinations of
// parameter values), with many seeds at each, and measures every run. (experiments.md#the-experiment-file)

export type VariedValue = number | string | boolean;

export type Scale = 'linear' | 'log';

export interface VariedParam {
  /** The parameter's name, including its leading `$`. */
  readonly name: string;
  readonly values: readonly VariedValue[];
  readonly label: string;
  readonly unit: string;
  readonly scale: Scale;
  /** Labels that replace the values on the chart, one for each value. */
  readonly names: readonly string[] | null;
  /** Whether the chart shows one series at a time. */
  readonly apart: boolean;
}

export interface Measure {
  readonly name: string;
  /** The expression to evaluate at the end of a run. */
  readonly value: string;
  readonly label: string;
  readonly unit: string;
  readonly scale: Scale;
  readonly summary: 'median' | 'share';
  /** Whether to show values as percentages (1 is 100%). Always true if `summary` is `share`. */
  readonly percent: boolean;
  /** The axis range to show while the user draws a guess. */
  readonly range: readonly [number, number] | null;
}

/**
 * A random draw in the script. `below` draws a whole number under that limit. `of` draws a subset of a list, keeping
 * each item with a chance of `percent`. Each field is an expression.
 */
export type ExperimentDraw =
  | { readonly below: string }
  | { readonly of: string; readonly percent: string };

/** One step of an experiment's script. Its fields take effect in the order listed here. */
export interface ExperimentStep {
  readonly draw: Readonly<Record<string, ExperimentDraw>>;
  readonly do: readonly string[];
  readonly until: string | null;
  readonly within: string;
  /** With `measure`, a run that exceeds `within` continues and is marked as late. */
  readonly late: 'fail' | 'measure';
  readonly bind: Readonly<Record<string, string>>;
  readonly expect: readonly string[];
}

/** The cluster's configuration. A string in place of a number is a placeholder, such as `{{$stores}}`. */
export interface ClusterTemplate {
  readonly stores: number | string;
  readonly clients: number | string;
  readonly pds: number | string;
  readonly config: Readonly<Record<string, number | boolean | string>>;
  readonly mutations: readonly string[];
  readonly accounts: readonly string[];
}

/** A theoretical prediction of the experiment's first measure. */
export interface Theory {
  readonly name: string;
  readonly source: string | null;
  /** A formula is drawn as a line, and points as marks. */
  readonly kind: 'formula' | 'points';
  /** One value for each point of the experiment, or null where the theory makes no prediction. */
  readonly values: readonly (number | null)[];
}

/** The author's comment on the results, shown only if they satisfy the condition `when`. */
export interface ExperimentRemark {
  readonly when: string;
  readonly title: string;
  readonly say: readonly string[];
}

/** A question that the learner answers after seeing the results. */
export interface ExperimentQuestion {
  readonly question: string;
  readonly options: readonly { readonly id: string; readonly text: string }[];
  /** The correct option's id. Omitted from the students' copy. */
  readonly answer: string | null;
}

/** One combination of the varied values. */
export interface SweepPoint {
  /** Indexes into the x axis values and the series values. */
  readonly column: number;
  readonly series: number;
  readonly values: Readonly<Record<string, VariedValue>>;
}

/** A parsed experiment, with its text in one language (see `reworded`). Only `file` is ever stored. */
export interface Experiment {
  readonly id: string;
  readonly title: string;
  readonly question: string;
  /** A paragraph that follows the question. */
  readonly about: string | null;
  /** The conditions that are the same in all runs, as label-value pairs. */
  readonly same: readonly (readonly [string, string])[];
  readonly cluster: ClusterTemplate;
  readonly x: VariedParam;
  readonly series: VariedParam | null;
  /** Every combination of the varied values, sorted by column and then by series, as in the CSV. */
  readonly points: readonly SweepPoint[];
  readonly seeds: number;
  readonly script: readonly ExperimentStep[];
  readonly measures: readonly [Measure, ...Measure[]];
  readonly theories: readonly Theory[];
  readonly conclusions: readonly ExperimentRemark[];
  readonly notes: readonly ExperimentRemark[];
  readonly ask: ExperimentQuestion | null;
  /** The fields as the author wrote them, in every language. Reading them again gives the same experiment. */
  readonly file: Readonly<Record<string, unknown>>;
}

/** Returns the varied parameters: the x axis, then the series if there is one. */
export const variedIn = ({ x, series }: Experiment): VariedParam[] =>
  series === null ? [x] : [x, series];

export interface RunId {
  /** An index into the experiment's `points`. */
  readonly point: number;
  readonly seed: number;
}

export interface MeasuredRun extends RunId {
  readonly ok: true;
  /** One value for each measure. */
  readonly values: readonly (number | null)[];
  readonly isLate: boolean;
}

export interface FailedRun extends RunId {
  readonly ok: false;
  readonly reason: string;
}

export type ExperimentRun = MeasuredRun | FailedRun;

/** The user's predicted curve for the first measure and first series, with one value per x axis value. */
export type CurveGuess = readonly (number | null)[];
