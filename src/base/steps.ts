// Represents a long computation as a generator that yields its progress, so a caller can run it all at once or pause
// between steps.

/** Each yielded number is the count of keys, rows or operations processed since the previous yield. */
export type Steps<Result> = Generator<number, Result, void>;

export function finishSteps<Result>(steps: Steps<Result>): Result {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
