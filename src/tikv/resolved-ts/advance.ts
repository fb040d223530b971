// Advances the resolved timestamps of the Regions that a store leads. In each round, the store gets a timestamp from PD
// and has a majority confirm its leadership. It then promises that nothing more will commit at or below that timestamp,
// or the oldest lock's start timestamp if that is earlier. None of this goes through Raft, so hibernating Regions stay
// asleep. (TiKV: components/resolved_ts/src/advance.rs, raftstore/src/store/worker/check_leader.rs)
//
// A new leader's first CheckLeader carries only a promise that it once made itself, whereas TiKV passes on the newest
// that it knows. A round without a timestamp from PD sends no CheckLeader, whereas TiKV still delivers the last
// promise.

import { clonePlain } from '../../base/plain.ts';
import { microsOf, type Settings } from '../config.ts';
import { storeNode, type StoreId } from '../ids.ts';
import type { Sink } from '../outbox.ts';
import type { PeerFsm } from '../raftstore/peer.ts';
import { peerById, peerOn, sameEpoch } from '../raftstore/region.ts';
import type { Store } from '../raftstore/store.ts';
import { enoughVotersAgree } from '../raftstore/voter-sets.ts';
import { holds } from '../rules/decide.ts';
import type { ConcurrencyManager } from '../txn/concurrency.ts';
import type { OldestLock, ResolvedTsEvent, Stall } from './event.ts';
import { older, oldestMemoryLock, oldestStoredLock } from './locks.ts';
import type { CheckLeaderMessage, LeaderInfo } from './message.ts';
import {
  confirmLeader,
  countMemoryLocks,
  freezeSource,
  raiseMaxTs,
  scanBeforeResolving,
  stopAtLocks,
} from './rules.ts';

export const ADVANCE_TIMER = 'advance-ts';

interface AdvanceOptions {
  readonly sink: Sink<CheckLeaderMessage, ResolvedTsEvent>;
  readonly store: Store;
  readonly storeId: StoreId;
  readonly settings: Settings;
  readonly broken: { readonly rules: readonly string[] };
  readonly concurrency: ConcurrencyManager;
  /** Requests a timestamp from PD. If PD answers, `onTimestamp` is called. */
  readonly askTimestamp: () => void;
}

/** A Region that this store leads, and the stores that have confirmed its leadership in the current round. */
interface Claim {
  readonly info: LeaderInfo;
  readonly confirmedBy: StoreId[];
}

export interface Round {
  readonly ts: number;
  readonly memoryLock: OldestLock | null;
  readonly answered: StoreId[];
  /** The Regions whose leadership a majority has not confirmed yet. */
  open: Claim[];
}

export class AdvanceTsWorker {
  readonly #options: AdvanceOptions;
  #round: Round | null;

  constructor(options: AdvanceOptions, saved: Round | null = null) {
    this.#options = options;
    this.#round = clonePlain(saved);
  }

  /** Begins a round and schedules the next, unless resolved-ts is off. */
  tick(): void {
    const { sink, settings, store, askTimestamp } = this.#options;
    if (!settings['resolved-ts.enable']) {
      this.#round = null;
      return;
    }
    sink.timer(ADVANCE_TIMER, sink.now + microsOf(settings['resolved-ts.advance-ts-interval']));
    if (store.leaders().length > 0) askTimestamp();
    else this.#endRound();
  }

  onTimestamp(ts: number): void {
    const { store, storeId, settings, concurrency, broken } = this.#options;
    if (!settings['resolved-ts.enable'] || ts === this.#round?.ts) return;
    this.#endRound();
    // An async commit must not choose a commit timestamp at or below the resolved one. Raising max_ts ensures this for
    // future prewrites. Prewrites already in progress hold in-memory locks, which are checked next.
    if (holds(raiseMaxTs, { roundTs: ts, maxTs: concurrency.maxTs }, broken.rules))
      concurrency.maxTs = ts;
    const memoryLock = this.#limitingLock(
      countMemoryLocks,
      oldestMemoryLock(concurrency.lockTable),
      ts,
    );
    const leaders = store.leaders();
    this.#askFollowers(leaders, ts);
    const open = leaders.map((peer) => ({ info: infoOf(peer), confirmedBy: [storeId] }));
    this.#round = { ts, memoryLock, answered: [], open };
    this.#settle(this.#round);
  }

