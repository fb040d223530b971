// Implements `loom odds`, which estimates how likely an outcome was at each point of a run, and finds the random draws
// that decided it.

import { oddsAnswerOf, methodWords } from '../experiments/odds/answer.ts';
import { oddsSvg } from '../experiments/odds/chart/odds-chart.ts';
import { stepLabel, timeWords } from '../experiments/odds/draw-words.ts';
import { oddsCsv, oddsOf, oppositeRun, type Odds } from '../experiments/odds/odds.ts';
import { oddsHeading, oddsWords } from '../experiments/odds/outcome-words.ts';
import { runsProblem, USUAL_RUNS, usualRuns } from '../experiments/odds/plan.ts';
import { searchOdds, type OddsProgress } from '../experiments/odds/search.ts';
import { recordContinuation } from '../experiments/odds/work/continuations.ts';
import { outcomeName } from '../experiments/odds/work/outcome.ts';
import { scanRun, type RunScan } from '../experiments/odds/work/scan-run.ts';
import { commas } from '../projections/state/format.ts';
import { textOfParts } from '../projections/topics/wording/line.ts';
import { ExitError, readOptions, usageError } from './exit-error.ts';
import { SCRIPT_OPTIONS, type ScriptFlags } from './script-options.ts';
import { say, wholeNumber, withPlainSpaces } from './program.ts';
import { TerminalProgress } from './progress.ts';
import { playQuietly } from './run.ts';
import { jobCount, withThreads } from './threads.ts';
import { ensureWritable, writeOut } from './write-file.ts';

export const ODDS_USAGE = `loom odds FILE|LINK --outcome EXPR [--runs N] [--csv FILE] [--svg FILE] [--jobs N]
          [--api raw|txn] [--manual-time] [--in-order]

  FILE|LINK    a recording, a script or a link, as for loom run
  --api, --manual-time and --in-order work as in loom run.
  --outcome E  a condition that counts if it holds at the run’s end, such as "leader('r1') == 's2'",
               or one of split-vote, elected, failed-op and broken-rule
  --runs N     continues each moment N times (${USUAL_RUNS}, or fewer if the run is long)
  --csv FILE   writes the columns at, runs and odds
  --svg FILE   writes the chart
  --save FILE  writes a recording that went the other way
  --jobs N     how many runs are played at once (one for each core)`;

const OPTIONS = {
  outcome: { type: 'string' },
  runs: { type: 'string' },
  csv: { type: 'string' },
  svg: { type: 'string' },
  save: { type: 'string' },
  jobs: { type: 'string' },
  ...SCRIPT_OPTIONS,
} as const;

function checkedRuns(runs: number, scan?: RunScan): number {
  const problem = runsProblem(runs, scan);
  if (problem !== null) throw usageError(`--runs: ${problem}`);
  return runs;
}

async function scanFile(name: string, outcome: string, flags: ScriptFlags): Promise<RunScan> {
  const lab = await playQuietly(name, flags);
  const scanned = await scanRun({ recording: lab.conductor.recording(), outcome });
  if (!scanned.ok) throw usageError(`${name}, --outcome ${outcome}: ${scanned.reason}`);
  return scanned.survey;
}

async function searchWithProgress(scan: RunScan, runs: number, jobs: number): Promise<Odds> {
  const progress = new TerminalProgress();
  const onProgress = ({ done, planned }: OddsProgress): void =>
    progress.show(() => `${commas(done)} of ${commas(planned)} runs`);
  const odds = await withThreads(jobs, (threads) =>
    searchOdds(scan, { threads, runs, onProgress }),
  );
  progress.clear();
  return odds;
}

function reportOf(odds: Odds): string {
  const { outcome } = odds.survey.question;
  const { title } = oddsHeading(outcome);
  const { headline, paragraphs } = oddsAnswerOf(odds);
  const steps = odds.steps.map((step) => {
    const before = oddsWords(oddsOf(step.before)).padStart(4);
    const after = oddsWords(oddsOf(step.after)).padStart(4);
    return `${timeWords(step.at).padStart(10)}  ${before} to ${after}  ${stepLabel(odds.survey, step)}`;
  });
  const blocks = [
    outcome.kind === 'condition' ? title : `${title} (${outcomeName(outcome)})`,
    [headline, ...paragraphs.map(textOfParts)].join('\n'),
    steps.join('\n'),
    methodWords(odds),
  ];
  return withPlainSpaces(blocks.filter(Boolean).join('\n\n'));
}

async function saveOppositeRun(odds: Odds, file: string): Promise<void> {
  const other = oppositeRun(odds);
  if (other === null)
    throw new ExitError(1, `No run went the other way, so ${file} was not written.`);
  writeOut(file, `${await recordContinuation(other)}\n`);
}

export async function oddsCommand(args: string[]): Promise<void> {
  const options = readOptions(args, OPTIONS, ODDS_USAGE, 'The file is missing.');
  const { name, outcome, csv, svg, save } = options;
  if (outcome === undefined) throw usageError(`--outcome is missing.\n\n${ODDS_USAGE}`);
  const runs =
    options.runs === undefined ? null : checkedRuns(wholeNumber('runs', options.runs, 1));
  const jobs = jobCount(options.jobs);
  const scan = await scanFile(name, outcome, options);
  ensureWritable(csv, svg, save);
  const odds = await searchWithProgress(scan, checkedRuns(runs ?? usualRuns(scan), scan), jobs);
  if (csv !== undefined) writeOut(csv, oddsCsv(odds));
  if (svg !== undefined) writeOut(svg, oddsSvg(odds));
  say(reportOf(odds));
  if (save !== undefined) await saveOppositeRun(odds, save);
}
