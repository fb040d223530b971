// What happens when the visitor moves a handle. A thread without a cluster plays the moves at once, and the figure follows
// that run. When the handle rests, the scene's own thread plays them too, so that the timeline and the events agree.

import type { startReplays } from '../../browser/page/replays.ts';
import type { Scene } from '../../scenes/scene-format.ts';
import { forkOf, playMoves, tryOf, withMove, type Move } from '../../scenes/scene-try.ts';
import { reportFailure } from '../viewer/viewer-store.ts';
import { setScene, useScene } from '../world/scene-store.ts';
import { replay } from './scene-player.ts';
import { inTurn, setDrawn, shownThread, stateOf, type Thread } from './scene-threads.ts';

/** A handle that has not moved for so many milliseconds is at rest. */
const REST_MS = 400;

let replays: ReturnType<typeof startReplays> | null = null;
let isFollowing = false;
let resting = 0;

export function moveHandle(move: Move): void {
  const { scene, steps, moves } = useScene.getState();
  if (scene === null) return;
  const step = steps.length - 1;
  setScene({ moves: withMove(tryOf(scene, step), moves, move), refused: null });
  follow(scene, step).catch(reportFailure);
}

/** Plays the newest moves until no newer ones have come. Positions that the handle has only passed are skipped. */
async function follow(scene: Scene, step: number): Promise<void> {
  clearTimeout(resting);
  if (isFollowing) return;
  isFollowing = true;
  const thread = shownThread();
  try {
    replays ??= import('../../browser/page/replays.ts').then((m) => m.startReplays());
    const { call } = await replays;
    for (let played: readonly Move[] | null = null; ;) {
      const { moves } = useScene.getState();
      if (moves === played) break;
      played = moves;
      const tried = await call.playTry(scene, step, moves);
      const state = useScene.getState();
      if (thread !== shownThread() || state.phase !== 'standing') return;
      if (tried.refused === null) setScene({ tried });
      else if (state.moves === moves)
        setScene({ moves: moves.slice(0, -1), refused: tried.refused });
    }
  } finally {
    isFollowing = false;
  }
  if (thread !== null) resting = window.setTimeout(() => catchUp(thread, scene, step), REST_MS);
}

function catchUp(thread: Thread, scene: Scene, step: number): void {
  void inTurn(thread, async () => {
    const { moves, phase, touched, tried } = stateOf(thread);
    if (phase !== 'standing' || touched || tried === null) return;
    setDrawn(thread, false);
    const { done } = await replay(thread, scene, forkOf(scene, step));
    await playMoves(thread.on.lab, tryOf(scene, step), moves, done.at(-1)?.bound ?? {});
    thread.left = await thread.on.standing();
    setDrawn(thread, true);
  });
}
