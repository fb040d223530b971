// Implements the page's RPC calls for listing, branching and switching the open cluster's histories (timelines).

import type { crashFallbacks, HistoryCalls } from '../protocol/protocol.ts';
import type { ClusterHistories } from './cluster-histories.ts';

/** Queues `work` behind earlier calls, or returns `otherwise` if no cluster is running. */
type InTurn = <T>(work: (histories: ClusterHistories) => Promise<T>, otherwise: T) => Promise<T>;

export const historyCalls = (
  none: () => ReturnType<typeof crashFallbacks>,
  on: InTurn,
): HistoryCalls => ({
  'histories.list': () => on((of) => of.list(), none()['histories.list']),
  'histories.actAt': (cut, act) => on((of) => of.actAt(cut, act), none()['histories.actAt']),
  'histories.prepare': (cut) => on((of) => of.prepare(cut), undefined),
  'histories.backTo': (cut) => on((of) => of.backTo(cut), none()['histories.backTo']),
  'histories.open': (number) => on((of) => of.open(number), none()['histories.open']),
  'histories.adopt': (recording, name) =>
    on((of) => of.adopt(recording, name), none()['histories.adopt']),
  'histories.undo': (which) => on((of) => of.undo(which), none()['histories.undo']),
  'histories.rename': (number, name) =>
    on((of) => of.rename(number, name), none()['histories.rename']),
  'histories.remove': (number) => on((of) => of.remove(number), none()['histories.remove']),
  'histories.export': (number) => on((of) => of.export(number), none()['histories.export']),
  'histories.link': (number) => on((of) => of.link(number), none()['histories.link']),
});
