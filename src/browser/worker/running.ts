// The parts of the cluster that runs in this thread, and the changes that calls make to them.

import type { LabCore } from '../../lab/lab-core.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { LiveCluster } from './live-cluster.ts';
import type { Judging } from './judging.ts';
import type { Playback } from './playback.ts';
import type { WatchedCondition } from './watched-condition.ts';
import type { Activity } from './activity.ts';
import type { Readers } from './readers.ts';
import type { Savepoints } from './savepoints.ts';

export interface Running {
  readonly lab: LabCore;
  /** It is replaced when a history that began in memory gets its disks. */
  live: LiveCluster;
  /** An older history is upgraded to this edition when it goes on. */
  readonly edition: number;
  /** How many calls are moving time. */
  movers: number;
  readonly readers: Readers;
  readonly underWay: Activity;
  readonly judging: Judging;
  readonly savepoints: Savepoints;
  /** The recording that is followed. */
  playback: Playback | null;
  /** What frames move time towards. */
  shown: WatchedCondition | null;
  /** Set when a switch to or from Traffic is about to end this cluster. */
  parkedAs?: ClusterEntry;
}

/** From here on the history is the visitor's own: no recording is followed any more. */
export function goLive(running: Running): void {
  running.playback = null;
  running.live.conductor.goLive(running.edition);
}

/** A call begins or ceases to move time. */
export function moves(running: Running, does: boolean): void {
  running.movers += does ? 1 : -1;
  running.live.moves(does);
}

/** The same history goes on over other disks. Call it in the lab's turn. */
export function replaceLive(running: Running, live: LiveCluster): void {
  running.live = live;
  running.lab.attach(live.conductor);
  for (let mover = 0; mover < running.movers; mover++) live.moves(true);
  if (running.playback === null) live.conductor.goLive(running.edition);
  else running.playback.attach(live.conductor);
}
