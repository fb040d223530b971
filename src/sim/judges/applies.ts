// Checks invariants R5, R10 and S8, which cover how state machines apply the Raft log.

import { phrase } from '../../base/phrase.ts';
import { covering, type BytesRange } from '../../base/bytes.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { boundsOf } from '../../tikv/raftstore/key-space.ts';
import { regionsOverlap } from '../../tikv/raftstore/region.ts';
import { RangeTracker, RANGE_EVENTS, type TrackedRegion } from './range-tracker.ts';
import { nodeLabel, judgeOf, type Judge } from './judge.ts';
import { onDisk } from './commits.ts';

/** Checks that all stores apply the same entry at each index, including when they apply it again after a restart. */
export const stateMachineSafety = (): Judge =>
  judgeOf({
    id: 'inv:R5',
    name: 'state-machine-safety',
    reads: ['raftstore/applied'],
    find({ event, id }, past) {
      const { region, index, term, digest } = event;
      const first = past.region(region)?.applied.at(index);
      if (first === undefined || (first.term === term && first.digest === digest)) return null;
      const other = nodeLabel(first.by.node);
      return {
        says: phrase(
          '{store} applied entry {index} of term {term}, but {other} applied a different one of term {firstTerm} there.',
          { store: nodeLabel(id.node), index, term, other, firstTerm: first.term },
        ),
        facts: { region, index, node: id.node, term, first: first.by.node, firstTerm: first.term },
        witnesses: [first.by],
      };
    },
  });

/** Checks that a store applies only committed entries that are on its disk. A leader need not wait for fsync. */
export const appliedBound = (): Judge =>
  judgeOf({
    id: 'inv:R10',
    name: 'applied-bound',
    reads: ['raftstore/applied', 'raftstore/peer-started'],
    find({ event, id }, past) {
      if (event.type === 'raftstore/peer-started') {
        const { region, applied, commit } = event;
        // Look the peer up by id, because a removed peer starts again if its tombstone never reached the disk.
        const before = past.region(region.id)?.byId.get(event.peer);
        if (applied <= Math.max(commit, before?.appliedFirst ?? 0)) return null;
        return {
          says: phrase(
            '{store} started with entry {applied} applied, but knows only entries up to {commit} as committed.',
            { store: nodeLabel(id.node), applied, commit },
          ),
          facts: { node: id.node, region: region.id, applied, committed: commit },
          witnesses: [],
        };
      }
      const { region, index, term, digest } = event;
      const peer = past.peer(region, id.node);
      if (peer === undefined) return null;
      const { committed } = peer;
      const facts = { node: id.node, region, index, committed, onDisk: peer.disk.last };
      if (index > committed)
        return {
          says: phrase(
            '{store} applied entry {index}, but knows only entries up to {committed} as committed.',
            { store: nodeLabel(id.node), index, committed },
          ),
          facts,
          witnesses: [peer.log.at(index)?.by],
        };
      // Entries that the peer appended as leader cannot have been replaced, so it may apply them before they are on disk.
      if (peer.ledTerm === term || onDisk(peer, { index, term, digest, by: id })) return null;
      return {
        says: phrase('{store} applied entry {index} of term {term}, which is not on its disk.', {
          store: nodeLabel(id.node),
          index,
          term,
        }),
        facts,
        witnesses: [peer.log.at(index)?.by],
      };
    },
  });

/**
 * Whether the Region or a neighbor overlaps the destroyed range. Neighbors count because a merge with one may be
 * applied but not yet reported.
 */
function isNearDestroyedRange(
  destroyed: BytesRange,
  id: RegionId,
  regions: ReadonlyMap<RegionId, TrackedRegion>,
): boolean {
  const current = regions.get(id)?.region;
  if (current === undefined) return true;
  const bounds = boundsOf('txn', destroyed);
  const touches = ({ region }: TrackedRegion): boolean =>
    region === current ||
    (current.endKey !== '' && region.startKey === current.endKey) ||
    (current.startKey !== '' && region.endKey === current.startKey);
  return [...regions.values()].some((each) => touches(each) && regionsOverlap(each.region, bounds));
}

/** Checks that replicas at the same index have the same data, except where UnsafeDestroyRange has bypassed the log. */
export function replicaAgreement(): Judge {
  const ranges = new RangeTracker();
  const memory = { held: ranges.held, destroyed: null as BytesRange | null };
  return judgeOf({
    id: 'inv:S8',
    name: 'replica-agreement',
    reads: [...RANGE_EVENTS, 'world/started', 'raftstore/range-destroyed', 'raftstore/applied'],
    memory,
    find(record, past) {
      const { event, id } = record;
      if (event.type === 'world/started') memory.destroyed = event.cluster.destroyedKeys ?? null;
      else if (event.type === 'raftstore/range-destroyed')
        memory.destroyed = covering(event, memory.destroyed ?? undefined);
      else if (event.type !== 'raftstore/applied') ranges.take({ ...record, event });
      if (event.type !== 'raftstore/applied' && event.type !== 'raftstore/snapshot-installed')
        return null;
      const { region, index, state } = event;
      const first = past.region(region)?.applied.at(index);
      if (first === undefined || first.state === state) return null;
      if (memory.destroyed && isNearDestroyedRange(memory.destroyed, region, ranges.on(id.node)))
        return null;
      return {
        says: phrase(
          '{store} and {otherStore} both applied entry {index} of Region {region}, but have different data.',
          { store: nodeLabel(id.node), otherStore: nodeLabel(first.by.node), index, region },
        ),
        facts: { region, index, nodes: [id.node, first.by.node], states: [state, first.state] },
        witnesses: [first.by],
      };
    },
  });
}
