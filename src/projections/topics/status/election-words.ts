// Explains an election in one Region to people who see a cluster for the first time.

import { paragraph, t } from '../../../language/translate.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';
import { canDecide, commitOf, leaderOf, votingReplicas } from '../cluster/questions.ts';
import { lastLeadership, type Candidate, type StatusOfKind } from './region-status.ts';
import { counted, duration, nodeName } from '../../state/format.ts';
import type { World } from '../../state/world.ts';
import { NOTICED } from './status-words.ts';
import { entryAt } from '../../state/log-window.ts';
import type { Replica } from '../../state/raft.ts';
import { neededVotes } from '../raft/quorum-words.ts';

/** The statuses of a Region that has a majority but no leader that it can hear. */
export type Vacancy = StatusOfKind<'electing' | 'leaderless' | 'impaired'>;

export function electionWords(world: World, region: RegionId, status: Vacancy, at: Micros): string {
  if (status.kind === 'electing')
    return paragraph([campaignWords(status.candidates[0]), unsettledSentence(world, region)]);
  return paragraph([
    status.kind === 'impaired' ? unheardSentence(status) : vacancySentence(world, region, at),
    t('The first store whose election timer runs out will ask for votes.'),
    unsettledSentence(world, region),
  ]);
}

function unheardSentence({ leader, impairment }: StatusOfKind<'impaired'>): string {
  const store = nodeName(leader.store);
  return impairment === 'paused'
    ? t('{store} is still the leader, but it sends no heartbeats while it is paused.', { store })
    : t('{store} still thinks it is the leader, but without a majority it can commit nothing.', {
        store,
      });
}

function vacancySentence(world: World, region: RegionId, at: Micros): string | null {
  const last = lastLeadership(world, region);
  return last === null || at - last.endedAt < NOTICED
    ? null
    : t('There has been no leader for {time}.', { time: duration(at - last.endedAt) });
}

function campaignWords({ store: node, campaign }: Candidate): string {
  const store = nodeName(node);
  return campaign.kind === 'pre-vote'
    ? t(
        '{store} asks the others whether it could win an election. This pre-vote changes no term, so it cannot disturb a working leader.',
        { store },
      )
    : t(
        '{store} asks for votes in term {term}. It needs {votes}. Each store votes once per term, so only one candidate can win.',
        { store, term: campaign.term, votes: neededVotes(campaign, counted) },
      );
}

/** Names an entry that a majority has on disk, and that is not committed because its leader failed. */
function unsettledSentence(world: World, region: RegionId): string | null {
  if (leaderOf(world, region) !== null) return null;
  const index = commitOf(world, region) + 1;
  const disks = disksWith(world, region, index);
  if (!canDecide(world, region, (store) => disks.some((each) => each.store === store))) return null;
  const last = lastLeadership(world, region);
  const count = disks.length;
  const where = t('{number} {count, plural, one {disk} other {disks}}', {
    number: counted(count),
    count,
  });
  return last === null
    ? t('Entry {index} is on {disks}, but not committed.', { index, disks: where })
    : t(
        'Entry {index} is on {disks}, but not committed: {store} stopped leading before it could commit it.',
        { index, disks: where, store: nodeName(last.store) },
      );
}

/** The voters that have the entry at `index` on disk. If disks hold different entries, the one of the latest term counts. */
function disksWith(world: World, region: RegionId, index: number): Replica[] {
  const holders = votingReplicas(world, region)
    .filter(
      ({ store, persistedIndex }) =>
        persistedIndex >= index && world.nodes[store]?.status !== 'destroyed',
    )
    .map((replica) => ({ replica, term: entryAt(replica.log, index)?.term ?? 0 }));
  const latest = Math.max(0, ...holders.map(({ term }) => term));
  return holders.filter(({ term }) => term === latest).map(({ replica }) => replica);
}
