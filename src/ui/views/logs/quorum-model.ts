// The commit rule as a sorted row: what the leader knows of each voter's disk, and which number decides. While the
// configuration is joint there are two rows, and the smaller of their two numbers decides.

import { paragraph, t } from '../../../language/translate.ts';
import { majoritiesOf, type Majority } from '../../../projections/state/membership.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import {
  isAlive,
  leaderOf,
  replicasOf,
  votingReplicas,
} from '../../../projections/cluster/questions.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { counted, nodeName, nodeNames } from '../../../projections/state/format.ts';
import { neededWords } from '../../../projections/raft/quorum-words.ts';
import { replicaStatus } from '../../../projections/raft/replica-status.ts';
import type { RegionId } from '../../../tikv/ids.ts';

export type QuorumModel = NonNullable<ReturnType<typeof quorumModel>>;

/** Null where nobody leads: nobody counts. */
export function quorumModel(world: World, region: RegionId, chosen: number | null) {
  const leader = leaderOf(world, region);
  if (leader === null) return null;
  const majorities = majoritiesOf(leader.members);
  const sets = majorities.map((majority) => setOf(world, leader, majority));
  const entry =
    chosen ?? (leader.commit < leader.log.lastIndex ? leader.commit + 1 : leader.commit);
  const disks = votingReplicas(world, region).filter((replica) =>
    hasOnDisk(replica, leader, entry),
  );
  const least = Math.min(...sets.map((set) => set.decided));
  return {
    /** One set of voters, or the old and the new one. */
    sets,
    /** Of two sets: what both allow. */
    both: sets.length > 1 ? bothWords(leader, least) : null,
    ...explain(leader, { entry, disks, majorities }),
  };
}

/** The same entry: one of another term at this place is another entry. */
function hasOnDisk(replica: Replica, leader: Replica, index: number): boolean {
  if (replica.disk.lastIndex < index) return false;
  const own = entryAt(replica.log, index);
  const leaders = entryAt(leader.log, index);
  return own === null || leaders === null || own.term === leaders.term;
}

const shareWords = (needed: number, voters: number, index: number): string =>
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

/** What follows from the entry that a majority has. Only an entry of the leader's own term is committed by counting. */
function commitWords({ log, commit, term }: Replica, index: number): string | null {
  if (index < commit) return null;
  if (index === commit) return t('The log is committed up to there.');
  const of = entryAt(log, index)?.term ?? term;
  return of === term
    ? t('The leader can commit up to there.')
    : t('That entry is from term {of}, so the commit index stays at {commit, number}.', {
        of,
        commit,
      });
}

/** The newest entry on a peer's disk, as far as the leader knows. */
const matchedBy = (leader: Replica, peer: number): number =>
  peer === leader.peer
    ? leader.persistedIndex
    : (leader.progress.find((line) => line.peer === peer)?.matched ?? 0);

function setOf(world: World, leader: Replica, { side, voters, needed }: Majority) {
  const replicas = replicasOf(world, leader.region);
  const sorted = voters
    // Untranslated: a peer without a known store gets an id in its place.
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
  const share = shareWords(needed, sorted.length, decided);
  return {
    side,
    /** In the order of their indexes, the highest first. */
    boxes: sorted.map((box, i) => ({ ...box, decides: i === needed - 1 })),
    rule: side === 'only' ? paragraph([share, commitWords(leader, decided)]) : share,
    decided,
  };
}

/** As the row of boxes shows it. A new leader has heard from nobody yet, and learned of the commit as a follower. */
function knownWords(leader: Replica, entry: number, majorities: readonly Majority[]): string {
  const has = (peer: number) => matchedBy(leader, peer) >= entry;
  const me = nodeName(leader.store);
  if (!majorities.every(({ voters, needed }) => voters.filter(has).length >= needed))
    return t('{me} knows that a majority had it when it was committed.', { me });
  const [only, joint] = majorities;
  if (only === undefined || joint !== undefined)
    return t('{me} knows of at least {needed}, and that is a majority of both.', {
      me,
      needed: neededWords(majorities),
    });
  const count = only.voters.filter(has).length;
  return count === only.needed
    ? t(
        '{me} knows that it is on {number} {count, plural, one {disk} other {disks}}, and that is a majority.',
        { me, number: counted(count), count },
      )
    : t('{me} knows that it is on {number} disks, and {needed} are a majority.', {
        me,
        number: counted(count),
        needed: counted(only.needed),
      });
}

interface Count {
  readonly entry: number;
  /** The voters that really have it, whatever the leader knows. */
  readonly disks: readonly Replica[];
  readonly majorities: readonly Majority[];
}

function whereWords({ disks, majorities }: Count): string {
  const voters = counted(new Set(majorities.flatMap((majority) => majority.voters)).size);
  if (disks.length === 0) return t('It is not on any disk yet.');
  return t('It is on {number} of {voters} disks: {stores}.', {
    number: counted(disks.length),
    voters,
    stores: nodeNames(disks.map(({ store }) => store)),
  });
}

function missingWords(leader: Replica, { entry, disks, majorities }: Count): string {
  const isEnough = majorities.every(
    (set) => disks.filter(({ peer }) => set.voters.includes(peer)).length >= set.needed,
  );
  if (!isEnough)
    return t('It needs {needed}.', {
      needed:
        majorities.length === 1 ? counted(majorities[0]?.needed ?? 1) : neededWords(majorities),
    });
  const me = nodeName(leader.store);
  const term = entryAt(leader.log, entry)?.term ?? leader.term;
  return term === leader.term
    ? t('That is a majority. {me} commits the entry when it hears that.', { me })
    : t(
        'That is a majority, but the entry is from term {term}, and {me} counts disks only for entries of its own term {own}. When one of those is committed, so is this one.',
        { me, term, own: leader.term },
      );
}

function explain(leader: Replica, count: Count) {
  const { entry, majorities } = count;
  if (entry <= leader.commit)
    return {
      head: t('Entry {entry, number} is committed.', { entry }),
      text: paragraph([
        whereWords(count),
        knownWords(leader, entry, majorities),
        t('Any later majority includes one of them.'),
      ]),
    };
  return {
    head: t('Entry {entry, number} is not committed.', { entry }),
    text:
      entry > leader.log.lastIndex
        ? t('The leader’s log does not have it.')
        : paragraph([whereWords(count), missingWords(leader, count)]),
  };
}
