// Finds the periods in which a store was cut off from all other stores of its Region, for the Election figure.

import type { JournalRecord } from '../../../../sim/record.ts';
import type { Micros, NodeId } from '../../../../tikv/ids.ts';
import { linkKey } from '../../../state/world.ts';

export interface CutOff {
  readonly store: NodeId;
  readonly from: Micros;
  /** The end of the period, or null if it is ongoing. */
  to: Micros | null;
}

export function cutOffs(records: readonly JournalRecord[], stores: readonly NodeId[]): CutOff[] {
  const cut = new Set<string>();
  const found: CutOff[] = [];
  const isAlone = (store: NodeId): boolean =>
    stores.length > 1 &&
    stores.every(
      (other) =>
        other === store || (cut.has(linkKey(store, other)) && cut.has(linkKey(other, store))),
    );
  for (const { at, event } of records) {
    if (event.type !== 'network/cut' && event.type !== 'network/healed') continue;
    cut[event.type === 'network/cut' ? 'add' : 'delete'](linkKey(event.from, event.to));
    for (const store of stores) {
      const open = found.findLast((each) => each.store === store && each.to === null);
      if (open === undefined && isAlone(store)) found.push({ store, from: at, to: null });
      else if (open !== undefined && !isAlone(store)) open.to = at;
    }
  }
  return found;
}
