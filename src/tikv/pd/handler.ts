// Carries out pd-ctl's requests, or refuses them with a reason and a remedy.
// (PD: pkg/schedule/handler/handler.go, server/api/{operator,scheduler,store}.go, pkg/schedule/scatter)

import { textOf } from '../../base/bytes.ts';
import { peerOn, type Peer } from '../raftstore/region.ts';
import { encodeRawKey } from '../raftstore/raw-codec.ts';
import { encodeKey } from '../mvcc/key.ts';
import type { StoreId } from '../ids.ts';
import type { PdCommand, RegionTarget } from './command.ts';
import { mergeFor } from './merge-checker.ts';
import type { TargetPeer } from './operator-builder.ts';
import { rulesLetLead } from './placement.ts';
import type { RuleRole } from './placement-rules.ts';
import { movedPeers, presentPeers, propose, type Proposal } from './proposal.ts';
import { REGIONS_MAX } from './region-limit.ts';
import type { KnownRegion } from './regions.ts';
import type { Scatterer } from './scatter.ts';
import { isUp, stateName } from './stores.ts';
import type { ClusterView } from './view.ts';

export type OperatorCommand = Exclude<
  Extract<PdCommand, { region: unknown }>,
  { type: 'remove-operator' }
>;

export const isOperatorCommand = (command: PdCommand): command is OperatorCommand =>
  'region' in command && command.type !== 'remove-operator';

const ASKED = { type: 'asked' } as const;
const storeName = (store: StoreId): string => `S${store}`;

/** Builds the operator for a user's command, or returns the reason why that is not possible. */
export function operatorFor(
  view: ClusterView,
  command: OperatorCommand,
  scatterer: Scatterer,
): Proposal | string {
  if (command.type === 'split-region') return splitFor(view, command);
  const known = view.regions.byId(command.region);
  if (known === null) return `PD knows no Region ${command.region}.`;
  switch (command.type) {
    case 'transfer-leader':
      return transferFor(view, known, command.store);
    case 'add-peer':
    case 'add-learner':
      return addFor(view, known, command);
    case 'remove-peer':
      return removeFor(view, known, command.store);
    case 'transfer-peer':
      return moveFor(view, known, command);
    case 'transfer-region':
      return placeFor(view, known, command.peers);
    case 'merge-region':
      return mergeFor(view, known, command.target);
    case 'scatter-region':
      return scatterer.scatter(view, known);
  }
}

const adminOperator = (desc: string) =>
  ({ desc, kind: 'admin', priority: 'urgent', reason: ASKED }) as const;

/** Builds a refusal such as `Region 7 has no replica on S4. It has them on S1, S2 and S3.` */
function noPeer({ region }: KnownRegion, store: StoreId): string {
  const stores = region.peers.map(({ storeId }) => storeName(storeId)).join(', ');
  return `Region ${region.id} has no replica on ${storeName(store)}. It has them on ${stores}.`;
}

function storeProblem(view: ClusterView, store: StoreId): string | null {
  const known = view.stores.get(store);
  if (known === undefined) return `PD knows no store ${storeName(store)}.`;
  return isUp(known)
    ? null
    : `${storeName(store)} is ${stateName(known)}, so it takes no more replicas.`;
}

function transferFor(view: ClusterView, known: KnownRegion, store: StoreId): Proposal | string {
  const peer = peerOn(known.region, store);
  if (peer === undefined) return noPeer(known, store);
  if (peer.role === 'Learner')
    return `The replica on ${storeName(store)} is a learner: it cannot lead.`;
  if (known.leader?.storeId === store)
    return `${storeName(store)} is already the leader of Region ${known.region.id}.`;
  const problem = storeProblem(view, store) ?? leadProblem(view, known, peer);
  if (problem !== null) return problem;
  const request = { peers: presentPeers(known.region), leader: store };
  return propose(view, known, request, adminOperator('admin-transfer-leader'));
}

/** Returns the reason why the replica cannot become the leader now. (PD: operator/builder.go SetLeader, allowLeader) */
function leadProblem(view: ClusterView, known: KnownRegion, { id, storeId }: Peer): string | null {
  const name = storeName(storeId);
  if (known.down.some(({ peer }) => peer.id === id))
    return `The replica on ${name} does not answer the leader.`;
  if (known.pending.some((peer) => peer.id === id))
    return `The replica on ${name} lacks a part of the log. Wait until it has caught up.`;
  if (view.isSlow(storeId))
    return `${name} must not lead: evict-slow-store-scheduler has found its disk slow. Wait until it has recovered.`;
  if (view.isEvicted(storeId))
    return `${name} must not lead: evict-leader-scheduler runs for it. Stop that first: scheduler remove evict-leader-scheduler ${name.toLowerCase()}`;
  return rulesLetLead(view, known, storeId)
    ? null
    : `Your placement rules make ${name} a follower: config placement-rules show`;
}

