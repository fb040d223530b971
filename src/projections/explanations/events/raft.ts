// Builds the event list's lines for Raft elections and log replication.

import { rich, t, type TextPart } from '../../../language/translate.ts';
import type { EventOfType } from '../../../sim/record.ts';
import { type PeerId } from '../../../tikv/ids.ts';
import { peerName } from '../../topics/cluster/region.ts';
import { votersFor } from '../../topics/raft/vote.ts';
import { duration, entriesWord, nodeNames } from '../../state/format.ts';
import { verdictWords } from '../../topics/rules/rule-words.ts';
import {
  electionLine,
  replicationLine,
  clientLine,
  type LinesTable,
  type EventContext,
} from './lines-table.ts';

export const raftLines = {
  'raft/became-pre-candidate': (_, site) => electionLine('timer', preVoteParts(site)),
  'raft/became-candidate': ({ term }, { name: store }) => {
    const parts = rich('{store} became a candidate for term {term}', { store, term });
    return electionLine('candidate', parts);
  },
  'raft/became-leader': ({ term }, { name: store, replica }) => {
    const voters = votersFor(replica?.campaign);
    const parts =
      voters.length < 2
        ? rich('<strong>{store} became the leader of term {term}</strong>', { store, term })
        : rich('<strong>{store} became the leader of term {term}</strong>, elected by {voters}', {
            store,
            term,
            voters: nodeNames(voters),
          });
    return electionLine('leader', parts);
  },
  'raft/became-follower': (event, site) => {
    const parts = followerParts(event, site);
    return parts && electionLine('follower', parts);
  },
  'raft/voted': ({ candidate: id, term, pre, granted, verdicts }, site) => {
    const { name: store } = site;
    const candidate = peer(site, id);
    if (granted) {
      const parts = pre
        ? rich('{store} granted {candidate} a pre-vote', { store, candidate })
        : rich('{store} voted for {candidate} in term {term}', { store, candidate, term });
      return electionLine('vote-yes', parts);
    }
    const refusal = pre
      ? rich('{store} refused {candidate} a pre-vote', { store, candidate })
      : rich('{store} refused to vote for {candidate} in term {term}', { store, candidate, term });
    const failedCheck = verdicts.find(({ holds }) => !holds);
    if (failedCheck === undefined) return electionLine('vote-no', refusal);
    const parts = rich('{refusal}: {reason}', { refusal, reason: verdictWords(failedCheck) });
    return electionLine('vote-no', parts);
  },
  'raft/vote-ignored': ({ candidate, verdict }, site) => {
    const parts = rich("{store} ignored {candidate}'s vote request: {reason}", {
      store: site.name,
      candidate: peer(site, candidate),
      reason: verdictWords(verdict),
    });
    return electionLine('vote-no', parts);
  },
  'raft/vote-received': ({ from, pre, granted }, site) => {
    if (granted) return null;
    const { name: store } = site;
    const voter = peer(site, from);
    const parts = pre
      ? rich('{store} got a refusal from {voter}<muted> (pre-vote)</muted>', { store, voter })
      : rich('{store} got a refusal from {voter}', { store, voter });
    return electionLine('vote-no', parts);
  },
  'raft/campaign-refused': ({ verdict }, { name: store }) => {
    const parts = rich('{store} cannot start an election: {reason}', {
      store,
      reason: verdictWords(verdict),
    });
    return electionLine('refused', parts);
  },
  'raft/stale-ignored': ({ from, messageTerm: term, answered }, site) => {
    const { name: store } = site;
    const sender = peer(site, from);
    const parts = answered
      ? rich(
          '{store} ignored {sender}, which is still in term {term}, and told it the newer term',
          { store, sender, term },
        )
      : rich('{store} ignored {sender}, which is still in term {term}', { store, sender, term });
    return electionLine('refused', parts);
  },

  'raft/appended': ({ from, entries }, { name: store, replica }) => {
    // Skip a leader's own appends, because they are already listed as proposals.
    if (replica?.role === 'leader') return null;
    const index = entries.at(-1)?.index ?? from;
    const parts = rich('{store} appended {entries} to its log', {
      store,
      entries: entriesWord(from, index),
    });
    return replicationLine('append', parts, index);
  },
  'raft/truncated': ({ from }, { name: store, replica }) => {
    const entries = entriesWord(from, Math.max(replica?.log.lastIndex ?? from, from));
    return replicationLine(
      'conflict',
      rich('{store} deleted {entries}: the leader has others there', { store, entries }),
    );
  },
  'raft/append-rejected': ({ verdict }, { name: store }) => {
    const parts = rich('{store} rejected an append: {reason}', {
      store,
      reason: verdictWords(verdict),
    });
    return replicationLine('conflict', parts);
  },
  'raft/committed': ({ by, index }, { name: store, replica }) => {
    if (by !== 'quorum') return null;
    const entries = entriesWord((replica?.commit ?? index - 1) + 1, index);
    const parts = rich('{store} committed {entries}', { store, entries });
    return replicationLine('commit', parts, index);
  },
  'raft/commit-held': ({ index, verdict }, { name: store }) => {
    const parts = rich('{store} cannot commit entry {index} yet: {reason}', {
      store,
      index,
      reason: verdictWords(verdict),
    });
    return replicationLine('conflict', parts);
  },
  'raft/proposal-dropped': ({ reason }, { name: store }) => {
    const parts = rich('{store} rejected the proposal: {reason}', {
      store,
      reason: PROPOSAL_DROPPED[reason](),
    });
    return clientLine('refused', parts);
  },
  'raft/read-index-dropped': ({ reason }, { name: store }) => {
    const parts = rich('{store} rejected the read: {reason}', {
      store,
      reason: READ_DROPPED[reason](),
    });
    return clientLine('refused', parts);
  },
} satisfies LinesTable<'raft'>;

