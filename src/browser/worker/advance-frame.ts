// Advances virtual time for one animation frame: by the requested step, farther while the cluster is idle, or as far as
// possible at maximum speed. The engine never runs past the displayed time or an invariant violation.
// (determinism.md#shown-instant, #single-steps)

import type { Conductor } from '../../sim/conductor.ts';
import type { Micros } from '../../tikv/ids.ts';
import type { FrameStep } from '../protocol/pace.ts';
import type { ActiveCluster } from './active-cluster.ts';
import type { WatchedGoal } from './watched-condition.ts';

export interface FrameContext extends Readonly<
  Pick<ActiveCluster, 'playback' | 'underWay' | 'judging'>
> {
  readonly conductor: Conductor;
  /** The condition that time is advancing toward, if any. Time stops when it is met or times out. */
  readonly goal: WatchedGoal | null;
  /** Whether a command is waiting. It ends the step early, because a large cluster's step takes a noticeable time. */
  readonly hasCommand: () => boolean;
}

/** How a frame's step ended: normally (`went`), at the end of a playback or wait (`there`), or early for a violation or a command. */
type End = 'went' | 'there' | 'interrupted';

/** Advances time by one frame's step. Returns true if a playback or wait has ended. */
export async function pumpStep(context: FrameContext, { by, idleBy }: FrameStep): Promise<boolean> {
  const { conductor, playback, underWay, judging, goal } = context;
  const start = conductor.now;
  const end = await advance(context, start + by);
  if (end !== 'went') return end === 'there';
  const idleEnd = Math.min(start + idleBy, (playback?.nextAt() ?? Infinity) - 1);
  const violationsBefore = judging.violations.length;
  const isBusy = () =>
    underWay.isBusyAt(conductor.now) || judging.violations.length > violationsBefore;
  if (idleEnd <= conductor.now || isBusy()) return false;
  if (goal !== null) return advanceToGoal(conductor, goal, idleEnd, isBusy);
  await conductor.advance(idleEnd, isBusy);
  return false;
}

/** Returns true if the wait has ended. */
async function advanceToGoal(
  conductor: Conductor,
  goal: WatchedGoal,
  to: Micros,
  mustStop: () => boolean,
): Promise<boolean> {
  for (;;) {
    const isStopped = await conductor.advance(
      Math.min(to, goal.limit),
      () => goal.check() || mustStop(),
    );
    if (goal.isOverAt(conductor.now)) return true;
    if (isStopped || conductor.now >= to) return false;
  }
}

/** At maximum speed, the wall-clock time that one frame may use, and the first amount of virtual time to try. */
const BUDGET_MS = 14;
const FIRST_CHUNK: Micros = 20_000;

/** Runs at full speed for one frame's time budget, unless nothing is scheduled. Returns true if a playback or wait has ended. */
export async function pumpMax(context: FrameContext, wallMs: () => number): Promise<boolean> {
  const { conductor, playback, goal } = context;
  const end = wallMs() + BUDGET_MS;
  let chunk = FIRST_CHUNK;
  const hasEnd = playback !== null || goal !== null;
  while (wallMs() < end) {
    if (!hasEnd && conductor.nextAt() === null) return false;
    const began = wallMs();
    const ended = await advance(context, conductor.now + chunk);
    if (ended !== 'went') return ended === 'there';
    if (wallMs() - began < BUDGET_MS / 4) chunk *= 2;
  }
  return false;
}

/** Playback advances in chunks of this much virtual time, so that it can check for violations between chunks. */
const WATCHED_CHUNK: Micros = 1000;

async function advance(context: FrameContext, to: Micros): Promise<End> {
  const { conductor, playback, judging, goal } = context;
  const violationsBefore = judging.violations.length;
  const isViolated = () => judging.violations.length > violationsBefore;
  if (goal !== null) {
    if (await advanceToGoal(conductor, goal, to, isViolated)) return 'there';
    return isViolated() ? 'interrupted' : 'went';
  }
  if (playback === null) {
    const grain = judging.hasBrokenRule ? 'input' : 'window';
    const mustStop = () => isViolated() || context.hasCommand();
    return (await conductor.advance(to, mustStop, grain)) ? 'interrupted' : 'went';
  }
  while (conductor.now < to) {
    const next = judging.hasBrokenRule ? Math.min(to, conductor.now + WATCHED_CHUNK) : to;
    if (await playback.advance(next)) return 'there';
    if (isViolated()) return 'interrupted';
  }
  return 'went';
}
