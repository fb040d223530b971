// Uses the journal to detect a known bug in the Python client's raw scans. See playground.md#faults-of-the-clients.

import { isInRange, type Bytes } from '../../base/bytes.ts';
import {
  endedBy,
  exchangeOf,
  requestStatusOf,
  requestKeys,
  regionErrorIn,
} from '../../projections/topics/programs/wire.ts';
import type { ProgramRpc } from '../../projections/state/program.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { RegionError } from '../../tikv/raftstore/message.ts';

/** Returns the Region error that a raw scan of these keys received, if the client never retried the failed part. */
export function ignoredScanError(
  records: readonly JournalRecord[],
  keys: { readonly from: Bytes; readonly to: Bytes },
): RegionError | null {
  const byOp = new Map<number, ProgramRpc>();
  for (const { event, at } of records) {
    if (event.type === 'client/outside-sent' && event.rpc === 'RawScan')
      byOp.set(event.op, exchangeOf(event, at));
    if (event.type !== 'client/outside-answered') continue;
    const scan = byOp.get(event.op);
    if (scan !== undefined) byOp.set(event.op, endedBy(scan, event, at));
  }
  const startOf = ({ message }: ProgramRpc): Bytes => requestKeys(message)[0] ?? '';
  const scans = [...byOp.values()].filter((scan) => isInRange(startOf(scan), keys));
  const wasRetried = (refused: ProgramRpc): boolean =>
    scans.some(
      (scan) =>
        scan.op > refused.op &&
        startOf(scan) === startOf(refused) &&
        requestStatusOf(scan) === 'ok',
    );
  const ignored = scans.find((scan) => regionErrorIn(scan) !== null && !wasRetried(scan));
  return ignored === undefined ? null : regionErrorIn(ignored);
}
