// Generates workloads. A client runs operations at a steady rate on its own clock, with keys and values from its own
// random stream. They are ordinary operations, but are numbered separately from those that commands start. (go-ycsb:
// pkg/workload/core.go; its generators: uniform, hotspot, sequential)

import { PEOPLE } from '../../base/people.ts';
import { below, chance, pick, type Rng } from '../../base/rng.ts';
import { SECOND, type Micros, type NodeId } from '../ids.ts';
import type { PlainRequest, TxnClientRequest } from './request.ts';

/** The loads behind the Requests control, which `requests-load.ts` generates. */
export const REQUESTS_KINDS = ['keys', 'transfers', 'one-account'] as const;
export const LOAD_KINDS = [
  'uniform',
  'hot',
  'append',
  'names',
  'traffic',
  ...REQUESTS_KINDS,
] as const;
export const TRAFFIC_KEYS = ['all', 'growing', 'one'] as const;
export const TRAFFIC_PATHS = ['leader', 'any'] as const;

export interface Load extends NameOptions, TrafficOptions, RequestsOptions {
  /**
   * `uniform` spreads puts and gets evenly over all keys, `hot` concentrates on a few keys, `append` puts ever-increasing
   * keys, `names` puts people's names in key order, and `traffic` is configured by its options.
   */
  readonly kind: (typeof LOAD_KINDS)[number];
  /** Operations per second, from 1 to `RATE_MAX`. */
  readonly rate: number;
  /** How long the load runs, or null to run until it is stopped. */
  readonly duration: Micros | null;
}

/** Options that apply only to the loads of Requests. */
export interface RequestsOptions {
  /** The clients that share the load and its rate. */
  readonly clients?: readonly NodeId[];
  /** The accounts between which money moves. */
  readonly accounts?: readonly string[];
}

export interface RequestsLoad extends Load {
  readonly kind: (typeof REQUESTS_KINDS)[number];
  readonly clients: readonly NodeId[];
}

export const isRequestsLoad = (load: Load): load is RequestsLoad => load.clients !== undefined;

/** Options for the loads that write people's names. */
export interface NameOptions {
  /** If set, the keys are transactional. A `names` load then writes each second's keys in one transaction. */
  readonly space?: 'txn';
  /** Which pass through the list of names this is. From the second pass on, the number is appended to each name. */
  readonly round?: number;
  /** The names to skip in the load's first pass. */
  readonly except?: readonly string[];
}

/** Options that apply only to a `traffic` load. `trafficOptions` fills in the defaults. */
export interface TrafficOptions {
  /** The percentage of operations that read. The others write. */
  readonly reads?: number;
  readonly keys?: (typeof TRAFFIC_KEYS)[number];
  /** How reads are routed. With `any`, they rotate among all replicas. */
  readonly path?: (typeof TRAFFIC_PATHS)[number];
}

/** The name given to every transaction that a load starts. */
export const LOAD_TXN = 'load';
export const ROUND_MAX = 9999;
/** Matches the names that a load can use as keys. */
export const PERSON = /^[a-z]{1,16}\d{0,4}$/;
export const ACCOUNTS_MAX = 9;
export const RATE_MAX = 200;
/** The number of keys that `uniform` and `hot` use. */
const KEYS = 1000;
/** The number of adjacent hot keys, and the share of operations that go to them. */
const HOT_KEYS = 10;
const HOT_PER_MILLION = 900_000;
/** The share of reads in `uniform`. The other workloads only write. */
const READS_PER_MILLION = 500_000;
/** The most operations that a load may have in flight. At the limit, it silently skips operations. */
export const UNANSWERED_MAX = 32;

export interface RunningLoad {
  readonly load: Load;
  readonly startedAt: Micros;
  /** Operations begun so far. */
  readonly done: number;
  /** Where the hot keys begin. */
  readonly hotFrom: number;
}

export function beginLoad(load: Load, now: Micros, rng: Rng): RunningLoad {
  return { load, startedAt: now, done: 0, hotFrom: below(rng, KEYS - HOT_KEYS) };
}

/** Returns when the load's nth request (`turn`, from 0) is due. The first is due one interval after the start. */
export const turnAt = ({ load, startedAt }: RunningLoad, turn: number): Micros =>
  startedAt + Math.floor(((turn + 1) * SECOND) / load.rate);

export const endOf = ({ load, startedAt }: RunningLoad): Micros | null =>
  load.duration === null ? null : startedAt + load.duration;

const digits = (value: number, count: number): string => String(value).padStart(count, '0');

export const namesOfRound = (round: number): readonly string[] =>
  round === 1 ? PEOPLE : PEOPLE.map((name) => `${name}${round}`);

const firstNames = ({ round = 1, except = [] }: Load): string[] =>
  namesOfRound(round).filter((name) => !except.includes(name));

/** Returns the names that a `names` load will write in its first pass, given its rate and duration. */
export const plannedNames = (load: Load): string[] =>
  load.kind === 'names'
    ? firstNames(load).slice(0, load.rate * Math.ceil((load.duration ?? Infinity) / SECOND))
    : [];

/** Returns a person's account. Every balance is a round number, so that any two accounts can be used for a transfer. */
function personAt(load: Load, index: number): { key: string; value: string } {
  const { round = 1 } = load;
  const first = firstNames(load);
  const later = index - first.length;
  const key =
    first[index] ??
    namesOfRound(round + 1 + Math.floor(later / PEOPLE.length))[later % PEOPLE.length]!;
  return { key, value: `${30 + 10 * ((index * 3) % 7)}` };
}

/** Builds a transaction that writes the next `count` names. */
export const nextNames = ({ load, done }: RunningLoad, count: number): TxnClientRequest[] => [
  { type: 'begin', name: LOAD_TXN },
  ...Array.from({ length: count }, (_, i) => ({
    type: 'txn-put' as const,
    ...personAt(load, done + i),
  })),
  { type: 'commit', name: LOAD_TXN },
];

/** Returns the next request of a `uniform`, `hot`, `append` or raw `names` load. It always consumes the same number of random values. */
export function nextRequest(running: RunningLoad, rng: Rng): PlainRequest {
  const { load, done, hotFrom } = running;
  const any = below(rng, KEYS);
  const hot = hotFrom + below(rng, HOT_KEYS);
  const isHot = chance(rng, HOT_PER_MILLION);
  const reads = chance(rng, READS_PER_MILLION);
  const letter = pick(rng, ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h']);
  const value = `${letter}${digits(done, 6)}`;
  switch (load.kind) {
    case 'uniform': {
      const key = `key${digits(any, 4)}`;
      return reads ? { type: 'get', key } : { type: 'put', key, value };
    }
    case 'hot':
      return { type: 'put', key: `key${digits(isHot ? hot : any, 4)}`, value };
    case 'append':
      return { type: 'put', key: `log${digits(done, 6)}`, value };
    default:
      return { type: 'put', ...personAt(load, done) };
  }
}
