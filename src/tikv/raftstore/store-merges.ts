// Coordinates a merge between the source and target peers on one store. After the source has applied PrepareMerge, it
// asks the target to propose CommitMerge, or asks for a rollback if the target has changed. The target applies
// CommitMerge once the source has caught up. A source peer that missed the merge is destroyed when the target no longer
// needs it. (TiKV: fsm/peer.rs on_check_merge, schedule_merge, on_catch_up_logs_for_merge, need_gc_merge,
// on_merge_result)
//
// A replica that missed its Region's merge into another destroys itself once no replica on its store can need it, and a
// target that then misses it asks for a snapshot. TiKV waits until the target is newer or has left the store. If the
// target's leader lacks entries for CommitMerge, it hands over its leadership, whereas TiKV assumes that this cannot
// happen.

import { drain, newList } from '../../base/lists.ts';
import { microsOf } from '../config.ts';
import type { RegionId } from '../ids.ts';
import { holds } from '../rules/decide.ts';
import { commandOf } from './command.ts';
import type { RegionLocalState } from './engines.ts';
import { mergeCatchesUp, mergeSyncsMaxTs, mergeTargetUnchanged } from './merge-rules.ts';
import type { CommitMerge, MergeState } from './merge.ts';
import type { MergeCoordinator, PeerOptions } from './peer-context.ts';
import type { PeerFsm } from './peer.ts';
import { peerOn, regionsOverlap, sameEpoch, type Region } from './region.ts';
import type { Tombstones } from './tombstones.ts';

/** This timer runs only while a merge is in progress on the store. */
const CHECK_TIMER = 'merge-check';

type Saved = ReturnType<StoreMerges['save']>;

type Parts = Pick<PeerOptions, 'sink' | 'engines' | 'storeId' | 'settings' | 'broken'>;

interface MergingStore {
  readonly peers: Map<RegionId, PeerFsm>;
  readonly tombstones: Tombstones;
  readonly touched: RegionId[];
}

export class StoreMerges implements MergeCoordinator {
  readonly #parts: Parts;
  readonly #store: MergingStore;
  /** The Regions whose merges must be checked before this step ends. */
  readonly #noted = newList<RegionId>();
  /** The targets that this store leads and that have just completed a merge. Each needs a fresh timestamp from PD. */
  readonly #grown = newList<RegionId>();
  #isTicking: boolean;

  constructor(parts: Parts, store: MergingStore, saved?: Saved) {
    this.#parts = parts;
    this.#store = store;
    this.#noted.push(...(saved?.noted ?? []));
    this.#grown.push(...(saved?.grown ?? []));
    this.#isTicking = saved?.isTicking ?? false;
  }

  /**
   * Asks the source's leader to begin a merge. Returns null on success, or the reason for refusing. (TiKV:
   * check_merge_proposal)
   */
  prepare(source: PeerFsm, target: Region): string | null {
    const local = this.#store.peers.get(target.id);
    if (local?.storage.initialized !== true)
      return `the store has no replica of Region ${target.id}`;
    if (!sameEpoch(local.region.epoch, target.epoch))
      return `the store knows Region ${target.id} in another epoch`;
    if (local.merge.state !== null) return `Region ${target.id} is being merged itself`;
    return source.merge.prepare(local.region);
  }

  // ---- checking progress ----------------------------------------------------------------------------------

