// Models Raft's commit rule as a sorted row of the voters' last persisted indexes, as known to the leader, one of which
// decides the commit index. A joint configuration has two rows, and the smaller of their deciding indexes applies.

import { paragraph, t } from '../../../language/translate.ts';
import { majoritiesOf, type Majority } from '../../../projections/state/membership.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import { isAlive, leaderOf, replicasOf } from '../../../projections/topics/cluster/selectors.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { nodeName } from '../../../projections/state/format.ts';
import { replicaStatus } from '../../../projections/topics/raft/replica-status.ts';
import type { RegionId } from '../../../tikv/ids.ts';

export type QuorumModel = NonNullable<ReturnType<typeof quorumModel>>;

/** Returns null if there is no leader, since only the leader counts replicas. */
export function quorumModel(world: World, region: RegionId) {
  const leader = leaderOf(world, region);
  if (leader === null) return null;
  const sets = majoritiesOf(leader.members).map((majority) => voterSetOf(world, leader, majority));
  const jointIndex = Math.min(...sets.map((set) => set.decided));
  return {
    /** One set of voters or, in a joint configuration, the old and new sets. */
    sets,
    /** In a joint configuration, describes the index that both majorities have reached. */
    both: sets.length > 1 ? bothWords(leader, jointIndex) : null,
  };
}

const majorityWords = (needed: number, voters: number, index: number): string =>
  index === 0
    ? t('The leader has not heard from a majority ({needed} of {voters}) yet.', { needed, voters })
    : t('A majority ({needed} of {voters}) has entry {index, number}.', { needed, voters, index });

const bothWords = (leader: Replica, index: number): string =>
  index === 0
    ? t('The leader has not heard from both majorities yet.')
    : paragraph([
        t('Both majorities have entry {index, number}.', { index }),
        commitWords(leader, index),
      ]);

/**
 * Says whether the newest entry held by a majority is committed. A leader commits by counting replicas only for entries
 * from its own term.
 */
function commitWords({ log, commit, term }: Replica, index: number): string | null {
  if (index < commit) return null;
  if (index === commit) return t('The log is committed up to there.');
  const entryTerm = entryAt(log, index)?.term ?? term;
  return entryTerm === term
    ? t('The leader can commit up to there.')
    : t('That entry is from term {of}, so the commit index stays at {commit, number}.', {
        of: entryTerm,
        commit,
      });
}

/** The newest entry on a peer's disk, as far as the leader knows. */
const matchedBy = (leader: Replica, peer: number): number =>
  peer === leader.peer
    ? leader.persistedIndex
    : (leader.progress.find((line) => line.peer === peer)?.matched ?? 0);

function voterSetOf(world: World, leader: Replica, { side, voters, needed }: Majority) {
  const replicas = replicasOf(world, leader.region);
  const sorted = voters
    // Untranslated: a peer with no known store is shown by its id instead.
    .map((peer) => {
      const replica = replicas.find((each) => each.peer === peer);
      const store =
        replica?.store ??
        leader.progress.find((line) => line.peer === peer)?.store ??
        t('peer {peer}', { peer });
      const look = replica === undefined ? 'empty' : replicaStatus(replica, isAlive(world, store));
      return { look, name: nodeName(store), index: matchedBy(leader, peer) };
    })
    .toSorted((a, b) => b.index - a.index);
  const decided = sorted[needed - 1]?.index ?? 0;
  const summary = majorityWords(needed, sorted.length, decided);
  return {
    side,
    /** Sorted by index, highest first. */
    boxes: sorted.map((box, i) => ({ ...box, decides: i === needed - 1 })),
    rule: side === 'only' ? paragraph([summary, commitWords(leader, decided)]) : summary,
    decided,
  };
}
