// Runs PD against fake stores, which send heartbeats and whose leaders execute PD's orders immediately. This tests PD's
// decisions without Raft, quickly and for many seeds.

import { must } from '../../../base/assert.ts';
import { newRng } from '../../../base/rng.ts';
import type { Plain } from '../../../base/plain.ts';
import { settingsFrom, type SettingChanges, type Settings } from '../../../tikv/config.ts';
import type { DiskImage, DiskWrite } from '../../../tikv/disk.ts';
import type { RegionId, StoreId } from '../../../tikv/ids.ts';
import { Outbox } from '../../../tikv/outbox.ts';
import type { PdEvent } from '../../../tikv/pd/event.ts';
import type {
  PdAnswer,
  PdCall,
  PdOrder,
  PdResponse,
  RegionHeartbeat,
  StoreLabel,
  StoreStats,
} from '../../../tikv/pd/message.ts';
import { PlacementDriver } from '../../../tikv/pd/pd.ts';
import { firstRegion } from '../../../tikv/raftstore/bootstrap.ts';
import { regionAfter } from '../../../tikv/raftstore/change-peer.ts';
import { peerOn, type Peer, type Region } from '../../../tikv/raftstore/region.ts';

const SECOND = 1_000_000;

/** A Region as its leader knows it. */
interface FakeRegion {
  region: Region;
  leader: Peer;
  term: number;
  size: number;
  /** Bytes written per second. */
  writes: number;
  /** Newly added peers, which have no data until the next heartbeat. */
  pending: readonly Peer[];
}

interface FakeStore {
  labels: readonly StoreLabel[];
  /** Whether the store sends heartbeats and its leaders execute orders. */
  alive: boolean;
  diedAt: number;
}

export class PdHarness {
  readonly settings: { -readonly [Name in keyof Settings]: Settings[Name] };
  readonly events: PdEvent[] = [];
  readonly stores = new Map<StoreId, FakeStore>();
  readonly regions = new Map<RegionId, FakeRegion>();
  /** Rules that are switched off. */
  readonly broken: { rules: readonly string[] } = { rules: [] };
  /** While this is false, PD's orders are collected but not executed. */
  obeys = true;
  /** Whether a new replica lacks its data until the next heartbeat. */
  copiesTakeTime = false;
  /** Chooses extra peers to report as lagging behind the leader's log. */
  lags = (_peer: Peer, _region: RegionId): boolean => false;
  /** The number of snapshots that a store is handling, and its free space in bytes (its capacity is one million). */
  snapshots = (_store: StoreId): number => 0;
  free = (_store: StoreId): number => 900_000;
  orders: PdOrder[] = [];
  answers: PdAnswer[] = [];
  now = SECOND;
  readonly #seed: number;
  /** PD's durable storage, which survives a reboot. */
  readonly #rows = new Map<string, Plain>();
  readonly #timers = new Map<string, number>();
  #out = new Outbox<PdResponse | PdOrder, PdEvent>();
  #pd: PlacementDriver;
  #pending: DiskWrite[] = [];
  #calls = 0;

  constructor(changes: SettingChanges = {}, seed = 1) {
    this.settings = { ...settingsFrom(changes) };
    this.#seed = seed;
    this.#pd = this.#boot();
  }

  /** Simulates a power loss and restart, which loses everything that was not durable. */
  reboot(): void {
    this.#pd = this.#boot();
  }

  #boot(): PlacementDriver {
    this.#out = new Outbox();
    this.#pending = [];
    this.#timers.clear();
    this.#out.now = this.now;
    const rng = newRng(this.#seed, 'pd1#1');
    const pd = new PlacementDriver(this.#out, {
      settings: this.settings,
      rng,
      broken: this.broken,
    });
    const rows = [...this.#rows].toSorted(([a], [b]) => (a < b ? -1 : 1));
    const disk: DiskImage = { meta: rows };
    pd.boot(disk);
    this.#pd = pd;
    this.#processOutput();
    return pd;
  }