  note(regionId: RegionId): void {
    if (!this.#noted.includes(regionId)) this.#noted.push(regionId);
  }

  /** Advances the merges that were marked during this step, and schedules the next periodic check. */
  sweep(): void {
    while (this.#noted.length > 0) {
      const peer = this.#store.peers.get(this.#noted.shift() ?? 0);
      if (peer === undefined || peer.destroyReason !== null || !peer.merge.isUnderWay) continue;
      this.#advance(peer);
      if (this.#isTicking) continue;
      const { sink, settings } = this.#parts;
      this.#isTicking = true;
      sink.timer(CHECK_TIMER, sink.now + microsOf(settings['raftstore.merge-check-tick-interval']));
    }
  }

  /** Handles the merge timer. Returns false for any other timer. */
  onTimer(name: string): boolean {
    if (name !== CHECK_TIMER) return false;
    this.#isTicking = false;
    for (const peer of this.#store.peers.values())
      if (peer.merge.isUnderWay) this.note(peer.regionId);
    return true;
  }

  #advance(peer: PeerFsm): void {
    if (peer.merge.held !== null) this.#advanceTarget(peer);
    const { mergedInto, state } = peer.merge;
    if (mergedInto !== null) this.#awaitTarget(peer, mergedInto);
    else if (state !== null) this.#advanceSource(peer, state);
  }

  // ---- the source ------------------------------------------------------------------------------------------

  #advanceSource(source: PeerFsm, state: MergeState): void {
    const { target: expected } = state;
    const target = this.#store.peers.get(expected.id);
    if (this.#hasMovedOn(expected)) return source.merge.wantRollback(state);
    if (target === undefined || !sameEpoch(target.region.epoch, expected.epoch)) return;
    // Only the target's leader can propose CommitMerge, so other stores just make sure that the target is awake.
    if (!target.isLeader) return target.wakeRegion();
    if (!target.appliedOwnTerm) return;
    const command = source.merge.commitCommand(state);
    if (command === 'compacted') this.#transferTargetLeader(target);
    else if (command !== 'behind') target.admin.propose(command);
  }

  /** Transfers the target's leadership to the next voter, because this store lacks entries that CommitMerge needs. */
  #transferTargetLeader({ region, admin }: PeerFsm): void {
    const voters = region.peers.filter(({ role }) => role === 'Voter');
    const position = voters.findIndex(({ storeId }) => storeId === this.#parts.storeId);
    const next = voters[(position + 1) % voters.length];
    if (next !== undefined) admin.transferLeader(next.storeId);
  }

  /**
   * Returns whether the local target has passed the expected epoch or been destroyed, so that it can no longer apply
   * CommitMerge.
   */
  #hasMovedOn(expected: Region): boolean {
    const { engines, storeId } = this.#parts;
    const wanted = peerOn(expected, storeId)?.id ?? 0;
    const peer = this.#store.peers.get(expected.id);
    if (peer !== undefined)
      return peer.peerId > wanted || !this.#isUnchanged(peer.region, expected);
    const tombstone = engines.regionState(expected.id)?.region;
    if (tombstone === undefined) return false;
    return (
      !this.#isUnchanged(tombstone, expected) || (peerOn(tombstone, storeId)?.id ?? 0) >= wanted
    );
  }

  #isUnchanged(target: Region, expected: Region): boolean {
    const { version, confVer } = target.epoch;
    const { version: expectedVersion, confVer: expectedConfVer } = expected.epoch;
    const facts = { version, confVer, expectedVersion, expectedConfVer };
    return holds(mergeTargetUnchanged, facts, this.#parts.broken.rules);
  }

  /** Records that the merge is committed, which the source has learned from a tombstone on another store. */
  onMerged(source: PeerFsm, target: Region): void {
    source.merge.mergedInto = target;
    this.note(source.regionId);
  }

  /**
   * Destroys the source peer of a committed merge, unless the target on this store may still need its data to apply
   * CommitMerge. The source is also kept if the target does not exist here yet and a pending split may create it.
   */
  #awaitTarget(source: PeerFsm, expected: Region): void {
    const { peers } = this.#store;
    const target = peers.get(expected.id);
    if (target !== undefined && target.merge.held !== null) this.#resume(target);
    if (!peers.has(source.regionId) || !source.settled || source.installing) return;
    const isOrMayCreateTarget = ({ claimed, regionId }: PeerFsm) =>
      regionId !== source.regionId &&
      claimed.peers.length > 0 &&
      (regionId === expected.id ||
        (regionsOverlap(claimed, expected) && claimed.epoch.version < expected.epoch.version));
    if (!this.#hasMovedOn(expected) && [...peers.values()].some(isOrMayCreateTarget)) return;
    this.#destroy(source);
  }

  #destroy(source: PeerFsm): void {
    source.destroy('merged');
    this.#remove(source);
    this.#store.tombstones.add(source.regionId, source.me, this.#parts.broken.rules);
  }

