// Simulates a lesson's interactive "try" step in a background worker for each position of its handles (controls), and
// caches the runs in case the user returns to an earlier position.

import type { startReplays } from '../../../browser/page/replays.ts';
import type { Scene } from '../../../scenes/scene-format.ts';
import {
  tryOf,
  withMove,
  withRecordsBefore,
  type HandleMove,
  type TryResult,
} from '../../../scenes/scene-try.ts';

interface Tries {
  readonly scene: Scene;
  readonly step: number;
  play(moves: readonly HandleMove[]): Promise<TryResult>;
  /** Precomputes the runs for this control's other positions, nearest first, until `play` is next called. */
  playAhead(moves: readonly HandleMove[], handle: string): void;
}

/** The size of the run cache. Each run holds a whole cluster state, so the least recently used are dropped. */
const CACHE_MAX = 60;

let thread: ReturnType<typeof startReplays> | null = null;
let current: Tries | null = null;

export function triesOf(scene: Scene, step: number): Tries {
  if (current?.scene !== scene || current.step !== step) current = newTries(scene, step);
  return current;
}

function newTries(scene: Scene, step: number): Tries {
  thread ??= import('../../../browser/page/replays.ts').then((m) => m.startReplays());
  const started = thread.then(async ({ call }) => ({
    call,
    before: await call.startTry(scene, step),
  }));
  // On failure, just reset the cache. The first `play` call awaits the same promise and reports the error.
  started.catch(() => (thread = current = null));
  const cache = new Map<string, Promise<TryResult>>();
  let latestRequest = 0;
  const runOf = (moves: readonly HandleMove[]): Promise<TryResult> => {
    const key = JSON.stringify(moves);
    const run =
      cache.get(key) ??
      started.then(async ({ call, before }) =>
        withRecordsBefore(before, await call.playTry(moves)),
      );
    cache.delete(key);
    cache.set(key, run);
    if (cache.size > CACHE_MAX) cache.delete(cache.keys().next().value ?? '');
    return run;
  };
  const playAhead = async (moves: readonly HandleMove[], name: string): Promise<void> => {
    const tried = tryOf(scene, step);
    const handle = tried.handles.find((each) => each.name === name);
    if (handle === undefined || tried.from === undefined) return;
    const { values, start } = handle;
    const at = values.indexOf(moves.find((move) => move.name === name)?.value ?? start ?? '');
    const distance = (value: HandleMove['value']): number => Math.abs(values.indexOf(value) - at);
    const request = ++latestRequest;
    for (const value of values.toSorted((a, b) => distance(a) - distance(b)))
      if (latestRequest === request && current === tries)
        await runOf(withMove(tried, moves, { name, value }));
  };
  const tries: Tries = {
    scene,
    step,
    play(moves) {
      latestRequest += 1;
      return runOf(moves);
    },
    // Ignore precomputation errors. They are reported if the user moves the control to that position.
    playAhead: (moves, name) => void playAhead(moves, name).catch(() => undefined),
  };
  return tries;
}
