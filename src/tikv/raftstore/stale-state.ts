// Tracks how long a peer has been without a leader. After a long time, the peer may have been removed without knowing
// it, so it asks the Region's other members. It uses the newest member list that it has, which can come from a removed
// peer. (TiKV: peer.rs check_stale_state, bcast_check_stale_peer_message)

import { microsOf, type Settings } from '../config.ts';
import type { Micros } from '../ids.ts';
import type { Peer, Region } from './region.ts';

/**
 * How long a peer has lacked a leader, by severity. `MaybeLeaderMissing` applies to uninitialized peers and learners,
 * whose Region may have a leader after all.
 */
export type StaleState = 'Valid' | 'MaybeLeaderMissing' | 'LeaderMissing' | 'ToValidate';

export type SavedStaleState = ReturnType<StaleCheck['save']>;

export class StaleCheck {
  /** When the leader went silent, on the node's own clock. Null if this peer is the leader or has just heard from one. */
  #silentSince: Micros | null;
  /** The latest membership that the peer has heard of, and its conf_ver. */
  #confVer: number;
  #peers: readonly Peer[];
  /** A `conf_ver` at which this peer was a member, taken from the first message sent to it. It is 0 until one arrives. */
  #memberIn: number;
  /** Whether the peer has asked PD, and has not heard from a leader since. */
  hasAskedPd: boolean;

  constructor(saved?: SavedStaleState) {
    this.#silentSince = saved?.silentSince ?? null;
    this.#confVer = saved?.confVer ?? 0;
    this.#peers = saved?.peers ?? [];
    this.#memberIn = saved?.memberIn ?? 0;
    this.hasAskedPd = saved?.hasAskedPd ?? false;
  }

  get silentSince(): Micros | null {
    return this.#silentSince;
  }

  noteMessage(confVer: number): void {
    if (this.#memberIn === 0) this.#memberIn = confVer;
  }

  /** Checks whether this description of the Region may predate the peer. If so, the peer's absence from it proves nothing. */
  mayPredate({ epoch }: Region): boolean {
    return epoch.confVer < this.#memberIn;
  }

  /** Records that the peer has received a message from a leader, or is the leader. */
  noteLeaderContact(): void {
    this.#silentSince = null;
    this.hasAskedPd = false;
  }

  /** Records that time has passed without a message from a leader. */
  noteSilence(now: Micros): void {
    this.#silentSince ??= now;
  }

  /**
   * Classifies how long the leader has been silent. `promotable` is true for an initialized voter. Asking PD restarts the
   * wait.
   */
  check(now: Micros, promotable: boolean, settings: Settings): StaleState {
    if (this.#silentSince === null) return 'Valid';
    const silent = now - this.#silentSince;
    if (silent >= microsOf(settings['raftstore.max-leader-missing-duration'])) {
      this.#silentSince = now;
      this.hasAskedPd = true;
      return 'ToValidate';
    }
    if (silent < microsOf(settings['raftstore.abnormal-leader-missing-duration'])) return 'Valid';
    return promotable ? 'LeaderMissing' : 'MaybeLeaderMissing';
  }

  /** Returns the other peers that this peer can ask whether it is still a member. */
  others(me: Peer, { epoch, peers }: Region): Peer[] {
    this.notePeers(epoch.confVer, peers);
    return this.#peers.filter(({ id }) => id !== me.id);
  }

  /** Records the members that a removed peer reported for this `conf_ver`. (on_check_stale_peer_response) */
  notePeers(confVer: number, peers: readonly Peer[]): void {
    if (confVer <= this.#confVer) return;
    this.#confVer = confVer;
    this.#peers = peers;
  }

  save() {
    return {
      silentSince: this.#silentSince,
      confVer: this.#confVer,
      peers: this.#peers,
      memberIn: this.#memberIn,
      hasAskedPd: this.hasAskedPd,
    };
  }
}
