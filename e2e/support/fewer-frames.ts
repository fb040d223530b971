// Lowers the page's frame rate in tests. Without a GPU, 60 fps uses a whole core while the simulation runs, and a tenth
// of a core while it is paused.

/**
 * Runs in the page, and limits it to about 10 frames a second, like a slow machine. The simulation runs just as fast,
 * because it follows the wall clock. Frames are not delayed when a test is probably waiting for them: after input, in
 * `settled`, after an update from a stopped cluster, and at full speed.
 */
export function drawFewerFrames(): void {
  const PAUSE_MS = 80;
  const EAGER_FRAMES = 3;
  const request = requestAnimationFrame;
  const waiting = new Map<number, FrameRequestCallback>();
  let lastId = 0;
  let eager = 0;
  let requested = false;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const frame = (now: number) => {
    requested = false;
    eager = Math.max(0, eager - 1);
    for (const id of Array.from(waiting.keys())) {
      const callback = waiting.get(id);
      waiting.delete(id);
      try {
        callback?.(now);
      } catch (error) {
        reportError(error);
      }
    }
  };
  const requestNow = () => {
    clearTimeout(timer);
    timer = undefined;
    if (!requested) request(frame);
    requested = true;
  };
  const hurry = () => {
    eager = EAGER_FRAMES;
    requestNow();
  };

  window.requestAnimationFrame = (callback) => {
    waiting.set((lastId += 1), callback);
    const status = window.lab?.status();
    if (eager > 0 || (status?.playing && status.speed === 'max')) requestNow();
    else if (!requested) timer ??= setTimeout(requestNow, PAUSE_MS);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => void waiting.delete(id);

  for (const type of ['keydown', 'pointerdown', 'pointermove', 'click', 'resize', 'awaited'])
    addEventListener(type, hurry, { capture: true });
  window.Worker = class extends Worker {
    constructor(...args: ConstructorParameters<typeof Worker>) {
      super(...args);
      this.addEventListener('message', () => window.lab?.status().playing || hurry());
    }
  };
}
