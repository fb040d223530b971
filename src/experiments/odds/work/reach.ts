// Tracks which stores can reach each other, from a run's records alone. The odds' reruns fold no `World`, but must know
// whether a candidate could win.

import { isQuorum, membersOf } from '../../../projections/state/membership.ts';
import { linkKey } from '../../../projections/state/world.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { storeNode, type NodeId } from '../../../tikv/ids.ts';
import type { Region } from '../../../tikv/raftstore/region.ts';

export interface Reachability {
  /** The nodes that are up and not paused. */
  readonly running: readonly NodeId[];
  /** The links that are cut, each in one direction. */
  readonly cuts: readonly string[];
}

export const BEFORE_BOOT: Reachability = { running: [], cuts: [] };

/** Returns `reach` itself if the record changes nothing. */
export function reachAfter(reach: Reachability, { event }: JournalRecord): Reachability {
  switch (event.type) {
    case 'node/booted':
    case 'node/resumed':
      return { ...reach, running: [...reach.running, event.node] };
    case 'node/killed':
    case 'node/destroyed':
    case 'node/panicked':
    case 'node/paused':
      return { ...reach, running: reach.running.filter((node) => node !== event.node) };
    case 'network/cut':
      return { ...reach, cuts: [...reach.cuts, linkKey(event.from, event.to)] };
    case 'network/healed':
      return { ...reach, cuts: reach.cuts.filter((cut) => cut !== linkKey(event.from, event.to)) };
    default:
      return reach;
  }
}

/** Returns the Region as the record describes it, if it does. */
export function regionIn({ event }: JournalRecord): Region | null {
  if (event.type === 'raftstore/peer-started') return event.region;
  return event.type === 'raftstore/region-changed' ? event.to : null;
}

/** A replica that lags or restarts can describe its Region with members that are out of date. */
export const newerRegion = (known: Region | undefined, described: Region): Region =>
  known !== undefined && known.epoch.confVer > described.epoch.confVer ? known : described;

export function reachesMajority(
  { running, cuts }: Reachability,
  store: NodeId,
  region: Region,
): boolean {
  const isReached = (other: NodeId): boolean =>
    running.includes(other) &&
    !cuts.includes(linkKey(store, other)) &&
    !cuts.includes(linkKey(other, store));
  return isQuorum(membersOf(region), (peer) =>
    region.peers.some(({ id, storeId }) => id === peer && isReached(storeNode(storeId))),
  );
}
