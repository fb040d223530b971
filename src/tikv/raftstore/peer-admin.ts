// Checks and proposes a leader's admin commands: log compaction, membership changes, splits and leader transfers. A
// method that can refuse a request returns the reason as a string, or null on success. (TiKV:
// raftstore/src/store/fsm/peer.rs on_raft_gc_log_tick, peer.rs pre_transfer_leader, check_conf_change)

import { microsOf, type Settings } from '../config.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { Micros, PeerId, RegionId, StoreId } from '../ids.ts';
import { newMessage, type Message } from '../raft/message.ts';
import type { RawNode } from '../raft/raw-node.ts';
import {
  adminSummary,
  type AdminCommand,
  type PeerChange,
  type RequestedChange,
  type SplitOptions,
} from './admin-command.ts';
import { confVerCurrent, splitSize, transferReady, type TransferFacts } from './admin-rules.ts';
import type { DataStats } from './apply.ts';
import { changeProblem, changesOf } from './change-peer.ts';
import { epochNeeds, type CmdEpochChecker } from './cmd-epoch-checker.ts';
import { encodeCommand } from './command.ts';
import type { PeerHeartbeats } from './peer-heartbeats.ts';
import type { LogPosition, PeerOptions, SplitAsk } from './peer-context.ts';
import type { PeerStorage } from './peer-storage.ts';
import type { Force } from './recovery.ts';
import { peerOn, sameEpoch, type Peer, type Region, type RegionEpoch } from './region.ts';
import { checkSplit, halfKey, splitLimits } from './split-check.ts';
import { validSplitKeys, type SplitIds } from './split.ts';

/** The parts of a peer that admin commands use. */
export interface AdministeredPeer {
  readonly raw: RawNode;
  readonly storage: PeerStorage;
  readonly region: Region;
  readonly regionId: RegionId;
  readonly me: Peer;
  readonly peerId: PeerId;
  readonly leader: Peer | null;
  readonly term: number;
  readonly applied: number;
  readonly isLeader: boolean;
  readonly installing: boolean;
  readonly appliedOwnTerm: boolean;
  readonly isSplitting: boolean;
  readonly logBytes: number;
  readonly stats: Readonly<DataStats>;
  readonly down: readonly { readonly peer: Peer }[];
  readonly unanswering: readonly Peer[];
  readonly admin: PeerAdmin;
  readonly epochChecker: CmdEpochChecker;
  readonly heartbeats: PeerHeartbeats;
  readonly force: Force | null;
  readonly merge: { readonly isFrozen: boolean };
  propose(data: Bytes, tag: number): LogPosition | null;
  proposeChange(changes: readonly PeerChange[], context: Bytes): LogPosition | null;
  markUrgent(index: number): void;
  handleReady(): void;
  queueMessage(message: Message): void;
}

type Saved = ReturnType<PeerAdmin['save']>;

/**
 * A snapshot in progress can postpone the split check at most this many times in a row. (TiKV:
 * REGION_SPLIT_SKIP_MAX_COUNT)
 */
const SPLIT_SKIPS_MAX = 3;

type AdminOptions = Pick<PeerOptions, 'disk' | 'sink' | 'settings' | 'engines' | 'splitAsks'>;

export class PeerAdmin {
  readonly #peer: AdministeredPeer;
  readonly #options: AdminOptions;
  readonly #settings: Settings;
  /** The number of compaction checks in a row that found too few entries to remove. */
  #skippedTicks: number;
  /** The number of split checks in a row that were postponed because of a snapshot. */
  #skippedSplits: number;

  constructor(peer: AdministeredPeer, options: AdminOptions, saved?: Saved) {
    this.#peer = peer;
    this.#options = options;
    this.#settings = options.settings;
    this.#skippedTicks = saved?.skippedTicks ?? 0;
    this.#skippedSplits = saved?.skippedSplits ?? 0;
  }

  // ---- log compaction -------------------------------------------------------------------------------------

