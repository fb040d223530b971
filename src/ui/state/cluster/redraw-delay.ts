// Decides how long the frame loop waits between redraws, when the cluster changes faster than anyone can follow.

import type { Session } from '../../../browser/protocol/session-types.ts';
import { isVeryLarge } from '../../../projections/topics/cluster/selectors.ts';
import type { Micros } from '../../../tikv/ids.ts';
import { isTooFast } from './idle-delay.ts';
import type { WorldSource } from './world-source.ts';

/** Above this speed no messages are drawn, and the stage updates only as often as the panels. */
const STAGE_SPEED_MAX: Micros = 2_000_000;
/** The redraw interval while fast-forwarding, when nobody can follow the picture and frames only slow the engine. */
const RUSH_EVERY_MS = 500;
/** The redraw interval while a recording is replayed to its end, when only the progress is of interest. */
const RERUN_EVERY_MS = 2000;
/** The redraw interval at top speed. It is shorter than when fast-forwarding, because the user is watching. */
const TOP_SPEED_EVERY_MS = 200;
/** The redraw interval of a very large cluster under a stream of commands, each of which would get a slow frame. */
const VERY_LARGE_EVERY_MS = 150;

export function stageKeepsUp(session: Session): boolean {
  const { speed } = session.state();
  return speed !== 'max' && speed <= STAGE_SPEED_MAX;
}

/** The delay between redraws, or 0 if every frame is drawn. `hasNews` means that records wait to be drawn. */
export function redrawDelay(session: Session, world: WorldSource, hasNews: boolean): number {
  const { phase, speed } = session.state();
  if (session.rushes()) return phase.name === 'rerunning' ? RERUN_EVERY_MS : RUSH_EVERY_MS;
  if (!stageKeepsUp(session) && isTooFast(session, world)) return TOP_SPEED_EVERY_MS;
  if (session.runsByItself()) return speed === 'max' ? TOP_SPEED_EVERY_MS : 0;
  return hasNews && isVeryLarge(world.live) ? VERY_LARGE_EVERY_MS : 0;
}
