// Runs the measurements for the Odds screen. Results are kept per history entry, so Back from a watched run restores the
// chart.

import { create } from 'zustand';
import { Canceled } from '../../../../base/thread-pool.ts';
import { experimentThreads } from '../../../../browser/page/experiment-threads.ts';
import type { Odds } from '../../../../experiments/odds/odds.ts';
import { usualRuns } from '../../../../experiments/odds/plan.ts';
import { searchOdds } from '../../../../experiments/odds/search.ts';
import { outcomeName, type Candidate } from '../../../../experiments/odds/work/outcome.ts';
import { readLink } from '../../../../lab/recording/moment-link.ts';
import { t } from '../../../../language/translate.ts';
import { runAskedIn, type AskedRun } from '../../../actions/open-odds.ts';
import { isCurrent, onVisit, replaceRoute, routeNow } from '../../../navigation/navigate.ts';

export interface OddsState {
  readonly stage: 'running' | 'canceled' | 'refused' | 'done';
  readonly run: AskedRun | null;
  readonly offers: readonly Candidate[];
  /** Has only some of its points until the stage is `done`. */
  readonly odds: Odds | null;
  readonly done: number;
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

/** Older history entries are measured again from their URL. */
const VISITS_KEPT = 5;

const useVisits = create<Readonly<Record<string, OddsState>>>()(() => ({}));

export const useOdds = (visit: string): OddsState => useVisits((visits) => visits[visit] ?? BLANK);

const stateOf = (visit: string): OddsState => useVisits.getState()[visit] ?? BLANK;

type Update = (change: Partial<OddsState>) => void;

function update(visit: string, change: Partial<OddsState>): void {
  const visits = { ...useVisits.getState(), [visit]: { ...stateOf(visit), ...change } };
  useVisits.setState(Object.fromEntries(Object.entries(visits).slice(-VISITS_KEPT)), true);
}

/** The measurement in progress, with the state to show if it is canceled. */
let working: { readonly visit: string; readonly fallback: Partial<OddsState> } | null = null;

export function cancelOdds(): void {
  if (working === null) return;
  update(working.visit, working.fallback);
  working = null;
  experimentThreads().cancel();
}

onVisit(cancelOdds);

function start(
  visit: string,
  fallback: Partial<OddsState>,
  work: (show: Update) => Promise<void>,
): void {
  cancelOdds();
  const own = { visit, fallback };
  working = own;
  const show: Update = (change) => {
    if (working === own) update(visit, change);
  };
  show({ stage: 'running', done: 0, planned: 0, problem: null });
  experimentThreads().warm();
  work(show).then(
    () => {
      if (working === own) working = null;
    },
    (error: unknown) => {
      if (working !== own) return;
      cancelOdds();
      if (error instanceof Canceled) return;
      update(visit, {
        stage: 'refused',
        problem: t('A run stopped with an error: {error}', { error: String(error) }),
      });
    },
  );
}

function noteInAddress(outcome: string | undefined): void {
  const route = routeNow();
  if (route.screen === 'odds') replaceRoute({ ...route, outcome });
}

/** With `earlier`, a canceled search resumes where it stopped. */
export function measure(
  visit: string,
  outcome: string | undefined,
  earlier: Odds | null = null,
): void {
  const { run } = stateOf(visit);
  if (run === null) return;
  noteInAddress(outcome);
  start(visit, { stage: 'canceled' }, async (show) => {
    show({ odds: earlier });
    const threads = experimentThreads();
    const surveyed = await threads.work('survey', {
      recording: run.recording,
      outcome: outcome ?? null,
    });
    const { offers } = surveyed;
    if (!surveyed.ok) return show({ stage: 'refused', offers, problem: surveyed.reason });
    const { survey } = surveyed;
    const runs = usualRuns(survey);
    noteInAddress(outcomeName(survey.question.outcome));
    show({ offers, odds: { survey, runs, points: [], steps: [] } });
    show({
      stage: 'done',
      odds: await searchOdds(survey, { threads, runs, earlier, onProgress: show }),
    });
  });
}

/** The finished chart stays until the new one is ready. */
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

function linkedRun(link: string | undefined): AskedRun | string {
  if (link === undefined)
    return t(
      'This address holds no run. Open a run, and choose “When was it decided?” in the palette.',
    );
  const read = readLink(link);
  return read.ok ? { ...read.moment, actor: 'you', from: null } : read.reason;
}

/** Starts measuring the first time this history entry is shown. */
export function arrive(visit: string): void {
  const route = routeNow();
  if (visit in useVisits.getState() || !isCurrent(visit) || route.screen !== 'odds') return;
  const run = runAskedIn(visit) ?? linkedRun(route.link);
  if (typeof run === 'string') return update(visit, { stage: 'refused', problem: run });
  update(visit, { run });
  measure(visit, route.outcome);
}