function addFor(
  view: ClusterView,
  known: KnownRegion,
  { type, store }: { type: OperatorCommand['type']; store: StoreId },
): Proposal | string {
  const present = peerOn(known.region, store);
  if (present !== undefined && !(type === 'add-peer' && present.role === 'Learner'))
    return `Region ${known.region.id} already has a replica on ${storeName(store)}.`;
  const problem = storeProblem(view, store);
  if (problem !== null) return problem;
  const role = type === 'add-peer' ? 'Voter' : 'Learner';
  const others = presentPeers(known.region).filter(({ storeId }) => storeId !== store);
  const peers = [...others, { storeId: store, role } as const];
  return propose(view, known, { peers, leader: null }, adminOperator(`admin-${type}`));
}

function removeFor(view: ClusterView, known: KnownRegion, store: StoreId): Proposal | string {
  if (peerOn(known.region, store) === undefined) return noPeer(known, store);
  const peers = presentPeers(known.region).filter(({ storeId }) => storeId !== store);
  return propose(view, known, { peers, leader: null }, adminOperator('admin-remove-peer'));
}

function moveFor(
  view: ClusterView,
  known: KnownRegion,
  { from, to }: { from: StoreId; to: StoreId },
): Proposal | string {
  if (peerOn(known.region, from) === undefined) return noPeer(known, from);
  if (peerOn(known.region, to) !== undefined)
    return `Region ${known.region.id} already has a replica on ${storeName(to)}.`;
  const problem = storeProblem(view, to);
  if (problem !== null) return problem;
  const request = { peers: movedPeers(known.region, from, to), leader: null };
  return propose(view, known, request, adminOperator('admin-move-peer'));
}

/**
 * The target with the leader role becomes the leader. If there is none, a voter does, but never a follower. (PD:
 * AddTransferRegionOperator)
 */
function placeFor(
  view: ClusterView,
  known: KnownRegion,
  targets: readonly RegionTarget[],
): Proposal | string {
  for (const { store } of targets) {
    const problem = storeProblem(view, store);
    if (problem !== null) return problem;
  }
  const peers = targets.map(({ store, role }): TargetPeer => ({
    storeId: store,
    role: role === 'learner' ? 'Learner' : 'Voter',
  }));
  if (new Set(peers.map(({ storeId }) => storeId)).size < peers.length)
    return 'Name each store once.';
  const withRole = (wanted: RuleRole) => targets.filter(({ role }) => role === wanted);
  if (withRole('leader').length > 1) return 'A Region has one leader.';
  const present = withRole('voter').find(({ store }) => store === known.leader?.storeId);
  const leader = withRole('leader')[0] ?? present ?? withRole('voter')[0];
  if (leader === undefined) return 'One of the replicas must be a leader or a voter.';
  return propose(view, known, { peers, leader: leader.store }, adminOperator('admin-move-region'));
}

function splitFor(
  view: ClusterView,
  command: Extract<PdCommand, { type: 'split-region' }>,
): Proposal | string {
  const encode = command.space === 'raw' ? encodeRawKey : encodeKey;
  const keys = command.keys.map(encode);
  const [first] = keys;
  let known: KnownRegion | null = null;
  if (command.region !== null) known = view.regions.byId(command.region);
  else if (first !== undefined) known = view.regions.byKey(first);
  if (known === null)
    return command.region === null
      ? 'Name a Region or a key to split at.'
      : `PD knows no Region ${command.region}.`;
  const { region, leader } = known;
  if (leader === null) return `PD knows no leader of Region ${region.id}.`;
  const outside = keys.findIndex(
    (key) => key <= region.startKey || (region.endKey !== '' && key >= region.endKey),
  );
  if (outside >= 0) {
    const key = textOf(command.keys[outside] ?? '');
    return keys[outside] === region.startKey
      ? `Region ${region.id} already begins at ${key}.`
      : `Region ${region.id} does not hold ${key}: region key ${key} says which one does.`;
  }
  if (!view.maySplit(known, Math.max(1, keys.length)))
    return `Region ${region.id} cannot split, because a cluster can have at most ${REGIONS_MAX} Regions.`;
  const keylessPolicy = command.policy === 'usekey' ? 'scan' : command.policy;
  const policy = keys.length > 0 ? 'usekey' : keylessPolicy;
  return {
    regionId: region.id,
    desc: 'admin-split-region',
    kinds: ['admin', 'split'],
    priority: 'urgent',
    reason: ASKED,
    steps: [{ type: 'SplitRegion', policy, keys }],
  };
}
