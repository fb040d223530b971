// Defines the components of the cluster that is active in this thread, and helpers that update them.

import type { ClusterEntry, ParkedPosition } from '../storage/cluster-list.ts';
import type { LiveCluster } from './live-cluster.ts';
import type { Playback } from './playback.ts';
import { WatchedCondition, type WatchedGoal } from './watched-condition.ts';
import type { Readers } from './readers.ts';

export interface ActiveCluster extends Pick<
  Readers,
  'lab' | 'underWay' | 'judging' | 'savepoints'
> {
  /** Replaced when a history that started in memory is written to IndexedDB. */
  live: LiveCluster;
  /** The engine version that an older history is upgraded to when it resumes. */
  readonly edition: number;
  /** The number of calls that are advancing time. */
  advancingCalls: number;
  readonly readers: Readers;
  /** The recording that is being played back, if any. */
  playback: Playback | null;
  /** The wait condition that animation frames are advancing time toward, if any. */
  shown: WatchedCondition | null;
  /** The cluster's list entry, set just before a switch to or from the Traffic view closes the cluster. */
  parkedAs?: ClusterEntry;
}

/** Stops playing back the recording, so that the user controls the cluster from now on. */
export function goLive(running: ActiveCluster): void {
  running.playback = null;
  running.live.conductor.goLive(running.edition);
}

/** Records that a call has started or stopped advancing time. */
export function setAdvancing(running: ActiveCluster, isAdvancing: boolean): void {
  running.advancingCalls += isAdvancing ? 1 : -1;
  running.live.setAdvancing(isAdvancing);
}

/** Continues the same history on a different set of disks. Call this inside `lab.serve`. */
export function replaceLive(running: ActiveCluster, live: LiveCluster): void {
  running.live = live;
  running.lab.attach(live.conductor);
  for (let call = 0; call < running.advancingCalls; call++) live.setAdvancing(true);
  if (running.playback === null) live.conductor.goLive(running.edition);
  else running.playback.attach(live.conductor);
}

export function parkedAt({ lab }: ActiveCluster, generation: number): ParkedPosition {
  const { commands, position } = lab.conductor;
  return { generation, commands: [...commands], stand: position, hash: lab.hash() };
}

/** Lets animation frames advance time until the goal is reached, in place of any earlier goal. */
export function watch<Answer>(running: ActiveCluster, goal: WatchedGoal<Answer>): Promise<Answer> {
  goLive(running);
  running.shown?.end();
  const condition = new WatchedCondition(running.lab, goal);
  running.shown = condition.settle() ? null : condition;
  return condition.answer;
}
