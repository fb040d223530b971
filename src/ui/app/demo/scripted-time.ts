// Advances virtual time frame by frame for a reproducible demo video. Each step depends only on the cluster and the frame
// count, so a video has the same length on every computer. The stopping point does not depend on frames at all.
// Untranslated file: only programs see these messages.

import { must } from '../../../base/assert.ts';
import { pendingWork, UNSEEN_WORK } from '../../../browser/protocol/pending-work.ts';
import { FRAMES_PER_SECOND } from '../../../browser/protocol/remote.ts';
import type { UntilAnswer } from '../../../lab/verbs/answers.ts';
import { isAlive } from '../../../projections/topics/cluster/selectors.ts';
import { isRoutine } from '../../../projections/pictures/cluster/message-style.ts';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isDefaultSpeed } from '../../actions/lesson/lesson-speed.ts';
import type { Live } from '../../state/cluster/live.ts';
import { useScene } from '../../state/lesson/scene-store.ts';
import { useViewer } from '../../state/selection/viewer-store.ts';
import { conductorOf } from './frames.ts';
import { settled } from '../../state/settled.ts';

/** Virtual time per second of video. At this speed, a message takes about a third of a second. */
const DEMO_SPEED: Micros = 100_000;
/** The same in a lesson, where a message takes most of a second. */
const LESSON_DEMO_SPEED: Micros = 40_000;
/** After this many seconds of video in one wait, the speed starts doubling every two seconds. */
const RAMP_AFTER_SECONDS = 6;
/** At a lesson's speed or below, play this many seconds of idle time before speeding up. */
const IDLE_SHOWN_SECONDS = 1.5;
/** The per-frame growth of the time step while the cluster is idle, chosen so that an election timeout takes about a second. */
const IDLE_GROWTH = 1.15;
/** How often to check whether the cluster is still idle, so that the next message is visible for most of its flight. */
const IDLE_CHECK: Micros = 10_000;

let goal: Promise<UntilAnswer> | null = null;
let isGoalPending = false;
/** The number of usual frames in the current wait, and in its current idle stretch. */
let frames = 0;
let idleFrames = 0;

export async function begin(live: Live): Promise<void> {
  await settled();
  if (!isDefaultSpeed(live.session.state().speed)) return;
  // The page varies a default speed by the wall clock, which is not reproducible.
  live.session.setAutoPace(false);
  live.session.setSpeed(useScene.getState().scene === null ? DEMO_SPEED : LESSON_DEMO_SPEED);
}

/** Starts running until `condition` holds, for at most `within`. `outcome` gives the result. */
export function aim(live: Live, condition: string, within: number | string): void {
  const { session, source } = live;
  const { playing } = session.state();
  source.lookBack.backToNow();
  session.play();
  isGoalPending = true;
  goal = conductorOf(live)
    .call.reach(condition, { within })
    .finally(() => {
      isGoalPending = false;
      if (!playing) session.stop();
    });
}

export const outcome = (): Promise<UntilAnswer> => must(goal, 'a condition');

function hasGoal(): boolean {
  const { failure } = useViewer.getState();
  if (failure !== null) throw new Error(failure);
  const { scene, phase } = useScene.getState();
  return isGoalPending || (scene !== null && (phase === 'running' || phase === 'coming'));
}

/**
 * Waits until the script's pending `window.lab` calls have started, so that time does not move before they arrive.
 * It also waits for a lesson's hidden lines, which must take no frames.
 */
async function afterCalls(): Promise<void> {
  if (pendingWork().some((name) => name.startsWith('program') || name === UNSEEN_WORK))
    await settled();
}

export async function hurry(live: Live): Promise<void> {
  await afterCalls();
  while (hasGoal()) await conductorOf(live).call.hurry();
}

/** Advances virtual time by `share` of a usual video frame. Returns false once there is nothing left to wait for. */
export async function advance(live: Live, share: number): Promise<boolean> {
  await afterCalls();
  const { speed } = live.session.state();
  if (speed === 'max') await hurry(live);
  else if (await advanceAt(live, speed, share)) return true;
  frames = 0;
  idleFrames = 0;
  return false;
}

async function advanceAt(live: Live, speed: Micros, share: number): Promise<boolean> {
  const { session, source } = live;
  const { pump } = conductorOf(live).call;
  const speedup = 2 ** (Math.max(0, frames / FRAMES_PER_SECOND - RAMP_AFTER_SECONDS) / 2);
  frames += share;
  const by = Math.ceil((speed * speedup * share) / FRAMES_PER_SECOND);
  const start = session.shownAt();
  let ended = false;
  // Keep going until virtual time moves, so that what a lesson step does between two waits uses no video frames.
  while (session.shownAt() === start) {
    if (!hasGoal()) return false;
    ({ ended } = await pump({ by, idleBy: by }, true));
  }
  const shownFrames = speed <= LESSON_DEMO_SPEED ? IDLE_SHOWN_SECONDS * FRAMES_PER_SECOND : 0;
  const end = start + Math.ceil(by * IDLE_GROWTH ** Math.max(0, idleFrames - shownFrames));
  idleFrames += share;
  while (!ended && hasGoal() && isIdle(source.live) && session.shownAt() < end) {
    const idleBy = end - session.shownAt();
    ({ ended } = await pump({ by: Math.min(Math.max(by, IDLE_CHECK), idleBy), idleBy }, true));
  }
  if (ended || !isIdle(source.live)) idleFrames = 0;
  return true;
}

const isIdle = (world: World): boolean =>
  world.flights.every(
    (flight) => isRoutine(flight) || flight.heldAt !== null || !isAlive(world, flight.to),
  );