  /**
   * Proposes a log compaction if one is due. The leader keeps the entries that any peer still needs, even a dead one,
   * unless the log has grown too large.
   */
  collectLog(): void {
    if (!this.#peer.isLeader || this.#peer.installing) return;
    const index = this.#dueIndex();
    if (index === null) return;
    this.#skippedTicks = 0;
    this.#proposeCompaction(index);
  }

  /** Returns the index up to which the log should be compacted, or null if no compaction is due. */
  #dueIndex(): number | null {
    const { storage, raw, applied } = this.#peer;
    const first = storage.firstIndex();
    const last = raw.raft.log.lastIndex();
    // The newest entries are left out of every count. Each compaction adds an entry, so an idle log would otherwise be
    // compacted forever.
    const lastSpare = last - this.#settings['raftstore.raft-log-keep-entries'];
    const replicated = Math.min(this.#replicatedIndex(), lastSpare);
    let index = replicated;
    if (applied - first >= this.#settings['raftstore.raft-log-gc-count-limit'] || this.#isLarge()) {
      index = Math.max(first + Math.floor((last - first) / 2), replicated);
    } else {
      if (replicated < first || lastSpare - first < 3) return null;
      const isBelowThreshold =
        replicated - first < this.#settings['raftstore.raft-log-gc-threshold'];
      if (
        isBelowThreshold &&
        this.#skippedTicks < this.#settings['raftstore.raft-log-reserve-max-ticks']
      ) {
        this.#skippedTicks += 1;
        return null;
      }
    }
    const compactIndex = Math.min(index, raw.raft.log.persisted) - 1;
    return compactIndex < first ? null : compactIndex;
  }

  /** Returns the highest index that every peer is known to have. */
  #replicatedIndex(): number {
    const { raft } = this.#peer.raw;
    let lowest = raft.log.lastIndex();
    for (const { matched } of raft.tracker.peers) lowest = Math.min(lowest, matched);
    return lowest;
  }

