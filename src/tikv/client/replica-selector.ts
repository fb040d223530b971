// Chooses the replicas for a stale read or follower read. It works in passes, each of which tries every reachable replica
// until one serves the read. Between passes, it backs off and reloads the Region. (client-go:
// internal/locate/replica_selector.go nextForReplicaReadMixed, ReplicaSelectMixedStrategy)
//
// After all replicas have failed, the Region stays cached until PD answers. client-go invalidates it, unless a read
// timed out.

import { must } from '../../base/assert.ts';
import type { RegionId, StoreId } from '../ids.ts';
import type { Ts } from '../mvcc/timestamp.ts';
import type { RegionAndLeader, StoreInfo, StoreLabel } from '../pd/message.ts';
import type { RegionError } from '../raftstore/message.ts';
import { peerById, peerOn, type Peer, type Region } from '../raftstore/region.ts';
import type { Backoffer } from './backoffer.ts';
import type { CallError } from './failure.ts';
import type { ReadPath, StalePath } from './request.ts';
import { isBehind, pdError, refused, TRANSIENT, type Choice, type Selector } from './selector.ts';
import { failed, recall, type Part, type ReadContext } from './wait.ts';

export type ReplicaPath = Extract<ReadPath | StalePath, { store: StoreId | null }>;

/** The state that all attempts of one read share. */
export interface ReplicaRead {
  readonly path: ReplicaPath;
  readonly backoffer: Backoffer;
  /** The stores that have failed to answer one of the operation's reads. */
  readonly silent: Set<StoreId>;
  /** The Regions whose next read should go to the leader first. */
  readonly atLeader: Set<RegionId>;
}

interface Attempt {
  readonly peer: Peer;
  /** How the replica is asked to read: from its own data, as the leader, or with a read index from the leader. */
  readonly way: 'stale' | 'leader' | 'replica';
}

export const sharedLabels = (labels: readonly StoreLabel[], store: StoreInfo | undefined): number =>
  labels.filter(({ key, value }) =>
    store?.labels.some((label) => label.key === key && label.value === value),
  ).length;

/**
 * Gets the stores' labels from PD, so that the client can find the nearest replica. This is skipped if the read asks
 * for a specific store, or if a periodic refresh has already provided the labels. That refresh runs only while
 * resolved-ts is on, so otherwise every such read asks PD.
 */
export function* loadLabels({ store }: ReplicaPath): Part<void> {
  const { stores, refreshedSince } = (yield* recall()).heard;
  if (store === null && (stores.length === 0 || refreshedSince === null))
    yield { type: 'load-stores' };
}

/**
 * Ranks the replicas that the client can reach, or all of them if it can reach none. Among equally close replicas, a
 * client with labels prefers the leader, which has the freshest data. A client without labels prefers a follower, to take
 * load off the leader. (client-go: isCandidate, calculateScore)
 */
export function* rankReplicas(
  { path, silent, backoffer }: ReplicaRead,
  { region, leader }: RegionAndLeader,
): Part<Peer[]> {
  const { heard, labels, unreachable } = yield* recall();
  const hasLabels = labels.length > 0;
  const all = region.peers.map((peer) => {
    const { storeId } = peer;
    const store = heard.stores.find(({ id }) => id === storeId);
    const responds = !silent.has(storeId);
    const isNamed = responds && storeId === path.store;
    const leads = peer.id === leader?.id;
    return {
      peer,
      // A store that is marked unreachable may have recovered since its last health check. It still gets a try if the
      // user asked for that store, or if the read has used up its backoff time.
      isCandidate: !unreachable.includes(storeId) || isNamed || (responds && backoffer.isSpent),
      trust: Number(responds) + Number(isNamed),
      nearness: sharedLabels(labels, store),
      role: Number(leads === hasLabels),
    };
  });
  const candidates = all.filter(({ isCandidate }) => isCandidate);
  return (candidates.length > 0 ? candidates : all)
    .toSorted((a, b) => b.trust - a.trust || b.nearness - a.nearness || b.role - a.role)
    .map(({ peer }) => peer);
}

export function* noteSilence(read: ReplicaRead, peer: Peer, error: CallError): Part<void> {
  read.silent.add(peer.storeId);
  yield* read.backoffer.pause('tikvRPC', error);
}

