// Collects what the picture's oracles find: the differences, and how much they compared.

export class PictureFindings {
  readonly faults: string[] = [];
  /** How many items of each kind were compared or skipped. Tiles and log cells are counted by state. */
  readonly counts: Record<string, number> = {};
  /** The moment and the card that are being compared. */
  when = '';
  where = '';

  count(what: string): void {
    this.counts[what] = (this.counts[what] ?? 0) + 1;
  }

  /** Records a fault if the drawn value differs from the real one. */
  same(what: string, drawn: unknown, real: unknown): void {
    if (drawn !== real && JSON.stringify(drawn) !== JSON.stringify(real))
      this.fault(what, drawn, real);
  }

  fault(what: string, drawn: unknown, real: unknown): void {
    const [a, b] = [drawn, real].map((each) => JSON.stringify(each));
    this.faults.push(`${this.when}, ${this.where}: ${what} is drawn as ${a}, and is ${b}`);
  }
}
