// Checks that a stale read succeeds if, for each of its keys, a replica with a sufficient safe-ts was reachable
// throughout. No safety invariant covers this, because a failed read is never wrong. The client must have known that
// replica and a recent GC safe point, or been able to ask PD. Reads that encounter a lock or are below the safe point are
// exempt.
// Untranslated file: its findings report bugs in Loom, and `loom storm` prints them.

import type { Bytes } from '../../base/bytes.ts';
import { foldRecord } from '../../projections/fold/fold.ts';
import { linkKey, newWorld, type World } from '../../projections/state/world.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { isStaleRead } from '../../projections/topics/transactions/staleness.ts';
import type { JournalRecord, LoomEvent } from '../../sim/record.ts';
import type { ClientOutcome } from '../../tikv/client/request.ts';
import { microsOf } from '../../tikv/config.ts';
import { storeNode, type Micros, type NodeId } from '../../tikv/ids.ts';
import { encodeKey } from '../../tikv/mvcc/key.ts';
import type { Ts } from '../../tikv/mvcc/timestamp.ts';
import { isRoutineCall } from '../../tikv/pd/message.ts';
import { peerById, regionHolds, type Peer, type Region } from '../../tikv/raftstore/region.ts';
import type { StormViolation } from '../run/storm-run.ts';

/** A replica that has been able to serve a key for the whole duration of the read so far. */
interface CapableReplica {
  readonly key: Bytes;
  readonly region: Region;
  readonly peer: Peer;
  /** Whether the client had this replica in its cache when it sent a request for the Region. */
  isKnown: boolean;
  /** Whether the client could have learned of this replica from PD throughout the read. */
  isListed: boolean;
}

interface OpenRead {
  readonly client: NodeId;
  readonly keys: readonly Bytes[];
  ts: Ts;
  /** The replicas that could still serve the read. */
  servers: CapableReplica[];
  /** Set if the client had to ask PD for the GC safe point, which it needs before returning a result. */
  needsPd?: true;
}

export class StaleReadAvailability {
  readonly breaches: StormViolation[] = [];
  /** `staleOwed` counts the stale reads that were required to succeed. */
  readonly counts = { staleOwed: 0 };
  /** A private copy of the cluster state, because the test driver's copy advances in batches and skips intermediate states. */
  readonly #world = newWorld();
  readonly #open = new Map<number, OpenRead>();
  /** The arrival times of the requests in each store's queue, updated whenever a request arrives. */
  readonly #arrivals = new Map<NodeId, Micros[]>();

  note(record: JournalRecord): void {
    const { event, id, n } = record;
    const world = this.#world;
    foldRecord(world, record);
    if (event.type === 'cpu/queued')
      this.#arrivals.set(
        id.node,
        [...(this.#arrivals.get(id.node) ?? []), record.at].slice(-event.length),
      );
    if (event.type === 'client/op-started' && isStaleRead(event.request))
      this.#open.set(event.op, { client: id.node, keys: event.request.keys, ts: 0, servers: [] });
    const read = 'op' in event && event.op !== null ? this.#open.get(event.op) : undefined;
    if (read !== undefined) {
      if (event.type === 'client/stale-ts-chosen') {
        read.ts = event.readTs;
        read.servers = read.keys.flatMap((key) => replicasOf(world, key));
      } else if (event.type === 'client/routed')
        for (const server of read.servers)
          server.isKnown ||= server.region.id === event.regionId && isCached(world, read, server);
      // Skip reads that hit a lock: a late prewrite can be below a safe-ts, and only its primary's leader can resolve it.
      else if (event.type === 'client/lock-met') this.#open.delete(event.op);
      else if (event.type === 'client/op-ended') {
        this.#open.delete(event.op);
        this.#check(read, event.outcome, `at record ${n}: operation ${event.op}`);
      }
    }
    for (const each of this.#open.values()) {
      if (id.node === each.client && asksForSafePoint(event)) each.needsPd = true;
      each.servers = each.servers.filter(
        (server) => canServe(world, each, server) && !this.#isTooBusy(each, server),
      );
      for (const server of each.servers) server.isListed &&= isListed(world, each, server);
    }
  }

  /** Whether the store's queue is full, or its oldest request may no longer get a response in time. */
  #isTooBusy({ client }: OpenRead, { peer }: CapableReplica): boolean {
    const { traffic, settings, links, at } = this.#world;
    const store = storeNode(peer.storeId);
    const length = traffic.queues[store]?.length ?? 0;
    if (length === 0) return false;
    const waited = at - (this.#arrivals.get(store)?.at(-length) ?? at);
    const { latency = 0, jitter = 0 } = links[linkKey(client, store)] ?? {};
    return (
      length >= settings['cpu.queue-limit'] ||
      waited + 2 * (latency + jitter) >= microsOf(settings['client.rpc-timeout'])
    );
  }

  #check({ keys, servers, needsPd }: OpenRead, outcome: ClientOutcome, place: string): void {
    if (outcome.status === 'failed' && outcome.why.type === 'aborted-by-gc') return;
    const usable = servers.filter((server) => server.isListed || (server.isKnown && !needsPd));
    if (!keys.every((key) => usable.some((server) => server.key === key))) return;
    this.counts.staleOwed += 1;
    if (outcome.status === 'ok') return;
    const stores = [...new Set(usable.map(({ peer }) => `S${peer.storeId}`))].join(', ');
    this.breaches.push(`progress:stale-read ${place} failed, although ${stores} could answer`);
  }
}

