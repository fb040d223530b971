// Applies merge commands. Each takes one synced write, which includes the apply state. (TiKV: fsm/apply.rs
// exec_prepare_merge, exec_commit_merge, exec_rollback_merge)

import type { RegionId } from '../ids.ts';
import type { Engines, KvWrite, RaftApplyState } from './engines.ts';
import { afterCommit, afterPrepare, afterRollback, type MergeCommand } from './merge.ts';
import { sameEpoch, type Region, type RegionEpoch } from './region.ts';

/** The result of a merge command, which takes effect when `write` is durable. `commit` is the index of the PrepareMerge. */
export type MergeExec = { readonly write: number; readonly commit: number } & (
  | { readonly type: 'merge-prepared'; readonly target: Region }
  | { readonly type: 'region-merged'; readonly source: Region }
  | { readonly type: 'merge-rolled-back' }
);

interface ApplyContext {
  readonly engines: Engines;
  readonly regionId: RegionId;
  /** The apply state after this entry. */
  readonly state: RaftApplyState;
}

/** Applies a merge command. Returns null, and does nothing, if the Region's epoch has changed since the proposal. */
export function applyMerge(
  { engines, regionId, state }: ApplyContext,
  epoch: RegionEpoch,
  command: MergeCommand,
): MergeExec | null {
  const region = engines.region(regionId);
  if (!sameEpoch(epoch, region.epoch)) return null;
  const store = (write: KvWrite) =>
    engines.writeKv({ ...write, applyState: [regionId, state] }, true);
  if (command.type === 'prepare-merge') {
    const { minIndex, target } = command;
    const commit = state.appliedIndex;
    const mergeState = { minIndex, target, commit };
    const frozen = { state: 'Merging', region: afterPrepare(region), mergeState } as const;
    const write = store({ regionState: [regionId, frozen] });
    return { type: 'merge-prepared', target, commit, write };
  }
  const { commit } = command;
  if (command.type === 'rollback-merge') {
    if (engines.regionState(regionId)?.mergeState?.commit !== commit) return null;
    const thawed = { state: 'Normal', region: afterRollback(region) } as const;
    return { type: 'merge-rolled-back', commit, write: store({ regionState: [regionId, thawed] }) };
  }
  const { source } = command;
  const write = store({
    regionState: [regionId, { state: 'Normal', region: afterCommit(region, source) }],
    tombstones: [{ state: 'Tombstone', region: source, mergedInto: region }],
  });
  return { type: 'region-merged', source, commit, write };
}
