// Connects a user program to an in-memory cluster that runs in the same thread.

import { Program } from '../lab/client/program.ts';
import { ProgramCalls } from '../lab/client/program-calls.ts';
import type { LabCore } from '../lab/core/lab-core.ts';
import { beginLine } from '../lab/run-line.ts';

/** `process.nextTick`, or `setTimeout` in a browser. It is captured on load, before a test can install fake timers. */
const defer: (then: () => void) => void = globalThis.process?.nextTick?.bind(process) ?? setTimeout;

/** Resolves after all pending microtasks but before any timer or I/O callback, whose timing would be nondeterministic. */
const quiet = (): Promise<void> => Promise.resolve().then(() => new Promise((done) => defer(done)));

export function programOn(lab: LabCore): Program {
  const calls = new ProgramCalls();
  return new Program({
    quiet,
    warn: (warning) => console.warn(warning),
    // Let the program handle all pending results before the next call starts, as it would in the page.
    start: (id, call) =>
      quiet().then(() => calls.start(lab, id, call, (line) => beginLine(lab, line))),
    move: () => calls.move(lab),
  });
}
