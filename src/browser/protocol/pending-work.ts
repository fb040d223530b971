// Counts the work that this thread has begun and not finished: imports, calls to workers, and actions that wait for the
// browser. `settled` in ui/state waits until none is left. (architecture.md#the-clock-and-pending-work)

const pending = new Set<{ readonly name: string }>();

/** The work is pending until the returned function is called. Its name only tells a developer what the page is waiting for. */
export function beginWork(name: string): () => void {
  const work = { name };
  pending.add(work);
  return () => void pending.delete(work);
}

/** The work is pending until the promise is fulfilled or rejected. */
export const asWork = <Result>(name: string, promise: Promise<Result>): Promise<Result> =>
  promise.finally(beginWork(name));

export const pendingWork = (): string[] => Array.from(pending, ({ name }) => name);
