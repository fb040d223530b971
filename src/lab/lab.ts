// Defines `ClusterLab`, the single API through which the page, the CLI and tests control a simulated cluster. It extends
// core/lab-core.ts with console commands and shareable links.

import type { Wording } from '../projections/explanations/narrator/narration.ts';
import type { Cut } from '../sim/replay.ts';
import { LabCore, type LabOptions } from './core/lab-core.ts';
import * as labParts from './core/deferred-parts.ts';
import { linkToNow, linkToPast } from './core/create-link.ts';
import { beginSettle } from './core/settle.ts';
import type { LinkMade } from './recording/moment-link.ts';
import { runLine, runSetupLine } from './run-line.ts';
import type { LineWait, LineWaitAnswer } from './script-runs/line-wait.ts';
import type { RunAnswer } from './verbs/answers.ts';

export type { LabOptions, LinkProgress } from './core/lab-core.ts';

export class ClusterLab extends LabCore {
  constructor(options: LabOptions) {
    super(options, () => labParts);
  }

  /** Runs one console line. See page-api.ts for the result. */
  run(line: string): Promise<RunAnswer> {
    return runLine(this, line);
  }

  /** Runs one line of a scene's `setup`. `isOpening` marks it as a new cluster's initial data, which Undo keeps. */
  runSetup(line: string, isOpening: boolean): Promise<RunAnswer> {
    return runSetupLine(this, line, isOpening);
  }

  /** Waits before or after one of a scene's lines, as a script does. */
  async awaitLine(wait: LineWait): Promise<LineWaitAnswer> {
    const polled = (await import('./script-runs/line-wait.ts')).beginLineWait(this, wait);
    return this.waits.finish(() => beginSettle(this, polled, polled.answer));
  }

  /** Returns what Loom says about the cluster now, for a lesson's step that has no text of its own. */
  async headline(): Promise<Wording> {
    return (await import('./explain/headline.ts')).headlineOf(this);
  }

  /** Returns a URL fragment that opens the current moment. */
  link(): LinkMade {
    return linkToNow(this);
  }

  /** Returns a URL fragment that opens a past moment. */
  linkTo(cut: Cut): Promise<LinkMade> {
    return linkToPast(this, cut);
  }
}