/**
 * Backs off and reloads a Region after all its replicas have failed. Returns false, and keeps the cached Region, if PD
 * does not provide one. After an unsafe recovery, PD's Region can have an older epoch than the cached one. The cache
 * would reject it, so the cached Region is dropped.
 */
export function* endPass(
  { backoffer }: ReplicaRead,
  region: Region,
  failure: CallError | null,
  isBusy = false,
): Part<boolean> {
  yield* backoffer.backOff(
    isBusy ? 'serverBusy' : 'regionMiss',
    must(failure, 'why a pass failed'),
  );
  const answer = yield { type: 'locate', key: region.startKey, reloads: true };
  if (answer.type !== 'located') yield* backoffer.pause('pdRPC', pdError(answer));
  else if (answer.region.id !== region.id || isBehind([answer.region], region))
    yield { type: 'invalidate', regionId: region.id, reason: 'no replica leads' };
  return answer.type === 'located';
}

export class ReplicaSelector implements Selector {
  readonly #read: ReplicaRead;
  readonly #region: Region;
  /** The timestamp of a stale read, which `#check` compares with PD's time. It is 0 and unused for a follower read. */
  readonly #at: Ts;
  #leader: Peer | null;
  /** The attempts made so far in the current pass. */
  #attempts: Attempt[] = [];
  /** The replicas that are ruled out for the rest of this pass. */
  #excluded: Peer[] = [];
  #pdFailure: CallError | null = null;
  #failure: CallError | null = null;
  #isBusy = false;

  constructor(read: ReplicaRead, { region, leader }: RegionAndLeader, at: Ts) {
    this.#read = read;
    this.#region = region;
    this.#leader = leader;
    this.#at = at;
  }

  get #last(): Attempt {
    return must(this.#attempts.at(-1), 'the last attempt of a pass');
  }

