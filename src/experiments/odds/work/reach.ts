// Tracks which stores can reach each other, from a run's records alone. The odds' reruns fold no `World`, but must know
// whether a candidate could win.

import { isQuorum, membersOf } from '../../../projections/state/membership.ts';
import { linkKey } from '../../../projections/state/world.ts';
import { holdsAfter, holdsVote } from '../../../projections/topics/network/holds.ts';
import type { HoldFilter } from '../../../sim/network.ts';
import type { JournalRecord } from '../../../sim/record.ts';
import { storeNode, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import type { Region } from '../../../tikv/raftstore/region.ts';

export interface Reachability {
  /** The nodes that are up and not paused. */
  readonly running: readonly NodeId[];
  /** The links that are cut, each in one direction. */
  readonly cuts: readonly string[];
  readonly holds: readonly HoldFilter[];
}

export const BEFORE_BOOT: Reachability = { running: [], cuts: [], holds: [] };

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
    case 'command/given': {
      const holds = holdsAfter(reach.holds, event.command);
      return holds === reach.holds ? reach : { ...reach, holds };
    }
    default:
      return reach;
  }
}

/** Who can vote in one Region. */
export interface Electorate {
  readonly described: Region | null;
  /** The stores that have a replica to vote with. One that is starting, or has not applied the split yet, has none. */
  readonly open: readonly NodeId[];
}

export const BEFORE_REGION: Electorate = { described: null, open: [] };

/** Returns the Region that the record is about, if any. */
export function regionIdIn({ event }: JournalRecord): RegionId | null {
  if (event.type === 'raftstore/peer-started') return event.region.id;
  return 'region' in event && typeof event.region === 'number' ? event.region : null;
}

export function electorateAfter(
  known: Electorate,
  region: RegionId,
  record: JournalRecord,
): Electorate {
  const { id, event } = record;
  const without = (store: NodeId): NodeId[] => known.open.filter((each) => each !== store);
  if (event.type === 'node/booted') return { ...known, open: without(event.node) };
  if (regionIdIn(record) !== region) return known;
  switch (event.type) {
    case 'raftstore/peer-started':
      return {
        described: newerRegion(known.described, event.region),
        open: [...without(id.node), id.node],
      };
    case 'raftstore/peer-created':
      return { ...known, open: [...without(id.node), id.node] };
    case 'raftstore/region-changed':
      return { ...known, described: newerRegion(known.described, event.to) };
    default:
      return known;
  }
}

/** A replica that lags or restarts can describe its Region with members that are out of date. */
const newerRegion = (known: Region | null, described: Region): Region =>
  known !== null && known.epoch.confVer > described.epoch.confVer ? known : described;

export function reachesMajority(
  { running, cuts, holds }: Reachability,
  store: NodeId,
  { described: region, open }: Electorate,
): boolean {
  const isReached = (other: NodeId): boolean =>
    running.includes(other) &&
    (other === store ||
      (open.includes(other) &&
        !cuts.includes(linkKey(store, other)) &&
        !cuts.includes(linkKey(other, store)) &&
        !holds.some((hold) => holdsVote(hold, store, other))));
  return (
    region !== null &&
    isQuorum(membersOf(region), (peer) =>
      region.peers.some(({ id, storeId }) => id === peer && isReached(storeNode(storeId))),
    )
  );
}
