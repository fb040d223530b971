// The lab is the only interface to a running cluster: all that lab-core.ts does, console lines, and links.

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

  /** One console line. See page-api.ts for what it answers. */
  run(line: string): Promise<RunAnswer> {
    return runLine(this, line);
  }

  /** One line of a scene's `setup`. */
  runSetup(line: string, isOpening: boolean): Promise<RunAnswer> {
    return runSetupLine(this, line, isOpening);
  }

  /** The fragment of an address that leads to this moment. */
  link(): LinkMade {
    return linkToNow(this);
  }

  /** The same for a past moment. */
  linkTo(cut: Cut): Promise<LinkMade> {
    return linkToPast(this, cut);
  }
}
