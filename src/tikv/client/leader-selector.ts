// Finds the replica for a request that only the leader can serve. It starts with the cached leader, follows the hints
// in NotLeader errors, and otherwise tries one replica after another. (client-go: internal/locate/replica_selector.go
// nextForReplicaReadLeader)
//
// If a store leaves raw writes unanswered, its Regions are looked up again after three timeouts in a row. client-go
// does that after a failed health check.

import { must } from '../../base/assert.ts';
import type { RegionAndLeader } from '../pd/message.ts';
import type { RegionError } from '../raftstore/message.ts';
import { peerById, type Peer, type Region } from '../raftstore/region.ts';
import type { Backoffer } from './backoffer.ts';
import type { CallError } from './failure.ts';
import { isBehind, refused, TRANSIENT, type Choice, type Selector } from './selector.ts';
import { failed, type Part, type ReadContext } from './wait.ts';

/** The selector gives up after this many attempts at one replica. (client-go: maxReplicaAttempt) */
const REPLICA_ATTEMPTS_MAX = 10;

interface Options {
  readonly how?: ReadContext;
  /** A replica to try once before the leader. Only `singleChoiceSelector` sets this. */
  readonly first?: Peer | null;
}

export class LeaderSelector implements Selector {
  readonly #backoffer: Backoffer;
  readonly #region: Region;
  readonly #how: ReadContext;
  readonly #givenUp = new Set<number>();
  readonly #attempts = new Map<number, number>();
  /** The presumed leader, or null until PD or a store has named one. */
  leader: Peer | null;
  #target: Peer | null;
  #lastPeer: Peer | null = null;
  #first: Peer | null;

  constructor(backoffer: Backoffer, { region, leader }: RegionAndLeader, options: Options = {}) {
    this.#backoffer = backoffer;
    this.#region = region;
    this.#how = options.how ?? {};
    this.leader = leader;
    this.#target = leader ?? region.peers[0] ?? null;
    this.#first = options.first ?? null;
  }

  *next(): Part<Choice | null> {
    const peer = this.pick();
    return peer === null ? yield* this.onExhausted() : { peer, how: this.#how };
  }

  /** Returns the replica for the next attempt, or null if there is none left to try. */
  pick(): Peer | null {
    if (this.wasFirst) this.#first = null;
    const peer = this.#first ?? this.#target;
    if (peer === null) return null;
    this.#lastPeer = peer;
    const attempts = (this.#attempts.get(peer.id) ?? 0) + 1;
    this.#attempts.set(peer.id, attempts);
    return attempts > REPLICA_ATTEMPTS_MAX ? null : peer;
  }

  /** Caches the replica that served the request as the leader, so that the next request goes straight to it. */
  *onResponse(): Part<void> {
    if (this.leader?.id !== this.#last.id)
      yield { type: 'set-leader', regionId: this.#region.id, leader: this.#last };
  }

  *onSendFailure(error: CallError): Part<void> {
    this.#giveUp();
    yield* this.#backoffer.backOff('tikvRPC', error);
  }

  /** Reacts to a store's refusal. Returns true to try again, or false if the Region must first be looked up again. */
  *onRegionError(error: RegionError): Part<boolean> {
    switch (error.type) {
      case 'NotLeader':
        return yield* this.#onNotLeader(error.leader);
      case 'EpochNotMatch':
        return yield* this.#onEpochNotMatch(error.currentRegions);
      case 'DataIsNotReady':
        return true;
      case 'RecoveryInProgress':
        yield { type: 'invalidate', regionId: this.#region.id, reason: error.type };
        yield* this.#backoffer.backOff('regionScheduling', refused(error.type));
        return false;
      case 'KeyNotInRegion':
        yield { type: 'invalidate', regionId: this.#region.id, reason: error.type };
        return false;
      case 'RegionNotFound':
      case 'StoreNotMatch':
      case 'MismatchPeerId':
        return yield* this.#onMiss(error.type);
      case 'RaftEntryTooLarge':
        throw failed({ type: 'entry-too-large', size: error.size, limit: error.limit });
      default:
        yield* this.#backoffer.backOff(TRANSIENT[error.type], refused(error.type));
        return true;
    }
  }

  /**
   * Retries immediately with the leader that the store suggests. If it suggests none, an election may be in progress, so
   * the client backs off.
   */
  *#onNotLeader(leader: Peer | null): Part<boolean> {
    const peer = leader && peerById(this.#region, leader.id);
    // The new leader is not in the cached Region, so the cache is out of date.
    if (peer === undefined) return yield* this.#onMiss('NotLeader');
    this.#giveUp();
    if (leader === null || peer === null || peer.id === this.#last.id)
      yield* this.#backoffer.backOff('regionScheduling', refused('NotLeader'));
    else {
      this.#givenUp.delete(peer.id);
      this.#target = this.leader = peer;
      yield { type: 'set-leader', regionId: this.#region.id, leader };
    }
    return true;
  }

  /**
   * Replaces the cached Region with the newer Regions that the store reports. If the store's epoch is older than the
   * cached one, the client backs off instead, so that the store can catch up.
   */
  *#onEpochNotMatch(current: readonly Region[]): Part<boolean> {
    if (isBehind(current, this.#region)) {
      yield* this.#backoffer.backOff('regionMiss', refused('EpochNotMatch'));
      return true;
    }
    if (current.length === 0) return yield* this.#onMiss('EpochNotMatch');
    yield { type: 'invalidate', regionId: this.#region.id, reason: 'EpochNotMatch' };
    const { storeId: leaderStore } = (this.wasFirst ? this.leader : null) ?? this.#last;
    yield { type: 'insert', regions: current, leaderStore };
    return false;
  }

  *#onMiss(reason: RegionError['type']): Part<false> {
    yield { type: 'invalidate', regionId: this.#region.id, reason };
    yield* this.#backoffer.backOff('regionMiss', refused(reason));
    return false;
  }

  get #last(): Peer {
    return must(this.#lastPeer, 'the replica that was asked');
  }

  /** Whether the last attempt went to the replica in the `first` option. */
  get wasFirst(): boolean {
    return this.#lastPeer !== null && this.#lastPeer === this.#first;
  }

  *onExhausted(): Part<null> {
    yield { type: 'invalidate', regionId: this.#region.id, reason: 'no replica leads' };
    return null;
  }

  #giveUp(): void {
    if (this.wasFirst) return;
    this.#givenUp.add(this.#last.id);
    this.#target = this.#region.peers.find((peer) => !this.#givenUp.has(peer.id)) ?? null;
  }
}
