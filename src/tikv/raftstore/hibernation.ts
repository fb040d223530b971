// Lets idle Regions hibernate. The leader asks its peers, and once all that are not down have agreed, they stop
// ticking. Any activity in the Region wakes them. A follower that gets no message for two stale-state checks wakes by
// itself, because its leader may be gone.
// (TiKV: hibernate_state.rs; fsm/peer.rs on_raft_base_tick, all_agree_to_hibernate, reset_raft_tick)

import { NONE } from '../../base/lists.ts';
import type { Settings } from '../config.ts';
import type { PeerId } from '../ids.ts';
import type { MessageType } from '../raft/message.ts';
import type { RawNode } from '../raft/raw-node.ts';
import type { Peer, Region } from './region.ts';

/** A peer's hibernation state. `PreChaos` is a hibernating follower that suspects that its leader is gone. */
export type GroupState = 'Ordered' | 'PreChaos' | 'Idle';

export type SavedHibernation = ReturnType<Hibernation['save']>;

/** The parts of a peer that hibernation uses. */
export interface SleepingPeer {
  readonly raw: RawNode;
  readonly region: Region;
  readonly peerId: PeerId;
  readonly isLeader: boolean;
  readonly applied: number;
  /** The number of unanswered reads and writes. */
  readonly pendingRequests: number;
  /** The peers that have been silent for a long time. Hibernation does not wait for them. */
  readonly down: readonly { readonly peer: Peer }[];
  /** True if nothing is in progress outside Raft: no snapshot, Region change or disk write. */
  readonly calm: boolean;
}

export class Hibernation {
  readonly #peer: SleepingPeer;
  readonly #settings: Settings;
  #state: GroupState;
  /** On a leader, the peers that have agreed to hibernate. On a follower, its own id once it has agreed. */
  #agreed: readonly PeerId[];
  /** True if the leader has asked its peers to hibernate since the last activity. */
  #hasRequested: boolean;

  constructor(peer: SleepingPeer, settings: Settings, saved?: SavedHibernation) {
    this.#peer = peer;
    this.#settings = settings;
    this.#state = saved?.state ?? 'Ordered';
    this.#agreed = saved?.agreed ?? [];
    this.#hasRequested = saved?.asked ?? false;
  }

  get asleep(): boolean {
    return this.#state !== 'Ordered';
  }

  /** Wakes the peer. Returns true if it was hibernating. */
  wake(): boolean {
    const slept = this.asleep;
    this.#state = 'Ordered';
    this.#agreed = NONE;
    this.#hasRequested = false;
    return slept;
  }

  /** Runs after a tick. Returns `ask` if the leader should ask its peers, or `sleep` if the peer now hibernates. */
  afterTick(): 'ask' | 'sleep' | null {
    if (!this.#settings['raftstore.hibernate-regions'] || this.asleep) return null;
    return this.#peer.isLeader ? this.#leaderTicked() : this.#followerTicked();
  }

  #leaderTicked(): 'ask' | 'sleep' | null {
    if (!this.#upToDate()) return null;
    if (this.#hasRequested && this.#isQuorum((id) => this.#agreed.includes(id)))
      return this.#sleep();
    this.#hasRequested = true;
    return 'ask';
  }

  /** Returns whether `holds` is true for a majority, and for every peer that is not down. */
  #isQuorum(holds: (id: PeerId) => boolean): boolean {
    const { raw, peerId, down } = this.#peer;
    const { tracker } = raw.raft;
    const counts = (id: PeerId) => id === peerId || holds(id);
    const isDown = (id: PeerId) => down.some(({ peer }) => peer.id === id);
    return tracker.hasQuorum(counts) && tracker.peers.every(({ id }) => counts(id) || isDown(id));
  }

  /**
   * Checks, once per election timeout, that nothing is pending and that the whole log has reached a majority, including
   * every peer that is not down.
   */
  #upToDate(): boolean {
    const { raw, applied, pendingRequests, calm } = this.#peer;
    const { raft } = raw;
    const election = this.#settings['raftstore.raft-election-timeout-ticks'];
    if (raft.electionElapsed + 1 < election || !calm || pendingRequests > 0) return false;
    const last = raft.log.lastIndex();
    if (applied < last || raft.leadTransferee !== 0) return false;
    return this.#isQuorum((id) => raft.tracker.mustGet(id).matched === last);
  }

  /** A follower hibernates once it has agreed to do so and its leader has gone quiet. */
  #followerTicked(): 'sleep' | null {
    const { raw, peerId } = this.#peer;
    const quietTicks = this.#settings['raftstore.raft-heartbeat-ticks'] + 1;
    if (!this.#agreed.includes(peerId) || raw.raft.electionElapsed <= quietTicks) return null;
    return this.#sleep();
  }

  #sleep(): 'sleep' {
    this.#state = 'Idle';
    return 'sleep';
  }

  /** Handles a request to hibernate. The peer agrees only if its known leader sent it and the peer has no uncommitted entries. */
  onRequest(from: PeerId): boolean {
    const { raw, peerId, applied, calm } = this.#peer;
    const { raft } = raw;
    if (!this.#settings['raftstore.hibernate-regions'] || !calm) return false;
    if (from !== raft.leaderId || applied < raft.log.lastIndex()) return false;
    this.#agreed = [peerId];
    return true;
  }

  onResponse(from: PeerId): void {
    if (this.#peer.isLeader && this.#hasRequested && !this.#agreed.includes(from))
      this.#agreed = [...this.#agreed, from];
  }

  /**
   * Handles a Raft message, and returns true if it wakes the peer. A heartbeat does not cancel an agreement to hibernate.
   * A `plain` heartbeat (one with no read to confirm) leaves the peer asleep, and tells a follower that its leader is
   * still alive.
   */
  onMessage(type: MessageType, plain: boolean): boolean {
    if (type === 'MsgHeartbeat' && (plain || !this.asleep)) {
      if (this.#state === 'PreChaos') this.#state = 'Idle';
      return false;
    }
    if (type === 'MsgHeartbeatResponse') return false;
    return this.wake();
  }

  /** Runs periodically during hibernation. A leader pings its followers, and a follower that misses two pings wakes up. */
  onStaleTick(): 'ping' | 'wake' | null {
    if (!this.asleep) return null;
    if (this.#peer.isLeader) return 'ping';
    if (this.#state === 'Idle') {
      this.#state = 'PreChaos';
      return null;
    }
    this.wake();
    return 'wake';
  }

  save() {
    return { state: this.#state, agreed: this.#agreed, asked: this.#hasRequested };
  }
}
