// Schedules a user program's calls to the simulated cluster, in Node and in the page. Calls start one at a time, in
// order. Virtual time advances only while the program is idle, and only until one of its waits ends.
// (library.md#when-time-moves)

import type { RunAnswer, StepAnswer, UntilAnswer, UntilOptions } from '../verbs/answers.ts';
import { lineRefused, type Refused } from '../verbs/refusals.ts';
import type { RequestResult } from './answer.ts';
import { Client, type SendRequest } from './client.ts';
import { ClientCalls } from './client-calls.ts';
import { untilWarning } from './options.ts';
import type { ProgramCall, ProgramProgress } from './program-calls.ts';

export interface ProgramHost {
  start(id: number, call: ProgramCall): Promise<ProgramProgress>;
  /** Advances virtual time until a pending call finishes. */
  move(): Promise<ProgramProgress>;
  /** Resolves once all pending promise callbacks have run, however long their chains are. */
  quiet(): Promise<void>;
  warn(warning: string): void;
  /** Whether the current call might never return, in which case saving or leaving the cluster must not wait for it. */
  isStuck?(): boolean;
  /** If true, a client call does not advance time until the program awaits it. */
  readonly isLazy?: boolean;
  /** If true, a large batch's requests are sent sequentially. The journal hashes of programs run in the page depend on this. */
  readonly sendsPartsSingly?: boolean;
}

interface OpenCall {
  readonly call: ProgramCall;
  readonly resolve: (answer: unknown) => void;
  readonly reject: (error: unknown) => void;
  /** Builds the answer to return if the cluster is gone. */
  readonly ifGone: (refused: Refused) => unknown;
}

/** After this many consecutive reads, assume that the program is polling and advance time, so that it cannot spin forever. */
const READS_MAX = 1000;

export const textOrNull = (text: unknown): string | null =>
  typeof text === 'string' ? text : null;

export class Program {
  readonly client: Client;
  readonly #host: ProgramHost;
  readonly #clientCalls: ClientCalls;
  readonly #openCalls = new Map<number, OpenCall>();
  readonly #queue: (() => void)[] = [];
  readonly #warnings = new Set<string | null>();
  #lastCallId = 0;
  #consecutiveReads = 0;
  /** The number of `hold` calls in progress. Virtual time is frozen while it is nonzero. */
  #holds = 0;
  /** Incremented by each `#resume` call, so that only the most recently scheduled idle check takes effect. */
  #resumeCount = 0;
  /** Whether a call is being started, so that later ones must wait in `#queue`. */
  #isBusy = false;
  #isAdvancing = false;

  constructor(host: ProgramHost) {
    this.#host = host;
    this.#clientCalls = new ClientCalls(host.isLazy === true, () => this.#resume());
    const ask: SendRequest = (...params) =>
      this.#call<RequestResult>({ type: 'ask', asked: params }, (refused) => refused);
    this.client = this.#clientCalls.watch(new Client(ask, host.sendsPartsSingly));
  }

  get hasOpenCalls(): boolean {
    return this.#openCalls.size > 0;
  }

  readonly run = (line: string): Promise<RunAnswer> =>
    this.#call<RunAnswer>({ type: 'run', line: textOrNull(line) }, (why) => lineRefused(why, 0));

  readonly until = (condition: string, options?: UntilOptions): Promise<UntilAnswer> => {
    const warning = untilWarning(options);
    if (warning !== null && !this.#warnings.has(warning)) this.#host.warn(warning);
    this.#warnings.add(warning);
    const isPlain = ['undefined', 'number', 'string'].includes(typeof options?.within);
    const within = isPlain ? options?.within : Number.NaN;
    return this.#call<UntilAnswer>(
      { type: 'until', condition: textOrNull(condition), within },
      ({ reason }) => ({ met: false, kind: 'no-cluster', at: 0, why: reason }),
    );
  };

  readonly step = (): Promise<StepAnswer> =>
    this.#call<StepAnswer>({ type: 'step' }, () => ({ moved: false, at: 0 }));

