// Computes the runs for a lesson's interactive "try" step in a background thread, and caches them in case a handle
// returns to an earlier position.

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
  /** Plays this handle's other positions, the nearest first, until the next call of `play`. */
  playAhead(moves: readonly HandleMove[], handle: string): void;
}

/** Each run holds a whole world, so the oldest ones are dropped beyond this many. */
const KEPT_MAX = 60;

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
  // A failure is reported by the first move, which waits for the same promise.
  started.catch(() => (thread = current = null));
  const kept = new Map<string, Promise<TryResult>>();
  let turn = 0;
  const runOf = (moves: readonly HandleMove[]): Promise<TryResult> => {
    const key = JSON.stringify(moves);
    const run =
      kept.get(key) ??
      started.then(async ({ call, before }) =>
        withRecordsBefore(before, await call.playTry(moves)),
      );
    kept.delete(key);
    kept.set(key, run);
    if (kept.size > KEPT_MAX) kept.delete(kept.keys().next().value ?? '');
    return run;
  };
  const playAhead = async (moves: readonly HandleMove[], name: string): Promise<void> => {
    const tried = tryOf(scene, step);
    const handle = tried.handles.find((each) => each.name === name);
    if (handle === undefined || tried.from === undefined) return;
    const { values, start } = handle;
    const at = values.indexOf(moves.find((move) => move.name === name)?.value ?? start ?? '');
    const away = (value: HandleMove['value']): number => Math.abs(values.indexOf(value) - at);
    const mine = ++turn;
    for (const value of values.toSorted((a, b) => away(a) - away(b)))
      if (turn === mine && current === tries) await runOf(withMove(tried, moves, { name, value }));
  };
  const tries: Tries = {
    scene,
    step,
    play(moves) {
      turn += 1;
      return runOf(moves);
    },
    // A run that fails here fails again when the handle reaches it, and is reported then.
    playAhead: (moves, name) => void playAhead(moves, name).catch(() => undefined),
  };
  return tries;
}
