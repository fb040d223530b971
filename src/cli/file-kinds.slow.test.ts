// Gives every kind of file to every command that does not take it, and checks that the refusal says where the file goes.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { FileKind } from '../lab/files/file-kind.ts';
import { SAMPLE_FILES } from '../testing/sample-files.ts';
import { SUBCOMMANDS } from './subcommands.ts';

const folder = mkdtempSync(join(tmpdir(), 'loom-kinds-'));
afterAll(() => rmSync(folder, { recursive: true }));

const RUNS: readonly FileKind[] = ['script', 'recording'];
const SCENES: readonly FileKind[] = ['script', 'lesson'];
const ASSIGNMENTS: readonly FileKind[] = ['assignment', 'class-file'];

const COMMANDS: readonly (readonly [string, readonly FileKind[]])[] = [
  ['run FILE', RUNS],
  ['odds FILE --outcome true', RUNS],
  ['shrink FILE', RUNS],
  ['playground --port 0 --no-page --script FILE', ['script']],
  ['scene FILE', SCENES],
  ['film FILE --dry-run', [...SCENES, 'film']],
  ['check FILE', [...SCENES, ...ASSIGNMENTS, 'puzzle', 'experiment', 'exercise']],
  ['puzzle FILE', ['puzzle']],
  ['schedule FILE', ['schedule']],
  ['experiment FILE', ['experiment']],
  ['rule FILE true', ['exercise']],
  ['assign FILE', ASSIGNMENTS],
  ['scorm FILE', ASSIGNMENTS],
  ['grade FILE nowhere', [...SCENES, ...ASSIGNMENTS]],
  // Any line can be a name, so a roster is refused only if it is certainly something else.
  ['assign raft-90 --roster FILE', ['table', 'script', 'schedule', 'link', 'web-page']],
];

async function refusalOf(command: string, name: string, text: string): Promise<string> {
  const file = join(folder, name);
  writeFileSync(file, text);
  const [verb, ...args] = command.split(' ').map((word) => (word === 'FILE' ? file : word));
  try {
    await SUBCOMMANDS.find((each) => each.name === verb)?.main(args);
  } catch (error) {
    expect(error).toHaveProperty('code', 2);
    return (error as Error).message;
  }
  return 'It was taken.';
}

test.each(COMMANDS)('loom %s says where a file of another kind goes', async (command, taken) => {
  for (const [kind, { name, text, goes }] of Object.entries(SAMPLE_FILES)) {
    if (taken.some((each) => each === kind)) continue;
    const refusal = await refusalOf(command, name, text);
    expect.soft(refusal, kind).toContain(`${name}: This seems to be `);
    expect.soft(refusal, kind).toContain(goes);
  }
});

test.each(COMMANDS)('loom %s names the `format` line that a file lacks', async (command) => {
  for (const kind of ['lesson', 'puzzle', 'experiment', 'exercise', 'assignment'] as const) {
    const { name, text } = SAMPLE_FILES[kind];
    const [line = '', ...rest] = text.split('\n');
    expect.soft(await refusalOf(command, name, rest.join('\n')), kind).toContain(`\`${line}\``);
  }
});

test.each(['scene FILE', 'check FILE', 'puzzle FILE', 'rule FILE', 'assign FILE'])(
  'loom %s refuses a large recording for its kind, not its size',
  async (command) => {
    const text = SAMPLE_FILES.recording.text + ' '.repeat(2_000_000);
    expect(await refusalOf(command, 'large.json', text)).toContain('`loom run`');
  },
);
