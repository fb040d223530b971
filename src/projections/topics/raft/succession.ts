// Computes the cost of a leader change: the time without a leader, and the writes that only the old leader has.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { LeaderlessPeriod, StrandedWrites } from '../../state/activity.ts';
import type { LogEntry, Replica } from '../../state/raft.ts';
import { linkKey, type World } from '../../state/world.ts';
import { termSpans } from '../cluster/selectors.ts';
import { reachesMajority } from '../cluster/region-map.ts';

/**
 * Returns the leaderless period that ends when `successor` takes over, or null if the old leader could have kept leading.
 * Call this just before the takeover.
 */
export function leaderGap(
  world: World,
  region: RegionId,
  successor: NodeId,
  to: Micros,
): LeaderlessPeriod | null {
  const last = termSpans(world, region).findLast(({ leader }) => leader !== null);
  const old = world.nodes[last?.leader ?? ''];
  if (last === undefined || old === undefined) return null;
  const links = reachesMajority(world, region, old.id)
    ? []
    : [linkKey(old.id, successor), linkKey(successor, old.id)];
  const failedAt = Math.min(
    old.status === 'up' ? Infinity : old.since,
    ...links.map((link) => world.links[link]?.cutSince ?? Infinity),
  );
  if (failedAt > to || failedAt < (last.leaderFrom ?? 0)) return null;
  return { region, from: Math.min(failedAt, last.leaderTo ?? Infinity), to };
}

function keysOf({ content }: LogEntry): readonly Bytes[] {
  if (content.type === 'batch') return content.writes.map(([key]) => key);
  if (content.type === 'txn') return content.keys;
  return 'key' in content ? [content.key] : [];
}

/** Returns the uncommitted writes that a former leader has and its successor lacks, or null if there are none. */
export function strandedOn(
  world: World,
  { store, region, log, commit }: Replica,
): StrandedWrites | null {
  const { term = 0 } = log.entries.at(-1) ?? {};
  const [ownTerm, next] = termSpans(world, region).filter(
    (span) => span.leader !== null && span.term >= term,
  );
  if (ownTerm?.leader !== store || next?.inherited === undefined) return null;
  const kept = Math.max(commit, next.inherited);
  const writes = log.entries.filter(
    (entry) => entry.term === term && entry.index > kept && keysOf(entry).length > 0,
  );
  const keys = [...new Set(writes.flatMap(keysOf))];
  return writes[0] ? { store, region, term, index: writes[0].index, keys } : null;
}
