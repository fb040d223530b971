// PD's two safe points. The transaction safe point moves first, and no client reads below it. Once no older lock is
// left, the GC safe point follows, and versions below it may be deleted. Neither ever moves back. (PD: pkg/gc)

import type { Plain } from '../../base/plain.ts';
import { putOp, type DiskKey, type DiskOp } from '../disk.ts';
import type { Micros, NodeId } from '../ids.ts';
import { decide } from '../rules/decide.ts';
import { safePointBehindReaders } from './gc-rules.ts';
import type { PdAnswer, PdCall } from './message.ts';

/** A reader that has not reported for so long is gone. */
export const READER_GOOD_FOR: Micros = 15_000_000;

type GcCall = Extract<PdCall, { type: 'advance-txn-safe-point' | 'advance-gc-safe-point' }>;
type Report = Extract<PdCall, { type: 'report-min-start-ts' }>;

export class GcState {
  #txnSafePoint: number;
  #gcSafePoint: number;
  /** PD has been listening since this time. It may lack readers until each has had time to report. */
  #startedAt: Micros;
  /** PD's clock and that of its timestamps, when the last call arrived. */
  #calledAt: readonly Micros[];
  /** Where each reader still reads, and when it said so. */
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
   * Stores call all the time. If PD has heard nothing for `gap` on either clock, it was paused or cut off, or that clock
   * has jumped. The readers are not to blame for such a silence, so PD waits for them as it does after a restart.
   */
  noteCall(now: Micros, tsoNow: Micros, gap: Micros): void {
    const [before = now, tsoBefore = tsoNow] = this.#calledAt;
    if (Math.abs(now - before) >= gap || tsoNow - tsoBefore >= gap) this.#startedAt = now;
    this.#calledAt = [now, tsoNow];
  }

  report(client: NodeId, { startTs, reader }: Report, now: Micros): void {
    const readers = this.#readers;
    const name = `${client} ${reader ?? ''}`;
    // A named reader that dies is never replaced, so its entry has to expire.
    if (reader !== undefined)
      for (const [other, [, at]] of readers) if (now - at >= READER_GOOD_FOR) readers.delete(other);
    if (startTs === null) readers.delete(name);
    else readers.set(name, [startTs, now]);
  }

  /** What has to be written before it holds; empty if nothing moves. */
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

  /** A transaction that began at the safe point could come back after its locks are settled: it stays strictly behind. */
  #behindReaders(target: number, now: Micros): number {
    if (now - this.#startedAt < READER_GOOD_FOR) return 0;
    const alive = [...this.#readers.values()].filter(([, at]) => now - at < READER_GOOD_FOR);
    const oldestReader = alive.length === 0 ? null : Math.min(...alive.map(([startTs]) => startTs));
    // The client has already applied any switch or written rule, when it set `behindReaders`.
    const isBehind = decide(safePointBehindReaders, { safePoint: target, oldestReader }, []).holds;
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
