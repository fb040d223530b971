// Determines the status of Regions and stores directly from the engine's nodes, disks and links. It reads no journal and
// shares no code with the projections, so that it can check them.

import type { Conductor } from '../../../sim/conductor.ts';
import type { NetworkLink } from '../../../sim/network.ts';
import type { WorldNode } from '../../../sim/simulation.ts';
import type { DiskImage } from '../../../tikv/disk.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { regionStatesOn, type RegionLocalState } from '../../../tikv/raftstore/engines.ts';
import { regionsOverlap, type Region } from '../../../tikv/raftstore/region.ts';
import type { Store } from '../../../tikv/raftstore/store.ts';

interface SavedStore {
  readonly disk: DiskImage;
  readonly store: ReturnType<Store['save']>;
}

interface SavedSimulation {
  readonly nodes: readonly {
    readonly node: WorldNode;
    readonly loop: { readonly node: SavedStore } | null;
  }[];
  readonly network: { readonly receivers: readonly [NodeId, number, [NodeId, NetworkLink][]][] };
}

/** A store's simulation state. `saved` holds its memory, or null if it is powered off. */
type SeenStore = WorldNode & { readonly saved: { readonly node: SavedStore } | null };

type Row = RegionLocalState & { readonly store: NodeId };

/** A replica in a running store's memory. */
interface LivePeer {
  readonly store: NodeId;
  readonly id: number;
  readonly role: string;
  readonly term: number;
  readonly isForced: boolean;
}

export interface OracleStatus {
  /** The status kind. If the leader is impaired, a slash and the reason follow. */
  readonly kind: string;
  /** The stores that are leaders in the highest term that has one. */
  readonly leaders: readonly NodeId[];
}

const byEpoch = (a: Region, b: Region): number =>
  a.epoch.version + a.epoch.confVer - b.epoch.version - b.epoch.confVer;

/** Checks whether a store has prepared the bootstrap Region. That Region does not exist until PD accepts it. */
const hasPreparedBootstrap = ({ meta = [] }: DiskImage): boolean =>
  meta.some(([name]) => name === 'prepareBootstrap');

export class StatusOracle {
  #stores: readonly SeenStore[] = [];
  readonly #cuts = new Set<string>();
  /** Each Region's metadata with the highest epoch seen on any disk, including disks that have since been destroyed. */
  readonly #newest = new Map<RegionId, Region>();
  /** Whether any store has started a replica. */
  #hasStarted = false;

  /**
   * Captures the current state. Also call it before a store is killed or destroyed, which may erase the last trace of a
   * Region. `disks` is read only for stores without power, because a running store's memory is more current.
   */
  async look(conductor: Conductor, disks: ReadonlyMap<NodeId, DiskImage>): Promise<void> {
    const { nodes, network } = (await conductor.save()) as unknown as SavedSimulation;
    this.#stores = nodes
      .filter(({ node }) => node.id.startsWith('s'))
      .map(({ node, loop }) => ({ ...node, saved: loop }));
    this.#cuts.clear();
    for (const [to, , links] of network.receivers)
      for (const [from, { cut }] of links) if (cut) this.#cuts.add(`${from} ${to}`);
    this.#hasStarted ||= this.#stores.some(({ saved }) => saved?.node.store.peers.length);
    if (!this.#hasStarted) return;
    const rows = this.#stores.flatMap(({ id, saved }) => {
      const disk = saved?.node.disk ?? disks.get(id) ?? {};
      return (hasPreparedBootstrap(disk) ? [] : regionStatesOn(disk))
        .filter(({ region }) => region.peers.length > 0)
        .map((row) => ({ ...row, store: id }));
    });
    for (const row of rows.toSorted((a, b) => byEpoch(a.region, b.region))) {
      const version = this.#newest.get(row.region.id)?.epoch.version ?? 0;
      // Keep the newer epoch even if the disks that recorded the split or merge are destroyed. Only an unsafe recovery
      // can undo it.
      if (version <= row.region.epoch.version || this.#isRecovered(row))
        this.#newest.set(row.region.id, row.region);
    }
    this.#forgetLostRegions(rows);
  }

