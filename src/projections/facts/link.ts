// One direction of a link between two stores: its state, how busy it is, and the same in words.

import type { Micros, NodeId } from '../../tikv/ids.ts';
import { linkWords } from './broken.ts';
import type { LinkState } from '../state/cluster.ts';
import { newLink } from '../state/world.ts';
import { isAlive } from './questions.ts';
import { nodeName, plural } from '../state/format.ts';
import { linkKey, type World } from '../state/world.ts';

export interface LinkSquare {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly state: 'self' | 'down' | 'cut' | 'open';
  /** Slower than the cluster's settings say. */
  readonly slow: boolean;
  /** It loses, doubles or reorders. */
  readonly lossy: boolean;
  /** Messages in the last whole virtual second. */
  readonly rate: number;
  readonly latency: Micros;
  /** `S1 to S2, cut`. */
  readonly name: string;
  /** `S1 to S2: 30 ms ± 10 ms, 14 messages a second`. */
  readonly words: string;
}

/** From each of the stores to each. */
export const linkSquares = (world: World, stores: readonly NodeId[], now: Micros): LinkSquare[][] =>
  stores.map((from) => stores.map((to) => linkSquare(world, from, to, now)));

function linkSquare(world: World, from: NodeId, to: NodeId, now: Micros): LinkSquare {
  const usual = newLink(world, from, to);
  const link = world.links[linkKey(from, to)] ?? usual;
  const gone = [from, to].find((node) => !isAlive(world, node));
  const state = from === to ? 'self' : link.cut ? 'cut' : gone === undefined ? 'open' : 'down';
  const slow = link.latency > usual.latency || link.jitter > usual.jitter;
  const lossy = link.lossPerMillion + link.duplicatePerMillion + link.reorderPerMillion > 0;
  const rate = rateOf(link, now);
  const way = `${nodeName(from)} to ${nodeName(to)}`;
  const busy = state === 'open' ? [`${plural(rate, 'message')} a second`] : [];
  const marks = [
    ...(state === 'cut' ? ['cut'] : []),
    ...(state === 'down' ? [`${nodeName(gone ?? '')} is down`] : []),
    ...(slow ? ['slow'] : []),
    ...(lossy ? ['unfaithful'] : []),
    ...busy,
  ];
  return {
    from,
    to,
    state,
    slow,
    lossy,
    rate,
    latency: link.latency,
    name: state === 'self' ? `${nodeName(from)} itself` : `${way}, ${marks.join(', ')}`,
    words: `${way}: ${[state === 'cut' ? 'cut' : linkWords(link), ...busy].join(', ')}`,
  };
}

function rateOf({ rateSecond, rateBefore, rateNow }: LinkState, now: Micros): number {
  const second = Math.floor(now / 1_000_000);
  if (rateSecond === second) return rateBefore;
  return rateSecond === second - 1 ? rateNow : 0;
}
