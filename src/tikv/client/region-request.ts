// Sends an operation's requests: it picks the destination, handles each Region error, and limits the total backoff.
// Definite refusals are retried. (client-go: internal/locate/region_request.go, region_cache.go)

import { assert, assertNever } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { PD_NODE, storeNode, type NodeId, type RegionId } from '../ids.ts';
import type { Broken } from '../mvcc/rules.ts';
import { tsOf } from '../mvcc/timestamp.ts';
import { isRawWrite, type RegionError } from '../raftstore/message.ts';
import { peerById, peerOn, type Peer, type Region } from '../raftstore/region.ts';
import type { BackoffKind } from './backoff.ts';
import type { CallError, Doubt } from './failure.ts';
import { nearestReplica } from './nearest-replica.ts';
import type { ReadPath, StalePath } from './request.ts';
import {
  Ended,
  failed,
  isRead,
  recall,
  type Answer,
  type Part,
  type ReadContext,
  type StoreRequest,
  type StoreResponse,
  type Wait,
} from './wait.ts';

export type GcState = Extract<Answer, { type: 'pd-answer' }>['answer'];

/** A replica that is asked this often in vain is given up. (client-go: maxReplicaAttempt) */
const REPLICA_ATTEMPTS_MAX = 10;

export interface Answered {
  readonly response: StoreResponse;
  readonly region: Region;
}

/** A request's destination, and whether an earlier attempt may already have been executed. */
export interface Target {
  readonly region: Region;
  readonly isRetry: boolean;
}

export type Located = Extract<Answer, { type: 'located' }>;

/** How long one operation waits: so far, by kind and in all; and what all its parts have in common. */
interface Patience {
  readonly maxMs: number;
  /** Rules that are broken on purpose. */
  readonly broken: Broken;
  readonly waits: Map<BackoffKind, number>;
  waitedMs: number;
}

/** The calls of one operation, or of a part that runs beside others, and its patience. */
export class Calls {
  readonly #patience: Patience;
  #attempts = 0;
  /** Nobody knows whether an earlier call was executed. */
  isRetry = false;
  /** Hears of each such call. Forks inherit it, so that regrouping keys cannot lose a doubt. */
  onUnanswered: (request: StoreRequest, doubt: Doubt) => void = () => undefined;
  /** How the operation wants its keys to be read, if it says. */
  path: ReadPath | StalePath | null = null;
  /** The Regions whose chosen replica was asked, so that the leader is next. (client-go: ReplicaReadMixed) */
  readonly #askedThere = new Set<RegionId>();
  /** Would the call, if it was executed, decide a transaction for good? Then nothing may follow a store's own doubt. */
  decides: () => boolean = () => false;

  constructor(patience: number | Patience, broken: Broken = []) {
    this.#patience =
      typeof patience === 'number'
        ? { maxMs: patience, broken, waits: new Map(), waitedMs: 0 }
        : patience;
  }

  get broken(): Broken {
    return this.#patience.broken;
  }

