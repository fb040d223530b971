// Foresees that PD will refuse a split that goes straight to a leader. The refusal itself comes only after the leader has
// asked PD for ids, which is too late for the command's answer.

import { regionCount } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import { regionLimitWords } from '../../projections/topics/wording/region-limit-words.ts';
import type { Command } from '../../sim/command.ts';
import { lackedBy } from '../../tikv/node/all-rules.ts';
import { hasRoomFor } from '../../tikv/pd/region-limit.ts';
import { validSplitKeys } from '../../tikv/raftstore/split.ts';
import { refuse } from '../recording/recording-format.ts';
import type { Refused } from '../verbs/refusals.ts';

export function leaderSplitProblem(
  world: World,
  edition: number,
  command: Command,
): Refused | null {
  if (command.type !== 'admin' || command.request.type !== 'split') return null;
  const region = world.regions[command.region]?.region;
  if (region === undefined) return null;
  const { policy, keys } = command.request;
  const added = policy === 'usekey' ? validSplitKeys(region, keys).length : 1;
  const broken = [...world.broken, ...lackedBy(edition)];
  return added === 0 || hasRoomFor(added, regionCount(world), broken)
    ? null
    : refuse(regionLimitWords(region.id), 'too-many-regions');
}
