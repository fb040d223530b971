// Starts the splits that a store makes by itself, by size and by load. Once PD has refused a split at the limit of
// Regions, the store asks only for as many as PD's answers to its heartbeats say will fit. Otherwise every large Region
// would ask again at every check.

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId } from '../ids.ts';
import type { PeerFsm } from './peer.ts';

export class AutoSplits {
  readonly #peers: ReadonlyMap<RegionId, PeerFsm>;
  /** How many more Regions the store may ask for, or null if it knows of no limit. */
  #room: number | null;

  constructor(peers: ReadonlyMap<RegionId, PeerFsm>, room: number | null = null) {
    this.#peers = peers;
    this.#room = room;
  }

  get awaitsRoom(): boolean {
    return this.#room !== null;
  }

  setRoom(room: number | null): void {
    this.#room = room;
  }

  checkSizes(): void {
    for (const peer of this.#peers.values()) {
      if (this.#room === 0) return;
      this.#useRoom(peer.admin.checkSplit(this.#room ?? Infinity));
    }
  }

  splitByLoad(peer: PeerFsm, key: Bytes, qps: number): void {
    if (this.#room === 0) return;
    peer.admin.splitByLoad(key, qps);
    this.#useRoom(1);
  }

  #useRoom(regions: number): void {
    if (this.#room !== null) this.#room -= regions;
  }

  save(): number | null {
    return this.#room;
  }
}