  /** The same patience from the beginning, for the next phase. */
  anew(): Calls {
    return new Calls(this.#patience.maxMs, this.broken);
  }

  /** For a part that runs beside others: what is left of the patience, each its own. */
  fork(): Calls {
    const { waits, ...rest } = this.#patience;
    const calls = new Calls({ ...rest, waits: new Map(waits) });
    calls.isRetry = this.isRetry;
    calls.path = this.path;
    calls.onUnanswered = this.onUnanswered;
    return calls;
  }

  /** For what has to be done on the way: it costs the same patience, but its answers say nothing of these calls. */
  aside(): Calls {
    return new Calls(this.#patience);
  }

  /** Sends a request to the leader of the (encoded) key's Region until it is answered. A raw write whose answer does
   * not come ends the operation; all else may be asked twice, and is. */
  *send(key: Bytes, request: StoreRequest | ((target: Target) => StoreRequest)): Part<Answered> {
    const make = typeof request === 'function' ? request : () => request;
    for (;;) {
      const located = yield* this.locate(key);
      const answered = yield* this.ask(located, make);
      if (answered !== null) return answered;
    }
  }

  /** Finds the Region of an encoded key. */
  *locate(key: Bytes): Part<Located> {
    for (;;) {
      const answer = yield { type: 'locate', key };
      if (answer.type === 'located') return answer;
      yield* this.backOff('pdRPC', pdError(answer));
    }
  }

  /** A fresh timestamp of PD. */
  *timestamp(): Part<number> {
    for (;;) {
      const answer = yield { type: 'timestamp' };
      if (answer.type === 'timestamp') return answer.timestamp;
      yield* this.backOff('pdRPC', pdError(answer));
    }
  }

  /** Asks PD about garbage collection. */
  *gcState(call: Extract<Wait, { type: 'ask-pd' }>['call']): Part<GcState> {
    for (;;) {
      const answer = yield { type: 'ask-pd', call };
      if (answer.type === 'pd-answer') return answer.answer;
      yield* this.backOff('pdRPC', pdError(answer));
    }
  }

  /** Null: this Region is not what it was; locate again. */
  *ask(located: Located, make: (target: Target) => StoreRequest): Part<Answered | null> {
    const { region, cached } = located;
    const path = this.path && isRead(make({ region, isRetry: this.isRetry })) ? this.path : null;
    const isFirstTry = path !== null && !this.#askedThere.has(region.id);
    if (isFirstTry) this.#askedThere.add(region.id);
    const first = isFirstTry ? yield* this.firstChoice(located) : null;
    const replicas = new Replicas(region, located.leader, first);
    const isStale = path?.type === 'stale';
    for (;;) {
      const peer = replicas.target();
      if (peer === null) {
        // Older stale reads still work with the cached Region, so the client keeps it until PD can replace it.
        if (isStale) yield* this.timestamp();
        yield { type: 'invalidate', regionId: region.id, reason: 'no replica leads' };
        return null;
      }
      this.#attempts += 1;
      const attempt = this.#attempts;
      const request = make({ region, isRetry: this.isRetry });
      const how = path === null ? undefined : yield* this.#howToRead(path, request, replicas);
      const answer = yield { type: 'call', region, peer, request, how, attempt, cached };
      if (answer.type === 'response') {
        // Any replica may have answered a stale read. If it met a lock, the leader gets the next attempt.
        if (isStale) return { response: answer.response, region };
        // The replica works, so it also gets the next read: after a lock is resolved, or for the rest of a scan.
        if (replicas.wasFirst) this.#askedThere.delete(region.id);
        if (!replicas.wasFirst && replicas.leader?.id !== peer.id)
          yield { type: 'set-leader', regionId: region.id, leader: peer };
        return { response: answer.response, region };
      }
      const doubt = doubtOf(answer, peer);
      if (doubt !== null) {
        this.isRetry = true;
        this.onUnanswered(request, doubt);
        if (isRawWrite(request) || (doubt.type === 'undetermined' && this.decides()))
          throw new Ended({ status: 'undetermined', why: doubt });
      }
      const again =
        answer.type === 'region-error'
          ? yield* this.#onRegionError(answer.error, region, replicas)
          : yield* this.#onSendFailure(answer, replicas);
      if (again) continue;
      // Only the cache was wrong, so the nearest replica may still be able to answer.
      if (isStale && replicas.wasFirst && isNewEpoch(answer)) this.#askedThere.delete(region.id);
      return null;
    }
  }

  /** The replica that a read asks first. Null means the leader. */
  *firstChoice(located: Located): Part<Peer | null> {
    const { path } = this;
    if (path === null || !('store' in path)) return null;
    if (path.store !== null) return peerOn(located.region, path.store) ?? null;
    const { stores, refreshedSince } = (yield* recall()).heard;
    if (stores.length === 0 || refreshedSince === null) yield { type: 'load-stores' };
    const { heard, labels } = yield* recall();
    return nearestReplica(located, heard.stores, labels);
  }

  /**
   * A stale read that its first replica does not answer becomes an ordinary read at the leader, and then a replica
   * read at the others. Those raise max_ts, so PD must first confirm that the timestamp is not in the future.
   * (client-go: replica_selector.go nextForReplicaReadMixed, oracle ValidateReadTS)
   */
  *#howToRead(
    path: ReadPath | StalePath,
    request: StoreRequest,
    { last, leader, wasFirst }: Replicas,
  ): Part<ReadContext> {
    if (path.type === 'replica')
      return { read: wasFirst || last.storeId === path.store ? 'replica' : 'read-index' };
    if (path.type !== 'stale' || !('version' in request)) return { read: path.type };
    const at = tsOf(request.version);
    const isUnchecked = at > (yield* recall()).heard.timestamp;
    const isLeader = last.id === leader?.id;
    // A bounded read's timestamp is usually a safe-ts, so even at a leader it would be checked in vain.
    if (wasFirst && isUnchecked && (!isLeader || path.isBound))
      return { read: 'stale', isUnchecked };
    const now = isUnchecked ? yield* this.timestamp() : at;
    if (at > now) throw failed({ type: 'future-timestamp', at, now });
    if (wasFirst) return { read: 'stale' };
    return isLeader ? {} : { read: 'replica' };
  }

  *#onSendFailure(answer: Answer, replicas: Replicas): Part<boolean> {
    const node = storeNode(replicas.giveUp().storeId);
    yield* this.backOff('tikvRPC', unanswered(answer, node));
    return true;
  }

