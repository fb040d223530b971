// Chooses the replicas for a stale or follower read. It works in passes. A pass offers the read to every replica that
// the client can reach, and no replica's failure cuts it short. Between passes, it backs off and reloads the Region.
// (client-go: internal/locate/replica_selector.go nextForReplicaReadMixed, ReplicaSelectMixedStrategy)

import { must } from '../../base/assert.ts';
import type { RegionId, StoreId } from '../ids.ts';
import type { Ts } from '../mvcc/timestamp.ts';
import type { StoreInfo, StoreLabel } from '../pd/message.ts';
import type { RegionError } from '../raftstore/message.ts';
import { peerById, peerOn, type Peer, type Region } from '../raftstore/region.ts';
import type { CallError } from './failure.ts';
import type { Patience } from './patience.ts';
import type { CachedRegion } from './region-cache.ts';
import type { ReadPath, StalePath } from './request.ts';
import { isBehind, pdError, refused, TRANSIENT, type Choice, type Selector } from './selector.ts';
import { failed, recall, type Part, type ReadContext } from './wait.ts';

export type ReplicaPath = Extract<ReadPath | StalePath, { store: StoreId | null }>;

/** A read, with what its operation has learned so far. */
export interface ReplicaRead {
  readonly path: ReplicaPath;
  readonly patience: Patience;
  /** The stores that have left one of the operation's reads unanswered. */
  readonly silent: Set<StoreId>;
  /** The Regions whose next read starts at the leader. */
  readonly atLeader: Set<RegionId>;
}

interface Attempt {
  readonly peer: Peer;
  /** The replica answers alone, as the leader, or after asking its leader for a read index. */
  readonly way: 'stale' | 'leader' | 'replica';
}

export const sharedLabels = (labels: readonly StoreLabel[], store: StoreInfo | undefined): number =>
  labels.filter(({ key, value }) =>
    store?.labels.some((label) => label.key === key && label.value === value),
  ).length;

/** Gets the stores' labels from PD, unless the client refreshes them anyway or the read names its store. */
export function* loadLabels({ store }: ReplicaPath): Part<void> {
  const { stores, refreshedSince } = (yield* recall()).heard;
  if (store === null && (stores.length === 0 || refreshedSince === null))
    yield { type: 'load-stores' };
}

/**
 * The replicas that the client can reach, or all if it can reach none, with the best first. Among equally near ones, a
 * client with labels prefers the leader, which is the freshest, and one without labels takes load off the leader.
 * (client-go: isCandidate, calculateScore)
 */