  /** Queues a read of the cluster's state, to run once all earlier calls have started. */
  read<T>(work: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      if (this.hasOpenCalls && ++this.#consecutiveReads > READS_MAX) {
        const ids = [...this.#openCalls.keys()];
        this.#consecutiveReads = 0;
        this.#enqueue(() => this.#advanceTime(ids));
      }
      this.#enqueue(() => work().then(resolve, reject));
    });
  }

  /** Freezes virtual time while `work` runs. Other calls go ahead, since `work` may be slow or need to end a stuck one. */
  hold<T>(work: () => Promise<T>): Promise<T> {
    this.#holds += 1;
    const result = new Promise<T>((resolve, reject) => {
      const start = (): void => void work().then(resolve, reject);
      if (this.#queue.length === 0 || this.#host.isStuck?.()) start();
      else this.#queue.push(start);
    });
    return result.finally(() => {
      this.#holds -= 1;
      this.#resume();
    });
  }

  #call<T>(call: ProgramCall, ifGone: (refused: Refused) => T): Promise<T> {
    return new Promise((resolve, reject) => {
      const id = ++this.#lastCallId;
      this.#consecutiveReads = 0;
      this.#openCalls.set(id, { call, resolve: (answer) => resolve(answer as T), reject, ifGone });
      this.#start(id, call);
    });
  }

  #start(id: number, call: ProgramCall): void {
    this.#enqueue(() => this.#deliver(this.#host.start(id, call), [id]));
  }

  #enqueue(work: () => Promise<void>): void {
    const start = (): void => {
      this.#isBusy = true;
      void work().finally(() => {
        this.#isBusy = false;
        this.#resume();
      });
    };
    if (this.#isBusy || this.#queue.length > 0) this.#queue.push(start);
    else start();
  }

  /** Lets the program handle its results, and then starts its next call or advances time. */
  #resume(): void {
    const resumeCount = ++this.#resumeCount;
    if (this.#isBusy || (this.#queue.length === 0 && !this.hasOpenCalls)) return;
    void this.#host.quiet().then(() => {
      if (resumeCount !== this.#resumeCount) return;
      while (!this.#isBusy && this.#queue.length > 0) this.#queue.shift()?.();
      if (!this.#isBusy && this.#holds === 0 && this.#needsTime()) void this.#advanceTime();
    });
  }

  #needsTime(): boolean {
    return [...this.#openCalls.values()].some(
      ({ call }) => call.type !== 'ask' || this.#clientCalls.needTime,
    );
  }

  async #advanceTime(ids = [...this.#openCalls.keys()]): Promise<void> {
    this.#consecutiveReads = 0;
    if (this.#isAdvancing) return;
    this.#isAdvancing = true;
    await this.#deliver(this.#host.move(), ids);
    this.#isAdvancing = false;
    this.#resume();
  }

  /** Delivers the cluster's results to the program. If the cluster fails or is gone, ends the calls listed in `ids`. */
  async #deliver(pending: Promise<ProgramProgress>, ids: readonly number[]): Promise<void> {
    try {
      const progress = await pending;
      if (!progress.ok) {
        for (const { resolve, ifGone } of this.#close(ids)) resolve(ifGone(progress));
        return;
      }
      for (const { id, type, answer } of progress.ended) {
        const open = this.#openCalls.get(id);
        if (open !== undefined && type === 'again') this.#start(id, open.call);
        else this.#close([id])[0]?.resolve(answer);
        // After an explicit wait, pending client calls advance time only once the program awaits them.
        if (['condition', 'duration', 'step'].includes(type)) this.#clientCalls.park();
      }
    } catch (error) {
      for (const { reject } of this.#close(ids)) reject(error);
    }
  }

  #close(ids: readonly number[]): OpenCall[] {
    const closed = ids.flatMap((id) => this.#openCalls.get(id) ?? []);
    for (const id of ids) this.#openCalls.delete(id);
    return closed;
  }
}
