// The commit rule as a sorted row: what the leader knows of each voter's disk, and which number decides. While the
// configuration is joint there are two rows, and the smaller of their two numbers decides.

import { majoritiesOf, type Majority } from '../../../projections/state/membership.ts';
import { entryAt } from '../../../projections/state/log-window.ts';
import { leaderOf, replicasOf, votingReplicas } from '../../../projections/cluster/questions.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import { commas, counted, nodeName } from '../../../projections/state/format.ts';
import { neededWords } from '../../../projections/raft/quorum-words.ts';
import type { RegionId } from '../../../tikv/ids.ts';

export type QuorumModel = NonNullable<ReturnType<typeof quorumModel>>;
export type QuorumSet = QuorumModel['sets'][number];

const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh'];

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
    both: sets.length > 1 ? `both allow = ${allowed(leader, least)}` : null,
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

/** What follows from the number that a majority has: only an entry of the leader's own term is committed by counting. */
function allowed({ log, commit, term }: Replica, index: number): string {
  const of = entryAt(log, index)?.term ?? term;
  if (index <= commit) return index === commit ? `commit ${commas(index)}` : commas(index);
  return of === term
    ? `commit ${commas(index)}`
    : `${commas(index)}, of term ${of}: commit stays ${commas(commit)}`;
}

/** The newest entry on a peer's disk, as far as the leader knows. */
const matchedBy = (leader: Replica, peer: number): number =>
  peer === leader.peer
    ? leader.persistedIndex
    : (leader.progress.find((line) => line.peer === peer)?.matched ?? 0);

function setOf(world: World, leader: Replica, { side, voters, needed }: Majority) {
  const replicas = replicasOf(world, leader.region);
  const sorted = voters
    .map((peer) => {
      const store =
        replicas.find((each) => each.peer === peer)?.store ??
        leader.progress.find((line) => line.peer === peer)?.store ??
        `peer ${peer}`;
      return { store, name: nodeName(store), index: matchedBy(leader, peer) };
    })
    .toSorted((a, b) => b.index - a.index);
  const decided = sorted[needed - 1]?.index ?? 0;
  const rule = `${ORDINALS[needed - 1] ?? needed} of ${counted(sorted.length)}`;
  return {
    side,
    /** In the order of their indexes, the highest first. */
    boxes: sorted.map((box, i) => ({ ...box, decides: i === needed - 1 })),
    rule: `${rule} = ${side === 'only' ? allowed(leader, decided) : commas(decided)}`,
    decided,
  };
}

/** As the row of boxes shows it. A new leader has heard from nobody yet, and learned of the commit as a follower. */
function knownWords(leader: Replica, entry: number, majorities: readonly Majority[]): string {
  const has = (peer: number) => matchedBy(leader, peer) >= entry;
  const me = nodeName(leader.store);
  if (!majorities.every(({ voters, needed }) => voters.filter(has).length >= needed))
    return `${me} knows that a majority had it when it was committed.`;
  const [only, joint] = majorities;
  if (only === undefined || joint !== undefined)
    return `${me} knows of at least ${neededWords(majorities)}, and that is a majority of both.`;
  const count = only.voters.filter(has).length;
  const enough = count === only.needed ? 'that is' : `${counted(only.needed)} are`;
  return `${me} knows that it is on ${counted(count)} ${count === 1 ? 'disk' : 'disks'}, and ${enough} a majority.`;
}

function explain(
  leader: Replica,
  of: {
    readonly entry: number;
    readonly disks: readonly Replica[];
    readonly majorities: readonly Majority[];
  },
) {
  const { entry, disks, majorities } = of;
  const voters = new Set(majorities.flatMap((majority) => majority.voters)).size;
  const names = disks.map(({ store }) => nodeName(store));
  const where = `It is on ${disks.length === 0 ? 'none' : counted(disks.length)} of ${counted(voters)} disks${names.length === 0 ? '' : `: ${names.join(', ')}`}.`;
  const needed =
    majorities.length === 1 ? counted(majorities[0]?.needed ?? 1) : neededWords(majorities);
  if (entry <= leader.commit)
    return {
      head: `Why is ${commas(entry)} committed?`,
      text: `${where} ${knownWords(leader, entry, majorities)} Any later majority includes one of them.`,
    };
  if (entry > leader.log.lastIndex)
    return { head: `Entry ${commas(entry)}`, text: 'No log has it yet.' };
  const enough = majorities.every(
    (set) => disks.filter(({ peer }) => set.voters.includes(peer)).length >= set.needed,
  );
  const me = nodeName(leader.store);
  const term = entryAt(leader.log, entry)?.term ?? leader.term;
  const rest = !enough
    ? `It needs ${needed}.`
    : term === leader.term
      ? `That is a majority. ${me} commits the entry when it hears that.`
      : `That is a majority, but the entry is of term ${term}, and ${me} counts disks only for entries of its own term ${leader.term}. When one of those is committed, so is this one.`;
  return { head: `Why is ${commas(entry)} not committed?`, text: `${where} ${rest}` };
}
