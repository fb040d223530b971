// Computes the cells (squares) of the links table. Each shows the state and message rate from one store to another.

import type { Command } from '../../../sim/command.ts';
import type { LinkProperties } from '../../../sim/network.ts';
import type { Micros, NodeId } from '../../../tikv/ids.ts';
import type { LinkState } from '../../state/cluster.ts';
import { isAlive } from '../cluster/selectors.ts';
import { linkKey, newLink, type World } from '../../state/world.ts';
import { faultOf } from '../../../sim/commands/all.ts';
import { linksAmong } from '../../../sim/commands/fault.ts';

export interface LinkSquare {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly state: 'self' | 'down' | 'cut' | 'open';
  /** The link is slower than the cluster's settings specify. */
  readonly slow: boolean;
  /** The link loses, duplicates or reorders messages. */
  readonly lossy: boolean;
  /** The number of messages in the last full virtual second. */
  readonly rate: number;
  /** The node at either end of the link that is down, if any. */
  readonly gone: NodeId | null;
  readonly properties: LinkProperties;
}

/** Returns a table cell for every ordered pair of stores. */
export const linkSquares = (world: World, stores: readonly NodeId[], now: Micros): LinkSquare[][] =>
  stores.map((from) => stores.map((to) => linkSquare(world, from, to, now)));

function linkSquare(world: World, from: NodeId, to: NodeId, now: Micros): LinkSquare {
  const defaults = newLink(world, from, to);
  const link = world.links[linkKey(from, to)] ?? defaults;
  const gone = [from, to].find((node) => !isAlive(world, node));
  const state = from === to ? 'self' : stateOf(link, gone !== undefined);
  const slow = link.latency > defaults.latency || link.jitter > defaults.jitter;
  const lossy = link.lossPerMillion + link.duplicatePerMillion + link.reorderPerMillion > 0;
  const rate = rateOf(link, now);
  const { latency, jitter, lossPerMillion, duplicatePerMillion, reorderPerMillion } = link;
  const properties = { latency, jitter, lossPerMillion, duplicatePerMillion, reorderPerMillion };
  return { from, to, state, slow, lossy, rate, gone: gone ?? null, properties };
}

function stateOf({ cut }: LinkState, isEndDown: boolean): LinkSquare['state'] {
  if (cut) return 'cut';
  return isEndDown ? 'down' : 'open';
}

function rateOf({ rateSecond, rateBefore, rateNow }: LinkState, now: Micros): number {
  const second = Math.floor(now / 1_000_000);
  if (rateSecond === second) return rateBefore;
  return rateSecond === second - 1 ? rateNow : 0;
}

/** Whether the command restores its links' normal latency without adding jitter or any other fault. */
export function isLinkRepair(world: World, command: Command): boolean {
  const fault = faultOf(command);
  if (fault?.timing === undefined) return false;
  const { latency, jitter } = fault.timing;
  return linksAmong(fault, Object.keys(world.nodes)).every(({ from, to }) => {
    const defaults = newLink(world, from, to);
    return latency === defaults.latency && jitter <= defaults.jitter;
  });
}

export const behaveAlike = (a: LinkProperties, b: LinkProperties): boolean =>
  a.latency === b.latency &&
  a.jitter === b.jitter &&
  a.lossPerMillion === b.lossPerMillion &&
  a.duplicatePerMillion === b.duplicatePerMillion &&
  a.reorderPerMillion === b.reorderPerMillion;
