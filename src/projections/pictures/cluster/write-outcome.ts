// Determines whether a write that one replica has not applied yet is already decided by the rest of its Raft group.

import { leaderOf, replicasOf } from '../../topics/cluster/selectors.ts';
import { canTalk } from '../../topics/cluster/reach.ts';
import { canServe } from '../../topics/cluster/store-status.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';
import { entriesAfter } from '../../topics/raft/logged-writes.ts';
import { entryAt } from '../../state/log-window.ts';
import type { LogEntry, Replica } from '../../state/raft.ts';
import type { World } from '../../state/world.ts';
import type { ReplicaKey } from './parts.ts';
import { replicaKey } from './replica-keys.ts';
import { pendingOn } from './store-keys.ts';

/** A `decided` write is committed but not yet applied here. A `doomed` write will be overwritten or rolled back. */
export type WriteOutcome = 'decided' | 'doomed';

export function writeOutcomeOf(
  world: World,
  replica: Replica,
  keyState: MapKey & ReplicaKey,
): WriteOutcome | null {
  const entry = waitingEntry(world, replica, keyState);
  if (entry === undefined) return null;
  const { index, term, content } = entry;
  const group = replicasOf(world, replica.region);
  if (!keyState.lock && group.some((other) => overrules(other, entry))) return 'doomed';
  const leader = leaderOf(world, replica.region);
  if (leader === null || leader.applied < index || entryAt(leader.log, index)?.term !== term)
    return null;
  // The replica learns of the commit only if both stores are working and connected.
  const areServing = [replica, leader].every(({ store }) => canServe(world, store));
  if (!areServing || !canTalk(world, replica.store, leader.store)) return null;
  // Committing a prewrite entry only places a lock, so it does not decide the key's value.
  if (content.type === 'txn' && content.does === 'prewrite' && !keyState.lock) return null;
  // Check the leader's value, because a committed entry can still be rejected on apply or overwritten by a later one.
  const { value, lock, state } = replicaKey(world, leader, keyState, world.at);
  if (state === 'not-kept' || value === null || lock) return null;
  if (content.type === 'txn' && content.does === 'rollback') return 'doomed';
  return value === keyState.next ? 'decided' : null;
}

/** Finds the entry that writes the key or releases its lock. */
function waitingEntry(
  world: World,
  replica: Replica,
  { space, key, state, lock }: MapKey & ReplicaKey,
): LogEntry | undefined {
  if (state === 'disk') return pendingOn(world, replica)[space].get(key)?.entry;
  if (state !== 'locked') return undefined;
  return entriesAfter(world, replica, replica.applied).find(
    ({ content }) =>
      content.type === 'txn' &&
      (content.does === 'commit' || content.does === 'rollback') &&
      content.startTs === lock?.startTs &&
      content.keys.includes(key),
  );
}

/**
 * Whether a replica's committed log rules out an entry, by having a different entry at that index or one from a newer
 * term before it.
 */
export function overrules({ log, commit }: Replica, { index, term }: LogEntry): boolean {
  const committed = entryAt(log, Math.min(index, commit))?.term ?? term;
  return index <= commit ? committed !== term : committed > term;
}
