// PD's two safe points. The transaction safe point moves first, and no client reads below it. Once no older lock is
// left, the GC safe point follows, and versions below it may be deleted. Neither ever moves back. (PD: pkg/gc)

import type { Plain } from '../../base/plain.ts';
import { putOp, type DiskKey, type DiskOp } from '../disk.ts';
import type { Micros, NodeId } from '../ids.ts';
import { safePointBehindReaders } from './gc-rules.ts';
import type { PdAnswer, PdCall } from './message.ts';

/** PD assumes that a reader is gone if it has not reported for this long. */
export const READER_GOOD_FOR: Micros = 15_000_000;

type GcCall = Extract<PdCall, { type: 'advance-txn-safe-point' | 'advance-gc-safe-point' }>;
type Report = Extract<PdCall, { type: 'report-min-start-ts' }>;

export class GcState {
  #txnSafePoint: number;
  #gcSafePoint: number;
  /**
   * When PD started, or came back from its last outage. For `READER_GOOD_FOR` after this time, there may be readers
   * that have not reported yet.
   */
  #startedAt: Micros;
  /** When PD last received a call, first by PD's clock and then by the timestamp oracle. */
  #calledAt: readonly Micros[];
  /** Each reader's start timestamp, and the time of its last report. */
  readonly #readers: Map<string, readonly [startTs: number, at: Micros]>;

  constructor(saved?: ReturnType<GcState['save']>) {
    this.#txnSafePoint = saved?.txnSafePoint ?? 0;
    this.#gcSafePoint = saved?.gcSafePoint ?? 0;
    this.#startedAt = saved?.startedAt ?? 0;
    this.#calledAt = saved?.calledAt ?? [];
    this.#readers = new Map(saved?.readers);
  }

  start(rows: ReadonlyMap<DiskKey, Plain>, now: Micros): void {
    this.#txnSafePoint = (rows.get('txn-safe-point') as number | undefined) ?? 0;
    this.#gcSafePoint = (rows.get('gc-safe-point') as number | undefined) ?? 0;
    this.#startedAt = now;
    this.#readers.clear();
  }

  get answer(): Extract<PdAnswer, { type: 'gc-state' }> {
    const txnSafePoint = this.#txnSafePoint;
    const gcSafePoint = this.#gcSafePoint;
    return { type: 'gc-state', txnSafePoint, gcSafePoint };
  }

  /**
   * Records the time of a call. Stores call constantly, so a silence of `gap` means that PD was paused or cut off, or
   * that a clock jumped. Reports may have expired in that time, so PD waits for readers as it does after a restart.
   */
  noteCall(now: Micros, tsoNow: Micros, gap: Micros): void {
    const [before = now, tsoBefore = tsoNow] = this.#calledAt;
    if (Math.abs(now - before) >= gap || tsoNow - tsoBefore >= gap) this.#startedAt = now;
    this.#calledAt = [now, tsoNow];
  }

  report(client: NodeId, { startTs, reader }: Report, now: Micros): void {
    const readers = this.#readers;
    const name = `${client} ${reader ?? ''}`;
    // Remove expired reports, because a reader that crashes never withdraws its own.
    if (reader !== undefined)
      for (const [other, [, at]] of readers) if (now - at >= READER_GOOD_FOR) readers.delete(other);
    if (startTs === null) readers.delete(name);
    else readers.set(name, [startTs, now]);
  }

  /** Advances a safe point. Returns the writes that must be durable before PD answers, or none if it did not move. */
  advance(call: GcCall, now: Micros): DiskOp[] {
    if (call.type === 'advance-gc-safe-point') {
      const target = Math.min(call.target, this.#txnSafePoint);
      if (target <= this.#gcSafePoint) return [];
      this.#gcSafePoint = target;
      return [putOp('meta', 'gc-safe-point', target)];
    }
    const target = call.behindReaders ? this.#behindReaders(call.target, now) : call.target;
    if (target <= this.#txnSafePoint) return [];
    this.#txnSafePoint = target;
    return [putOp('meta', 'txn-safe-point', target)];
  }

  /**
   * Keeps the target strictly below the oldest reader. A transaction that began exactly at the safe point could
   * otherwise continue after garbage collection has resolved its locks.
   */
  #behindReaders(target: number, now: Micros): number {
    if (now - this.#startedAt < READER_GOOD_FOR) return 0;
    const active = [...this.#readers.values()].filter(([, at]) => now - at < READER_GOOD_FOR);
    const oldestReader =
      active.length === 0 ? null : Math.min(...active.map(([startTs]) => startTs));
    // The user may have switched this rule off or rewritten it. The client took that into account when it set
    // `behindReaders`, so PD uses the original rule here.
    const isBehind = safePointBehindReaders.holds({ safePoint: target, oldestReader });
    return isBehind ? target : (oldestReader ?? 0) - 1;
  }

  save() {
    return {
      txnSafePoint: this.#txnSafePoint,
      gcSafePoint: this.#gcSafePoint,
      startedAt: this.#startedAt,
      calledAt: this.#calledAt,
      readers: [...this.#readers],
    };
  }
}