  /** True: try this Region again. The reactions are client-go's, error by error. (onRegionError) */
  *#onRegionError(error: RegionError, region: Region, replicas: Replicas): Part<boolean> {
    switch (error.type) {
      case 'NotLeader':
        return yield* this.#onNotLeader(error, region, replicas);
      case 'EpochNotMatch':
        return yield* this.#onEpochNotMatch(error.currentRegions, region, replicas);
      case 'DataIsNotReady':
        return true;
      case 'StaleCommand':
      case 'UndeterminedResult':
        yield* this.backOff('staleCommand', refused(error.type));
        return true;
      case 'ServerIsBusy':
        yield* this.backOff('serverBusy', refused(error.type));
        return true;
      case 'DiskFull':
        yield* this.backOff('tikvDiskFull', refused(error.type));
        return true;
      case 'RegionNotInitialized':
        yield* this.backOff('regionNotInitialized', refused(error.type));
        return true;
      case 'RecoveryInProgress':
        yield { type: 'invalidate', regionId: region.id, reason: error.type };
        yield* this.backOff('regionScheduling', refused(error.type));
        return false;
      case 'ReadIndexNotReady':
      case 'ProposalInMergingMode':
        yield* this.backOff('regionScheduling', refused(error.type));
        return true;
      case 'KeyNotInRegion':
        yield { type: 'invalidate', regionId: region.id, reason: error.type };
        return false;
      case 'RegionNotFound':
      case 'StoreNotMatch':
      case 'MismatchPeerId':
        yield { type: 'invalidate', regionId: region.id, reason: error.type };
        yield* this.backOff('regionMiss', refused(error.type));
        return false;
      case 'RaftEntryTooLarge':
        throw failed({ type: 'entry-too-large', size: error.size, limit: error.limit });
      default:
        return assertNever(error);
    }
  }

  *#onNotLeader(
    error: Extract<RegionError, { type: 'NotLeader' }>,
    region: Region,
    replicas: Replicas,
  ): Part<boolean> {
    const { leader } = error;
    if (leader !== null && replicas.follow(leader)) {
      yield { type: 'set-leader', regionId: region.id, leader };
      return true;
    }
    // The leader is a peer that the cache does not know, so the cache is out of date.
    if (leader !== null && !region.peers.some(({ id }) => id === leader.id)) {
      yield { type: 'invalidate', regionId: region.id, reason: error.type };
      yield* this.backOff('regionMiss', refused(error.type));
      return false;
    }
    replicas.giveUp();
    yield* this.backOff('regionScheduling', refused(error.type));
    return true;
  }

  *#onEpochNotMatch(current: readonly Region[], region: Region, replicas: Replicas): Part<boolean> {
    // The store has not yet applied what the cache knows. (client-go: onRegionEpochNotMatch)
    const isBehind = ({ id, epoch }: Region) =>
      id === region.id &&
      (epoch.version < region.epoch.version || epoch.confVer < region.epoch.confVer);
    if (current.some(isBehind)) {
      yield* this.backOff('regionMiss', refused('EpochNotMatch'));
      return true;
    }
    yield { type: 'invalidate', regionId: region.id, reason: 'EpochNotMatch' };
    const { storeId: leaderStore } = (replicas.wasFirst ? replicas.leader : null) ?? replicas.last;
    if (current.length === 0) yield* this.backOff('regionMiss', refused('EpochNotMatch'));
    else yield { type: 'insert', regions: current, leaderStore };
    return false;
  }

  *backOff(kind: BackoffKind, error: CallError, atMostMs?: number): Part<void> {
    const { maxMs, waits, waitedMs } = this.#patience;
    if (waitedMs >= maxMs) throw failed({ type: 'gave-up', waitedMs, last: error });
    const attempt = waits.get(kind) ?? 0;
    waits.set(kind, attempt + 1);
    const bound = atMostMs === undefined ? {} : { atMostMs };
    const answer = yield { type: 'back-off', kind, attempt, error, ...bound };
    assert(answer.type === 'waited', 'a wait ends when it ends');
    this.#patience.waitedMs += answer.ms;
  }
}

