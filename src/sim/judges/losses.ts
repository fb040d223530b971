// What an unsafe recovery has lost, as far as the journal shows. A Region's entries are first applied in order, so all
// that a survivor lacks was applied after one place in the journal. The judges excuse that, and nothing else.

import type { Bytes } from '../../base/bytes.ts';
import type { RegionId } from '../../tikv/ids.ts';
import { boundOf, type KeySpace } from '../../tikv/raftstore/key-space.ts';
import { regionHolds, type Region } from '../../tikv/raftstore/region.ts';
import type { JournalRecord } from '../record.ts';
import type { RecordOf } from './record-of.ts';

/** Everything that was applied to the keys of `region` after record `since` and before record `until` is gone. */
export interface Loss {
  readonly region: Region;
  readonly since: number;
  readonly until: number;
  /** The last entry that survives. */
  readonly kept: number;
  /** False if the survivor is further behind than anybody remembers. Then `since` is 0, and some of it may survive. */
  readonly isExact: boolean;
}

export const isLostKey = (loss: Loss, space: KeySpace, key: Bytes): boolean =>
  regionHolds(loss.region, boundOf(space, key));

/** The term and the record of each entry's first application, from entry `base` on. */
interface Firsts {
  base: number;
  readonly terms: number[];
  readonly records: number[];
  /** The record at which another Region took over its keys. */
  mergedAt: number | null;
}

/** Plain data, so that a structured clone can copy it. */
export type AppliedOrder = Map<RegionId, Firsts>;

/** Entries remembered per Region: between this many and twice as many. */
const KEPT = 2048;

export function noteApplied(
  order: AppliedOrder,
  { event, n }: RecordOf<'raftstore/applied'>,
): void {
  const firsts = order.get(event.region);
  if (firsts === undefined || event.index !== firsts.base + firsts.terms.length) return;
  firsts.terms.push(event.term);
  firsts.records.push(n);
  if (firsts.terms.length < 2 * KEPT) return;
  firsts.base += KEPT;
  firsts.terms.splice(0, KEPT);
  firsts.records.splice(0, KEPT);
}

/** Takes any record but `raftstore/applied`. Returns the loss that it causes, or null. */
export function noteLoss(order: AppliedOrder, { event, n }: JournalRecord): Loss | null {
  switch (event.type) {
    case 'raftstore/peer-started': {
      const known = order.get(event.region.id);
      if (known === undefined || event.applied >= known.base + known.terms.length)
        order.set(event.region.id, {
          base: event.applied,
          terms: [0],
          records: [n],
          mergedAt: null,
        });
      return null;
    }
    case 'raftstore/region-merged': {
      const source = order.get(event.source.id);
      if (source !== undefined) source.mergedAt ??= n;
      return null;
    }
    case 'raftstore/region-recreated':
      return { region: event.described, since: 0, until: n, kept: 0, isExact: true };
    case 'raftstore/region-salvaged': {
      const firsts = order.get(event.from.id);
      const since = firsts?.records[lastKept(firsts, event) - firsts.base];
      return {
        region: event.described,
        since: since ?? 0,
        until: n,
        kept: 0,
        isExact: since !== undefined,
      };
    }
    case 'raftstore/leader-forced':
      return forced(order, event, n);
    default:
      return null;
  }
}

/** The last applied entry that a survivor has. */
function lastKept(
  { base, terms }: Firsts,
  { applied, tail }: { readonly applied: number; readonly tail: readonly number[] },
): number {
  let kept = applied;
  while (kept - applied < tail.length && terms[kept + 1 - base] === tail[kept - applied]) kept += 1;
  return kept;
}

function forced(
  order: AppliedOrder,
  { described: region, applied, tail }: RecordOf<'raftstore/leader-forced'>['event'],
  until: number,
): Loss | null {
  const firsts = order.get(region.id);
  if (firsts === undefined) return null;
  const { base, terms, records, mergedAt } = firsts;
  firsts.mergedAt = null;
  if (applied < base) {
    order.set(region.id, { base: applied, terms: [0], records: [until], mergedAt: null });
    return { region, since: 0, until, kept: applied, isExact: false };
  }
  const kept = lastKept(firsts, { applied, tail });
  const since = kept + 1 - base < terms.length ? (records[kept - base] ?? 0) : mergedAt;
  terms.length = records.length = Math.min(terms.length, kept + 1 - base);
  return since === null ? null : { region, since, until, kept, isExact: true };
}
