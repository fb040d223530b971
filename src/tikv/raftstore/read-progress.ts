// Tracks a replica's safe-ts, the timestamp up to which it may answer reads without asking the leader. The safe-ts is
// kept only in memory, so it is 0 after a restart. (TiKV: raftstore/src/store/util.rs RegionReadProgress)
//
// A replica that restarted, or whose Region grew by a snapshot, starts at 0 and ignores promises for earlier entries,
// which may be for fewer keys. TiKV ignores only those from before a merge that it has applied since its start.

import { NONE } from '../../base/lists.ts';
import type { RegionId } from '../ids.ts';
import { holds, isOn } from '../rules/decide.ts';
import type { SafeTsCause } from './event.ts';
import type { PeerOptions } from './peer-context.ts';
import {
  forgetLostIndexes,
  mergeTakesMinimum,
  pauseForSnapshot,
  waitForIndex,
} from './safe-ts-rules.ts';

/**
 * A timestamp that a leader has resolved. A replica that has applied its log up to `index` has every write with a
 * commit timestamp at or below `ts`. (kvrpcpb: ReadState)
 */
export interface ResolvedState {
  readonly index: number;
  readonly ts: number;
}

/** When this many resolved timestamps are waiting for their entries to be applied, every other one is dropped. */
const PENDING_MAX = 128;

interface Replica {
  readonly regionId: RegionId;
  readonly applied: number;
}

export class ReadProgress {
  readonly #replica: Replica;
  readonly #options: Pick<PeerOptions, 'sink' | 'broken'>;
  #ts: number;
  #pending: readonly ResolvedState[];
  /**
   * The last index at which the Region may have gained keys. A timestamp that was resolved at an earlier index says
   * nothing about those keys, so it is ignored. (TiKV: last_merge_index)
   */
  #floor: number;
  #isPaused: boolean;
  /**
   * The last timestamp that this replica resolved as the leader. The next CheckLeader message carries it to the
   * followers.
   */
  published: ResolvedState | null;

  constructor(
    replica: Replica,
    options: Pick<PeerOptions, 'sink' | 'broken'>,
    saved?: ReturnType<ReadProgress['save']>,
  ) {
    this.#replica = replica;
    this.#options = options;
    this.#ts = saved?.ts ?? 0;
    this.#pending = saved?.pending ?? NONE;
    // After a restart, the replica does not know when its Region last grew, so it assumes the latest possible index.
    this.#floor = saved?.floor ?? replica.applied;
    this.#isPaused = saved?.isPaused ?? false;
    this.published = saved?.published ?? null;
  }

  get safeTs(): number {
    return this.#isPaused ? 0 : this.#ts;
  }

  /**
   * Accepts a resolved timestamp, which raises the safe-ts once its index is applied. The sender need not still be the
   * leader, because a resolved timestamp stays valid after an election.
   */
  take(state: ResolvedState): void {
    if (state.index < this.#floor || state.ts <= this.#ts) return;
    const pending = this.#pending;
    if (pending.some(({ index, ts }) => index <= state.index && ts >= state.ts)) return;
    const kept = pending.length < PENDING_MAX ? pending : pending.filter((_, i) => i % 2 === 0);
    this.#pending = [...kept, state];
    this.#advance();
  }

  onApplied(): void {
    if (this.#pending.length > 0) this.#advance();
  }

  #advance(): void {
    const { rules } = this.#options.broken;
    const { applied } = this.#replica;
    const from = this.safeTs;
    for (const { index, ts } of this.#pending)
      if (holds(waitForIndex, { applied, index }, rules)) this.#ts = Math.max(this.#ts, ts);
    this.#pending = this.#pending.filter(({ ts }) => ts > this.#ts);
    this.#report(from, 'resolved');
  }

  /**
   * Records that the Region gained keys at `index`, through a merge or a snapshot. The new keys are safe to read only
   * up to `sourceSafeTs`, so the Region's safe-ts drops to that value if it was higher.
   */
  grow(index: number, sourceSafeTs: number): void {
    const { rules } = this.#options.broken;
    const from = this.safeTs;
    if (holds(mergeTakesMinimum, { sourceSafeTs, targetSafeTs: this.#ts }, rules))
      this.#ts = sourceSafeTs;
    // A timestamp that was resolved before the merge must not raise the safe-ts again.
    if (isOn(mergeTakesMinimum, rules)) {
      this.#floor = index;
      this.#pending = this.#pending.filter((state) => state.index >= index);
    }
    this.#report(from, 'merge');
  }

  /** Pauses or resumes stale reads. While a snapshot is being installed, the applied index is ahead of the data. */
  setInstalling(isInstalling: boolean): void {
    const from = this.safeTs;
    this.#isPaused = holds(pauseForSnapshot, { isInstalling }, this.#options.broken.rules);
    this.#report(from, 'snapshot');
    this.onApplied();
  }

  /** Discards the pending resolved timestamps, because an unsafe recovery may put different entries at their indexes. */
  forgetPending(): void {
    const waitingTimestamps = this.#pending.length;
    if (holds(forgetLostIndexes, { waitingTimestamps }, this.#options.broken.rules))
      this.#pending = NONE;
  }

  #report(from: number, why: SafeTsCause): void {
    const { safeTs } = this;
    if (safeTs === from) return;
    const { regionId: region, applied } = this.#replica;
    this.#options.sink.emit({ type: 'raftstore/safe-ts-changed', region, safeTs, applied, why });
  }

  save() {
    return {
      ts: this.#ts,
      pending: this.#pending,
      floor: this.#floor,
      isPaused: this.#isPaused,
      published: this.published,
    };
  }
}
