// Connects a user program to an in-memory cluster that runs in the same thread.

import { Program } from '../lab/client/program.ts';
import { ProgramCalls } from '../lab/client/program-calls.ts';
import type { LabCore } from '../lab/core/lab-core.ts';
import { beginLine } from '../lab/run-line.ts';

/** A test may install fake timers later, and a bundle for a browser has no `process`. */
const defer: (then: () => void) => void = globalThis.process?.nextTick?.bind(process) ?? setTimeout;

/** A tick scheduled from a microtask runs after all microtasks, but before any timer or I/O, whose timing would vary. */
const quiet = (): Promise<void> => Promise.resolve().then(() => new Promise((done) => defer(done)));

export function programOn(lab: LabCore): Program {
  const calls = new ProgramCalls();
  return new Program({
    quiet,
    warn: (warning) => console.warn(warning),
    // As in the page, every part of the program receives its answers before the next call changes anything.
    start: (id, call) =>
      quiet().then(() => calls.start(lab, id, call, (line) => beginLine(lab, line))),
    move: () => calls.move(lab),
  });
}
