// Checks invariant R14: a leader that serves reads without contacting its followers must be the only leader.

import { phrase } from '../../base/phrase.ts';
import { SETTINGS } from '../../tikv/config.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { newClock, readClock, setClock, type NodeClock } from '../clock.ts';
import type { RecordId } from '../record-id.ts';
import type { RaftPast } from './raft-past.ts';
import { nodeLabel, judgeOf, replicaKey, type Finding, type Judge } from './judge.ts';
import {
  noteTransfer,
  TRANSFER_EVENTS,
  withLateTransfer,
  type Transfers,
} from './late-transfer.ts';
import type { PeerPast } from './peer-past.ts';
import type { RecordOf } from './record-of.ts';

const LEASE_READS = 'client.lease-reads';

interface Lease {
  /** When the lease expires, by the holder's own clock. */
  readonly until: Micros;
  readonly by: RecordId;
}

/**
 * Checks that no newer leader exists while a lease is usable. A lease is usable if it has not expired by its holder's
 * clock and the holder has applied an entry from its own term. Leases rely on followers refusing to vote for that long
 * and on clocks running at the same rate, so disabling check-quorum, forcing an election or making a clock jump can
 * violate this. While `client.lease-reads` is off, only reads actually served from a lease are checked.
 */
export function leaseExclusivity(): Judge {
  const clocks = new Map<NodeId, NodeClock>();
  const leases = new Map<number, Lease>();
  const transfers: Transfers = new Map();
  const memory = { clocks, leases, transfers, isUsed: SETTINGS[LEASE_READS].teach };
  const usableLease = (peer: PeerPast, at: Micros): Lease | null => {
    const lease = leases.get(replicaKey(peer.region, peer.node));
    if (!memory.isUsed || lease === undefined || !peer.alive || peer.appliedTerm !== peer.term)
      return null;
    const clock = clocks.get(peer.node);
    return lease.until > (clock === undefined ? at : readClock(clock, at)) ? lease : null;
  };
  return judgeOf({
    id: 'inv:R14',
    name: 'lease-exclusivity',
    reads: [
      'world/started',
      'command/given',
      'node/clock-set',
      'raftstore/peer-started',
      'raftstore/lease-changed',
      'raft/became-leader',
      'raftstore/read-served',
      ...TRANSFER_EVENTS,
    ],
    skipsReplication: true,
    memory,
    find(record, past) {
      const { event, id, at } = record;
      const { node } = id;
      switch (event.type) {
        case 'world/started':
          memory.isUsed = event.cluster.settings[LEASE_READS] ?? memory.isUsed;
          return null;
        case 'command/given':
          if (event.command.type === 'config-set' && event.command.name === LEASE_READS)
            memory.isUsed = event.command.value === true;
          return null;
        case 'node/clock-set': {
          const clock = clocks.get(event.node) ?? newClock();
          setClock(clock, at, event);
          clocks.set(event.node, clock);
          return null;
        }
        case 'raftstore/peer-started':
          leases.delete(replicaKey(event.region.id, node));
          return null;
        case 'raftstore/lease-changed': {
          const { region, state, until } = event;
          if (state !== 'valid' || until === null) {
            leases.delete(replicaKey(region, node));
            return null;
          }
          leases.set(replicaKey(region, node), { until, by: id });
          const peer = past.peer(region, node);
          return peer === undefined || usableLease(peer, at) === null
            ? null
            : newerLeaderFinding(peer, past, transfers);
        }
        case 'raft/became-leader': {
          const { region, term } = event;
          for (const peer of past.region(region)?.peers ?? []) {
            if (peer.node === node || peer.term >= term) continue;
            const lease = usableLease(peer, at);
            if (lease !== null) return leaseConflict(peer, { node, term, by: lease.by }, transfers);
          }
          return null;
        }
        case 'raftstore/read-served':
          return event.path === 'local'
            ? localReadFinding(event.region, node, past, transfers)
            : null;
        default:
          noteTransfer(transfers, record as RecordOf<typeof event.type>, past);
          return null;
      }
    },
  });
}

function localReadFinding(
  region: RegionId,
  node: NodeId,
  past: RaftPast,
  transfers: Transfers,
): Finding | null {
  const reader = past.peer(region, node);
  if (reader === undefined) return null;
  if (reader.role === 'Leader') return newerLeaderFinding(reader, past, transfers);
  return {
    says: phrase('{store} answered a read from its lease, but is not the leader.', {
      store: nodeLabel(node),
    }),
    facts: { node, region, term: reader.term },
    witnesses: [],
  };
}

/** Reports a leader whose term is later than the lease holder's. */
function newerLeaderFinding(
  holder: PeerPast,
  past: RaftPast,
  transfers: Transfers,
): Finding | null {
  const region = past.region(holder.region);
  for (const other of region?.peers ?? []) {
    if (!other.alive || other.role !== 'Leader' || other.term <= holder.term) continue;
    const { node, term } = other;
    const by = region?.leaders.get(term)?.by ?? null;
    return leaseConflict(holder, { node, term, by }, transfers);
  }
  return null;
}

function leaseConflict(
  holder: PeerPast,
  leader: { readonly node: NodeId; readonly term: number; readonly by: RecordId | null },
  transfers: Transfers,
): Finding {
  const finding = {
    says: phrase(
      '{store} has a valid lease in term {term}, while {otherStore} is the leader in term {leaderTerm}.',
      {
        store: nodeLabel(holder.node),
        term: holder.term,
        otherStore: nodeLabel(leader.node),
        leaderTerm: leader.term,
      },
    ),
    facts: {
      region: holder.region,
      holder: holder.node,
      term: holder.term,
      leader: leader.node,
      leaderTerm: leader.term,
    },
    witnesses: [leader.by],
  };
  return withLateTransfer(finding, holder, transfers);
}