  #isRecovered({ failedStores, region, store }: Row): boolean {
    const isForced = this.#peers(region.id).some((peer) => peer.store === store && peer.isForced);
    return isForced || failedStores !== undefined;
  }

  /**
   * Forgets Regions that only the failed stores knew, because an unsafe recovery may give their keys to a Region with a
   * lower version.
   */
  #forgetLostRegions(rows: readonly Row[]): void {
    const failed = new Set(
      rows.flatMap(({ failedStores = [] }) => failedStores.map((id) => `s${id}`)),
    );
    const kept = new Set(
      rows.filter(({ store }) => !failed.has(store)).map(({ region }) => region.id),
    );
    const heirs = rows.filter(
      (row) => this.#isRecovered(row) && this.#peers(row.region.id).length > 0,
    );
    for (const [id, region] of this.#newest)
      if (!kept.has(id) && heirs.some((heir) => regionsOverlap(heir.region, region)))
        this.#newest.delete(id);
  }

  store(id: NodeId): string {
    const { status = 'down', diskFault } = this.#node(id) ?? {};
    if (status !== 'up') return status;
    if (diskFault?.type === 'stuck' || diskFault?.type === 'full') return 'disk-trouble';
    const others = this.#stores.filter((other) => other.id !== id);
    const isAlone = others.length > 0 && others.every((other) => !this.#talk(id, other.id));
    return isAlone ? 'cut-off' : 'running';
  }

  region(id: RegionId): OracleStatus {
    const region = this.#newest.get(id);
    const peers = this.#peers(id);
    const all = peers.filter(({ role }) => role === 'Leader').toSorted((a, b) => b.term - a.term);
    const leaders = all.filter(({ term }) => term === all[0]?.term).map(({ store }) => store);
    if (region === undefined) return { kind: this.#hasStarted ? 'absent' : 'starting', leaders };
    return { kind: this.#isSwallowed(region) ? 'absent' : this.#kind(region, peers, all), leaders };
  }

  /** Classifies a Region. `leaders` lists the replicas that believe they lead it, highest term first. */
  #kind(region: Region, peers: readonly LivePeer[], leaders: readonly LivePeer[]): string {
    const [leader, rival] = leaders;
    if (leader?.isForced) return 'forced';
    const couldLead = (store: NodeId) =>
      region.peers.some(({ storeId, role }) => `s${storeId}` === store && role !== 'Learner') &&
      this.#works(store) &&
      this.#hasQuorum(region, store);
    if (!this.#stores.some(({ id }) => couldLead(id))) return 'no-majority';
    const candidates = peers.filter(
      ({ id, store, role }) =>
        role.endsWith('Candidate') &&
        this.#node(store)?.status === 'up' &&
        region.peers.some((member) => member.id === id),
    );
    if (leader === undefined) return candidates.length > 0 ? 'electing' : 'leaderless';
    const { status, diskFault } = this.#node(leader.store) ?? {};
    const isLeaderSilent = status === 'paused' || !this.#hasQuorum(region, leader.store);
    const couldDepose = ({ role, term, store }: LivePeer) =>
      role === 'Candidate' && term > leader.term && this.#hasQuorum(region, store);
    if (isLeaderSilent ? candidates.length > 0 : candidates.some(couldDepose)) return 'electing';
    if (rival?.term === leader.term) return 'rivals';
    if (isLeaderSilent) return status === 'paused' ? 'impaired/paused' : 'impaired/cut-off';
    if (['stuck', 'full', 'almost-full'].includes(diskFault?.type ?? ''))
      return `impaired/disk-${diskFault?.type}`;
    return rival === undefined ? 'led' : 'rivals';
  }

  /** Whether all of this Region's keys now belong to Regions with a higher version. */
  #isSwallowed({ id, startKey, endKey, epoch }: Region): boolean {
    const later = [...this.#newest.values()].filter(
      (other) => other.id !== id && other.epoch.version > epoch.version,
    );
    const holds = (key: string) =>
      later.find((other) => other.startKey <= key && (other.endKey === '' || key < other.endKey));
    for (let holder = holds(startKey); holder !== undefined; holder = holds(holder.endKey))
      if (holder.endKey === '' || (endKey !== '' && endKey <= holder.endKey)) return true;
    return false;
  }

  /** Whether the store and the working stores that it can reach form a majority of both the old and the new voters. */
  #hasQuorum({ peers }: Region, store: NodeId): boolean {
    return ['IncomingVoter', 'DemotingVoter'].every((otherSide) => {
      const voters = peers
        .filter(({ role }) => role !== 'Learner' && role !== otherSide)
        .map(({ storeId }) => `s${storeId}`);
      const reached = voters.filter(
        (voter) => voter === store || (this.#works(voter) && this.#talk(store, voter)),
      );
      return 2 * reached.length > voters.length;
    });
  }

  #peers(region: RegionId): LivePeer[] {
    return this.#stores.flatMap(({ id: store, saved }) => {
      const peer = saved?.node.store.peers.find(([id]) => id === region)?.[1];
      if (peer === undefined) return [];
      const { role, term } = peer.raft.raft.fields;
      return { store, id: peer.me.id, role, term, isForced: peer.force?.isLeading === true };
    });
  }

  #node(id: NodeId): WorldNode | undefined {
    return this.#stores.find((store) => store.id === id);
  }

  #works(id: NodeId): boolean {
    return ['running', 'cut-off'].includes(this.store(id));
  }

  /** Whether the link between two nodes is open in both directions. */
  #talk(a: NodeId, b: NodeId): boolean {
    return !this.#cuts.has(`${a} ${b}`) && !this.#cuts.has(`${b} ${a}`);
  }
}