/** Which replica of a Region is asked next: the leader as far as known, else one after the other. */
class Replicas {
  readonly #region: Region;
  readonly #givenUp = new Set<number>();
  readonly #attempts = new Map<number, number>();
  /** As far as known; null: nobody has said. */
  leader: Peer | null;
  #target: Peer | null;
  #last: Peer | null = null;
  /** The replica that is asked first, once, even if it is not the leader. */
  #first: Peer | null;

  constructor(region: Region, leader: Peer | null, first: Peer | null) {
    this.#region = region;
    this.leader = leader;
    this.#target = leader ?? region.peers[0] ?? null;
    this.#first = first;
  }

  /** The one that was asked last. */
  get last(): Peer {
    assert(this.#last !== null, 'a replica was asked');
    return this.#last;
  }

  /** The one that was asked last was asked as a follower. */
  get wasFirst(): boolean {
    return this.#last !== null && this.#last === this.#first;
  }

  /** The one to ask now; null: all were asked in vain. */
  target(): Peer | null {
    if (this.wasFirst) this.#first = null;
    const peer = this.#first ?? this.#target;
    if (peer === null) return null;
    this.#last = peer;
    const attempts = (this.#attempts.get(peer.id) ?? 0) + 1;
    this.#attempts.set(peer.id, attempts);
    return attempts > REPLICA_ATTEMPTS_MAX ? null : peer;
  }

  /** This one does not lead, or does not answer: the next one. */
  giveUp(): Peer {
    const { last } = this;
    if (this.wasFirst) return last;
    this.#givenUp.add(last.id);
    this.#target = this.#region.peers.find((peer) => !this.#givenUp.has(peer.id)) ?? null;
    return last;
  }

  /** Switches to the leader that a store named. False if that is not a replica, or is the store itself. */
  follow(leader: Peer): boolean {
    const peer = peerById(this.#region, leader.id);
    if (peer === undefined || peer.id === this.last.id) return false;
    if (!this.wasFirst) this.#givenUp.add(this.last.id);
    this.#givenUp.delete(peer.id);
    this.#target = this.leader = peer;
    return true;
  }
}

/** Null if the answer says that the request was not executed. */
function doubtOf(answer: Answer, { storeId }: Peer): Doubt | null {
  const node = storeNode(storeId);
  if (answer.type === 'timed-out') return { type: 'timed-out', node };
  return answer.type === 'region-error' && answer.error.type === 'UndeterminedResult'
    ? { type: 'undetermined', node, why: answer.error.why }
    : null;
}

const isNewEpoch = (answer: Answer): boolean =>
  answer.type === 'region-error' && answer.error.type === 'EpochNotMatch';

const refused = (error: RegionError['type']): CallError => ({ type: 'refused', error });

const unanswered = ({ type }: Answer, node: NodeId): CallError => ({
  type: type === 'unreachable' ? type : 'timed-out',
  node,
});

const pdError = (answer: Answer): CallError =>
  answer.type === 'refused'
    ? { type: 'pd-refused', reason: answer.reason }
    : unanswered(answer, PD_NODE);
