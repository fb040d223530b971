// Implements `loom experiment`, which runs an experiment on all cores and prints one line per parameter combination.

import { parseArgs } from 'node:util';
import { closestWord } from '../base/closest-word.ts';
import { experimentSvg } from '../experiments/chart/experiment-svg.ts';
import {
  checkExperiment,
  failureLines,
  unusedValueLines,
} from '../experiments/check-experiment.ts';
import { experimentCsv, variedColumns } from '../experiments/csv.ts';
import { EXPERIMENT_FILE, withSeeds } from '../experiments/experiment-file.ts';
import { readFileLink } from '../scenes/format-link.ts';
import { readText } from '../scenes/format-text.ts';
import { writeExperimentLink } from '../experiments/experiment-link.ts';
import { writeExperimentText } from '../experiments/experiment-text.ts';
import type { Experiment, ExperimentRun } from '../experiments/experiment.ts';
import { findingsOf } from '../experiments/findings.ts';
import { recordRun } from '../experiments/play-run.ts';
import { summarize } from '../experiments/results.ts';
import { runExperiment } from '../experiments/run-experiment.ts';
import { failureWords, measureWords } from '../experiments/value-words.ts';
import { builtInExperiment, EXPERIMENT_IDS } from '../lessons/experiments/all.ts';
import { commas, suggestion } from '../projections/state/format.ts';
import { textOfParts } from '../projections/topics/wording/line.ts';
import type { SceneFinding } from '../scenes/scene-warnings.ts';
import { fileKindOf } from '../lab/files/file-kind.ts';
import { ExitError, orRefuse, usageError } from './exit-error.ts';
import { say, wholeNumber, withPlainSpaces } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { readAuthored } from './read-file.ts';
import { ensureWritable, writeOut } from './write-file.ts';
import { jobCount, withThreads } from './threads.ts';

export const EXPERIMENT_USAGE = `loom experiment [NAME|FILE|LINK] [--csv FILE] [--svg FILE] [--seeds N] [--jobs N]

  NAME|FILE|LINK  a built-in experiment, a YAML file, or a link. Without one, lists the built-in ones.
  --csv FILE      writes one row for each run
  --svg FILE      writes the chart
  --seeds N       runs seeds 1 to N at each point
  --jobs N        how many runs are played at once (one for each core)
  --yaml          prints the experiment’s file instead, as a start for your own
  --link          prints the ending of a link to it instead
  --run ROW       prints the recording of one run instead. ROW is how its row of the CSV begins: 150,equal,7

  The exit code is 1 if a run failed. The results of the others are still written.`;

const OPTIONS = {
  csv: { type: 'string' },
  svg: { type: 'string' },
  seeds: { type: 'string' },
  jobs: { type: 'string' },
  yaml: { type: 'boolean' },
  link: { type: 'boolean' },
  run: { type: 'string' },
} as const;

export async function experimentCommand(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
  const [name, extra] = positionals;
  if (args.length === 0) return listBuiltIn();
  if (name === undefined || extra !== undefined)
    throw usageError(`Name one experiment.\n\n${EXPERIMENT_USAGE}`);
  const experiment = withSeedsOption(experimentNamed(name), values.seeds);
  if (values.yaml === true) return say(writeExperimentText(experiment).trimEnd());
  if (values.link === true) return say(orRefuse(name, writeExperimentLink(experiment)).fragment);
  if (values.run !== undefined) return printRecording(experiment, values.run);
  const jobs = jobCount(values.jobs);
  ensureWritable(values.csv, values.svg);
  say(`${experiment.title} (${experiment.id})\n`);
  const runs = await runWithProgress(experiment, jobs);
  if (values.csv !== undefined) writeOut(values.csv, experimentCsv(experiment, runs));
  if (values.svg !== undefined) writeOut(values.svg, experimentSvg(experiment, runs));
  printResults(experiment, runs);
  const failures = failureLines(experiment, runs);
  if (failures.length > 0) throw new ExitError(1, failures.join('\n'));
}

function listBuiltIn(): void {
  for (const id of EXPERIMENT_IDS) say(`${id.padEnd(16)}${experimentNamed(id).title}`);
}

