// Checks invariants R12, R13 and S9, which cover Raft configurations and membership changes.

import { phrase, type Phrase } from '../../base/phrase.ts';
import type { ConfState } from '../../tikv/raft/message.ts';
import type { Peer, Region } from '../../tikv/raftstore/region.ts';
import type { RecordId } from '../record-id.ts';
import { nodeLabel, judgeOf, replicaKey, type Finding, type Judge } from './judge.ts';
import { votersOf, type TrackedEntry, type Voters } from './peer-past.ts';

type ConfEntry = Pick<TrackedEntry, 'index' | 'by'>;

/**
 * Checks that a leader proposes only one membership change at a time. Changes that a new leader finds in its log are
 * exempt, because it proposes no others until they are applied.
 */
export function singleConfChange(): Judge {
  /** The membership changes in each peer's log, in index order, keyed by Region and node. */
  const pending = new Map<number, ConfEntry[]>();
  /** Replicas that have restored a snapshot. Their next configuration event comes from the snapshot and is not a change. */
  const restored = new Set<number>();
  return judgeOf({
    id: 'inv:R12',
    name: 'single-conf-change',
    reads: [
      'raftstore/entries-taken',
      'raft/truncated',
      'raft/conf-changed',
      'raft/snapshot-restored',
      'raftstore/peer-started',
    ],
    memory: { pending, restored },
    find({ event, id }, past) {
      if (
        event.type === 'raftstore/entries-taken' &&
        !event.entries.some(({ content }) => content.type === 'admin')
      )
        return null;
      if (event.type === 'raftstore/peer-started') {
        // Changes lost in a power failure are no longer pending.
        const started = replicaKey(event.region.id, id.node);
        const kept = (pending.get(started) ?? []).filter(({ index }) => index <= event.lastIndex);
        pending.set(started, kept);
        return null;
      }
      const { region } = event;
      const peer = past.peer(region, id.node);
      if (peer === undefined) return null;
      const key = replicaKey(region, id.node);
      if (event.type === 'raft/snapshot-restored') {
        restored.add(key);
        pending.delete(key);
        return null;
      }
      if (event.type === 'raft/conf-changed')
        return restored.delete(key) ? null : nestedJoint(event.confState, peer.conf, id.node);
      const known = (pending.get(key) ?? []).filter(({ index }) => index > peer.applied);
      if (event.type === 'raft/truncated') {
        const kept = known.filter(({ index }) => index < event.from);
        pending.set(key, kept);
        return null;
      }
      let found: Finding | null = null;
      for (const { index, term, content } of event.entries) {
        if (content.type !== 'admin' || content.command !== 'change-peer') continue;
        const first = known.find((other) => other.index < index);
        if (first !== undefined && peer.role === 'Leader' && term === peer.term)
          found ??= {
            says: phrase(
              '{store} proposed a membership change in entry {index} before it applied the one in entry {firstIndex}.',
              { store: nodeLabel(id.node), index, firstIndex: first.index },
            ),
            facts: { node: id.node, region, index, pending: first.index, applied: peer.applied },
            witnesses: [first.by],
          };
        known.push({ index, by: id });
      }
      pending.set(key, known);
      return found;
    },
  });
}

function nestedJoint(conf: ConfState, before: Voters, node: string): Finding | null {
  if (conf.votersOutgoing.length === 0 || before.votersOutgoing.length === 0) return null;
  return {
    says: phrase('{store} entered a joint configuration while it was already in one.', {
      store: nodeLabel(node),
    }),
    facts: {
      node,
      before: [before.voters, before.votersOutgoing],
      after: [conf.voters, conf.votersOutgoing],
    },
    witnesses: [],
  };
}

/** Membership changes that a peer has reported in its Raft configuration or its Region metadata, but not yet in both. */
interface UnmatchedChanges {
  /** The Region's metadata after each membership change that Raft has not reported yet, oldest first. */
  readonly changed: readonly Region[];
  /** Snapshots that Raft has restored but the store has not installed yet, each with its latest Raft configuration. */
  readonly restored: readonly { readonly index: number; readonly conf: ConfState | null }[];
}

const NO_CHANGES: UnmatchedChanges = { changed: [], restored: [] };

/**
 * Raft's configuration and the roles of the Region's peers must agree. A change updates the Region first, whereas a
 * snapshot updates the configuration first.
 */
