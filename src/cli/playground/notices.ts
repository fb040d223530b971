// Prints each notice once, no matter how long a client retries, so that a program cannot flood the terminal.

import { escapeControls } from '../../base/printable.ts';

/** A notice is printed again only if it has not occurred for this long, which exceeds any client's retry interval. */
const QUIET_MS = 30_000;
/** The maximum number of distinct recent notices. It is larger than the number of TiKV and PD methods. */
export const NOTICES_MAX = 500;
const TOO_MANY = `There are over ${NOTICES_MAX} different refusals, so the playground prints no more for now.`;

export class Notices {
  readonly #say: (text: string) => void;
  readonly #recent = new Map<string, NodeJS.Timeout>();

  constructor(say: (text: string) => void) {
    this.#say = say;
  }

  add(notice: string): void {
    const text = this.#recent.size < NOTICES_MAX || this.#recent.has(notice) ? notice : TOO_MANY;
    const timer = this.#recent.get(text);
    if (timer !== undefined) return void timer.refresh();
    this.#recent.set(text, setTimeout(() => this.#recent.delete(text), QUIET_MS).unref());
    // Escape control characters, because the text may quote untrusted input from a client.
    this.#say(escapeControls(text));
  }
}
