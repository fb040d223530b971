// Tracks when a leader last heard from each peer of its Region. Silent peers are reported to PD, do not block
// hibernation, and count as lost in a membership change. (TiKV: raftstore/src/store/peer.rs peer_heartbeats, check_peers)

import type { Micros, PeerId } from '../ids.ts';
import type { Peer, Region } from './region.ts';

type Saved = ReturnType<PeerHeartbeats['save']>;

export class PeerHeartbeats {
  readonly #lastMessageAt: Map<PeerId, Micros>;
  /** The leader's tick count. It stops during hibernation, so that hibernating followers do not count as silent. */
  #ticks: number;
  /**
   * The tick of each peer's last response. Only responses count, because even a peer that receives nothing sends vote
   * requests.
   */
  readonly #lastResponseTick: Map<PeerId, number>;

  constructor(saved?: Saved) {
    this.#lastMessageAt = new Map(saved?.heard);
    this.#ticks = saved?.ticks ?? 0;
    this.#lastResponseTick = new Map(saved?.answered);
  }

  /** Updates the tracked peers after an election win or a membership change. A new member counts as having just responded. */
  follow({ peers }: Region, now: Micros): void {
    for (const id of this.#lastMessageAt.keys()) {
      if (peers.some((peer) => peer.id === id)) continue;
      this.#lastMessageAt.delete(id);
      this.#lastResponseTick.delete(id);
    }
    for (const { id } of peers) {
      if (this.#lastMessageAt.has(id)) continue;
      this.#lastMessageAt.set(id, now);
      this.#lastResponseTick.set(id, this.#ticks);
    }
  }

  /** Called when the peer stops being the leader. */
  forget(): void {
    this.#lastMessageAt.clear();
    this.#lastResponseTick.clear();
  }

  noteMessage(from: PeerId, now: Micros): void {
    if (this.#lastMessageAt.has(from)) this.#lastMessageAt.set(from, now);
  }

  /** Returns how long this peer has been silent. */
  silence({ id }: Peer, now: Micros): Micros {
    return now - (this.#lastMessageAt.get(id) ?? now);
  }

  tick(count = 1): void {
    this.#ticks += count;
  }

  /**
   * Records that a follower has answered an append or a heartbeat. For the leader itself, a completed disk write counts
   * as an answer.
   */
  answered(from: PeerId): void {
    if (this.#lastResponseTick.has(from)) this.#lastResponseTick.set(from, this.#ticks);
  }

  ticksWithoutAnswer({ id }: Peer): number {
    return this.#ticks - (this.#lastResponseTick.get(id) ?? this.#ticks);
  }

  save() {
    return {
      heard: [...this.#lastMessageAt],
      ticks: this.#ticks,
      answered: [...this.#lastResponseTick],
    };
  }
}