function experimentNamed(name: string): Experiment {
  const builtIn = builtInExperiment(name);
  if (builtIn !== null) return builtIn;
  const mark = name.indexOf(EXPERIMENT_FILE.mark);
  if (mark >= 0)
    return orRefuse('The link', readFileLink(EXPERIMENT_FILE, name.slice(mark))).experiment;
  const file = readAuthored(name, ['experiment']);
  if (file !== null)
    return orRefuse(name, readText(EXPERIMENT_FILE, orRefuse(name, file).text)).experiment;
  const hint = suggestion(closestWord(name, EXPERIMENT_IDS), EXPERIMENT_IDS);
  throw usageError(`There is no experiment or file ${name}. ${hint}`);
}

function withSeedsOption(experiment: Experiment, option: string | undefined): Experiment {
  if (option === undefined) return experiment;
  const read = withSeeds(experiment, wholeNumber('seeds', option, 1));
  if (!read.ok) throw usageError(`--seeds: ${read.problem.message}`);
  return read.experiment;
}

async function runWithProgress(experiment: Experiment, jobs: number): Promise<ExperimentRun[]> {
  for (const line of unusedValueLines(experiment)) process.stderr.write(`${line}\n`);
  const progress = new TerminalProgress();
  const onProgress = (done: number, total: number): void =>
    progress.show(() => `${commas(done)} of ${commas(total)} runs`);
  const runs = await withThreads(jobs, (threads) =>
    runExperiment(experiment, { threads, onProgress }),
  );
  progress.clear();
  return runs;
}

function printResults(experiment: Experiment, runs: readonly ExperimentRun[]): void {
  const rows = tableOf(experiment, runs);
  const widthOf = (column: number): number =>
    Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const { title, paragraphs } = findingsOf(experiment, runs);
  const others = experiment.measures.slice(1).map(({ name }) => name);
  const lines = [
    experiment.measures[0].label,
    ...rows.map((row) => row.map((cell, column) => cell.padStart(widthOf(column))).join('  ')),
    ...(others.length === 0
      ? []
      : [`This is the first measure. --csv FILE also writes: ${others.join(', ')}`]),
    '',
    title,
    ...paragraphs.map(textOfParts),
  ];
  say(withPlainSpaces(lines.join('\n')));
}

function tableOf(experiment: Experiment, runs: readonly ExperimentRun[]): string[][] {
  const { points, theories } = experiment;
  const [measure] = experiment.measures;
  const format = (value: number | null | undefined): string =>
    typeof value === 'number' ? measureWords(measure, value) : '-';
  const band = measure.summary === 'share' ? '95% interval' : '80% of runs';
  const head = [
    ...variedColumns(experiment),
    'runs',
    'late',
    measure.summary,
    band,
    ...theories.map(({ name }) => name),
  ];
  const rows = summarize(experiment, runs).map(({ runs: count, late, estimate }, point) => [
    ...Object.values(points[point]?.values ?? {}).map(String),
    `${count}`,
    `${late}`,
    format(estimate?.value),
    estimate === null ? '-' : `${format(estimate.low)} to ${format(estimate.high)}`,
    ...theories.map(({ values }) => format(values[point])),
  ]);
  return [head, ...rows];
}

async function printRecording(experiment: Experiment, row: string): Promise<void> {
  const starts = experiment.points.map(({ values }) => `${Object.values(values).join(',')},`);
  const point = starts.findIndex((start) => row.startsWith(start));
  const seed = /^\d{1,9}(?=,|$)/.exec(row.slice(starts[point]?.length))?.[0];
  if (point < 0 || seed === undefined)
    throw usageError(
      `--run needs one of the experiment's points and a seed, such as --run ${starts[0]}1`,
    );
  const { recording, run } = await recordRun({ experiment, run: { point, seed: Number(seed) } });
  say(recording);
  if (!run.ok) throw new ExitError(1, failureWords(experiment, run));
}

/** Implements `loom check` for an experiment. Returns null if `name` is not an experiment. */
export async function experimentChecks(name: string): Promise<SceneFinding[] | null> {
  const file = readAuthored(name, ['experiment']);
  const isExperiment =
    file?.ok === true ? fileKindOf(file.text) === 'experiment' : EXPERIMENT_IDS.includes(name);
  if (!isExperiment) return null;
  const experiment = experimentNamed(name);
  say(`${experiment.title} (${experiment.id})`);
  return checkExperiment(experiment, await runWithProgress(experiment, jobCount()));
}
