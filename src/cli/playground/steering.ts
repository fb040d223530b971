// What the page's server and the console may see of a running playground, and do to it.

import type { Lab } from '../../lab/lab.ts';
import type { PlaygroundStatus as TabStatus } from '../../lab/recording/feed.ts';
import type { RunAnswer } from '../../lab/verbs/answers.ts';
import type { Command } from '../../sim/command.ts';

export interface PlaygroundStatus extends TabStatus {
  /** What a program's timestamps are ahead of Loom's, as a decimal number. */
  readonly tsShift: string;
}

export interface Steering {
  /**
   * The lab of the current segment. After a rollover it is another object, whose recording begins with the disks. Read its
   * conductor inside `serve`.
   */
  readonly lab: Lab;
  give(command: Command): Promise<RunAnswer>;
  run(line: string): Promise<RunAnswer>;
  setPaused(paused: boolean): void;
  status(): PlaygroundStatus;
}
