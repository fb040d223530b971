// Tests the `loom experiment` command in a child process.

import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, expect, test } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'loom-experiment-'));

afterAll(() => rmSync(folder, { recursive: true }));

/** Runs the CLI in a child process, because only the bundled program can start worker threads. */
async function loom(...args: string[]): Promise<{ stdout: string }> {
  const entry = ['src/scripts/run-entry.mjs', 'src/cli/loom.ts'];
  const cwd = new URL('../..', import.meta.url);
  return promisify(execFile)(process.execPath, [...entry, ...args], { cwd });
}

async function csvOn(jobs: string): Promise<string> {
  const file = join(folder, `${jobs}.csv`);
  await loom('experiment', 'election-range', '--seeds', '4', '--jobs', jobs, '--csv', file);
  return readFileSync(file, 'latin1');
}

test('the CSV has the same bytes on one thread and on four', { timeout: 300_000 }, async () => {
  const alone = await csvOn('1');
  expect(alone.trimEnd().split('\n')).toHaveLength(1 + 14 * 4);
  expect(await csvOn('4')).toBe(alone);
});

test('--seeds changes the file, and too many are refused', { timeout: 300_000 }, async () => {
  const { stdout } = await loom('experiment', 'replicas', '--seeds', '3', '--yaml');
  expect(stdout).toContain('\nseeds: 3\n');
  await expect(loom('experiment', 'replicas', '--seeds', '20000')).rejects.toMatchObject({
    code: 2,
    stderr: expect.stringContaining('--seeds: That makes 140,000 runs'),
  });
});
