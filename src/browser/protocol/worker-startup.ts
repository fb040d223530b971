// Waits a limited time for a new worker's first message. A browser may fail to start a worker without reporting an
// error. The caller then does the work in its own thread, with the same results.

const TIMEOUT_SECONDS = 10;
/** A shorter timeout, used once a worker has timed out. Nodes start one at a time, so full timeouts would add up. */
const NEXT_TIMEOUT_SECONDS = 2;

interface StartingWorker {
  terminate(): void;
  addEventListener(type: 'error', listener: () => void): void;
}

let didLastTimeOut = false;

/** Resolves with true when `greeting` does. If the worker fails or stays silent, terminates it and resolves with false. */
export async function awaitStartup(
  worker: StartingWorker,
  greeting: Promise<unknown>,
): Promise<boolean> {
  let secondsLeft = didLastTimeOut ? NEXT_TIMEOUT_SECONDS : TIMEOUT_SECONDS;
  let timer: ReturnType<typeof setInterval> | undefined;
  const outcome = await new Promise<'started' | 'error' | 'timeout'>((resolve) => {
    // Count ticks rather than elapsed time, so that periods when this thread was busy or asleep do not count.
    timer = setInterval(() => {
      secondsLeft -= 1;
      if (secondsLeft === 0) resolve('timeout');
    }, 1000);
    worker.addEventListener('error', () => resolve('error'));
    greeting.then(
      () => resolve('started'),
      () => resolve('error'),
    );
  });
  clearInterval(timer);
  didLastTimeOut = outcome === 'timeout';
  if (outcome !== 'started') worker.terminate();
  return outcome === 'started';
}