export function* rankReplicas(
  { path, silent, patience }: ReplicaRead,
  { region, leader }: CachedRegion,
): Part<Peer[]> {
  const { heard, labels, unreachable } = yield* recall();
  const hasLabels = labels.length > 0;
  const all = region.peers.map((peer) => {
    const { storeId } = peer;
    const store = heard.stores.find(({ id }) => id === storeId);
    const answers = !silent.has(storeId);
    const isNamed = answers && storeId === path.store;
    const leads = peer.id === leader?.id;
    return {
      peer,
      // A store may be back before its next health check, so it is tried if the read names it or is about to give up.
      isCandidate: !unreachable.includes(storeId) || isNamed || (answers && patience.isSpent),
      trust: Number(answers) + Number(isNamed),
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
  yield* read.patience.pause('tikvRPC', error);
}

/**
 * Backs off and asks PD about a Region whose replicas have all failed. False if PD does not describe it, and the cache
 * then keeps it. Otherwise it has to go even if PD's Region looks older, as one that an unsafe recovery created does.
 */
export function* endPass(
  { patience }: ReplicaRead,
  region: Region,
  failure: CallError | null,
  isBusy = false,
): Part<boolean> {
  yield* patience.backOff(isBusy ? 'serverBusy' : 'regionMiss', must(failure, 'why a pass failed'));
  const answer = yield { type: 'locate', key: region.startKey, reloads: true };
  if (answer.type !== 'located') yield* patience.pause('pdRPC', pdError(answer));
  else if (answer.region.id !== region.id || isBehind([answer.region], region))
    yield { type: 'invalidate', regionId: region.id, reason: 'no replica leads' };
  return answer.type === 'located';
}

export class ReplicaSelector implements Selector {
  readonly #read: ReplicaRead;
  readonly #region: Region;
  /** The timestamp of a stale read. A follower read has 0, because it needs no check. */
  readonly #at: Ts;
  #leader: Peer | null;
  /** The attempts of this pass. */
  #made: Attempt[] = [];
  /** The replicas that cannot serve the read in any way during this pass. */
  #excluded: Peer[] = [];
  #pdFailure: CallError | null = null;
  #failure: CallError | null = null;
  #isBusy = false;

  constructor(read: ReplicaRead, { region, leader }: CachedRegion, at: Ts) {
    this.#read = read;
    this.#region = region;
    this.#leader = leader;
    this.#at = at;
  }

  get #last(): Attempt {
    return must(this.#made.at(-1), 'the last attempt of a pass');
  }

  *next(): Part<Choice | null> {
    for (;;) {
      const attempt = yield* this.#choose();
      if (attempt !== undefined) {
        this.#made.push(attempt);
        const how = yield* this.#contextFor(attempt);
        if (how !== null) return { peer: attempt.peer, how };
      } else if (yield* this.#endPass()) return null;
    }
  }

  /** The order is the best replica, the leader, the other replicas, and for a stale read then follower reads. */
  *#choose(): Part<Attempt | undefined> {
    const { path, silent, atLeader } = this.#read;
    const region = this.#region;
    const ranked = yield* rankReplicas(this.#read, { region, leader: this.#leader });
    const each = (way: Attempt['way']): Attempt[] => ranked.map((peer) => ({ peer, way }));
    const answers = ({ peer }: Attempt): boolean => !silent.has(peer.storeId);
    const lacksNamed = path.store !== null && peerOn(region, path.store) === undefined;
    const startsAtBest = this.#made.length === 0 && !lacksNamed && !atLeader.has(region.id);
    const open = [
      ...(startsAtBest ? each(path.type).slice(0, 1) : []),
      // A leader that was silent may lack its majority, so it must get to answer alone before it is asked for more.
      ...each('leader').filter((one) => one.peer.id === this.#leader?.id && answers(one)),
      ...each(path.type),
      ...each('replica'),
    ].filter(
      ({ peer, way }) =>
        !this.#excluded.includes(peer) &&
        !this.#made.some((made) => made.peer === peer && made.way === way),
    );
    return open.find(answers) ?? open[0];
  }

  /** Null means that this attempt has to be skipped, because PD does not confirm the timestamp. */
  *#contextFor({ peer, way }: Attempt): Part<ReadContext | null> {
    const { path } = this.#read;
    if (path.type === 'replica') return { read: way === 'leader' ? 'read-index' : 'replica' };
    // A leader may serve a stale read from its lease. A bounded read is usually at a safe-ts, and does not need that.
    const mayRaiseMaxTs = way !== 'stale' || (peer.id === this.#leader?.id && !path.isBound);
    const isChecked =
      this.#at <= (yield* recall()).heard.timestamp || (mayRaiseMaxTs && (yield* this.#check()));
    if (way === 'stale') return isChecked ? { read: way } : { read: way, isUnchecked: true };
    if (!isChecked) return null;
    return way === 'leader' ? {} : { read: way };
  }

  /**
   * A read may raise max_ts only if its timestamp is not in the future. PD is asked once in a pass, because another
   * replica may be able to answer without it. (client-go: oracle ValidateReadTS)
   */
  *#check(): Part<boolean> {
    if (this.#pdFailure !== null) return false;
    const answer = yield { type: 'timestamp' };
    if (answer.type !== 'timestamp') {
      this.#pdFailure = pdError(answer);
      yield* this.#read.patience.pause('pdRPC', this.#pdFailure);
    } else if (this.#at > answer.timestamp)
      throw failed({ type: 'future-timestamp', at: this.#at, now: answer.timestamp });
    return this.#pdFailure === null;
  }

  /** True if PD has described the Region again. Until it does, the replicas that the client knows are its best hope. */
  *#endPass(): Part<boolean> {
    const failure = this.#pdFailure ?? this.#failure;
    if (yield* endPass(this.#read, this.#region, failure, this.#isBusy)) return true;
    this.#made = [];
    this.#excluded = [];
    this.#pdFailure = null;
    this.#isBusy = false;
    return false;
  }

  /** A stale read is repeated only after it met a lock, and the leader is the first to lose that lock. */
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
          yield* this.#read.patience.pause('regionScheduling', failure);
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
      // The next operation asks PD, while this one goes on to the other replicas. (client-go: onRegionNotFound)
      case 'RegionNotFound':
      case 'KeyNotInRegion':
      case 'StoreNotMatch':
      case 'MismatchPeerId':
        yield { type: 'invalidate', regionId, reason: error.type };
        break;
      // The long backoff is put off until no other replica has answered. (client-go: addPendingBackoff)
      case 'ServerIsBusy':
        this.#isBusy = true;
        break;
      case 'RecoveryInProgress':
        yield* this.#read.patience.pause('regionScheduling', failure);
        return true;
      case 'RaftEntryTooLarge':
        break;
      default:
        yield* this.#read.patience.pause(TRANSIENT[error.type], failure);
        return true;
    }
    this.#excluded.push(peer);
    return true;
  }
}