  *next(): Part<Choice | null> {
    for (;;) {
      const attempt = yield* this.#choose();
      if (attempt !== undefined) {
        this.#attempts.push(attempt);
        const how = yield* this.#contextFor(attempt);
        if (how !== null) return { peer: attempt.peer, how };
      } else if (yield* this.#endPass()) return null;
    }
  }

  /**
   * Picks the next attempt: the best replica first, then the leader, then the others. As a last resort, a stale read
   * falls back to follower reads.
   */
  *#choose(): Part<Attempt | undefined> {
    const { path, silent, atLeader } = this.#read;
    const region = this.#region;
    const ranked = yield* rankReplicas(this.#read, { region, leader: this.#leader });
    const via = (way: Attempt['way']): Attempt[] => ranked.map((peer) => ({ peer, way }));
    const responds = ({ peer }: Attempt): boolean => !silent.has(peer.storeId);
    const lacksNamed = path.store !== null && peerOn(region, path.store) === undefined;
    const startsAtBest = this.#attempts.length === 0 && !lacksNamed && !atLeader.has(region.id);
    const untried = [
      ...(startsAtBest ? via(path.type).slice(0, 1) : []),
      // A leader that did not answer may have lost its majority, so it gets no more leader reads. It may still serve a
      // stale read.
      ...via('leader').filter((each) => each.peer.id === this.#leader?.id && responds(each)),
      ...via(path.type),
      ...via('replica'),
    ].filter(
      ({ peer, way }) =>
        !this.#excluded.includes(peer) &&
        !this.#attempts.some((past) => past.peer === peer && past.way === way),
    );
    return untried.find(responds) ?? untried[0];
  }

  /** Returns the attempt's read options, or null if it must be skipped because PD could not confirm the timestamp. */
  *#contextFor({ peer, way }: Attempt): Part<ReadContext | null> {
    const { path } = this.#read;
    if (path.type === 'replica') return { read: way === 'leader' ? 'read-index' : 'replica' };
    // A read that raises a store's max_ts must not have a timestamp in the future, so the client checks with PD first.
    // Ordinary reads always raise max_ts. A stale read does so only if it is above the leader's safe-ts and the leader
    // serves it under its lease. With bounded staleness, the timestamp is usually within the safe-ts, so the client
    // skips the check and sends `isUnchecked`, which forbids the leader to use its lease.
    const mayRaiseMaxTs = way !== 'stale' || (peer.id === this.#leader?.id && !path.isBound);
    const isChecked =
      this.#at <= (yield* recall()).heard.timestamp || (mayRaiseMaxTs && (yield* this.#check()));
    if (way === 'stale') return isChecked ? { read: way } : { read: way, isUnchecked: true };
    if (!isChecked) return null;
    return way === 'leader' ? {} : { read: way };
  }

  /**
   * Gets a timestamp from PD, and fails the read if the read's timestamp is later. Returns false if PD is unavailable. In
   * that case PD is not asked again in this pass, because another replica may be able to serve the read without the
   * check. (client-go: oracle ValidateReadTS)
   */
  *#check(): Part<boolean> {
    if (this.#pdFailure !== null) return false;
    const answer = yield { type: 'timestamp' };
    if (answer.type !== 'timestamp') {
      this.#pdFailure = pdError(answer);
      yield* this.#read.backoffer.pause('pdRPC', this.#pdFailure);
    } else if (this.#at > answer.timestamp)
      throw failed({ type: 'future-timestamp', at: this.#at, now: answer.timestamp });
    return this.#pdFailure === null;
  }

  /** Returns true if the Region was reloaded from PD. Otherwise it starts a new pass over the same replicas. */
  *#endPass(): Part<boolean> {
    const failure = this.#pdFailure ?? this.#failure;
    if (yield* endPass(this.#read, this.#region, failure, this.#isBusy)) return true;
    this.#attempts = [];
    this.#excluded = [];
    this.#pdFailure = null;
    this.#isBusy = false;
    return false;
  }

  /**
   * After a stale read or a leader read, the operation's next read of this Region tries the leader first. A stale read is
   * repeated only if it ran into a lock, and the leader is the first replica to see that lock resolved.
   */
  // oxlint-disable-next-line require-yield
  *onResponse(): Part<void> {
    const { path, atLeader, silent } = this.#read;
    silent.delete(this.#last.peer.storeId);
    if (path.type === 'stale' || this.#last.way === 'leader') atLeader.add(this.#region.id);
  }

  *onSendFailure(error: CallError): Part<void> {
    const { peer } = this.#last;
    this.#failure = error;
    this.#excluded.push(peer);
    yield* noteSilence(this.#read, peer, error);
  }

  *onRegionError(error: RegionError): Part<boolean> {
    const { peer } = this.#last;
    const regionId = this.#region.id;
    const failure = (this.#failure = refused(error.type));
    switch (error.type) {
      case 'DataIsNotReady':
        return true;
      case 'NotLeader': {
        const leader = error.leader && peerById(this.#region, error.leader.id);
        if (leader === undefined) yield { type: 'invalidate', regionId, reason: error.type };
        else if (leader === null || leader === peer)
          yield* this.#read.backoffer.pause('regionScheduling', failure);
        else {
          this.#leader = leader;
          yield { type: 'set-leader', regionId, leader };
        }
        return true;
      }
      case 'EpochNotMatch': {
        const regions = error.currentRegions;
        if (regions.length === 0 || isBehind(regions, this.#region)) break;
        yield { type: 'invalidate', regionId, reason: error.type };
        yield { type: 'insert', regions, leaderStore: (this.#leader ?? peer).storeId };
        return false;
      }
      // The cached Region may be outdated, so it is dropped and the next operation will ask PD. This read still tries
      // the remaining replicas. (client-go: onRegionNotFound)
      case 'RegionNotFound':
      case 'KeyNotInRegion':
      case 'StoreNotMatch':
      case 'MismatchPeerId':
        yield { type: 'invalidate', regionId, reason: error.type };
        break;
      // A busy store calls for a long backoff, so the client tries the other replicas first, and backs off only if they
      // all fail. (client-go: addPendingBackoff)
      case 'ServerIsBusy':
        this.#isBusy = true;
        break;
      case 'RecoveryInProgress':
        yield* this.#read.backoffer.pause('regionScheduling', failure);
        return true;
      case 'RaftEntryTooLarge':
        break;
      default:
        yield* this.#read.backoffer.pause(TRANSIENT[error.type], failure);
        return true;
    }
    this.#excluded.push(peer);
    return true;
  }
}
