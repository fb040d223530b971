// Runs asynchronous work one piece at a time.

/** Returns a function that starts its work once all earlier work has ended, even if that failed. */
export function workQueue(): <T>(work: () => Promise<T> | T) => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    const result = last.then(work);
    last = result.catch(() => undefined);
    return result;
  };
}
