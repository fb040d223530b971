// The lab, the only interface to a running cluster. It adds console lines and shareable links to lab-core.ts.

import type { Cut } from '../sim/replay.ts';
import { LabCore, type LabOptions } from './lab-core.ts';
import * as labParts from './lab-parts.ts';
import { linkToNow, linkToPast } from './links.ts';
import type { LinkMade } from './recording/moment-link.ts';
import { runLine, runSetupLine } from './run-line.ts';
import type { RunAnswer } from './verbs/answers.ts';

export type { LabOptions, Linking } from './lab-core.ts';

export class Lab extends LabCore {
  constructor(options: LabOptions) {
    super(options, () => labParts);
  }

  /** Runs one console line. See page-api.ts for the result. */
  run(line: string): Promise<RunAnswer> {
    return runLine(this, line);
  }

  /** Runs one line of a scene's `setup`. */
  runSetup(line: string, isOpening: boolean): Promise<RunAnswer> {
    return runSetupLine(this, line, isOpening);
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
