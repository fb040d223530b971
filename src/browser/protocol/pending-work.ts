// Tracks this thread's unfinished work: imports, calls to workers, and actions that wait for the browser. `settled` in
// ui/state waits until none is left. (architecture.md#the-clock-and-pending-work)

const pending = new Set<{ readonly name: string }>();

/** The name of a lesson's hidden lines as pending work. A film takes no frame while they run. */
export const UNSEEN_WORK = 'unseen';

/** Registers pending work until the returned function is called. */
export function beginWork(name: string): () => void {
  const work = { name };
  pending.add(work);
  return () => void pending.delete(work);
}

/** Registers pending work until the promise settles. */
export const asWork = <Result>(name: string, promise: Promise<Result>): Promise<Result> =>
  promise.finally(beginWork(name));

export const pendingWork = (): string[] => Array.from(pending, ({ name }) => name);
