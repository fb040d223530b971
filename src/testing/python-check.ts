// Runs an external test suite for TiKV's Python client, as part of `.ci/run`. A scan that misses keys is a known failure
// if the recording shows that the client's own bug caused it. Any other failure fails the check.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { runProgram, say } from '../cli/program.ts';
import { readRecording } from '../lab/recording/recording-format.ts';
import { CLIENT_PYTHON } from '../scripts/system-tools.mjs';
import { parseTally, printTally, sum, withStatus } from '../scripts/tally.mjs';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { replay } from '../sim/replay.ts';
import { ignoredScanError } from './playground/dropped-scan.ts';

/** The suite's output line for an incorrect scan, and the key range that only this scan reads. */
const WRONG_SCAN = /^FAIL raw_scan_across_regions AssertionError\b/m;
const SCANNED = { from: 'py:scan', to: 'py:scao' };

async function journalOf(file: string): Promise<JournalRecord[]> {
  const read = readRecording(readFileSync(file, 'utf8'));
  if (!read.ok) throw new Error(`${file}: ${read.reason}`);
  const batches: (readonly JournalRecord[])[] = [];
  await replay(read.recording, {
    hosts: memoryHosts(),
    onRecords: (records) => void batches.push([...records]),
  });
  return batches.flat();
}

async function isKnownFault(folder: string): Promise<boolean> {
  for (const name of readdirSync(folder)) {
    const error = ignoredScanError(await journalOf(join(folder, name)), SCANNED);
    if (error === null) continue;
    say(`Known fault: a store answered that scan with ${error.type}, and the client ignored it.`);
    return true;
  }
  return false;
}

await runProgram('python-check RUNNER [SEED]', async ([runner = '', seed = '1']) => {
  const folder = mkdtempSync(join(tmpdir(), 'loom-python-'));
  // Name each recording after the shell's process id, which is unique because each playground gets its own shell.
  const PLAYGROUND = `npm run -s lab -- playground --seed ${seed} --save "${folder}/$$.json"`;
  // The suite calls `python3`, so a virtual environment gives that name to the version that the client needs.
  const python = mkdtempSync(join(tmpdir(), 'loom-venv-'));
  execFileSync(CLIENT_PYTHON, ['-m', 'venv', '--without-pip', python]);
  const PATH = join(python, 'bin') + delimiter + process.env['PATH'];
  const { stdout, status } = spawnSync(process.execPath, [runner, 'python'], {
    env: { ...process.env, PATH, PLAYGROUND },
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
  });
  rmSync(python, { recursive: true });
  const lines = stdout.trimEnd().split('\n');
  say(lines.join('\n'));
  let tally = withStatus(parseTally(lines.at(-1) ?? ''), status ?? 1);
  if (WRONG_SCAN.test(stdout) && (await isKnownFault(folder)))
    tally = sum(tally, { failed: -1, known: 1 });
  if (tally.failed === 0) rmSync(folder, { recursive: true });
  else say(`The recordings are in ${folder}.`);
  say(printTally(tally));
  return tally.failed === 0 ? 0 : 1;
});
