// Compares range and hash partitioning by running the same keys, scan and writes on a separate cluster. TiKV supports
// only ranges, so hashing is done the way an application would: each key is prefixed with its hash, and each hash gets
// its own Region.

import type { Bytes } from '../base/bytes.ts';
import { MEANINGS } from '../lab/dialects/meanings.ts';
import { startInMemory } from '../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../lab/lab.ts';
import { refuse, type Read } from '../lab/recording/recording-format.ts';
import { t } from '../language/translate.ts';
import {
  placementOf,
  type KeyPlacement,
  type ScanRange,
} from '../projections/topics/pd/placement.ts';
import type { Command } from '../sim/command.ts';
import type { PlainRequest } from '../tikv/client/request.ts';

export interface PlacementTrial {
  readonly by: 'range' | 'hash';
  /** The start keys of all ranges except the first. Hashing uses the same number of Regions. */
  readonly borders: readonly Bytes[];
  readonly keys: readonly Bytes[];
  readonly scan: ScanRange | null;
  /** The keys that are written after the scan. */
  readonly written: readonly Bytes[];
}

export const TRIAL_REGIONS_MAX = 6;
export const TRIAL_KEYS_MAX = 100;

/** Wait until the leader has sent PD a heartbeat, because PD cannot split the Region before that. */
// Untranslated: this is an expression.
const PD_IS_READY = 'now > 3000 && quiet()';
const ALL_ENDED = 'ops().every(o => o.ended)';
// Untranslated: this is an expression.
const hasRegions = (count: number): string => `regions().length == ${count} && quiet()`;

/** Runs the comparison on a new in-memory cluster. The keys in the result have their hash prefix removed. */
export async function runTrial(
  trial: PlacementTrial,
): Promise<Read<{ readonly placement: KeyPlacement }>> {
  const { by, borders, keys, scan, written } = trial;
  const count = borders.length + 1;
  if (count > TRIAL_REGIONS_MAX || keys.length + written.length > TRIAL_KEYS_MAX)
    return refuse(
      t('This picture compares up to {regions} Regions and {keys} keys.', {
        regions: TRIAL_REGIONS_MAX,
        keys: TRIAL_KEYS_MAX,
      }),
    );
  const hashes = Array.from({ length: count }, (_, hash) => hash);
  const put = (key: Bytes): Command =>
    request({ type: 'put', key: by === 'hash' ? `${crc32(key) % count}/${key}` : key, value: '1' });
  const scans = scan === null ? [] : [scan];
  const hashRanges = (range: ScanRange) => hashes.map((hash) => withinHash(hash, range));
  const ranges = by === 'hash' ? scans.flatMap(hashRanges) : scans;
  const splits = by === 'hash' ? hashes.slice(1).map((hash) => `${hash}/`) : borders;
  const lab = await startInMemory({ seed: 2, dialect: MEANINGS.early.dialect });
  const problem =
    (await play(lab, [], PD_IS_READY)) ??
    (await play(lab, splits.length === 0 ? [] : [splitAt(splits)], hasRegions(count))) ??
    (await play(lab, keys.map(put), ALL_ENDED)) ??
    (await play(lab, ranges.map(scanOf), ALL_ENDED)) ??
    (await play(lab, written.map(put), ALL_ENDED));
  if (problem !== null) return refuse(problem);
  const placement = placementOf(lab.world, Math.max(1, ranges.length));
  return { ok: true, placement: by === 'hash' ? withoutHashes(placement, scan) : placement };
}

/** Returns the reason for a failure, or null on success. */
async function play(
  lab: ClusterLab,
  commands: readonly Command[],
  until: string,
): Promise<string | null> {
  for (const command of commands) {
    const result = await lab.give(command);
    if (!result.ok) return result.reason;
  }
  const answer = await lab.until(until, { within: '30s' });
  return answer.met ? null : answer.why;
}

const request = (raw: PlainRequest): Command => ({
  type: 'request',
  client: 'c1',
  request: raw,
});

const scanOf = (range: ScanRange): Command => request({ type: 'scan', ...range });

const splitAt = (keys: readonly Bytes[]): Command => ({
  type: 'pd',
  request: { type: 'split-region', region: 1, policy: 'usekey', keys, space: 'raw' },
});

/** Returns the scan's range within one hash prefix. An unbounded scan ends at `0`, the byte right after `/`. */
const withinHash = (hash: number, { from, to, limit }: ScanRange): ScanRange => ({
  from: `${hash}/${from}`,
  to: to === '' ? `${hash}0` : `${hash}/${to}`,
  limit,
});

const stripHash = (keys: readonly Bytes[]): Bytes[] => keys.map((key) => key.slice('0/'.length));

/** Strips the hash prefixes, and merges the scans into one sorted result up to the limit, as a client would. */
const withoutHashes = (placed: KeyPlacement, scan: ScanRange | null): KeyPlacement => ({
  regions: placed.regions.map((region) => ({
    ...region,
    keys: stripHash(region.keys),
    written: stripHash(region.written),
  })),
  scan,
  found: stripHash(placed.found).toSorted().slice(0, scan?.limit),
  written: stripHash(placed.written),
});

/** The same CRC-32 as zlib's, so that a student can check where a key goes. */
function crc32(bytes: Bytes): number {
  let crc = ~0;
  for (let i = 0; i < bytes.length; i++) {
    crc ^= bytes.charCodeAt(i);
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}
