// Breaks a workload's measured waits down into the segments of a bar, and describes them in a sentence.

import { t } from '../../../language/translate.ts';
import type { NodeId } from '../../../tikv/ids.ts';
import type { WaitShare } from '../../state/bottleneck.ts';
import { nodeNames, series } from '../../state/format.ts';
import type { LoadCost } from '../../state/traffic.ts';
import { costLabel } from '../trace/span-words.ts';
import { ranked, waitsFor } from './wait-shares.ts';

export interface BreakdownPart {
  readonly cost: LoadCost;
  /** The label, such as `waiting in S1’s queue` or `network`. */
  readonly label: string;
  readonly percent: number;
}

/** The maximum number of stores that a segment's label lists by name. */
const NAMED_MAX = 3;

/** Returns the parts that are at least 1%, largest first. The largest absorbs the rounding error, so the total is 100. */
export function breakdownOf(waits: readonly WaitShare[]): BreakdownPart[] {
  const [largest, ...others] = ranked(waits, ({ cost }) => cost)
    .map(({ key: cost, share }) => ({
      cost,
      label: labelOf(cost, mainStores(waitsFor(waits, cost), share)),
      percent: Math.round(100 * share),
    }))
    .filter(({ percent }) => percent > 0);
  if (largest === undefined) return [];
  const percent = others.reduce((rest, other) => rest - other.percent, 100);
  return [{ ...largest, percent }, ...others];
}

const mainStores = (waits: readonly WaitShare[], total: number): NodeId[] =>
  ranked(waits, ({ nodes }) => nodes[0] ?? '')
    .filter(({ share }) => share >= total / 20)
    .map(({ key }) => key)
    .toSorted();

function labelOf(cost: LoadCost, stores: readonly NodeId[]): string {
  if (cost === 'latch') return t('waiting for a key');
  if (cost === 'answer') return t('waiting for undelivered messages');
  if (stores.length === 0 || stores.length > NAMED_MAX) return costLabel(cost);
  if (cost === 'busy')
    return t('{count, plural, one {{stores}’s queue} other {the queues of {stores}}}', {
      stores: nodeNames(stores),
      count: stores.length,
    });
  if (cost === 'disk')
    return t('{count, plural, one {{stores}’s disk} other {the disks of {stores}}}', {
      stores: nodeNames(stores),
      count: stores.length,
    });
  return costLabel(cost);
}

export const largestPartSentence = ({ label, percent }: BreakdownPart): string =>
  t('The largest share, {percent}%, goes to {label}.', { percent, label });

export const breakdownSentence = (parts: readonly BreakdownPart[]): string =>
  t('Where the time goes: {parts}.', {
    parts: series(parts.map(({ label, percent }) => t('{label} {percent}%', { label, percent }))),
  });