  #remove({ regionId }: PeerFsm): void {
    const { peers, touched } = this.#store;
    peers.delete(regionId);
    if (!touched.includes(regionId)) touched.push(regionId);
  }

  // ---- the target ------------------------------------------------------------------------------------------

  #pendingCommitMerge({ merge }: PeerFsm): CommitMerge | null {
    const entry = merge.held?.[0];
    const admin = entry === undefined ? undefined : commandOf(entry).admin;
    return admin?.type === 'commit-merge' ? admin : null;
  }

  #advanceTarget(target: PeerFsm): void {
    const command = this.#pendingCommitMerge(target);
    if (command === null) return;
    const source = this.#store.peers.get(command.source.id);
    // The source peer can be missing if it was destroyed while the target had no data, and the target then received a
    // snapshot from before the merge. The target can now get the source's keys only from a newer snapshot.
    if (source?.storage.initialized !== true) return void target.requestSnapshot();
    source.wake('message');
    source.merge.catchUp(command, target.region);
    this.#resume(target);
  }

  #resume(target: PeerFsm): void {
    const command = this.#pendingCommitMerge(target);
    if (command !== null && this.isReady(command)) target.applyHeld();
  }

  isReady({ source, commit }: CommitMerge): boolean {
    const peer = this.#store.peers.get(source.id);
    if (peer === undefined || !peer.storage.initialized || !peer.settled || peer.installing)
      return false;
    return holds(mergeCatchesUp, { applied: peer.applied, commit }, this.#parts.broken.rules);
  }

  stop(source: RegionId): number {
    const peer = this.#store.peers.get(source);
    if (peer === undefined) return 0;
    peer.abandon('merged');
    this.#remove(peer);
    return peer.readProgress.safeTs;
  }

  finish(target: RegionId, source: Region): void {
    const { sink, storeId, broken } = this.#parts;
    const me = peerOn(source, storeId);
    if (me !== undefined) {
      const { id: region } = source;
      sink.emit({ type: 'raftstore/peer-destroyed', region, peer: me.id, reason: 'merged' });
      this.#store.tombstones.add(region, me, broken.rules);
    }
    const leadsTarget = this.#store.peers.get(target)?.isLeader === true;
    if (holds(mergeSyncsMaxTs, { leadsTarget }, broken.rules)) this.#grown.push(target);
  }

  takeGrown(): readonly RegionId[] {
    return drain(this.#grown);
  }

  // ---- snapshots -------------------------------------------------------------------------------------------

  /**
   * Returns the local peers that the target's snapshot replaces. Only a merge can extend a Region's range, so if the
   * snapshot extends the target's, any older Region in the added part must have been merged into the target.
   */
  sourcesUnder(target: Region, snapshot: Region): PeerFsm[] {
    if (target.peers.length === 0) return [];
    return [...this.#store.peers.values()].filter(
      ({ claimed }) =>
        claimed.peers.length > 0 &&
        claimed.epoch.version < snapshot.epoch.version &&
        regionsOverlap(claimed, snapshot) &&
        !regionsOverlap(claimed, target),
    );
  }

  mayReplaceSources(target: Region, snapshot: Region): boolean {
    return this.sourcesUnder(target, snapshot).every((peer) => peer.settled && !peer.installing);
  }

  replaceSources<T>(
    target: Region,
    snapshot: Region,
    install: (tombstones: readonly RegionLocalState[]) => T,
  ): T {
    const sources = this.sourcesUnder(target, snapshot);
    const done = install(sources.map(({ region }) => ({ state: 'Tombstone', region })));
    for (const source of sources) this.#destroy(source);
    return done;
  }

  save() {
    return { noted: [...this.#noted], grown: [...this.#grown], isTicking: this.#isTicking };
  }
}