  #isLarge(): boolean {
    const limit = this.#settings['raftstore.raft-log-gc-size-limit'];
    return this.#peer.logBytes >= limit;
  }

  /**
   * Compacts the log on request, up to and including `index`. If `index` is null, it removes only applied entries that
   * every peer already has.
   */
  compact(index: number | null): string | null {
    const { storage, raw, applied } = this.#peer;
    const first = storage.firstIndex();
    const wanted = index ?? Math.min(this.#replicatedIndex(), applied) - 1;
    if (wanted < first)
      return index === null
        ? `a follower still needs every entry from ${first} on`
        : `the log begins at entry ${first}`;
    if (wanted >= Math.min(applied, raw.raft.log.persisted))
      return `only entries below ${Math.min(applied, raw.raft.log.persisted)}, the last one applied, can be given up`;
    return this.#proposeCompaction(wanted);
  }

  #proposeCompaction(compactIndex: number): string | null {
    const compactTerm = this.#peer.storage.term(compactIndex);
    return this.propose({ type: 'compact-log', compactIndex, compactTerm });
  }

  /** Proposes an admin command. Returns null on success, or the reason for refusing it. */
  propose(admin: AdminCommand): string | null {
    const peer = this.#peer;
    if (peer.merge.isFrozen && admin.type !== 'rollback-merge') return 'the Region is being merged';
    if (peer.force !== null && admin.type !== 'change-peer' && admin.type !== 'rollback-merge')
      return 'an unsafe recovery is under way';
    const conflict = peer.epochChecker.conflict(epochNeeds(admin.type), peer.term);
    if (conflict !== null) return `entry ${conflict} will change the Region first`;
    // These commands are allowed even on a full disk. A membership change may free space, and the source of a merge
    // stays frozen until the merge is committed or rolled back.
    const isVital = ['change-peer', 'commit-merge', 'rollback-merge'].includes(admin.type);
    const full = isVital ? null : this.#options.disk.refuses(peer, 'AllowedOnAlmostFull');
    if (full !== null)
      return `the disk of ${full.storeIds.map((id) => `S${id}`).join(' and ')} is full`;
    const data = encodeCommand({ epoch: peer.region.epoch, ops: [], admin });
    const place =
      admin.type === 'change-peer'
        ? peer.proposeChange(admin.changes, data)
        : peer.propose(data, 0);
    if (place === null) return 'Raft accepts no proposal now';
    peer.epochChecker.proposed(admin.type, place.index, place.term);
    if (admin.type !== 'compact-log') peer.markUrgent(place.index);
    this.#options.sink.emit({
      type: 'raftstore/admin-proposed',
      region: peer.regionId,
      ...place,
      command: admin.type,
      detail: adminSummary(admin),
    });
    peer.handleReady();
    return null;
  }

  // ---- membership --------------------------------------------------------------------------------------------

  /** Proposes the membership changes that a user asked for. New peers take their ids from `ids`. */
  changePeers(wanted: readonly RequestedChange[], ids: readonly number[]): string | null {
    const { region, raw } = this.#peer;
    const { raft } = raw;
    if (raft.pendingConfIndex > raft.log.applied)
      return `the membership change in entry ${raft.pendingConfIndex} is not applied yet`;
    const changes = changesOf(region, wanted, ids);
    return typeof changes === 'string' ? changes : this.#checkChanges(changes);
  }

  /** Proposes the membership changes that PD ordered, unless the members have changed since PD planned them. */
  changePeersAt(changes: readonly PeerChange[], { confVer }: RegionEpoch): string | null {
    const currentConfVer = this.#peer.region.epoch.confVer;
    if (!confVerCurrent.holds({ confVer, currentConfVer }))
      return `the Region is in conf_ver ${currentConfVer}, not ${confVer}`;
    return this.#checkChanges(changes);
  }

  #checkChanges(changes: readonly PeerChange[]): string | null {
    const peer = this.#peer;
    const { region, raw } = peer;
    const { raft } = raw;
    if (!peer.appliedOwnTerm) return 'the leader has applied no entry of its own term yet';
    if (raft.pendingConfIndex > raft.log.applied)
      return `the membership change in entry ${raft.pendingConfIndex} is not applied yet`;
    const leader = peer.me.storeId;
    const firstIndex = peer.storage.firstIndex();
    const { tracker } = raft;
    const isSilent = (other: Peer) =>
      other.id !== peer.peerId &&
      peer.heartbeats.silence(other, this.#options.sink.now) > this.#maxSilence();
    const problem = changeProblem({ region, leader, changes, tracker, firstIndex, isSilent });
    if (problem !== null) return problem;
    return this.propose({ type: 'change-peer', changes });
  }

  /** Returns how long a peer may be silent before it counts as lost: twice the longest election timeout. */
  #maxSilence(): Micros {
    const ticks = this.#settings['raftstore.raft-election-timeout-ticks'];
    return microsOf(4 * ticks * this.#settings['raftstore.raft-base-tick-interval']);
  }

  // ---- splits ------------------------------------------------------------------------------------------------

  /**
   * Starts a split into at most `room` more Regions if the Region has too many bytes or keys. Returns how many it asked
   * for. (TiKV: fsm/peer.rs on_split_region_check_tick)
   */
  checkSplit(room: number): number {
    const { isLeader, installing, isSplitting, region, storage, stats } = this.#peer;
    const limits = splitLimits(this.#settings);
    const { bytes: size, versions: count } = stats;
    if (!isLeader || installing || isSplitting || this.#peer.merge.isFrozen) return 0;
    const { maxSize, maxKeys } = limits;
    if (!splitSize.holds({ size, maxSize, count, maxKeys })) return 0;
    // A split would invalidate the snapshot that is being built, so the leader postpones the split. It does so only a few
    // times, because the Region's size may be what makes the snapshot slow.
    if (storage.isMakingSnapshot && this.#skippedSplits < SPLIT_SKIPS_MAX) {
      this.#skippedSplits += 1;
      return 0;
    }
    this.#skippedSplits = 0;
    const found = checkSplit(this.#options.engines.kv, region, { limits, size, count });
    if (found === null) return 0;
    const keys = found.keys.slice(0, room);
    return this.#askSplit(keys, found.why) === null ? keys.length : 0;
  }

  /** Starts a split at `key` because the Region is getting too many reads. (TiKV: worker/pd.rs Task::AutoSplit) */
  splitByLoad(key: Bytes, qps: number): void {
    if (!this.#peer.isSplitting && !this.#peer.merge.isFrozen) this.#askSplit([key], 'load', qps);
  }

  /** Starts a split on request, either at the given keys or in the middle of the data. */
  wantSplit({ policy, keys }: SplitOptions): string | null {
    if (policy === 'usekey') return this.#askSplit(keys, 'command');
    const maxSize = this.#settings['coprocessor.region-max-size'];
    const half = halfKey(this.#options.engines.kv, this.#peer.region, maxSize);
    return half === null ? 'the Region holds no data' : this.#askSplit([half], 'half');
  }

  /**
   * Queues a request to PD, which allocates unique ids for the new Regions and their peers. (TiKV: fsm/peer.rs
   * on_prepare_split_region)
   */
  #askSplit(
    wanted: readonly Bytes[],
    why: 'size' | 'keys' | 'half' | 'command' | 'load',
    qps?: number,
  ): string | null {
    const { region, regionId, stats, isLeader } = this.#peer;
    if (!isLeader) return 'it is not the leader of the Region';
    const keys = validSplitKeys(region, wanted);
    if (keys.length === 0) return 'no such key lies inside the Region, in order';
    if (this.#options.splitAsks.some((ask) => ask.region.id === regionId)) return null;
    this.#options.splitAsks.push({ region, keys });
    const { bytes: size, versions: count } = stats;
    this.#options.sink.emit({
      type: 'raftstore/split-asked',
      region: regionId,
      keys,
      why,
      size,
      count,
      ...(qps !== undefined && { qps }),
    });
    return null;
  }

  /** Proposes the split once PD has allocated the ids, unless the Region has changed in the meantime. */
  split({ region: requested, keys }: SplitAsk, ids: readonly SplitIds[]): string | null {
    const { region, appliedOwnTerm } = this.#peer;
    if (!appliedOwnTerm) return 'the leader has applied no entry of its own term yet';
    if (!sameEpoch(requested.epoch, region.epoch)) return 'the Region has changed in the meantime';
    const rightDerive = this.#settings['raftstore.right-derive-when-split'];
    const requests = ids.map(({ regionId, peerIds }, i) => ({
      splitKey: keys[i] as Bytes,
      newRegionId: regionId,
      newPeerIds: peerIds,
    }));
    return this.propose({ type: 'batch-split', requests, rightDerive });
  }

  // ---- leadership --------------------------------------------------------------------------------------------

  /** Starts a leader transfer by asking the target how much of the log it has applied. */
  transferLeader(to: StoreId): string | null {
    const peer = this.#peer;
    // Raft may already have stepped down, even though the peer has not handled that Ready yet.
    if (peer.raw.raft.role !== 'Leader') return 'it is no longer the leader of the Region';
    const target = peerOn(peer.region, to);
    if (target === undefined) return `S${to} has no replica of the Region`;
    if (target.id === peer.peerId) return `S${to} is already the leader`;
    if (target.role === 'Learner') return `S${to} has a learner, which cannot lead`;
    const request = newMessage('MsgTransferLeader', target.id);
    request.from = peer.peerId;
    request.term = peer.term;
    peer.queueMessage(request);
    return null;
  }

  /**
   * Handles the handshake before a leader transfer, in which the leader asks for the target's applied index. Both the
   * request and the reply are MsgTransferLeader messages, and neither is passed to Raft.
   */
  onTransferMessage(message: Message): void {
    const peer = this.#peer;
    if (message.term !== peer.term) return;
    if (!peer.isLeader) return this.#answerTransfer(message);
    const { raft } = peer.raw;
    const snapshots = raft.tracker.peers.filter(({ state }) => state === 'Snapshot').length;
    const facts = {
      voter: raft.tracker.isVoter(message.from),
      snapshots,
      pendingConf: raft.pendingConfIndex,
      index: message.index,
      lastIndex: raft.log.lastIndex(),
      maxLag: this.#settings['raftstore.leader-transfer-max-log-lag'],
    };
    if (transferReady.holds(facts)) peer.raw.transferLeader(message.from);
    else this.#refuseTransfer(transferRefusal(facts));
    peer.handleReady();
  }

  #refuseTransfer(reason: string): void {
    const { regionId: region } = this.#peer;
    this.#options.sink.emit({
      type: 'raftstore/admin-refused',
      region,
      command: 'transfer-leader',
      reason,
    });
  }

  #answerTransfer(request: Message): void {
    const peer = this.#peer;
    const { leader } = peer;
    if (peer.installing || request.from !== leader?.id) return;
    // A store that is low on space accepts the leadership only if the current leader is low on space too.
    if (this.#options.disk.usage !== 'Normal' && this.#options.disk.of(leader.storeId) === 'Normal')
      return this.#refuseTransfer(
        `its own disk has no room, and the disk of S${leader.storeId} has`,
      );
    const answer = newMessage('MsgTransferLeader', request.from);
    answer.from = peer.peerId;
    answer.term = peer.term;
    answer.index = peer.applied;
    peer.queueMessage(answer);
  }

  save() {
    return { skippedTicks: this.#skippedTicks, skippedSplits: this.#skippedSplits };
  }
}

function transferRefusal({
  voter,
  snapshots,
  pendingConf,
  index,
  lastIndex,
}: TransferFacts): string {
  if (!voter) return 'it does not vote';
  if (snapshots !== 0) return 'a snapshot is under way';
  if (pendingConf > index)
    return `it has not applied the membership change in entry ${pendingConf}`;
  return `it has applied only entry ${index} of ${lastIndex}`;
}