  #askFollowers(peers: readonly PeerFsm[], ts: number): void {
    const { sink, storeId } = this.#options;
    const stores = new Set(peers.flatMap(({ region }) => region.peers.map((peer) => peer.storeId)));
    stores.delete(storeId);
    for (const to of stores) {
      const leaders = peers.filter(({ region }) => peerOn(region, to)).map(infoOf);
      sink.send(storeNode(to), { type: 'check-leader', ts, leaders });
    }
  }

  onMessage(from: StoreId, message: CheckLeaderMessage): void {
    const { sink, store } = this.#options;
    const { ts } = message;
    if (message.type === 'check-leader') {
      for (const { regionId, state } of message.leaders)
        if (state !== null) store.peer(regionId)?.readProgress.take(state);
      const known = message.leaders.filter((info) => this.#agreeingPeer(info) !== null);
      const confirmed = known.map(({ regionId }) => regionId);
      return sink.send(storeNode(from), { type: 'check-leader-response', ts, confirmed });
    }
    const round = this.#round;
    if (round?.ts !== ts) return;
    round.answered.push(from);
    const confirmed = new Set(message.confirmed);
    for (const { info, confirmedBy } of round.open)
      if (confirmed.has(info.regionId)) confirmedBy.push(from);
    this.#settle(round);
  }

  /** Returns this store's replica if it agrees on the leader, term and epoch, and null otherwise. */
  #agreeingPeer({ regionId, peerId, term, epoch }: LeaderInfo): PeerFsm | null {
    const peer = this.#options.store.peer(regionId);
    if (peer?.term !== term || peer.raw.raft.leaderId !== peerId) return null;
    return sameEpoch(peer.region.epoch, epoch) ? peer : null;
  }

  /**
   * Resolves the timestamp of each Region whose leader a majority has confirmed, and gives up on Regions that cannot
   * advance in this round. The others keep waiting, so a slow store delays only the Regions that need its answer.
   */
  #settle(round: Round): void {
    round.open = round.open.filter(({ info, confirmedBy }) => {
      const peer = this.#agreeingPeer(info);
      const stall = peer && this.#stallOf(peer);
      if (peer === null || stall !== null) this.#stall(info, stall ?? { type: 'changed' });
      else if (this.#isConfirmed(peer, confirmedBy)) this.#resolve(peer, round);
      else return true;
      return false;
    });
  }

  #stallOf(peer: PeerFsm): Stall | null {
    const { broken } = this.#options;
    if (peer.force !== null) return { type: 'recovering' };
    const { isLeader, term, storage, merge } = peer;
    const appliedTerm = storage.applyState.commitTerm;
    if (!holds(scanBeforeResolving, { isLeader, appliedTerm, term }, broken.rules))
      return { type: 'new-leader' };
    const { preparation } = merge;
    const isFrozen = preparation !== null && holds(freezeSource, preparation, broken.rules);
    return isFrozen ? { type: 'merging' } : null;
  }

  /** Returns whether the stores that have confirmed this leader form a majority of its voters. */
  #isConfirmed({ raw, region }: PeerFsm, stores: readonly StoreId[]): boolean {
    const { rules } = this.#options.broken;
    return enoughVotersAgree(
      raw.raft.tracker.members,
      (id) => stores.includes(peerById(region, id)?.storeId ?? 0),
      (confirmations, voters) => holds(confirmLeader, { confirmations, voters }, rules),
    );
  }

  /** Returns the lock if it keeps the resolved timestamp below `roundTs`, and null otherwise. */
  #limitingLock(
    rule: typeof stopAtLocks,
    lock: OldestLock | null,
    roundTs: number,
  ): OldestLock | null {
    if (lock === null) return null;
    const { rules } = this.#options.broken;
    return holds(rule, { lockTs: lock.startTs, roundTs }, rules) ? lock : null;
  }

  #resolve({ region, applied: index, readProgress }: PeerFsm, round: Round): void {
    const { sink, store } = this.#options;
    const stored = this.#limitingLock(stopAtLocks, oldestStoredLock(store.data, region), round.ts);
    const lock = older(stored, round.memoryLock);
    // A transaction that prewrites late can leave a lock whose start timestamp is below the safe-ts. It will still
    // commit above the safe-ts, so the resolved timestamp does not have to move backward.
    const ts = Math.max(readProgress.safeTs, lock?.startTs ?? round.ts);
    sink.emit({ type: 'resolved-ts/resolved', region: region.id, index, ts, lock });
    readProgress.published = { index, ts };
    readProgress.take(readProgress.published);
  }

  #endRound(): void {
    const round = this.#round;
    if (round === null) return;
    this.#round = null;
    this.#settle(round);
    for (const { info, confirmedBy } of round.open) {
      const missing = (this.#options.store.region(info.regionId)?.peers ?? [])
        .filter(({ role, storeId }) => role !== 'Learner' && !confirmedBy.includes(storeId))
        .map(({ storeId }) => storeId);
      const disagreed = missing.filter((store) => round.answered.includes(store));
      const silent = missing.filter((store) => !disagreed.includes(store));
      this.#stall(info, { type: 'unconfirmed', disagreed, silent });
    }
  }

  #stall({ regionId: region }: LeaderInfo, why: Stall): void {
    this.#options.sink.emit({ type: 'resolved-ts/stalled', region, why });
  }

  save(): Round | null {
    return this.#round;
  }
}

function infoOf({ regionId, peerId, term, region, readProgress }: PeerFsm): LeaderInfo {
  return { regionId, peerId, term, epoch: region.epoch, state: readProgress.published };
}
