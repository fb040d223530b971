// Tracks hidden work, such as a lesson's `setup` or a demo's `unseen`, so that the story and the headline leave out both
// its commands and the events that they cause.

import type { Command } from '../../sim/command.ts';
import { faultOf } from '../../sim/commands/all.ts';
import type { Mark } from '../../sim/mark.ts';
import { SECOND, type Micros } from '../../tikv/ids.ts';
import type { ActivityFacts } from '../state/activity.ts';
import { own, type Writable } from '../state/copy-on-write.ts';
import type { World } from '../state/world.ts';
import { hasLoad } from '../topics/cluster/selectors.ts';

/** No record says where hidden work ends. It ends with the next visible command, or after this long. */
const EFFECTS_LAST: Micros = 10 * SECOND;

/** The commands other than faults and repairs that lead to elections, splits, merges or moves. */
const RESHAPING: readonly Command['type'][] = ['admin', 'pd', 'join'];

/** A button also begins with setup, but its further commands continue the action, which those of hidden work never do. */
export const isHiddenWork = ({ role, continues }: Mark = {}): boolean =>
  role === 'setup' && !continues;

/** Call this after the command's action has been counted. */
export function foldHidden(
  world: Writable<World>,
  at: Micros,
  command: Command,
  mark?: Mark,
): void {
  if (isHiddenWork(mark)) {
    if (faultOf(command) !== null || RESHAPING.includes(command.type))
      own(world, world, 'samples').hiddenUntil = at + EFFECTS_LAST;
    return;
  }
  if (world.samples.hiddenUntil > 0) own(world, world, 'samples').hiddenUntil = 0;
  const { action, isHidden } = world.history.at(-1) ?? {};
  if (isHidden && action === world.deeds.actions)
    world.history = world.history.map((item) =>
      item.action === action ? { ...item, isHidden: false } : item,
    );
}

export const followsHiddenWork = ({ samples }: World, at: Micros): boolean =>
  at < samples.hiddenUntil;

/** What a workload brings about is told even then, because it goes on in view. */
export const isHiddenEffect = (world: World, at: Micros, facts: ActivityFacts): boolean =>
  followsHiddenWork(world, at) &&
  facts.type !== 'traffic' &&
  facts.type !== 'load' &&
  !(facts.type === 'splits' && hasLoad(world) && (facts.bySize || facts.byLoad === true));
