// Tests that no subcommand overwrites its input or a person's work, and that running one again replaces its own output.

// @ci
import {
  appendFileSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { runProgram } from './program.ts';
import { SUBCOMMANDS } from './subcommands.ts';

let folder = '';
const file = (name: string): string => join(folder, name);
const textOf = (name: string): string => readFileSync(file(name), 'utf8');

const FILES = {
  'mine.loom': 'in-order\nput ann 43\nkill leader\n',
  's.txt': 'r1(x) w1(x) c1\n',
  'week.yaml': 'format: loom-assignment/1\nid: week\ntitle: Week\ntasks:\n  - lesson: elect\n',
  'roster.csv': 'Name,Email\nAnn Lee,ann@example.org\n',
  'notes.txt': 'My notes\n',
  'notes.vtt': 'WEBVTT\n\nNOTE My subtitles\n',
  'in/ann.txt': 'No link\n',
};

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'loom-'));
  mkdirSync(file('in'));
  for (const [name, text] of Object.entries(FILES)) writeFileSync(file(name), text);
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
  process.exitCode = 0;
  rmSync(folder, { recursive: true });
});

/** Runs a command line, in which `@name` is a file in the test's folder. */
async function loom(line: string): Promise<{ code: unknown; errors: string }> {
  const [verb, ...args] = line.split(' ').map((word) => word.replace(/^@(.*)/, (_, n) => file(n)));
  let errors = '';
  vi.spyOn(process.stdout, 'write').mockImplementation(() => true);
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => Boolean((errors += String(text))));
  await runProgram('', SUBCOMMANDS.find(({ name }) => name === verb)!.main, args);
  return { code: process.exitCode, errors };
}

async function expectRefusal(line: string, words: string): Promise<void> {
  const names = readdirSync(folder);
  expect(await loom(line)).toEqual({ code: 2, errors: expect.stringContaining(words) });
  expect(readdirSync(folder)).toEqual(names);
  for (const [name, text] of Object.entries(FILES)) expect(textOf(name)).toBe(text);
}

const RUN_OUTPUTS = ['save', 'history', 'trace', 'perfetto', 'mermaid', 'demo', 'lesson'];

test.each([
  ...RUN_OUTPUTS.map((option) => `run @mine.loom --${option} @mine.loom`),
  'schedule @s.txt --save @s.txt',
  'shrink @mine.loom --save @mine.loom',
  'odds @mine.loom --outcome elected --csv @mine.loom',
  'grade @week.yaml @in --roster @roster.csv --out @roster.csv',
  'grade @week.yaml @in --roster @roster.csv --return @roster.csv',
  'grade @week.yaml @in --out @week.yaml',
  'scorm @week.yaml --out @week.yaml',
  'playground --script @mine.loom --save @mine.loom',
])('%s keeps its input', (line) => expectRefusal(line, 'would overwrite this command’s input'));

test.each([
  ...RUN_OUTPUTS.map((option) => `run @mine.loom --${option} @notes.txt`),
  'scene elect --save @notes.txt',
  'rule 1 true --save @notes.txt',
  'experiment election-range --svg @notes.txt',
  'grade @week.yaml @in --out @in/ann.txt',
  'film elect --to @notes',
])('%s keeps a file that Loom did not write', (line) => expectRefusal(line, 'Delete it'));

test('a recording is an input under any of its names', async () => {
  await loom('run @mine.loom --save @run.json');
  const saved = textOf('run.json');
  linkSync(file('run.json'), file('hard.json'));
  symlinkSync(file('run.json'), file('soft.json'));
  for (const name of ['run.json', 'hard.json', 'soft.json'])
    await expectRefusal(`run @run.json --seed 2 --save @${name}`, 'input');
  expect(textOf('run.json')).toBe(saved);
});

test('only another recording replaces a recording', async () => {
  await loom('run @mine.loom --save @run.json');
  const saved = textOf('run.json');
  for (const option of RUN_OUTPUTS.filter((each) => each !== 'save'))
    await expectRefusal(`run @mine.loom --${option} @run.json`, 'it is a recording');
  expect(textOf('run.json')).toBe(saved);
});

test('two outputs cannot share a file', () =>
  expectRefusal('run @mine.loom --save @out --history @out', 'two outputs'));

test('a command replaces what it wrote before, until someone edits that', async () => {
  const all = RUN_OUTPUTS.map((option) => `--${option} @${option}.out`).join(' ');
  for (const [line, edited] of [
    [`run @mine.loom ${all}`, ['lesson.out', 'demo.out', 'mermaid.out', 'save.out']],
    ['grade @week.yaml @in --roster @roster.csv --out @grades.csv', ['grades.csv']],
  ] as const) {
    expect([await loom(line), await loom(line)]).toMatchObject([{ code: 0 }, { code: 0 }]);
    for (const name of edited) {
      appendFileSync(file(name), '# Mine\n');
      await expectRefusal(line, `Cannot write ${file(name)}`);
      expect(textOf(name)).toMatch(/# Mine\n$/);
      rmSync(file(name));
    }
  }
});

test('a table of grades among the hand-ins is not graded', async () => {
  await loom('grade @week.yaml @in --roster @roster.csv --out @in/grades.csv');
  const first = textOf('in/grades.csv');
  await loom('grade @week.yaml @in --roster @roster.csv --out @in/grades.csv');
  expect(textOf('in/grades.csv')).toBe(first);
});

test('recordings and traces from another computer are replaced, and so is an empty file', async () => {
  writeFileSync(file('save'), '');
  const line = 'run @mine.loom --save @save --history @history --trace @trace --perfetto @perfetto';
  await loom(line);
  const first = textOf('save');
  vi.stubEnv('XDG_CACHE_HOME', file('cache'));
  expect(await loom(`${line} --seed 2`)).toMatchObject({ code: 0 });
  expect(textOf('save')).not.toBe(first);
});
