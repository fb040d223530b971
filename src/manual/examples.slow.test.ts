// Runs every code block in the manual. testing.md#editing-the-manual explains how each block language is run.

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { format } from 'node:util';
import { afterEach, expect, test, vi } from 'vitest';
import { isTrue } from '../base/expression-interpreter.ts';
import { runLoom, SUBCOMMANDS } from '../cli/subcommands.ts';
import { startInMemory } from '../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../lab/lab.ts';
import { ScriptRun } from '../lab/script-runs/script-run.ts';
import { readScript } from '../lab/script-runs/script.ts';
import { examplesOf, type Example } from '../testing/manual.ts';

const root = join(import.meta.dirname, '../..');
const { argv, exitCode } = process;

afterEach(() => {
  vi.restoreAllMocks();
  process.chdir(root);
  Object.assign(process, { argv, exitCode });
});

const linesOf = (code: string): string[] => code.split('\n').filter((line) => line.trim() !== '');

/** Runs one manual page's code blocks in order, in the current folder. */
class PageRun {
  #lab: ClusterLab | null = null;
  #printed = '';

  constructor() {
    const print = (text: unknown) => Boolean((this.#printed += String(text)));
    vi.spyOn(process.stdout, 'write').mockImplementation(print);
    vi.spyOn(process.stderr, 'write').mockImplementation(print);
    vi.spyOn(console, 'log').mockImplementation((...args) => void print(`${format(...args)}\n`));
  }

  async run({ language, code, line }: Example): Promise<void> {
    if (language === 'output') return this.#findOutput(code);
    this.#printed = '';
    const file = `example-${line}.${language}`;
    writeFileSync(file, code);
    if (language === 'loom') return this.#script(code);
    if (language === 'condition') return this.#conditions(code);
    if (language === 'yaml') return this.#loom(['check', file]);
    if (language === 'json') return this.#recording(file, code);
    if (language === 'sh') return this.#shell(code);
    if (language === 'js' || language === 'ts') return this.#module(file, code);
    if (language !== 'text') throw new Error(`No test runs blocks of the language “${language}”.`);
  }

  async #script(code: string): Promise<void> {
    const read = readScript(code);
    if (!read.ok) throw new Error(read.reason);
    this.#lab = await startInMemory(read.script);
    const run = new ScriptRun(this.#lab, read.script);
    for await (const { text, answer } of run.lines()) {
      if (!answer.ok) throw new Error(`${text}: ${answer.reason}`);
      if (answer.kind === 'text') this.#printed += `${answer.text}\n`;
    }
    expect(await run.finish()).toBeNull();
  }

  #conditions(code: string): void {
    for (const line of linesOf(code)) {
      const found = this.#lab?.evaluate(line);
      expect(found?.ok === true && isTrue(found.value), `${line}: ${JSON.stringify(found)}`).toBe(
        true,
      );
    }
  }

  async #recording(file: string, code: string): Promise<void> {
    await this.#loom(['run', file]);
    expect(this.#printed).toContain(`\nhash ${JSON.parse(code).hash}\n`);
  }

  async #shell(code: string): Promise<void> {
    for (const line of linesOf(code.replaceAll('\\\n', ' '))) {
      const call = /^(?:loom|npx loom|npm run (?:-s )?lab --) (.*?)(?: > (\S+))?(?: +# .*)?$/.exec(
        line,
      );
      if (call === null)
        throw new Error(`\`${line}\` is not a call of loom. Give its block run-by=.`);
      const [, words = '', target] = call;
      const before = this.#printed.length;
      await this.#loom(
        [...words.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g)].map(([, a, b, c]) => a ?? b ?? c ?? ''),
      );
      if (target !== undefined) writeFileSync(target, this.#printed.slice(before));
    }
  }

  async #loom(args: readonly string[]): Promise<void> {
    Object.assign(process, { argv: ['node', 'loom', ...args], exitCode: 0 });
    await runLoom(SUBCOMMANDS);
    expect(process.exitCode, `loom ${args.join(' ')}\n${this.#printed}`).toBe(0);
  }

  async #module(file: string, code: string): Promise<void> {
    const library = JSON.stringify(join(root, 'src/package/library.ts'));
    writeFileSync(
      file,
      code.replace(/(['"])tikv-loom\1/g, () => library),
    );
    await import(join(process.cwd(), file));
  }

  #findOutput(code: string): void {
    for (const line of linesOf(code).filter((each) => each.trim() !== '…'))
      expect(this.#printed).toContain(line.trim());
  }
}

async function runExamples(page: string, examples: readonly Example[]): Promise<void> {
  // Create the folder in the project root, because Vitest compiles only modules inside the project and outside
  // node_modules.
  const folder = mkdtempSync(join(root, '.examples-'));
  process.chdir(folder);
  const run = new PageRun();
  try {
    for (const example of examples) {
      const { file, 'run-by': runner, ...unknown } = example.attributes;
      const place = `${page}, line ${example.line}`;
      expect(unknown, place).toEqual({});
      if (file !== undefined) {
        mkdirSync(dirname(file), { recursive: true });
        writeFileSync(file, example.code);
      }
      if (runner === undefined)
        await run.run(example).catch((cause: Error) => {
          throw new Error(`${place}: ${cause.message}`, { cause });
        });
      else
        expect(
          existsSync(join(root, runner)) && readFileSync(join(root, runner), 'utf8').includes(page),
          `${place}: ${runner} must name this page`,
        ).toBe(true);
    }
  } finally {
    process.chdir(root);
    rmSync(folder, { recursive: true });
  }
}

/** Skip translated pages such as `teaching.zh.md`, which repeat the English examples. */
const pages = readdirSync(import.meta.dirname).filter((name) => /^[\w-]+\.md$/.test(name));

test.each(pages.filter((page) => examplesOf(page).length > 0))('the examples in %s run', (page) =>
  runExamples(page, examplesOf(page)),
);

test.each([
  ['', 'put ann 1', {}, 'No test runs'],
  ['python', 'print(1)', {}, 'No test runs'],
  ['loom', 'kil s1', {}, 'not a command'],
  ['condition', 'true', {}, 'true: undefined'],
  ['yaml', 'format: loom/2', {}, 'loom check'],
  ['sh', 'npm install', {}, 'not a call of loom'],
  ['sh', 'loom run missing.txt', {}, 'missing.txt'],
  ['ts', "const why: string = 'on purpose'; throw new Error(why);", {}, 'on purpose'],
  ['output', 'never printed', {}, 'never printed'],
  ['html', '<p>', { 'run-by': 'package.json' }, 'must name this page'],
])('an incorrect %s block fails: %s', async (language, code, attributes, reason) => {
  await expect(runExamples('wrong.md', [{ language, code, attributes, line: 1 }])).rejects.toThrow(
    reason,
  );
});
