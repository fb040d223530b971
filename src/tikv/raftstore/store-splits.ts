// Finishes a split once it is on a store's disk. The store creates the new Regions' peers, lets them campaign if it leads
// the parent Region, and delivers any messages that arrived before they existed. (TiKV: fsm/peer.rs
// on_ready_split_region, maybe_campaign; fsm/store.rs pending_msgs)

import { NONE } from '../../base/lists.ts';
import type { RegionId } from '../ids.ts';
import { RAFT_INIT_LOG_TERM } from './bootstrap.ts';
import type { Engines } from './engines.ts';
import type { RaftMessage } from './message.ts';
import type { PeerFsm } from './peer.ts';
import type { RegionSplit } from './peer-context.ts';
import { clearRange } from './stale-data.ts';

/**
 * The maximum number of early messages kept for Regions that a split has yet to create. The oldest is dropped first.
 * (PENDING_MSG_CAP)
 */
const PARKED_MAX = 100;

export type SavedSplits = ReturnType<StoreSplits['save']>;

interface SplittingStore {
  readonly engines: Engines;
  readonly peers: ReadonlyMap<RegionId, PeerFsm>;
  /** Starts the peer of a Region that is stored on disk. */
  readonly create: (regionId: RegionId) => PeerFsm;
  readonly onRaftMessage: (message: RaftMessage) => void;
}

export class StoreSplits {
  readonly #store: SplittingStore;
  #parked: readonly RaftMessage[];
  /**
   * The Regions that were split off while another store led their parent. Their peers campaign if this store becomes the
   * parent's leader.
   */
  readonly #uncampaigned: Map<RegionId, readonly RegionId[]>;
  /** The splits that have not been reported to the upper layers yet. */
  #done: readonly RegionSplit[];

  constructor(store: SplittingStore, saved?: SavedSplits) {
    this.#store = store;
    this.#parked = saved?.parked ?? [];
    this.#uncampaigned = new Map(saved?.uncampaigned);
    this.#done = saved?.done ?? NONE;
  }

  park(message: RaftMessage): void {
    this.#parked = [...this.#parked.slice(1 - PARKED_MAX), message];
  }

  afterSplit(split: RegionSplit): void {
    const { parent, regions, skipped, leads } = split;
    const waiting: RegionId[] = [];
    for (const region of regions) {
      const { id } = region;
      if (id === parent) continue;
      if (skipped.includes(id)) {
        clearRange(this.#store.engines, region);
        continue;
      }
      const peer = this.#store.create(id);
      if (leads && peer.term === RAFT_INIT_LOG_TERM) peer.campaign();
      else waiting.push(id);
    }
    if (waiting.length > 0 && !leads) this.#uncampaigned.set(parent, waiting);
    this.#done = [...this.#done, split];
    for (const id of waiting) this.#unpark(id);
  }

  /** Delivers the message that arrived for a new Region before the split was applied. */
  #unpark(regionId: RegionId): void {
    const peer = this.#store.peers.get(regionId);
    const first = this.#parked.find((each) => each.toPeer.id === peer?.peerId);
    if (first === undefined) return;
    this.#parked = this.#parked.filter((each) => each !== first);
    this.#store.onRaftMessage(first);
  }

  /** Starts elections in the Regions split off from `parent`, now that this store leads it. */
  campaignFor(parent: RegionId): void {
    const waiting = this.#uncampaigned.get(parent);
    if (waiting === undefined) return;
    this.#uncampaigned.delete(parent);
    for (const id of waiting) {
      const peer = this.#store.peers.get(id);
      if (peer?.term === RAFT_INIT_LOG_TERM) peer.campaign();
    }
  }

  take(): readonly RegionSplit[] {
    const done = this.#done;
    this.#done = NONE;
    return done;
  }

  save() {
    return { parked: this.#parked, uncampaigned: [...this.#uncampaigned], done: this.#done };
  }
}
