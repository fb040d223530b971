// A reader regularly reports its timestamp to PD, so that garbage collection keeps the versions that it needs. (TiDB:
// pkg/domain/infosync ReportMinStartTS)
//
// A failed report is repeated. If PD hears none for 15 s, the reader is unprotected until the next one arrives. A read
// in the past outside a transaction is unprotected for its first 5 s. After PD's own outage or a jump of its clock, the
// safe point stays where it is for 15 s.

import { microsOf } from '../config.ts';
import { isOn } from '../rules/decide.ts';
import { REPORT_AGAIN_AFTER, REPORT_READER_EVERY } from './limits.ts';
import type { Calls } from './region-request.ts';
import { keepReporting, withdrawOwnReport } from './rules.ts';
import { clock, failed, isKept, type Part } from './wait.ts';

export interface ReaderStart {
  readonly startTs: number;
  /**
   * The timestamp that PD issued when the reader began. It serves as the reader's id, because `startTs` is not unique:
   * two readers can read at the same past timestamp.
   */
  readonly reader: number;
  /** True if `startTs` is already old, in which case the first report must be sent immediately. */
  readonly isOld: boolean;
}

/** Chooses a reader's start timestamp: `at` if it is given, or else a fresh one from PD. */
export function* startReader(calls: Calls, at: number | null): Part<ReaderStart> {
  const askedAt = yield* clock();
  const now = yield* calls.timestamp();
  if (at !== null && at > now) throw failed({ type: 'future-timestamp', at, now });
  const isLate = (yield* clock()) - askedAt >= microsOf(REPORT_READER_EVERY);
  const isOld = at !== null || (isLate && isOn(keepReporting, calls.broken));
  return { startTs: at ?? now, reader: now, isOld };
}

/**
 * Reports the reader's timestamp to PD at regular intervals. The reports for a transaction stop when it ends. For a
 * read outside a transaction, the caller must cancel them.
 */
export function* reportReader(
  calls: Calls,
  { startTs, reader, isOld }: ReaderStart,
  kind: 'transaction' | 'read',
): Part<void> {
  const { broken } = calls;
  const readerField = isOn(withdrawOwnReport, broken) && { reader };
  const call = { type: 'report-min-start-ts', startTs, ...readerField } as const;
  /** Sends one report, and returns the milliseconds to wait before the next. */
  function* report(): Part<number> {
    if (!isOn(keepReporting, broken)) yield* calls.anew().gcState(call);
    else {
      const answer = yield { type: 'ask-pd', call, atMostMs: REPORT_READER_EVERY };
      if (answer.type !== 'pd-answer') return REPORT_AGAIN_AFTER;
    }
    return REPORT_READER_EVERY;
  }
  let hasReported = isOld;
  for (let ms = isOld ? yield* report() : REPORT_READER_EVERY; ; ms = yield* report()) {
    yield { type: 'rest', ms };
    if (kind === 'transaction' && !(yield* isKept(startTs, null))) break;
    hasReported = true;
  }
  if (hasReported) yield* calls.anew().gcState({ ...call, startTs: null });
}
