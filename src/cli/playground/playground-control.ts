// The interface through which the page's server and the console inspect and control a running playground.

import type { ClusterLab } from '../../lab/lab.ts';
import type { FeedStatus } from '../../lab/recording/feed.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { Command } from '../../sim/command.ts';

export interface PlaygroundStatus extends FeedStatus {
  /** The offset between the timestamps that clients see and the simulation's own, as a decimal string. */
  readonly tsShift: string;
}

export interface PlaygroundControl {
  /** The current segment's simulation, which is replaced when a new segment starts. Read its conductor only inside `serve`. */
  readonly lab: ClusterLab;
  give(command: Command): Promise<RunAnswer>;
  run(line: string): Promise<RunAnswer>;
  setPaused(paused: boolean): void;
  status(): PlaygroundStatus;
}
