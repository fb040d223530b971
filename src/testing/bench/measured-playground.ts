// Runs a playground in a separate process, so that its CPU time can be read. Also runs the Go programs that generate its
// load.

import assert from 'node:assert/strict';
import {
  execFile,
  execFileSync,
  spawn,
  type ChildProcessWithoutNullStreams,
} from 'node:child_process';
import { on, once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface, type Interface } from 'node:readline';
import { promisify } from 'node:util';
import { goClientModule } from '../playground/go-client.ts';

/** npm runs its scripts in the project's root. */
const root = process.cwd();
const FOLDER = join(root, 'node_modules/.cache/loom/go-workloads');
export const WORKLOADS = join(FOLDER, 'workloads');

/** Compiles workloads.go against the TiKV client version given in the manual. */
export function buildWorkloads(): void {
  const go = (...args: string[]): unknown =>
    execFileSync('go', args, { cwd: FOLDER, stdio: 'pipe' });
  mkdirSync(FOLDER, { recursive: true });
  copyFileSync(join(root, 'src/testing/bench/workloads.go'), join(FOLDER, 'workloads.go'));
  if (!existsSync(join(FOLDER, 'go.mod'))) go('mod', 'init', 'workloads');
  go('get', goClientModule(root));
  go('build', '-mod=mod', '-buildvcs=false', '-o', WORKLOADS, '.');
}

/** This script is preloaded before Loom, so that any release can be measured. */
const REPORTER = `
  const report = () => console.log('used', process.cpuUsage().user + process.cpuUsage().system);
  process.on('SIGUSR2', report).on('exit', report);`;

const lastWord = (line: string): string => line.split(' ').at(-1) ?? '';

export class MeasuredPlayground {
  readonly child: ChildProcessWithoutNullStreams;
  readonly printed: string[] = [];
  address = '';
  readonly #lines: Interface;

  private constructor(loom: readonly string[]) {
    const reporter = `data:text/javascript,${encodeURIComponent(REPORTER)}`;
    this.child = spawn(process.execPath, [
      '--import',
      reporter,
      ...loom,
      'playground',
      '--no-page',
      '--port',
      '0',
    ]);
    this.child.stderr.pipe(process.stderr);
    this.#lines = createInterface({ input: this.child.stdout });
    this.#lines.on('line', (line) => this.printed.push(line));
  }

  /** Starts a checkout's playground, runs `work` against it, and then kills it. */
  static async runFor<T>(
    work: (playground: MeasuredPlayground) => Promise<T>,
    checkout = root,
  ): Promise<T> {
    const loom = [resolve(checkout, 'src/scripts/run-entry.mjs'), 'src/cli/loom.ts'];
    // Run Loom once beforehand, so that any bundling of the sources happens outside the measured process.
    execFileSync(process.execPath, [...loom, '--help']);
    const playground = new MeasuredPlayground(loom);
    try {
      playground.address = lastWord(await playground.#nextLine('Ready'));
      return await work(playground);
    } finally {
      playground.child.kill('SIGKILL');
    }
  }

  async #nextLine(start: string): Promise<string> {
    const lines = on(this.#lines, 'line', { close: ['close'] }) as AsyncIterable<[string]>;
    for await (const [line] of lines) if (line.startsWith(start)) return line;
    throw new Error(`The playground ended:\n${this.printed.join('\n')}`);
  }

  /** The CPU time used so far by all threads, in seconds. */
  async used(): Promise<number> {
    this.child.kill('SIGUSR2');
    return Number(lastWord(await this.#nextLine('used'))) / 1e6;
  }

  /** Runs one of the programs in workloads.go, and returns its output. */
  async run(name: string, count = 0): Promise<string> {
    return (await promisify(execFile)(WORKLOADS, [this.address, name, `${count}`])).stdout;
  }

  /** Quits, and fails unless every invariant held. Returns the playground's total CPU time in seconds. */
  async quit(): Promise<number> {
    this.child.stdin.end('quit\n');
    assert.deepEqual(await once(this.child, 'close'), [0, null], this.printed.join('\n'));
    return Number(lastWord(this.printed.at(-1) ?? '')) / 1e6;
  }

  get rollovers(): number {
    return this.printed.filter((line) => /^Segment \d+ ended/.test(line)).length;
  }
}
