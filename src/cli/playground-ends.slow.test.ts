// Tests the file that `--save` leaves behind, for every way that the playground process can exit.

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { bundleForNode } from '../scripts/bundle.mjs';
import { namesIn } from '../scripts/listing.mjs';
import { replayProblem } from '../testing/playground/test-playground.ts';

const EARLIER = '{"cluster":{"stores":3},"commands":[]}';
const VALUE = 'v'.repeat(50_000);

let bundle = '';

// Build a separate bundle, because another test may be rebuilding the one that `npm run lab` uses.
beforeAll(async () => {
  bundle = mkdtempSync(join(tmpdir(), 'loom-'));
  await bundleForNode(['src/cli/bin.ts'], bundle);
  return () => rmSync(bundle, { recursive: true });
});

interface Ending {
  readonly end: (child: ChildProcess) => void;
  /** JavaScript that the process runs first. */
  readonly preload?: string;
  /** The maximum file size that the process may write, in `ulimit` blocks. */
  readonly blocks?: number;
}

const signal = (name: NodeJS.Signals): Ending => ({ end: (child) => void child.kill(name) });

/** Ends the process by running `code` inside it, from a signal handler. */
const runsCode = (code: string): Ending => ({
  ...signal('SIGUSR2'),
  preload: `process.on('SIGUSR2', () => { ${code} });`,
});

/** Sends the signal in the middle of a save, after the file is opened but before anything is written. */
const duringSave = (name: NodeJS.Signals): Ending => ({
  ...signal('SIGTERM'),
  preload: `import fs from 'node:fs/promises';
    import { syncBuiltinESMExports } from 'node:module';
    const { writeFile } = fs;
    function* signaled(chunks) { process.kill(process.pid, '${name}'); yield* chunks; }
    fs.writeFile = (file, chunks, options) => writeFile(file, signaled(chunks), options);
    syncBuiltinESMExports();`,
});

/** Starts a playground, writes a key and ends the process. Returns how it exited and the saved file's text. */
async function runUntilExit({ end, preload = '', blocks }: Ending) {
  const folder = mkdtempSync(join(tmpdir(), 'loom-'));
  const file = join(folder, 'run.json');
  writeFileSync(file, EARLIER);
  const shell = ['-c', `ulimit -c 0; ulimit -f ${blocks ?? 'hard'}; exec "$0" "$@"`];
  const node = [process.execPath, `--import=data:text/javascript,${encodeURIComponent(preload)}`];
  const loom = 'bin.mjs playground --port 0 --no-page --save';
  const child = spawn('bash', [...shell, ...node, ...loom.split(' '), file], { cwd: bundle });
  onTestFinished(() => {
    child.kill('SIGKILL');
    rmSync(folder, { recursive: true });
  });
  const ended = once(child, 'exit');
  child.stdin.write(`put ann ${VALUE}\nno-such-word\n`);
  await new Promise<void>((resolve) =>
    child.stdout.on('data', (data) => String(data).includes('no-such-word') && resolve()),
  );
  end(child);
  const [code, killedBy] = await ended;
  // No temporary file may remain, except after SIGKILL, which leaves no chance to remove it.
  if (killedBy !== 'SIGKILL') expect(namesIn(folder)).toEqual(['run.json']);
  return { exit: code ?? killedBy, text: readFileSync(file, 'utf8') };
}

describe.skipIf(process.platform === 'win32')('a playground', () => {
  test.each<[string, Ending]>([
    ['SIGQUIT', signal('SIGQUIT')],
    ['Ctrl-Break', runsCode(`process.emit('SIGBREAK') || process.exit(149)`)],
    [
      'its terminal has closed',
      runsCode(`process.stdout._write = (data, encoding, done) => done(new Error('write EIO'));
        process.kill(process.pid, 'SIGHUP')`),
    ],
    [
      'its reader has gone',
      { end: ({ stdout, stdin }) => stdout?.destroy().on('close', () => stdin?.write('help\n')) },
    ],
    ['a second signal', duringSave('SIGHUP')],
  ])('saves after %s', async (_, ending) => {
    const { exit, text } = await runUntilExit(ending);
    expect([exit, text.includes(VALUE), await replayProblem(text)]).toEqual([0, true, null]);
  });

  test.each<[string, Ending, number | string]>([
    ['SIGKILL during the save', duringSave('SIGKILL'), 'SIGKILL'],
    ['a crash', runsCode(`throw new Error('a bug')`), 1],
    ['running out of room', { ...signal('SIGINT'), blocks: 20 }, 1],
  ])('keeps the earlier file after %s', async (_, ending, expected) => {
    const { exit, text } = await runUntilExit(ending);
    expect([exit, text.slice(0, 100)]).toEqual([expected, EARLIER]);
  });
});
