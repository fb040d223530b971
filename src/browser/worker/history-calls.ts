// Implements the page's RPC calls for listing, branching and switching the open cluster's histories (timelines).

import type { crashFallbacks, HistoryCalls } from '../protocol/protocol.ts';
import type { ClusterHistories } from './cluster-histories.ts';

/** Queues `work` behind earlier calls, or returns `otherwise` if no cluster is running. */
type InTurn = <T>(work: (histories: ClusterHistories) => Promise<T>, otherwise: T) => Promise<T>;

export const historyCalls = (
  fallbacks: () => ReturnType<typeof crashFallbacks>,
  inTurn: InTurn,
): HistoryCalls => ({
  'histories.list': () => inTurn((histories) => histories.list(), fallbacks()['histories.list']),
  'histories.actAt': (cut, act) =>
    inTurn((histories) => histories.actAt(cut, act), fallbacks()['histories.actAt']),
  'histories.prepare': (cut) => inTurn((histories) => histories.prepare(cut), undefined),
  'histories.backTo': (cut) =>
    inTurn((histories) => histories.backTo(cut), fallbacks()['histories.backTo']),
  'histories.open': (number) =>
    inTurn((histories) => histories.open(number), fallbacks()['histories.open']),
  'histories.adopt': (recording, name) =>
    inTurn((histories) => histories.adopt(recording, name), fallbacks()['histories.adopt']),
  'histories.undo': (which) =>
    inTurn((histories) => histories.undo(which), fallbacks()['histories.undo']),
  'histories.rename': (number, name) =>
    inTurn((histories) => histories.rename(number, name), fallbacks()['histories.rename']),
  'histories.remove': (number) =>
    inTurn((histories) => histories.remove(number), fallbacks()['histories.remove']),
  'histories.export': (number) =>
    inTurn((histories) => histories.export(number), fallbacks()['histories.export']),
  'histories.link': (number) =>
    inTurn((histories) => histories.link(number), fallbacks()['histories.link']),
});