const PROPOSAL_DROPPED = {
  'no-leader': () => t('it knows no leader'),
  candidate: () => t('it is a candidate'),
  removed: () => t('it is no longer a member'),
  transferring: () => t('it is transferring leadership'),
  'uncommitted-limit': () => t('too many entries are uncommitted'),
  'forwarding-disabled': () => t('it is not the leader'),
  malformed: () => t('it is malformed'),
};

const READ_DROPPED = {
  'no-leader': () => t('it knows no leader'),
  'not-leader': () => t('it is not the leader'),
  'own-term': () => t('it has not committed an entry of its own term yet'),
  'role-changed': () => t('its role has changed'),
};

const peer = ({ world, replica }: EventContext, id: PeerId): string =>
  peerName(world, replica?.region ?? 1, id);

/** Describes the start of a pre-vote. It mentions the leader's silence only if an election timeout was the cause. */
function preVoteParts({ name: store, replica, at }: EventContext): TextPart[] {
  if (replica?.timer?.setAt !== at || replica.timer.before >= at)
    return rich('{store} started a pre-vote', { store });
  const silence = duration(at - replica.timer.before);
  return rich('{store} heard no leader for {silence} and started a pre-vote', { store, silence });
}

function followerParts(
  { term, leader }: EventOfType<'raft/became-follower'>,
  site: EventContext,
): TextPart[] | null {
  const { name: store, replica } = site;
  if (replica === undefined) return null;
  const isNewer = term > replica.term;
  if (replica.role === 'leader') {
    if (isNewer)
      return rich('<strong>{store} stepped down</strong>: term {term} has begun', { store, term });
    return replica.forcedTerm === term
      ? rich('<strong>{store} stepped down</strong>: its forced leadership is over', { store })
      : rich('<strong>{store} stepped down</strong>: no majority answers it', { store });
  }
  if (leader !== 0 && leader !== replica.leaderId)
    return rich('{store} recognized {leader} as the leader of term {term}', {
      store,
      leader: peer(site, leader),
      term,
    });
  if (replica.campaign === null || leader !== 0) return null;
  return isNewer
    ? rich('{store} gave up its election: term {term} has begun', { store, term })
    : rich('{store} gave up its election', { store });
}
