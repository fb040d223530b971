// Computes runs before the screen needs them, such as a closing's comparison while its first step is read. They run one
// at a time, so that they leave the other cores to whatever is on screen.

import { create } from 'zustand';
import { equalPlain } from '../../../base/plain.ts';
import type { RunAhead } from '../../../browser/page/replays.ts';

export type Prepared<Result> =
  | { readonly state: 'waiting' }
  | { readonly state: 'ready'; readonly result: Result }
  | { readonly state: 'failed'; readonly error: unknown };

export interface PreparedRuns<Request, Result> {
  /** Computes the run that is `needed` now, and then those `ahead`, in order. Any other run is stopped. Failed runs are retried. */
  readonly prepare: (needed: Request | null, ahead?: readonly Request[]) => void;
  readonly usePrepared: (request: Request | null) => Prepared<Result>;
}

interface Finished<Request, Result> {
  readonly request: Request;
  readonly outcome: Prepared<Result>;
}

const WAITING = { state: 'waiting' } as const;

/** Each result holds whole clusters, so beyond this many the oldest that is no longer wanted is dropped. */
const KEPT_MAX = 4;

/** Requests are compared by value, so that rebuilding an equal one does not restart its run. */
export function preparedRuns<Request, Result>(
  compute: (request: Request, ahead: RunAhead) => Promise<Result>,
): PreparedRuns<Request, Result> {
  const useFinished = create<readonly Finished<Request, Result>[]>(() => []);
  let wanted: readonly Request[] = [];
  let isFirstNeeded = false;
  let running: { request: Request; stop: AbortController; need: () => void } | null = null;

  const outcomeIn = (all: readonly Finished<Request, Result>[], request: Request | null) =>
    all.find((each) => equalPlain(each.request, request))?.outcome ?? WAITING;

  function finish(request: Request, outcome: Prepared<Result>): void {
    const all = [...useFinished.getState(), { request, outcome }];
    const spare = all.find((each) => !wanted.some((other) => equalPlain(other, each.request)));
    useFinished.setState(all.length > KEPT_MAX ? all.filter((each) => each !== spare) : all, true);
    advance();
  }

  function start(request: Request): void {
    const stop = new AbortController();
    const { signal } = stop;
    const needed = new Promise<void>((need) => (running = { request, stop, need }));
    compute(request, { signal, needed }).then(
      (result) => signal.aborted || finish(request, { state: 'ready', result }),
      (error: unknown) => signal.aborted || finish(request, { state: 'failed', error }),
    );
  }

  function advance(): void {
    const next = wanted.find((request) => outcomeIn(useFinished.getState(), request) === WAITING);
    if (!equalPlain(running?.request, next)) {
      running?.stop.abort();
      running = null;
      if (next !== undefined) start(next);
    }
    if (isFirstNeeded && next === wanted[0]) running?.need();
  }

  return {
    prepare(needed, ahead = []) {
      wanted = needed === null ? ahead : [needed, ...ahead];
      isFirstNeeded = needed !== null;
      useFinished.setState((all) => all.filter(({ outcome }) => outcome.state === 'ready'), true);
      advance();
    },
    usePrepared: (request) => useFinished((all) => outcomeIn(all, request)),
  };
}