const asksForSafePoint = (event: LoomEvent): boolean =>
  event.type === 'network/sent' &&
  event.message.type === 'pd-request' &&
  event.message.call.type === 'get-gc-state' &&
  !isRoutineCall(event.message.id);

const replicasOf = ({ regions }: World, key: Bytes): CapableReplica[] =>
  Object.values(regions)
    .filter(({ region }) => regionHolds(region, encodeKey(key)))
    .flatMap(({ region }) =>
      region.peers.map((peer) => ({ key, region, peer, isKnown: false, isListed: true })),
    );

const hasReplica = (known: Region | null | undefined, { region, peer }: CapableReplica): boolean =>
  known?.epoch.version === region.epoch.version && peerById(known, peer.id) !== undefined;

const isCached = ({ clients }: World, { client }: OpenRead, server: CapableReplica): boolean =>
  hasReplica(clients[client]?.cache[server.region.id]?.region, server);

function isListed(world: World, { client }: OpenRead, server: CapableReplica): boolean {
  const pd = pdLeader(world);
  return (
    pd !== null &&
    hasReplica(world.pd.regions[server.region.id]?.region, server) &&
    canDeliver(world, client, pd, ['get-region', 'get-gc-state']) &&
    canDeliver(world, pd, client, ['pd-response'])
  );
}

/** Checks whether a replica can serve the read now. It cannot if it missed a split or merge, or is a force leader. */
function canServe(world: World, { client, ts }: OpenRead, server: CapableReplica): boolean {
  const store = storeNode(server.peer.storeId);
  const replica = world.replicas[store]?.[server.region.id];
  return (
    replica !== undefined &&
    replica.safeTs >= ts &&
    replica.forcedTerm !== replica.term &&
    hasReplica(replica.described, server) &&
    hasReplica(world.regions[server.region.id]?.region, server) &&
    canDeliver(world, client, store, ['kv-batch-get']) &&
    canDeliver(world, store, client, ['txn-response'])
  );
}

/** Whether messages of these kinds are sure to arrive in time. */
function canDeliver(
  { nodes, links, holds, settings }: World,
  from: NodeId,
  to: NodeId,
  kinds: readonly string[],
): boolean {
  const link = links[linkKey(from, to)];
  return (
    nodes[to]?.status === 'up' &&
    link?.cut === false &&
    link.lossPerMillion === 0 &&
    2 * (link.latency + link.jitter) < microsOf(settings['client.rpc-timeout']) &&
    !holds.some(
      (hold) =>
        (hold.kind === null || kinds.includes(hold.kind)) &&
        (hold.from ?? from) === from &&
        (hold.to ?? to) === to,
    )
  );
}
