// Executes the runs of an experiment in this thread. A run depends only on its point (parameter values) and seed, so it
// can be repeated at any time and only its measures need to be stored.

import { must } from '../base/assert.ts';
import { clonePlain } from '../base/plain.ts';
import { MEANINGS } from '../lab/dialects/meanings.ts';
import { forkPoint } from '../lab/in-memory/fork.ts';
import { startInMemory } from '../lab/in-memory/in-memory.ts';
import { t } from '../language/translate.ts';
import { brokenFunction } from '../scenes/referee.ts';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import { InvariantMonitor } from '../sim/judges/invariant-monitor.ts';
import { memoryHosts, type MemoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import {
  variedIn,
  type Experiment,
  type ExperimentRun,
  type RunId,
  type ExperimentStep,
} from './experiment.ts';
import { RUN_RECORDS_MAX, RUN_SECONDS_MAX, runTooLongWords } from './limits.ts';
import { clusterAt } from './point-cluster.ts';
import { RunFailure, ScriptPlayer } from './script-player.ts';

export interface PlayedRuns {
  readonly runs: readonly ExperimentRun[];
  /** The total number of journal records, from which the caller estimates the cost of a run. */
  readonly records: number;
}

export async function playRuns(job: {
  readonly experiment: Experiment;
  readonly runs: readonly RunId[];
}): Promise<PlayedRuns> {
  const runner = new Runner(job.experiment, { isHashed: false });
  const runs: ExperimentRun[] = [];
  let records = 0;
  for (const id of job.runs) {
    const { run, player } = await runner.play(id);
    runs.push(run);
    records += player.lab.conductor.records;
  }
  return { runs, records };
}

/** Repeats one run and returns its recording. If the run fails, the recording ends at the failure. */
export async function recordRun(job: {
  readonly experiment: Experiment;
  readonly run: RunId;
}): Promise<{ readonly recording: string; readonly run: ExperimentRun }> {
  const { run, player } = await new Runner(job.experiment, { isHashed: true }).play(job.run);
  return { recording: player.lab.export(), run };
}

/** The minimum length of a shared run prefix that is worth forking. A shorter one is faster to replay than to copy. */
const FORK_FROM_RECORDS = 600;

/** Caches the latest run prefix shared between points. One is enough, because all points with one seed run consecutively. */
let cachedPrefix: { readonly key: string; readonly resume: () => Promise<ScriptPlayer> } | null =
  null;

class Runner {
  readonly #experiment: Experiment;
  readonly #isHashed: boolean;
  readonly #clusters: ClusterConfig[] = [];
  /** Invariant checks make a run 10% more expensive, so they are enabled only if an expression uses them. */
  readonly #checksInvariants: boolean;
  /** The steps before the first one that uses a varied parameter. They are the same for every parameter value. */
  readonly #commonSteps: readonly ExperimentStep[];

  constructor(experiment: Experiment, { isHashed }: { readonly isHashed: boolean }) {
    this.#isHashed = isHashed;
    this.#experiment = experiment;
    const expressions = JSON.stringify([experiment.script, experiment.measures]);
    this.#checksInvariants = /\bbroken\b/.test(expressions);
    // Do not fork runs from a shared prefix if invariants are checked, because a fork would lose the checkers' state.
    this.#commonSteps = this.#checksInvariants ? [] : commonSteps(experiment);
  }

  async play(id: RunId): Promise<{ readonly run: ExperimentRun; readonly player: ScriptPlayer }> {
    const { script, measures, points } = this.#experiment;
    const point = must(points[id.point], 'the point of a run');
    const cluster = (this.#clusters[id.point] ??= clusterAt(this.#experiment.cluster, point));
    const key = (): string => JSON.stringify([id.seed, cluster, this.#commonSteps, this.#isHashed]);
    const hosts = memoryHosts();
    const shared = cachedPrefix !== null && cachedPrefix.key === key() ? cachedPrefix : null;
    let player = await (shared?.resume() ?? this.#start(id.seed, cluster, hosts));
    try {
      await player.play(this.#commonSteps);
      if (shared === null && player.lab.conductor.records >= FORK_FROM_RECORDS) {
        cachedPrefix = { key: key(), resume: await resumable(player, id.seed, hosts) };
        player = await cachedPrefix.resume();
      }
      player.bind(point.values);
      await player.play(script);
      const values = measures.map((measure) => player.measure(measure));
      return { run: { ok: true, ...id, values, isLate: player.state.isLate }, player };
    } catch (error) {
      return { run: { ok: false, ...id, reason: reasonOf(error) }, player };
    }
  }

  async #start(seed: number, cluster: ClusterConfig, hosts: MemoryHosts): Promise<ScriptPlayer> {
    const monitor = this.#checksInvariants ? new InvariantMonitor() : null;
    const functions = monitor === null ? {} : { broken: brokenFunction(() => monitor.verdicts()) };
    const onRecords = (records: readonly JournalRecord[]): void => {
      monitor?.observe(records);
      enforceLimits(records);
    };
    const isHashed = this.#isHashed;
    const options = { seed, cluster, hosts, onRecords, isHashed, lab: { functions } };
    return new ScriptPlayer(
      await startInMemory({ ...options, dialect: MEANINGS.early.dialect }),
      seed,
    );
  }
}

/** Returns the steps before the first use of a varied parameter. They are the same for all points with the same cluster. */
function commonSteps(experiment: Experiment): readonly ExperimentStep[] {
  const { script } = experiment;
  const first = script.findIndex((step) =>
    variedIn(experiment).some(({ name }) => JSON.stringify(step).includes(name)),
  );
  return script.slice(0, Math.max(0, first));
}

async function resumable(
  { lab, state }: ScriptPlayer,
  seed: number,
  hosts: MemoryHosts,
): Promise<() => Promise<ScriptPlayer>> {
  const fork = await forkPoint(lab, hosts);
  return async () => new ScriptPlayer(await fork(enforceLimits), seed, clonePlain(state));
}

function enforceLimits(records: readonly JournalRecord[]): void {
  const { n, at } = must(records.at(-1), 'a record');
  if (at > RUN_SECONDS_MAX * 1e6) throw new RunFailure(runTooLongWords());
  if (n > RUN_RECORDS_MAX)
    throw new RunFailure(
      t('A run has at most {most, number} events. Lower the load, or shorten the waits.', {
        most: RUN_RECORDS_MAX,
      }),
    );
}

/** Describes why a run failed. Even a bug in Loom fails only that run, which can be reproduced from its point and seed. */
const reasonOf = (error: unknown): string =>
  error instanceof RunFailure
    ? error.message
    : t('This run met a bug in Loom: {error}', { error: String(error) });
