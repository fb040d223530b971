// Updates a lesson's diagram when the user moves a handle (an interactive control). A background worker immediately
// simulates the new settings for the diagram. Once the handle stops, the lesson's own worker replays them too, so that
// the timeline and event list match.

import type { Scene, TryHandle } from '../../../scenes/scene-format.ts';
import { forkOf, playMoves, tryOf, withMove, type HandleMove } from '../../../scenes/scene-try.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { setScene, tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { replayScene } from './scene-player.ts';
import { enqueue, setDrawn, shownThread, threadState, type Thread } from './scene-threads.ts';
import { triesOf } from './scene-tries.ts';
import { postpone } from '../../clock/timers.ts';
import type { Cancel } from '../../clock/wall-clock.ts';

/** A handle counts as stopped after this many milliseconds without movement. */
const DEBOUNCE_MS = 400;

let isSimulating = false;
let cancelCatchUp: Cancel | undefined;

/** Simulates the lesson up to the point where its controls take effect, so that the first change responds quickly. */
export function prepareHandles(): void {
  const state = useScene.getState();
  if (state.scene !== null && tryShown(state) !== null)
    triesOf(state.scene, state.steps.length - 1);
}

/** Precomputes the runs for this handle's positions, because the user is about to move it. */
export function expectHandle(name: string): void {
  const state = useScene.getState();
  if (state.scene !== null && tryShown(state) !== null && !isSimulating)
    triesOf(state.scene, state.steps.length - 1).playAhead(state.moves, name);
}

export function moveHandle(move: HandleMove): void {
  const state = useScene.getState();
  const tried = tryShown(state);
  if (tried === null) return;
  setScene({ moves: withMove(tried, state.moves, move), refused: null });
  cancelCatchUp?.();
  if (isSimulating) return;
  isSimulating = true;
  simulateMoves(move.name)
    .catch(reportFailure)
    .finally(() => (isSimulating = false));
}

/** Toggles a two-state control, whose first value means off and whose second means on. */
export function toggleHandle(
  { name, values: [off = '', on = ''] }: TryHandle,
  looksOn: boolean,
): void {
  // Prefer the last requested value to what is drawn, because the diagram lags behind.
  const last = useScene.getState().moves.findLast((move) => move.name === name);
  const isOn = last === undefined ? looksOn : last.value === on;
  moveHandle({ name, value: isOn ? off : on });
}

/** Simulates the latest handle position, and repeats until no newer one is waiting. Positions in between are skipped. */
async function simulateMoves(handle: string): Promise<void> {
  const thread = shownThread();
  const { scene, steps } = useScene.getState();
  if (thread === null || scene === null) return;
  const step = steps.length - 1;
  const tries = triesOf(scene, step);
  let drawn = threadState(thread).drawnMoves;
  for (let { moves } = useScene.getState(); moves !== drawn; { moves } = useScene.getState()) {
    const tried = await tries.play(moves);
    const state = useScene.getState();
    // The user has moved to another step or screen in the meantime.
    if (thread !== shownThread() || state.steps !== steps || tryShown(state) === null) return;
    if (tried.refused === null) {
      drawn = moves;
      setScene({ tried, drawnMoves: moves, isAchieved: state.isAchieved || tried.meetsGoal });
    } else setScene({ moves: drawn, refused: tried.refused });
  }
  tries.playAhead(drawn, handle);
  cancelCatchUp = postpone(DEBOUNCE_MS, () => catchUp(thread, scene, step));
}

function catchUp(thread: Thread, scene: Scene, step: number): void {
  void enqueue(thread, async () => {
    const state = threadState(thread);
    if (state.tried === null || tryShown(state) === null) return;
    setDrawn(thread, false);
    const { run } = await replayScene(thread, scene, forkOf(scene, step));
    await playMoves(thread.worker.lab, tryOf(scene, step), state.drawnMoves, run);
    thread.clockAfterStep = await thread.worker.standing();
    setDrawn(thread, true);
  });
}
