// Shows the progress of long work on the command line. It writes to standard error, so that results can still be piped.

/** Work that finishes sooner than this prints nothing. */
const QUIET_MS = 2000;
/** A terminal shows one line that changes. A log gets a new line each time, so it gets fewer. */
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

  /** Safe to call often, because `words` is called only when a line is due. */
  show(words: () => string): void {
    const now = this.#wallMs();
    if (now < this.#dueMs) return;
    const { isTTY } = this.#out;
    this.#dueMs = now + (isTTY ? EVERY_MS.terminal : EVERY_MS.log);
    this.#isShown = true;
    this.#out.write(isTTY ? `\r${words()}\x1b[K` : `${words()}\n`);
  }

  /** Erases the terminal's line before anything else is printed. A log keeps its lines, so it gets `ending` instead. */
  clear(ending?: string): void {
    if (!this.#isShown) return;
    if (this.#out.isTTY) this.#out.write('\r\x1b[K');
    else if (ending !== undefined) this.#out.write(`${ending}\n`);
    this.#isShown = false;
  }
}
