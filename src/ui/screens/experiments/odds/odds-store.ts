// Runs the measurements for the Odds screen. Results are stored by `visit` (the id of a browser history entry), so
// going Back from a watched run restores the chart.

import { create } from 'zustand';
import { Canceled } from '../../../../base/thread-pool.ts';
import { experimentThreads } from '../../../../browser/page/experiment-threads.ts';
import type { Odds } from '../../../../experiments/odds/odds.ts';
import { usualRuns } from '../../../../experiments/odds/plan.ts';
import { searchOdds } from '../../../../experiments/odds/search.ts';
import { outcomeName, type TimedOutcome } from '../../../../experiments/odds/work/outcome.ts';
import { readLink } from '../../../../lab/recording/moment-link.ts';
import { t } from '../../../../language/translate.ts';
import { oddsRunFor, type OddsRun } from '../../../actions/open-odds.ts';
import { isCurrent, onVisit, replaceRoute, routeNow } from '../../../navigation/navigate.ts';

export interface OddsState {
  readonly stage: 'running' | 'canceled' | 'refused' | 'done';
  readonly run: OddsRun | null;
  /** The outcomes that the user can choose to measure. */
  readonly offers: readonly TimedOutcome[];
  /** The odds measured so far. Some points are missing until the stage is `done`. */
  readonly odds: Odds | null;
  readonly done: number;
  /** The total number of runs to compute, of which `done` have finished. */
  readonly planned: number;
  readonly problem: string | null;
}

const BLANK: OddsState = {
  stage: 'running',
  run: null,
  offers: [],
  odds: null,
  done: 0,
  planned: 0,
  problem: null,
};

/** How many browser history entries keep their results. Older results are recomputed from the URL. */
const RESULTS_MAX = 5;

const useResults = create<Readonly<Record<string, OddsState>>>()(() => ({}));

export const useOdds = (visit: string): OddsState =>
  useResults((results) => results[visit] ?? BLANK);

const stateOf = (visit: string): OddsState => useResults.getState()[visit] ?? BLANK;

type Update = (change: Partial<OddsState>) => void;

function update(visit: string, change: Partial<OddsState>): void {
  const results = { ...useResults.getState(), [visit]: { ...stateOf(visit), ...change } };
  useResults.setState(Object.fromEntries(Object.entries(results).slice(-RESULTS_MAX)), true);
}

/** The measurement in progress, with the state to show if it is canceled. */
let activeJob: { readonly visit: string; readonly fallback: Partial<OddsState> } | null = null;

export function cancelOdds(): void {
  if (activeJob === null) return;
  update(activeJob.visit, activeJob.fallback);
  activeJob = null;
  experimentThreads().cancel();
}

onVisit(cancelOdds);

function start(
  visit: string,
  fallback: Partial<OddsState>,
  work: (show: Update) => Promise<void>,
): void {
  cancelOdds();
  const job = { visit, fallback };
  activeJob = job;
  const show: Update = (change) => {
    if (activeJob === job) update(visit, change);
  };
  show({ stage: 'running', done: 0, planned: 0, problem: null });
  experimentThreads().warm();
  work(show).then(
    () => {
      if (activeJob === job) activeJob = null;
    },
    (error: unknown) => {
      if (activeJob !== job) return;
      cancelOdds();
      if (error instanceof Canceled) return;
      update(visit, {
        stage: 'refused',
        problem: t('A run stopped with an error: {error}', { error: String(error) }),
      });
    },
  );
}

function setOutcomeInUrl(outcome: string | undefined): void {
  const route = routeNow();
  if (route.screen === 'odds') replaceRoute({ ...route, outcome });
}

/** Starts measuring the odds of `outcome`. Pass the partial results of a canceled search as `earlier` to resume it. */
export function measureOdds(
  visit: string,
  outcome: string | undefined,
  earlier: Odds | null = null,
): void {
  const { run } = stateOf(visit);
  if (run === null) return;
  setOutcomeInUrl(outcome);
  start(visit, { stage: 'canceled' }, async (show) => {
    show({ odds: earlier });
    const threads = experimentThreads();
    const scanned = await threads.work('survey', {
      recording: run.recording,
      outcome: outcome ?? null,
    });
    const { offers } = scanned;
    if (!scanned.ok) return show({ stage: 'refused', offers, problem: scanned.reason });
    const { survey } = scanned;
    const runs = usualRuns(survey);
    setOutcomeInUrl(outcomeName(survey.question.outcome));
    show({ offers, odds: { survey, runs, points: [], steps: [] } });
    show({
      stage: 'done',
      odds: await searchOdds(survey, { threads, runs, earlier, onProgress: show }),
    });
  });
}

/** Refines the odds with more runs. The old chart stays on screen until the new one is ready. */
export function measureMore(visit: string, earlier: Odds, runs: number): void {
  start(visit, { stage: 'done' }, async (show) => {
    const odds = await searchOdds(earlier.survey, {
      threads: experimentThreads(),
      runs,
      earlier,
      onProgress: ({ done, planned }) => show({ done, planned }),
    });
    show({ stage: 'done', odds });
  });
}

function linkedRun(link: string | undefined): OddsRun | string {
  if (link === undefined)
    return t(
      'This address holds no run. Open a run, and choose “When was it decided?” in the palette.',
    );
  const read = readLink(link);
  return read.ok ? { ...read.moment, actor: 'you', from: null } : read.reason;
}

/** Starts measuring the first time this history entry is shown. */
export function startOdds(visit: string): void {
  const route = routeNow();
  if (visit in useResults.getState() || !isCurrent(visit) || route.screen !== 'odds') return;
  const run = oddsRunFor(visit) ?? linkedRun(route.link);
  if (typeof run === 'string') return update(visit, { stage: 'refused', problem: run });
  update(visit, { run });
  measureOdds(visit, route.outcome);
}
