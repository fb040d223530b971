// Implements the page's RPC calls for listing, branching and switching the open cluster's histories (timelines).

import type { crashFallbacks, HistoryCalls } from '../protocol/protocol.ts';
import type { ClusterHistories } from './cluster-histories.ts';

/** Queues `work` behind earlier calls, or returns `fallback` if no cluster is running. */
type Enqueue = <T>(
  work: (histories: ClusterHistories) => Promise<T>,
  fallback: NoInfer<T>,
) => Promise<T>;

export const historyCalls = (
  fallbacks: () => ReturnType<typeof crashFallbacks>,
  enqueue: Enqueue,
): HistoryCalls => ({
  'histories.list': () => enqueue((histories) => histories.list(), fallbacks()['histories.list']),
  'histories.actAt': (cut, act) =>
    enqueue((histories) => histories.actAt(cut, act), fallbacks()['histories.actAt']),
  'histories.prepare': (cut) => enqueue((histories) => histories.prepare(cut), undefined),
  'histories.backTo': (cut) =>
    enqueue((histories) => histories.backTo(cut), fallbacks()['histories.backTo']),
  'histories.open': (number) =>
    enqueue((histories) => histories.open(number), fallbacks()['histories.open']),
  'histories.adopt': (recording, name) =>
    enqueue((histories) => histories.adopt(recording, name), fallbacks()['histories.adopt']),
  'histories.undo': (which) =>
    enqueue((histories) => histories.undo(which), fallbacks()['histories.undo']),
  'histories.rename': (number, name) =>
    enqueue((histories) => histories.rename(number, name), fallbacks()['histories.rename']),
  'histories.remove': (number) =>
    enqueue((histories) => histories.remove(number), fallbacks()['histories.remove']),
  'histories.export': (number) =>
    enqueue((histories) => histories.export(number), fallbacks()['histories.export']),
  'histories.link': (number) =>
    enqueue((histories) => histories.link(number), fallbacks()['histories.link']),
});