export function confConsistency(): Judge {
  /** Keyed by node and then by Region. A node's entry is cleared when it restarts. */
  const waiting = new Map<string, Map<number, UnmatchedChanges>>();
  return judgeOf({
    id: 'inv:R13',
    name: 'conf-consistency',
    reads: [
      'node/booted',
      'raft/conf-changed',
      'raft/snapshot-restored',
      'raftstore/peer-started',
      'raftstore/region-changed',
      'raftstore/snapshot-installed',
    ],
    memory: { waiting },
    find({ event, id }) {
      if (event.type === 'node/booted') {
        waiting.delete(event.node);
        return null;
      }
      const findingOf = (problem: Phrase | null, facts: Finding['facts']): Finding | null =>
        problem === null
          ? null
          : {
              says: phrase('{store}: {problem}', { store: nodeLabel(id.node), problem }),
              facts: { node: id.node, ...facts },
              witnesses: [],
            };
      if (event.type === 'raftstore/peer-started')
        return findingOf(rolesProblem(event.region), factsOf(event.region));
      const byRegion = waiting.get(id.node) ?? new Map<number, UnmatchedChanges>();
      waiting.set(id.node, byRegion);
      const { changed, restored } = byRegion.get(event.region) ?? NO_CHANGES;
      const setUnmatched = (next: UnmatchedChanges) => void byRegion.set(event.region, next);
      switch (event.type) {
        case 'raftstore/region-changed':
          setUnmatched({ changed: [...changed, event.to], restored });
          return findingOf(rolesProblem(event.to), factsOf(event.to));
        case 'raft/snapshot-restored':
          setUnmatched({
            changed: [],
            restored: [...restored, { index: event.index, conf: null }],
          });
          return null;
        case 'raftstore/snapshot-installed': {
          const conf = restored.find(({ index }) => index === event.index)?.conf ?? null;
          setUnmatched({
            changed: [],
            restored: restored.filter(({ index }) => index > event.index),
          });
          if (conf === null) return null;
          return findingOf(confMismatch(conf, event.to), { ...conf, ...factsOf(event.to) });
        }
        case 'raft/conf-changed': {
          const { confState: conf } = event;
          const [region] = changed;
          const newest = restored.at(-1);
          setUnmatched({
            changed: changed.slice(1),
            restored: newest === undefined ? [] : [...restored.slice(0, -1), { ...newest, conf }],
          });
          const problem =
            confProblem(conf) ?? (region === undefined ? null : confMismatch(conf, region));
          return findingOf(problem, { ...conf, ...(region === undefined ? {} : factsOf(region)) });
        }
      }
    },
  });
}

const factsOf = ({ peers }: Region): Finding['facts'] => ({
  peers: peers.map((peer) => ({ ...peer })),
});

const sameIds = (a: readonly number[], b: readonly number[]): boolean =>
  a.toSorted((x, y) => x - y).join() === b.toSorted((x, y) => x - y).join();

/** Returns null if the configuration matches the peers' roles. */
function confMismatch(conf: ConfState, region: Region): Phrase | null {
  const { voters, votersOutgoing } = votersOf(region);
  const learners = region.peers.filter(({ role }) => role === 'Learner').map(({ id }) => id);
  const same =
    sameIds(voters, conf.voters) &&
    sameIds(votersOutgoing, conf.votersOutgoing) &&
    sameIds(learners, conf.learners);
  return same ? null : phrase('Raft’s voters do not match the roles in the Region.');
}

function confProblem(conf: ConfState): Phrase | null {
  const { voters, learners, votersOutgoing, learnersNext } = conf;
  if (voters.length === 0) return phrase('the new configuration has no voters.');
  const both = learners.find((peer) => voters.includes(peer) || votersOutgoing.includes(peer));
  if (both !== undefined) return phrase('peer {peer} is both voter and learner.', { peer: both });
  const stray = learnersNext.find((peer) => !votersOutgoing.includes(peer));
  return stray === undefined
    ? null
    : phrase('peer {peer} should become a learner, but is not an outgoing voter.', { peer: stray });
}

function rolesProblem({ peers }: Region): Phrase | null {
  const repeated = peers.find((peer, i) => peers.findIndex(({ id }) => id === peer.id) !== i);
  if (repeated !== undefined) return phrase('peer {peer} is listed twice.', { peer: repeated.id });
  return peers.some(({ role }) => role === 'Voter' || role === 'IncomingVoter')
    ? null
    : phrase('the Region has no voters.');
}

/** Checks that equal `conf_ver` values mean equal peers, since every change of peers or roles increases it. */
export function peerRoles(): Judge {
  /** For each Region, the newest `conf_ver` that was reported, and its roles. */
  const known = new Map<number, { confVer: number; roles: string; by: RecordId }>();
  return judgeOf({
    id: 'inv:S9',
    name: 'peer-roles',
    reads: [
      'raftstore/peer-started',
      'raftstore/region-changed',
      'raftstore/snapshot-installed',
      'pd/bootstrapped',
      'pd/region-learned',
    ],
    memory: { known },
    forget: ({ id }) => void known.delete(id),
    find({ event, id }) {
      const region = 'to' in event ? event.to : event.region;
      const { confVer } = region.epoch;
      const roles = rolesOf(region);
      const first = known.get(region.id);
      if (first === undefined || confVer > first.confVer) {
        known.set(region.id, { confVer, roles, by: id });
        return null;
      }
      if (confVer < first.confVer || roles === first.roles) return null;
      return {
        says: phrase(
          '{store} and {otherStore} know different peers of Region {region} with conf_ver {confVer}.',
          {
            store: nodeLabel(id.node),
            otherStore: nodeLabel(first.by.node),
            region: region.id,
            confVer,
          },
        ),
        facts: { region: region.id, confVer, here: roles, there: first.roles },
        witnesses: [first.by],
      };
    },
  });
}

const rolesOf = ({ peers }: Region): string =>
  peers
    .toSorted((a, b) => a.id - b.id)
    .map(({ id, storeId, role }: Peer) => `${id}@${storeId} ${role}`)
    .join(', ');
