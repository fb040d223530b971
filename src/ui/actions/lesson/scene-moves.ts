// What happens when the visitor moves a handle. A thread without a cluster plays the moves at once, and the figure follows
// that run. When the handle rests, the scene's own thread plays them too, so that the timeline and the events agree.

import type { Scene, Handle } from '../../../scenes/scene-format.ts';
import { forkOf, playMoves, tryOf, withMove, type Move } from '../../../scenes/scene-try.ts';
import { reportFailure } from '../../state/selection/viewer-store.ts';
import { setScene, tryShown, useScene } from '../../state/lesson/scene-store.ts';
import { replay } from './scene-player.ts';
import { inTurn, setDrawn, shownThread, stateOf, type Thread } from './scene-threads.ts';
import { triesOf } from './scene-tries.ts';
import { postpone } from '../../clock/timers.ts';
import type { Cancel } from '../../clock/wall-clock.ts';

/** A handle that has not moved for so many milliseconds is at rest. */
const REST_MS = 400;

let isFollowing = false;
let cancelCatchUp: Cancel | undefined;

/** Plays the scene to the fork before the first move, which then does not have to wait for that. */
export function prepareHandles(): void {
  const state = useScene.getState();
  if (state.scene !== null && tryShown(state) !== null)
    triesOf(state.scene, state.steps.length - 1);
}

/** The visitor is reaching for this handle, so its positions are played before it gets to them. */
export function expectHandle(name: string): void {
  const state = useScene.getState();
  if (state.scene !== null && tryShown(state) !== null && !isFollowing)
    triesOf(state.scene, state.steps.length - 1).playAhead(state.moves, name);
}

export function moveHandle(move: Move): void {
  const state = useScene.getState();
  const tried = tryShown(state);
  if (tried === null) return;
  setScene({ moves: withMove(tried, state.moves, move), refused: null });
  cancelCatchUp?.();
  if (isFollowing) return;
  isFollowing = true;
  follow(move.name)
    .catch(reportFailure)
    .finally(() => (isFollowing = false));
}

/** Flips a handle whose first value is off, and whose second is on. */
export function toggleHandle(
  { name, values: [off = '', on = ''] }: Handle,
  looksOn: boolean,
): void {
  // The picture follows a move only after a moment, so the last move knows better.
  const last = useScene.getState().moves.findLast((move) => move.name === name);
  const isOn = last === undefined ? looksOn : last.value === on;
  moveHandle({ name, value: isOn ? off : on });
}

/** Plays the newest moves until no newer ones have come. Positions that the handle has only passed are skipped. */
async function follow(handle: string): Promise<void> {
  const thread = shownThread();
  const { scene, steps } = useScene.getState();
  if (thread === null || scene === null) return;
  const step = steps.length - 1;
  const tries = triesOf(scene, step);
  let drawn = stateOf(thread).drawnMoves;
  for (let { moves } = useScene.getState(); moves !== drawn; { moves } = useScene.getState()) {
    const tried = await tries.play(moves);
    const state = useScene.getState();
    // The visitor has turned the page meanwhile.
    if (thread !== shownThread() || state.steps !== steps || tryShown(state) === null) return;
    if (tried.refused === null) {
      drawn = moves;
      setScene({ tried, drawnMoves: moves, isAchieved: state.isAchieved || tried.meetsGoal });
    } else setScene({ moves: drawn, refused: tried.refused });
  }
  tries.playAhead(drawn, handle);
  cancelCatchUp = postpone(REST_MS, () => catchUp(thread, scene, step));
}

function catchUp(thread: Thread, scene: Scene, step: number): void {
  void inTurn(thread, async () => {
    const state = stateOf(thread);
    if (state.tried === null || tryShown(state) === null) return;
    setDrawn(thread, false);
    const { done } = await replay(thread, scene, forkOf(scene, step));
    await playMoves(thread.on.lab, tryOf(scene, step), state.drawnMoves, done.at(-1)?.bound ?? {});
    thread.left = await thread.on.standing();
    setDrawn(thread, true);
  });
}
