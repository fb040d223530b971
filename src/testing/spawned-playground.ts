// Runs an example program from the manual against a playground in a separate process, as a user's test suite would.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { must } from '../base/assert.ts';
import { examplesOf } from './manual.ts';

/** Returns an example file from the manual's playground page. */
export const exampleFile = (name: string): string =>
  must(
    examplesOf('playground.md').find(({ attributes }) => attributes['file'] === name),
    `the example ${name}`,
  ).code;

export const MANUAL_ADDRESS = '127.0.0.1:2379';

/** Starts a playground with the given `loom` command line, runs `work`, and returns the output. Fails unless it exits with 0. */
export async function withPlayground(
  [command = '', ...loom]: readonly string[],
  { cwd, flags = [] }: { readonly cwd: string; readonly flags?: readonly string[] },
  work: (address: string, readyAfterMs: number) => unknown,
): Promise<string> {
  const began = performance.now();
  const args = [...loom, 'playground', '--port', '0', ...flags];
  const child = spawn(command, args, { cwd, stdio: ['pipe', 'pipe', 'inherit'], timeout: 280_000 });
  const ended = once(child, 'close');
  child.stdin.on('error', () => undefined);
  let printed = '';
  const address = await new Promise<string | null>((resolve) => {
    createInterface({ input: child.stdout })
      .on('line', (line) => {
        printed += `${line}\n`;
        if (line.startsWith('Ready')) resolve(line.split(' ').at(-1) ?? null);
      })
      .on('close', () => resolve(null));
  });
  try {
    assert(address !== null, `The playground did not get ready:\n${printed}`);
    await work(address, performance.now() - began);
  } finally {
    child.stdin.end('quit\n');
  }
  assert.deepEqual(await ended, [0, null], printed);
  return printed;
}
