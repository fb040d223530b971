// Tests the detector for raw scans that miss keys because the Python client ignored a Region error.
import { expect, test } from 'vitest';
import type { JournalRecord } from '../../sim/record.ts';
import { ignoredScanError } from './dropped-scan.ts';

const REFUSED = { ok: false, error: { type: 'EpochNotMatch' } };
const ANSWERED = { ok: true, response: { type: 'raw-scan', pairs: [] } };

/** Builds a journal with only the fields that the detector reads. */
const journalOf = (calls: readonly (readonly [string, string, object])[]) =>
  calls
    .flatMap(([rpc, startKey, result], op) => [
      {
        type: 'client/outside-sent',
        op,
        rpc,
        message: { type: 'kv-request', request: { startKey } },
      },
      { type: 'client/outside-answered', op, answer: { type: 'kv-response', result } },
    ])
    .map((event) => ({ at: 0, event }) as unknown as JournalRecord);

test.each([
  [
    'an ignored error',
    [
      ['RawScan', 'b', ANSWERED],
      ['RawScan', 'bm', REFUSED],
    ],
    'EpochNotMatch',
  ],
  ['no error', [['RawScan', 'b', ANSWERED]], undefined],
  [
    'an error and a retry',
    [
      ['RawScan', 'b', REFUSED],
      ['RawScan', 'b', ANSWERED],
    ],
    undefined,
  ],
  ['an error in a scan of other keys', [['RawScan', 'c', REFUSED]], undefined],
  ['an error in another call', [['RawDeleteRange', 'b', REFUSED]], undefined],
] as const)(
  'an incomplete scan is blamed on the client only if it ignored a Region error: %s',
  (_, calls, cause) => {
    expect(ignoredScanError(journalOf(calls), { from: 'b', to: 'c' })?.type).toBe(cause);
  },
);
