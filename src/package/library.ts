// The entry point of the `tikv-loom` package: an in-memory cluster and a client for it. Everything exported here stays
// compatible in later releases.

import type { Client } from '../lab/client/client.ts';
import type { Evaluation } from '../lab/conditions/evaluation.ts';
import { apiProblem, dialectOf, meaningsOfEdition } from '../lab/dialects/meanings.ts';
import { startInMemory as start } from '../lab/in-memory/in-memory.ts';
import {
  clusterShapeProblem,
  editionProblem,
  pdsProblem,
  seedProblem,
} from '../lab/recording/recording-format.ts';
import type {
  EventsAnswer,
  IdleAnswer,
  RunAnswer,
  StepAnswer,
  UntilAnswer,
  UntilOptions,
} from '../lab/verbs/answers.ts';
import type { World } from '../projections/state/world.ts';
import type { ClusterConfig } from '../sim/cluster-config.ts';
import type { JournalRecord } from '../sim/record.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import { programOn } from './local-program.ts';

export {
  runExperiment,
  type ExperimentOptions,
  type ExperimentResults,
  type ExperimentRow,
} from './experiments.ts';
export type * from './types.ts';
export { measureOdds, type MeasuredOdds, type OddsOptions } from './odds.ts';
export type * from './schedule-types.ts';
export { runCrashes, runOrders, runSchedule } from './schedules.ts';

/** An in-memory cluster. Its time is virtual, is measured in milliseconds, and advances only while a call is waiting. */
export interface Lab {
  /** Runs one console line, such as `kill s1` or `wait 2s`. */
  run(line: string): Promise<RunAnswer>;
  /** Advances time until the condition is true or `within` elapses (milliseconds, or a duration such as `5s`). */
  until(condition: string, options?: UntilOptions): Promise<UntilAnswer>;
  /** Evaluates an expression, such as `leader('r1')`, against the current state. */
  evaluate(expression: string): Evaluation;
  /** Processes one simulation input, such as a message or timer. `moved` is false if nothing is left to run. */
  step(): Promise<StepAnswer>;
  now(): number;
  /** The cluster's state. The object is mutated as time advances, so clone anything that you want to keep. */
  state(): World;
  /** The journal's retained records from number `since` onward. */
  events(since?: number): EventsAnswer;
  /** Whether every operation has finished. */
  idle(): IdleAnswer;
  /** The journal's fingerprint. Equal runs have equal hashes. */
  hash(): string;
  /** The recording as JSON text, for `loom run` or the page. */
  export(): string;
}

export interface StartOptions {
  /** A whole number below 2^32. The default is 1. */
  readonly seed?: number;
  /** The version of the engine and console language, starting at 1. Defaults to the newest. */
  readonly edition?: number;
  /**
   * The kind of keys that every plain line, such as `put a 1`, means. By default, a line acts on a key as the kind that
   * it is, and new keys are raw until a transaction writes.
   */
  readonly api?: 'raw' | 'txn';
  /** Defaults to three stores, one client, one PD member (`pds` may be 1, 3 or 5) and Loom's default settings. */
  readonly cluster?: Partial<Pick<ClusterConfig, 'stores' | 'clients' | 'settings'>> & {
    readonly pds?: number;
  };
  /** Called with every journal record, in order. */
  readonly onRecords?: (records: readonly JournalRecord[]) => void;
}

/**
 * The property under which a lab stores its client. A WeakMap would slow down short runs: V8's minor collections treat
 * its values as live, and the client refers to its lab, so finished clusters would survive until a full collection.
 */
const CLIENT = Symbol('client');

/** Starts an in-memory cluster, which needs no cleanup. Rejects with a `TypeError` if an option is invalid. */
export async function startInMemory(options: StartOptions = {}): Promise<Lab> {
  const problem = optionsProblem(options);
  if (problem !== null) throw new TypeError(problem);
  const lab = await start({
    ...options,
    dialect: dialectOf(meaningsOfEdition(options.edition), options),
  });
  const program = programOn(lab);
  const { run, until, step, client } = program;
  const idle = lab.idle.bind(lab);
  Object.defineProperty(lab, CLIENT, { value: client });
  return Object.assign(lab, { run, until, step, idle: () => idle(program.hasOpenCalls) });
}

function optionsProblem(options: StartOptions): string | null {
  const example = 'Try startInMemory({ seed: 3, cluster: { stores: 5 } }).';
  if (typeof options !== 'object' || options === null)
    return `The options must be an object. ${example}`;
  const {
    seed = 1,
    edition = NEWEST_EDITION,
    api,
    cluster = {},
    onRecords = () => {},
    ...others
  } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) return `startInMemory has no option \`${unknown}\`. ${example}`;
  if (typeof cluster !== 'object') return `cluster: must be an object. ${example}`;
  if (typeof onRecords !== 'function') return 'onRecords: must be a function.';
  const { pds = 1, ...rest } = { ...cluster };
  return (
    seedProblem(seed) ??
    editionProblem(edition) ??
    apiProblem(api, edition) ??
    pdsProblem(pds) ??
    clusterShapeProblem({ stores: 1, clients: 1, settings: {}, ...rest })
  );
}

/** Returns a client modeled on TiKV's, with raw keys, transactions and snapshots. */
export function clientOf(lab: Lab): Client {
  const client = (lab as { [CLIENT]?: Client } | null | undefined)?.[CLIENT];
  if (client === undefined)
    throw new TypeError('clientOf needs a lab. Try clientOf(await startInMemory()).');
  return client;
}
