// Checks invariants S4, S6 and S7, which cover the identity of peers and the order of a Region's epochs.

import { phrase } from '../../base/phrase.ts';
import { storeNode, type NodeId, type PeerId, type RegionId } from '../../tikv/ids.ts';
import type { Region, RegionEpoch } from '../../tikv/raftstore/region.ts';
import type { RecordId } from '../record-id.ts';
import { REGION_REPORTS, reportedRegion } from './range-tracker.ts';
import { nodeLabel, judgeOf, replicaKey, type Finding, type Judge } from './judge.ts';

type Epochs = Map<number, { readonly epoch: RegionEpoch; readonly by: RecordId }>;

/**
 * Checks that a running store never returns to an older epoch. After a power loss, its epoch must be at least the one
 * that it last sent to others. A change that reached neither the disk nor the network may be lost.
 */
export function epochMonotonic(): Judge {
  const known: Epochs = new Map();
  const sent: Epochs = new Map();
  return judgeOf({
    id: 'inv:S4',
    name: 'epoch-monotonic',
    reads: [...REGION_REPORTS, 'network/sent'],
    memory: { known, sent },
    find({ event, id }) {
      if (event.type === 'network/sent') {
        const { message } = event;
        if (message.type === 'raft') raiseEpoch(sent, message.regionId, message.regionEpoch, id);
        return null;
      }
      const region = reportedRegion(event);
      const replica = replicaKey(region.id, id.node);
      const before = (event.type === 'raftstore/peer-started' ? sent : known).get(replica);
      known.set(replica, { epoch: region.epoch, by: id });
      return before === undefined ? null : epochRegression(before, region, id);
    },
  });
}

/** Tracks the maximum of each of the epoch's two components separately. */
function raiseEpoch(epochs: Epochs, region: RegionId, epoch: RegionEpoch, by: RecordId): void {
  const replica = replicaKey(region, by.node);
  const before = epochs.get(replica)?.epoch;
  if (before === undefined) return void epochs.set(replica, { epoch, by });
  if (epoch.confVer <= before.confVer && epoch.version <= before.version) return;
  const confVer = Math.max(epoch.confVer, before.confVer);
  const version = Math.max(epoch.version, before.version);
  epochs.set(replica, { epoch: { confVer, version }, by });
}

function epochRegression(
  before: { readonly epoch: RegionEpoch; readonly by: RecordId },
  { id: region, epoch }: Region,
  { node }: RecordId,
): Finding | null {
  const { confVer, version } = before.epoch;
  if (epoch.confVer >= confVer && epoch.version >= version) return null;
  return {
    says: phrase(
      '{store} went back from version {version}, conf_ver {confVer} of Region {region} to version {epochVersion}, conf_ver {epochConfVer}.',
      {
        store: nodeLabel(node),
        version,
        confVer,
        region,
        epochVersion: epoch.version,
        epochConfVer: epoch.confVer,
      },
    ),
    facts: { node, region, before: [version, confVer], now: [epoch.version, epoch.confVer] },
    witnesses: [before.by],
  };
}

interface PendingRemoval {
  readonly peer: PeerId;
  readonly node: NodeId;
  readonly by: RecordId;
  /** The number of the kv write that makes the removal durable, or null if that write has not started yet. */
  readonly write: number | null;
}

/**
 * Checks that a removed peer never starts again. A removal counts once it is durable, because a power loss before that
 * undoes it. Destroying a store removes its peers immediately.
 */
