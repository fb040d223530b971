// Tests that commands refuse a file that is not UTF-8, and read it once `--encoding` names its encoding.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strToU8, zipSync } from 'fflate';
import { afterAll, expect, test, vi } from 'vitest';
import { writeWork } from '../grading/work.ts';
import { LEGACY_ROSTERS } from '../testing/fixtures/legacy-rosters.ts';
import { runProgram } from './program.ts';
import { SUBCOMMANDS } from './subcommands.ts';

const folder = mkdtempSync(join(tmpdir(), 'loom-encoding-'));
afterAll(() => rmSync(folder, { recursive: true }));

function saved(name: string, content: string | Uint8Array): string {
  writeFileSync(join(folder, name), content);
  return join(folder, name);
}

async function loom(verb: string, ...args: string[]) {
  let output = '';
  const spies = [process.stdout, process.stderr].map((stream) =>
    vi.spyOn(stream, 'write').mockImplementation((text) => ((output += String(text)), true)),
  );
  await runProgram('', SUBCOMMANDS.find(({ name }) => name === verb)!.main, args);
  const code = process.exitCode;
  process.exitCode = 0;
  for (const spy of spies) spy.mockRestore();
  return { code, output };
}

test.each(LEGACY_ROSTERS)(
  'a roster in $encoding is read once that is named, beside files in UTF-8',
  async ({ encoding, names, bytes }) => {
    const week = saved(
      'week.yaml',
      'format: loom-assignment/1\nid: week\ntitle: Tydzień 一\ntasks: [{ rule: vote }]',
    );
    const tasks = { 'rule:vote': { kind: 'rule', text: 'true', tries: 1 } } as const;
    mkdirSync(join(folder, encoding));
    saved(`${encoding}/a.json`, writeWork({ assignment: 'week', by: names[0]!, tasks }));
    const grade = [week, join(folder, encoding), '--roster', saved('class.csv', bytes)];

    const refused = await loom('grade', ...grade);
    expect(refused.code).toBe(2);
    expect(refused.output).toMatch(/class\.csv: Line 2 is not valid UTF-8/);
    expect(refused.output).toMatch(
      new RegExp(`--encoding ${encoding} .* ${names.join(', ')}$`, 'm'),
    );

    const table = join(folder, `${encoding}.csv`);
    const { code, output } = await loom(
      'grade',
      ...grade,
      '--encoding',
      encoding,
      '--return',
      table,
    );
    expect(code).toBe(0);
    expect(output).toContain(`class.csv is read as ${encoding}: ${names.join(', ')}\n`);
    expect(output).toMatch(new RegExp(`^${names[0]},.*a\\.json`, 'm'));
    expect(output).toContain('Tydzień 一');
  },
);

test('a script and an assignment take the option too, in either form', async () => {
  const script = saved('old.loom', Buffer.from('put caf\xE9 1\nget caf\xE9', 'latin1'));
  const text = 'format: loom-assignment/1\nid: a\ntitle: L\xE4den\ntasks: [{ rule: 1 }]';
  const assignment = saved('old.yaml', Buffer.from(text, 'latin1'));
  expect((await loom('run', '--encoding', 'CP1252', script)).output).toContain('café = 1');
  expect((await loom('check', assignment, '--encoding=latin1')).output).toContain('Läden');
  for (const [verb, file] of [
    ['run', script],
    ['check', assignment],
  ] as const)
    expect(await loom(verb, file)).toEqual({
      code: 2,
      output: expect.stringContaining('is not valid UTF-8'),
    });
  expect(await loom('run', script, '--encoding', 'klingon')).toEqual({
    code: 2,
    output: expect.stringContaining('no encoding named `klingon`'),
  });
});

test('a name that cannot be decoded never gives a hand-in to the wrong student', async () => {
  const week = saved(
    'a.yaml',
    'format: loom-assignment/1\nid: a\ntitle: A\ntasks: [{ rule: vote }]',
  );
  const work = (by: string, text: string) =>
    strToU8(
      writeWork({ assignment: 'a', by, tasks: { 'rule:vote': { kind: 'rule', text, tries: 1 } } }),
    );
  // Each `~` becomes a byte that is not UTF-8, as in an archive that Windows has packed.
  const archive = zipSync({
    '~ukasz Nowak_1_assignsubmission_file/a.json': work('Łukasz Nowak', 'true'),
    'Pawe~ Bem_2_assignsubmission_file/a.json': work('Józef Król', 'false'),
    '~~~~_3_assignsubmission_file/a.json': work('李明', '1 == 1'),
  });
  const inDos = Buffer.from(archive)
    .toString('latin1')
    .replace(/[~\w ]+_assign/g, (name) => name.replaceAll('~', '\x9D'));
  const roster = saved('names.txt', 'Łukasz Nowak\nPaweł Bem\nJózef Król\n李明');
  const { output } = await loom(
    'grade',
    week,
    saved('all.zip', Buffer.from(inDos, 'latin1')),
    '--roster',
    roster,
  );
  expect(output).toMatch(/^Łukasz Nowak,Not solved,/m);
  expect(output).toContain('Nothing from Paweł Bem, Józef Król and 李明.');
  expect(output).toMatch(/Who is “Pawe\uFFFD Bem”.* may be Paweł Bem/);
  expect(output).toContain('Unpack it yourself');
});
