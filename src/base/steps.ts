// Long work, written as a generator that yields how much it has done. One caller finishes it at once, and another takes
// breaks.

/** Each number counts the keys, rows or operations that were handled since the last one. */
export type Steps<Result> = Generator<number, Result, void>;

export function finishSteps<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
