// Tests what a playground reports about its script when it exits.

import { setImmediate as settle } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { readScript } from '../lab/script-runs/script.ts';
import { PlaygroundScript } from './playground-script.ts';

async function run(line: string): Promise<string | null> {
  if (line === 'wait 1m') await new Promise(() => {});
  return line === 'kill s9' ? 'There is no s9.' : null;
}

test.each([
  ['', [], 0],
  ['kill s1', ['The script has ended.'], 0],
  ['kill s9\nkill s1', ['The script stopped at line 2: There is no s9.'], 1],
  ['kill s1\nwait 1m\nkill s1', ['The script did not finish. It was at line 3.'], 0],
])('a playground says how far the script %j got', async (lines, words, exitCode) => {
  const printed: string[] = [];
  const read = readScript(`edition 2\n${lines}`);
  if (!read.ok) throw new Error(read.reason);
  const running = new PlaygroundScript(read.script, (text) => printed.push(text));
  void running.run({ run });
  await settle();
  expect([running.finish(), printed]).toEqual([exitCode, words]);
});
