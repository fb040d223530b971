// Writes random scripts as a newcomer might: no header, and plain lines, transactions, splits and faults in any mix.

import { between, chance, newRng, pick, type Rng } from '../../../base/rng.ts';

const KEYS = ['ann', 'bob', 'joe', 'max', 'zoe'];
const STORES = ['s1', 's2', 's3'];
const STEPS = ['between-locks', 'before-primary-commit', 'before-secondary-commit'];

class ScriptWriter {
  readonly lines: string[] = [];
  readonly #rng: Rng;
  readonly #usesTransactions: boolean;
  /** The lines that would undo each active fault, by node. */
  readonly #repairs = new Map<string, string>();
  #hasSecondClient = false;
  #value = 100;

  constructor(seed: number) {
    this.#rng = newRng(seed, 'script');
    this.#usesTransactions = chance(this.#rng, 750_000);
  }

  write(): void {
    for (let count = between(this.#rng, 4, 14); count > 0; count--) {
      const dice = between(this.#rng, 1, 10);
      if (dice <= 4) this.lines.push(this.#plain());
      else if (dice <= 7 && this.#usesTransactions) this.#transaction();
      else this.#change();
    }
    if (chance(this.#rng, 700_000)) this.lines.push(...this.#repairs.values());
    this.lines.push(chance(this.#rng, 500_000) ? "scan ''" : `get ${this.#key()}`);
  }

  #key(): string {
    return pick(this.#rng, KEYS);
  }

  #put(): string {
    this.#value += 100;
    return `put ${this.#key()} ${this.#value}`;
  }

  #plain(): string {
    const dice = between(this.#rng, 1, 40);
    if (dice <= 18) return this.#put();
    if (dice <= 30) return `get ${this.#key()}`;
    if (dice <= 33) return `delete ${this.#key()}`;
    if (dice <= 37) return `scan ${this.#key()}`;
    if (dice <= 38) return `batch-get ${this.#key()} ${this.#key()}`;
    return dice === 39 ? `batch-${this.#put()}` : `${this.#put()} --raw`;
  }

  #transaction(): void {
    const rng = this.#rng;
    if (chance(rng, 150_000)) return void this.lines.push('move 10 ann bob');
    const mode = pick(rng, ['', '', ' async', ' 1pc', ' pessimistic']);
    this.lines.push(`begin${mode}`);
    for (let count = between(rng, 1, 4); count > 0; count--) {
      const line = pick(rng, [this.#put(), this.#put(), `get ${this.#key()}`, 'scan a']);
      if (mode === ' pessimistic' && line.startsWith('put'))
        this.lines.push(`lock ${line.split(' ')[1]}`);
      this.lines.push(line);
      if (chance(rng, 150_000)) this.#otherClient();
      if (chance(rng, 100_000)) this.#change();
    }
    const dies = chance(rng, 100_000);
    if (dies) this.lines.push(`kill c1 at ${pick(rng, STEPS)}`);
    this.lines.push(chance(rng, 850_000) || dies ? 'commit' : 'rollback');
    // The client may or may not have reached the step, so the second client takes over.
    if (dies) for (let count = 0; count < 3; count++) this.#otherClient();
    if (dies) this.lines.push('');
  }

  #otherClient(): void {
    if (!this.#hasSecondClient) this.lines.push('join c2');
    this.#hasSecondClient = true;
    this.lines.push(`c2: ${this.#plain()}`);
  }

  #change(): void {
    const rng = this.#rng;
    if (chance(rng, 350_000)) {
      const split = `split ${pick(rng, [...KEYS, 'c', 'n'])}`;
      if (!this.lines.includes(split) && !this.#repairs.has('pd1')) this.lines.push(split);
      return;
    }
    const node = chance(rng, 150_000) ? 'pd1' : pick(rng, STORES);
    const repair = this.#repairs.get(node);
    if (repair !== undefined) {
      this.#repairs.delete(node);
      return void this.lines.push(repair);
    }
    const [fault, undo] = pick(rng, [
      ['kill', 'restart'],
      ['kill', 'restart'],
      ['pause', 'resume'],
      ['isolate', 'heal'],
    ]);
    this.#repairs.set(node, undo === 'heal' ? 'heal' : `${undo} ${node}`);
    this.lines.push(`${fault} ${node}`);
  }
}

export function randomScript(seed: number): string {
  const writer = new ScriptWriter(seed);
  writer.write();
  // An empty line marks where the first client may have died, and the script ends there.
  const end = writer.lines.indexOf('');
  return writer.lines.slice(0, end < 0 ? undefined : end).join('\n');
}
