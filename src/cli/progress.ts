// Shows the progress of long-running work. It writes to standard error, so that results can still be piped.

/** Work that finishes sooner than this prints nothing. */
const QUIET_MS = 2000;
/** The update interval. It is longer for a log, where each update adds a line instead of overwriting one. */
const EVERY_MS = { terminal: 200, log: 5000 };

type Output = Pick<NodeJS.WriteStream, 'write' | 'isTTY'>;

export class TerminalProgress {
  readonly #out: Output;
  readonly #wallMs: () => number;
  #dueMs: number;
  #isShown = false;

  constructor(out: Output = process.stderr, wallMs = () => performance.now()) {
    this.#out = out;
    this.#wallMs = wallMs;
    this.#dueMs = wallMs() + QUIET_MS;
  }

  /** Shows the progress text. Safe to call often, because `words` is evaluated only when an update is due. */
  show(words: () => string): void {
    const now = this.#wallMs();
    if (now < this.#dueMs) return;
    const { isTTY } = this.#out;
    this.#dueMs = now + (isTTY ? EVERY_MS.terminal : EVERY_MS.log);
    this.#isShown = true;
    this.#out.write(isTTY ? `\r${words()}\x1b[K` : `${words()}\n`);
  }

  /** Erases the progress line from a terminal. A log cannot be erased, so `ending` is appended to it instead. */
  clear(ending?: string): void {
    if (!this.#isShown) return;
    if (this.#out.isTTY) this.#out.write('\r\x1b[K');
    else if (ending !== undefined) this.#out.write(`${ending}\n`);
    this.#isShown = false;
  }
}