export function noZombie(): Judge {
  const gone = new Map<PeerId, RecordId>();
  const memory = { gone, going: [] as readonly PendingRemoval[] };
  const setPending = (node: NodeId, removals: readonly PendingRemoval[]): void => {
    memory.going = memory.going.filter((each) => each.node !== node).concat(removals);
  };
  return judgeOf({
    id: 'inv:S6',
    name: 'no-zombie',
    reads: [
      'node/destroyed',
      'node/killed',
      'node/panicked',
      'raftstore/peer-destroyed',
      'disk/write-started',
      'disk/durable',
      'raftstore/peer-created',
      'raftstore/peer-started',
      'raftstore/leader-forced',
    ],
    skipsReplication: true,
    memory,
    find({ event, id }, past) {
      const pending = memory.going.filter(({ node }) => node === id.node);
      switch (event.type) {
        case 'node/destroyed':
          for (const peer of past.peersOn(event.node)) gone.set(peer.id, id);
          return null;
        case 'node/killed':
        case 'node/panicked':
          setPending(event.node, []);
          return null;
        case 'raftstore/leader-forced':
          // Allow removed peers on failed stores to return, empty and without their vote, because the survivor may have
          // missed their removal.
          for (const peer of past.region(event.region)?.byId.values() ?? [])
            if (event.failed.some((store) => storeNode(store) === peer.node)) gone.delete(peer.id);
          return null;
        case 'raftstore/peer-destroyed':
          // Ignore a peer that was dropped as unused. It was never removed from its Region, so it leaves no tombstone.
          if (event.reason === 'unused') return null;
          setPending(id.node, [
            ...pending,
            { peer: event.peer, node: id.node, by: id, write: null },
          ]);
          return null;
        case 'disk/write-started':
        case 'disk/durable': {
          if (event.queue !== 'kv' || pending.length === 0) return null;
          const { write } = event;
          if (event.type === 'disk/write-started') {
            const started = pending.map((each) =>
              each.write === null ? { ...each, write } : each,
            );
            setPending(id.node, started);
            return null;
          }
          const isDone = (each: PendingRemoval) => each.write !== null && each.write <= write;
          for (const each of pending) if (isDone(each)) gone.set(each.peer, each.by);
          const remaining = pending.filter((each) => !isDone(each));
          setPending(id.node, remaining);
          return null;
        }
        default: {
          const removedBy = gone.get(event.peer);
          if (removedBy === undefined) return null;
          const region = event.type === 'raftstore/peer-started' ? event.region.id : event.region;
          return {
            says: phrase('{store} started peer {peer}, which had been removed.', {
              store: nodeLabel(id.node),
              peer: event.peer,
            }),
            facts: { node: id.node, region, peer: event.peer },
            witnesses: [removedBy],
          };
        }
      }
    },
  });
}

interface PeerLocation {
  readonly region: RegionId;
  readonly node: NodeId;
  readonly by: RecordId;
}

/** Checks that a peer id stays with one Region and store, and that a store has at most one peer per Region. */
export function peerIdentity(): Judge {
  const locations = new Map<PeerId, PeerLocation>();
  return judgeOf({
    id: 'inv:S7',
    name: 'peer-identity',
    reads: ['raftstore/peer-started'],
    memory: { homes: locations },
    find({ event, id }, past) {
      const { peer, region } = event;
      const { node } = id;
      const original = locations.get(peer);
      if (original === undefined) locations.set(peer, { region: region.id, node, by: id });
      else if (original.region !== region.id || original.node !== node)
        return {
          says: phrase(
            'Peer {peer} belongs to Region {region} on {store}, but started in Region {otherRegion} on {otherStore}.',
            {
              peer,
              region: original.region,
              store: nodeLabel(original.node),
              otherRegion: region.id,
              otherStore: nodeLabel(node),
            },
          ),
          facts: { peer, regions: [original.region, region.id], nodes: [original.node, node] },
          witnesses: [original.by],
        };
      const other = past.peer(region.id, node);
      const isInitializing = other?.id === peer && !other.initialized;
      if (other?.alive === true && !isInitializing)
        return {
          says:
            other.id === peer
              ? phrase('{store} started peer {peer} of Region {region} twice.', {
                  store: nodeLabel(node),
                  peer,
                  region: region.id,
                })
              : phrase(
                  '{store} started peer {peer} of Region {region} while peer {otherPeer} was running.',
                  { store: nodeLabel(node), peer, region: region.id, otherPeer: other.id },
                ),
          facts: { node, region: region.id, peers: [other.id, peer] },
          witnesses: [other.startedBy],
        };
      const stores = region.peers.map(({ storeId }) => storeId);
      const repeatedStore = stores.find((store, i) => stores.indexOf(store) !== i);
      if (repeatedStore === undefined) return null;
      return {
        says: phrase('Region {region} has two peers on {store}.', {
          region: region.id,
          store: nodeLabel(storeNode(repeatedStore)),
        }),
        facts: {
          region: region.id,
          store: repeatedStore,
          peers: region.peers.map((each) => each.id),
        },
        witnesses: [],
      };
    },
  });
}
