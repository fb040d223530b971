// Recycles list rows by giving new lines the React keys of removed ones. Otherwise a fast-moving list would recreate all
// its rows twelve times a second. A line keeps its row for as long as it is shown.

export class Slots {
  #slots = new Map<string, number>();
  #next = 0;

  /** Returns each line's row key, in the same order. */
  keysFor(lines: readonly string[]): number[] {
    const shown = new Set(lines);
    const free = [...this.#slots].filter(([line]) => !shown.has(line)).map(([, slot]) => slot);
    let taken = 0;
    const slots = new Map<string, number>();
    for (const line of lines)
      slots.set(line, this.#slots.get(line) ?? free[taken++] ?? this.#next++);
    this.#slots = slots;
    return lines.map((line) => slots.get(line) ?? 0);
  }
}
