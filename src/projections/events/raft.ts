// Elections and logs.

import { type PeerId } from '../../tikv/ids.ts';
import { peerName } from '../facts/region.ts';
import { votersFor } from '../facts/vote.ts';
import { duration, entriesWord, nodeNames } from '../state/format.ts';
import { muted, strong, type Part } from '../words/line.ts';
import { verdictWords } from '../words/rule-words.ts';
import { elects, replicates, serves, type LinesTable, type Scene } from './table.ts';

export const raft = {
  'raft/became-pre-candidate': (_, scene) =>
    elects(scene, 'timer', `${silence(scene)}started a pre-vote`),
  'raft/became-candidate': ({ term }, scene) =>
    elects(scene, 'candidate', `became a candidate for term ${term}`),
  'raft/became-leader': ({ term }, scene) =>
    elects(scene, 'leader', strong(`became the leader of term ${term}`), votersWords(scene)),
  'raft/became-follower': ({ term, leader }, scene) => {
    const { replica } = scene;
    if (replica === undefined) return null;
    const isNewer = term > replica.term;
    if (replica.role === 'leader') {
      const own =
        replica.forcedTerm === term ? 'its forced leadership is over' : 'no majority answers it';
      const why = isNewer ? `term ${term} has begun` : own;
      return elects(scene, 'follower', strong('stepped down'), `: ${why}`);
    }
    if (leader !== 0 && leader !== replica.leaderId) {
      const who = peer(scene, leader);
      return elects(scene, 'follower', `recognized ${who} as the leader of term ${term}`);
    }
    if (replica.campaign === null || leader !== 0) return null;
    const why = isNewer ? `: term ${term} has begun` : '';
    return elects(scene, 'follower', `gave up its election${why}`);
  },
  'raft/voted': ({ candidate, term, pre, granted, verdicts }, scene) => {
    const who = peer(scene, candidate);
    if (granted) {
      const yes = pre ? `granted ${who} a pre-vote` : `voted for ${who} in term ${term}`;
      return elects(scene, 'vote-yes', yes);
    }
    const against = verdicts.find(({ holds }) => !holds);
    const why = against === undefined ? '' : `: ${verdictWords(against)}`;
    const what = pre ? `refused ${who} a pre-vote` : `refused to vote for ${who} in term ${term}`;
    return elects(scene, 'vote-no', `${what}${why}`);
  },
  'raft/vote-ignored': ({ candidate, verdict }, scene) => {
    const what = `ignored ${peer(scene, candidate)}'s vote request`;
    return elects(scene, 'vote-no', `${what}: ${verdictWords(verdict)}`);
  },
  'raft/vote-received': ({ from, pre, granted }, scene) =>
    granted
      ? null
      : elects(scene, 'vote-no', `got a refusal from ${peer(scene, from)}`, ...preVote(pre)),
  'raft/campaign-refused': ({ verdict }, scene) =>
    elects(scene, 'refused', `cannot start an election: ${verdictWords(verdict)}`),
  'raft/stale-ignored': ({ from, messageTerm, answered }, scene) => {
    const what = `ignored ${peer(scene, from)}, which is still in term ${messageTerm}`;
    return elects(scene, 'refused', `${what}${answered ? ', and told it the newer term' : ''}`);
  },

  'raft/appended': ({ from, entries }, scene) => {
    // A leader's own entries have their line as its proposals.
    if (scene.replica?.role === 'leader') return null;
    const index = entries.at(-1)?.index ?? from;
    return replicates(scene, 'append', `appended ${entriesWord(from, index)} to its log`, index);
  },
  'raft/truncated': ({ from }, scene) => {
    const last = Math.max(scene.replica?.log.lastIndex ?? from, from);
    const what = `deleted ${entriesWord(from, last)}: the leader has others there`;
    return replicates(scene, 'conflict', what);
  },
  'raft/append-rejected': ({ verdict }, scene) =>
    replicates(scene, 'conflict', `rejected an append: ${verdictWords(verdict)}`),
  'raft/committed': ({ by, index }, scene) => {
    if (by !== 'quorum') return null;
    const from = (scene.replica?.commit ?? index - 1) + 1;
    return replicates(scene, 'commit', `committed ${entriesWord(from, index)}`, index);
  },
  'raft/commit-held': ({ index, verdict }, scene) =>
    replicates(scene, 'conflict', `cannot commit entry ${index} yet: ${verdictWords(verdict)}`),
  'raft/proposal-dropped': ({ reason }, scene) =>
    serves(scene, 'refused', `rejected the proposal: ${PROPOSAL_DROPPED[reason]}`),
  'raft/read-index-dropped': ({ reason }, scene) =>
    serves(scene, 'refused', `rejected the read: ${READ_DROPPED[reason]}`),
} satisfies LinesTable<'raft'>;

const PROPOSAL_DROPPED = {
  'no-leader': 'it knows no leader',
  candidate: 'it is a candidate',
  removed: 'it is no longer a member',
  transferring: 'it is transferring leadership',
  'uncommitted-limit': 'too many entries are uncommitted',
  'forwarding-disabled': 'it is not the leader',
  malformed: 'it is malformed',
} as const;

const READ_DROPPED = {
  'no-leader': 'it knows no leader',
  'not-leader': 'it is not the leader',
  'own-term': 'it has not committed an entry of its own term yet',
  'role-changed': 'its role has changed',
} as const;

const peer = ({ world, replica }: Scene, id: PeerId): string =>
  peerName(world, replica?.region ?? 1, id);

const preVote = (pre: boolean): Part[] => (pre ? [muted(' (pre-vote)')] : []);

/** `heard no leader for 1.2 s and `: its timer ran out just now; nothing where it was told to campaign. */
function silence({ replica, at }: Scene): string {
  if (replica?.timer?.setAt !== at || replica.timer.before >= at) return '';
  return `heard no leader for ${duration(at - replica.timer.before)} and `;
}

function votersWords({ replica }: Scene): string {
  const yes = votersFor(replica?.campaign);
  return yes.length < 2 ? '' : `, elected by ${nodeNames(yes)}`;
}