  /** Saves PD's whole state and restores it into a new instance. */
  moveOver(): void {
    const saved = this.#pd.save();
    this.#pd = new PlacementDriver(
      this.#out,
      { settings: this.settings, broken: this.broken },
      saved,
    );
  }

  call(call: PdCall): PdAnswer | undefined {
    this.answers = [];
    this.#out.now = this.now;
    this.#pd.onRequest('s1', { type: 'pd-request', id: ++this.#calls, call });
    this.#processOutput();
    return this.answers[0];
  }

  /** Issues a user command to PD. Returns PD's reason for refusing it, or null on success. */
  ask(command: Parameters<PlacementDriver['command']>[0]): string | null {
    const before = this.events.length;
    this.#out.now = this.now;
    this.#pd.command(command);
    this.#processOutput();
    for (const event of this.events.slice(before))
      if (event.type === 'pd/command-refused') return event.reason;
    return null;
  }

  configured(name: Parameters<PlacementDriver['configured']>[0]): void {
    this.#out.now = this.now;
    this.#pd.configured(name);
    this.#processOutput();
  }

  /** Starts the stores, with one Region whose replicas are on the first `replicas` stores. */
  begin(stores: number, replicas = Math.min(3, stores)): void {
    const region = firstRegion(replicas);
    this.call({ type: 'bootstrap', store: 1, region });
    for (let id = 1; id <= stores; id++) this.addStore(id);
    const leader = must(region.peers[0], 'a first peer');
    this.regions.set(region.id, { region, leader, term: 6, size: 200, writes: 0, pending: [] });
    this.beat();
  }

  addStore(id: StoreId, labels: readonly StoreLabel[] = []): void {
    this.stores.set(id, { labels, alive: true, diedAt: 0 });
    this.call({ type: 'put-store', store: id, labels });
  }

  kill(id: StoreId): void {
    const store = must(this.stores.get(id), `store ${id}`);
    store.alive = false;
    store.diedAt = this.now;
  }

  /** Splits a Region at an encoded key; the right part keeps the id. Both parts report to PD. */
  split(regionId: RegionId, key: string): void {
    const parent = must(this.regions.get(regionId), `Region ${regionId}`);
    const answer = this.call({ type: 'ask-batch-split', region: parent.region, count: 1 });
    if (answer?.type !== 'ask-batch-split') throw new Error('PD gives no ids');
    const ids = must(answer.ids[0], 'ids of one Region');
    const { region } = parent;
    const epoch = { ...region.epoch, version: region.epoch.version + 1 };
    const peers = region.peers.map((peer, i) => ({ ...peer, id: must(ids.peerIds[i], 'an id') }));
    const left: Region = { ...region, id: ids.regionId, endKey: key, epoch, peers };
    const leader = must(peerOn(left, parent.leader.storeId), 'the leader of the left part');
    parent.region = { ...region, startKey: key, epoch };
    this.regions.set(left.id, { ...parent, region: left, leader, term: 6 });
    this.beat();
  }

  /** Sends a heartbeat from every live store, and from every Region that has a live majority. */
  beat(): void {
    for (const [id, store] of this.stores)
      if (store.alive) this.call({ type: 'store-heartbeat', store: id, stats: this.#statsOf(id) });
    for (const fake of this.regions.values()) {
      fake.pending = [];
      this.#sendRegionHeartbeat(fake);
    }
  }

  #statsOf(id: StoreId): StoreStats {
    const hosted = [...this.regions.values()].filter(
      ({ region }) => peerOn(region, id) !== undefined,
    );
    return {
      regionCount: hosted.length,
      leaderCount: hosted.filter(({ leader }) => leader.storeId === id).length,
      usedBytes: hosted.reduce((sum, { size }) => sum + size, 0),
      capacityBytes: 1_000_000,
      availableBytes: this.free(id),
      sendingSnapCount: this.snapshots(id),
      receivingSnapCount: 0,
    };
  }

  #alive = (peer: Peer): boolean => this.stores.get(peer.storeId)?.alive === true;

  #sendRegionHeartbeat(fake: FakeRegion): void {
    const voters = fake.region.peers.filter(({ role }) => role !== 'Learner');
    const living = voters.filter(this.#alive);
    if (living.length * 2 <= voters.length) return;
    if (!this.#alive(fake.leader)) {
      fake.leader = must(living[0], 'a living voter');
      fake.term += 1;
    }
    const { region, leader, term, size, writes, pending } = fake;
    const dead = region.peers.filter((peer) => !this.#alive(peer));
    const downPeers = dead.map((peer) => ({
      peer,
      downSeconds: Math.floor((this.now - (this.stores.get(peer.storeId)?.diedAt ?? 0)) / SECOND),
    }));
    const beat: RegionHeartbeat = {
      region,
      leader,
      term,
      pendingPeers: [...pending, ...region.peers.filter((peer) => this.lags(peer, region.id))],
      downPeers,
      writtenBytes: writes,
      writtenKeys: 0,
      readBytes: 0,
      readKeys: 0,
      approximateSize: size,
      approximateKeys: 1,
    };
    this.call({ type: 'region-heartbeat', ...beat });
  }

  /** Advances time. PD's timers fire, its writes become durable, and the stores send a heartbeat every second. */
  pass(ms: number): void {
    const end = this.now + ms * 1000;
    for (let beatAt = this.now + SECOND; ;) {
      const [next] = [...this.#timers].toSorted((a, b) => a[1] - b[1]);
      const at = Math.min(next?.[1] ?? end, beatAt);
      if (at > end) break;
      this.now = this.#out.now = Math.max(this.now, at);
      if (at === beatAt) {
        beatAt += SECOND;
        this.beat();
        continue;
      }
      const name = must(next, 'a timer')[0];
      this.#timers.delete(name);
      this.#pd.onTimer(name);
      this.#processOutput();
    }
    this.now = this.#out.now = end;
  }

  /**
   * Collects PD's output and makes its writes durable until none are left. Then executes its orders, if `obeys` is set.
   */
  #processOutput(): void {
    const orders: PdOrder[] = [];
    for (;;) {
      const { events, messages, writes, timers } = this.#out.take();
      this.events.push(...events);
      this.#pending.push(...writes);
      for (const { message } of messages)
        if (message.type === 'pd-order') orders.push(message);
        else this.answers.push(message.answer);
      for (const { name, at } of timers)
        if (at === null) this.#timers.delete(name);
        else this.#timers.set(name, at);
      const write = this.#pending.shift();
      if (write === undefined) break;
      for (const op of write.ops)
        if (op.type === 'put') this.#rows.set(op.key as string, op.value);
        else if (op.type === 'delete') this.#rows.delete(op.key as string);
      this.#pd.onPersisted(write.n);
    }
    this.orders.push(...orders);
    if (this.obeys) for (const order of orders) this.#obey(order);
  }

  /** As in TiKV, the leader obeys an order only if the order is valid and its epoch matches. */
  #obey({ regionId, regionEpoch, targetPeer, order }: PdOrder): void {
    const fake = this.regions.get(regionId);
    if (fake === undefined || fake.leader.id !== targetPeer.id) return;
    const { epoch, peers } = fake.region;
    if (epoch.confVer !== regionEpoch.confVer || epoch.version !== regionEpoch.version) return;
    if (order.type === 'SplitRegion' || order.type === 'Merge') return;
    if (order.type === 'TransferLeader') {
      const to = peers.find(({ id }) => id === order.peer.id);
      if (to === undefined || !this.#alive(to)) return;
      fake.leader = to;
      fake.term += 1;
      return this.#sendRegionHeartbeat(fake);
    }
    const next = regionAfter(fake.region, order.changes);
    if (typeof next === 'string') return;
    fake.region = next;
    if (this.copiesTakeTime)
      fake.pending = next.peers.filter(({ id }) => peers.every((peer) => peer.id !== id));
    const leader = next.peers.find(({ id }) => id === fake.leader.id);
    fake.leader = must(leader, 'a leader is never taken away');
    this.#sendRegionHeartbeat(fake);
  }

  leadersOn = (store: StoreId): number =>
    [...this.regions.values()].filter(({ leader }) => leader.storeId === store).length;

  bytesOn = (store: StoreId): number => this.#statsOf(store).usedBytes;

  storesOf = (regionId: RegionId): StoreId[] =>
    (this.regions.get(regionId)?.region.peers ?? [])
      .map(({ storeId }) => storeId)
      .toSorted((a, b) => a - b);

  /** Lists the finished operators, each as `description: status`. */
  get ended(): string[] {
    return this.events.flatMap((event) =>
      event.type === 'pd/operator-ended' ? [`${event.desc}: ${event.status}`] : [],
    );
  }

  stateOf(id: StoreId): string | undefined {
    const answer = this.call({ type: 'get-all-stores' });
    if (answer?.type !== 'get-all-stores') return undefined;
    return answer.stores.find((store) => store.id === id)?.state;
  }
}
