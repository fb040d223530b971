// Checks the merge-handover invariant: the source Region's keys always have exactly one owner, and all end up in the
// target.

import { phrase } from '../../base/phrase.ts';
import type { RegionId } from '../../tikv/ids.ts';
import type { RecordId } from '../record-id.ts';
import { nodeLabel, judgeOf, replicaKey, type Finding, type Judge } from './judge.ts';
import type { RecordOf } from './record-of.ts';

export function mergeHandover(): Judge {
  /** The record at which each replica applied PrepareMerge. */
  const frozen = new Map<number, RecordId>();
  /** The first CommitMerge and the newest RollbackMerge of each source Region. `commit` identifies the PrepareMerge. */
  const merged = new Map<RegionId, { commit: number; target: RegionId; by: RecordId }>();
  const rolledBack = new Map<RegionId, { commit: number; by: RecordId }>();

  const conflictingOutcomes = (region: RegionId): Finding | null => {
    const merge = merged.get(region);
    const rollback = rolledBack.get(region);
    if (merge === undefined || merge.commit !== rollback?.commit) return null;
    const { target, commit } = merge;
    const store = nodeLabel(merge.by.node);
    return {
      says: phrase(
        '{store} merged Region {region} into Region {target}, but {otherStore} rolled the same merge back.',
        { store, region, target, otherStore: nodeLabel(rollback.by.node) },
      ),
      facts: { region, target, commit },
      witnesses: [merge.by, rollback.by],
    };
  };

  return judgeOf({
    id: 'inv:merge-handover',
    name: 'merge-handover',
    reads: [
      'raftstore/merge-prepared',
      'raftstore/merge-rolled-back',
      'raftstore/region-merged',
      'raftstore/peer-started',
      'raftstore/snapshot-installed',
      'raftstore/proposed',
      'raftstore/read-served',
    ],
    memory: { frozen, merged, rolledBack },
    forget({ id }) {
      merged.delete(id);
      rolledBack.delete(id);
    },
    find({ event, id }) {
      const { node } = id;
      switch (event.type) {
        case 'raftstore/merge-prepared':
          frozen.set(replicaKey(event.region, node), id);
          return null;
        case 'raftstore/peer-started':
          if (event.mergingInto === undefined) frozen.delete(replicaKey(event.region.id, node));
          else frozen.set(replicaKey(event.region.id, node), id);
          return null;
        case 'raftstore/snapshot-installed':
          frozen.delete(replicaKey(event.region, node));
          return null;
        case 'raftstore/merge-rolled-back':
          frozen.delete(replicaKey(event.region, node));
          if (event.commit > (rolledBack.get(event.region)?.commit ?? 0))
            rolledBack.set(event.region, { commit: event.commit, by: id });
          return conflictingOutcomes(event.region);
        case 'raftstore/region-merged': {
          const { source, commit, region: target } = event;
          if (!merged.has(source.id)) merged.set(source.id, { commit, target, by: id });
          const wasFrozen = frozen.delete(replicaKey(source.id, node));
          return conflictingOutcomes(source.id) ?? incompleteMerge({ event, id }, wasFrozen);
        }
        case 'raftstore/proposed': {
          const by = frozen.size === 0 ? undefined : frozen.get(replicaKey(event.region, node));
          if (by === undefined) return null;
          return {
            says: phrase(
              '{store} took a write as entry {index} of Region {region} after PrepareMerge, so the merge does not carry it.',
              { store: nodeLabel(node), index: event.index, region: event.region },
            ),
            facts: { node, region: event.region, index: event.index },
            witnesses: [by],
          };
        }
        case 'raftstore/read-served': {
          // Check only lease reads. A ReadIndex read was confirmed before the merge, so a late answer is still valid.
          const merge = event.path === 'local' ? merged.get(event.region) : undefined;
          if (merge === undefined) return null;
          const { region } = event;
          const { target, by } = merge;
          return {
            says: phrase(
              '{store} answered a read from its lease on Region {region}, which {otherStore} had already merged into Region {target}.',
              { store: nodeLabel(node), region, otherStore: nodeLabel(by.node), target },
            ),
            facts: { node, region, target },
            witnesses: [by],
          };
        }
      }
    },
  });
}

function incompleteMerge(
  { event, id }: Pick<RecordOf<'raftstore/region-merged'>, 'event' | 'id'>,
  wasFrozen: boolean,
): Finding | null {
  const { from, source, to, commit } = event;
  const [left, right] = from.startKey < source.startKey ? [from, source] : [source, from];
  const isUnion =
    left.endKey === right.startKey && to.startKey === left.startKey && to.endKey === right.endKey;
  const isNewer = to.epoch.version > Math.max(from.epoch.version, source.epoch.version);
  if (wasFrozen && isUnion && isNewer) return null;

  return {
    says: wasFrozen
      ? phrase(
          '{store} merged Region {source} into Region {target} but the result is not exactly the two ranges in a newer version.',
          { store: nodeLabel(id.node), source: source.id, target: to.id },
        )
      : phrase(
          '{store} merged Region {source} into Region {target} before it had applied the source’s log up to entry {commit}.',
          { store: nodeLabel(id.node), source: source.id, target: to.id, commit },
        ),
    facts: { node: id.node, region: to.id, source: source.id, commit },
    witnesses: [],
  };
}
