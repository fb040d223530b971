// Tests the commands that a playground's console handles specially, and the files that it saves.

import { readFileSync } from 'node:fs';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { namesIn } from '../scripts/listing.mjs';
import { folderWith } from '../testing/fixtures/folder.ts';
import { labOf } from '../testing/harness/drivers/lab-of.ts';
import { testPlayground } from '../testing/playground/test-playground.ts';
import { PlaygroundConsole, type ConsoleActions } from './playground-console.ts';
import { PlaygroundSegments } from './playground-segments.ts';

beforeEach(() => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  return () => write.mockRestore();
});

test('the console pauses time, passes faults on, saves and quits', async () => {
  const { playground, close } = await testPlayground();
  onTestFinished(close);
  const actions = { quit: vi.fn<() => void>(), save: vi.fn<ConsoleActions['save']>() };
  const terminal = new PlaygroundConsole(playground, actions);

  expect(await terminal.run('step')).toContain('Pause time first');
  expect([await terminal.run('stop'), playground.status().paused]).toEqual([null, true]);
  expect(await terminal.run('step')).toBeNull();
  expect([await terminal.run('run'), playground.status().paused]).toEqual([null, false]);

  expect(await terminal.run('wait until {true}')).toBeNull();
  expect(await terminal.run('wait until {false} within 1ms')).toContain('did not become true');
  expect([await terminal.run('put a 1', true), await terminal.run('get a &', true)]).toEqual([
    null,
    null,
  ]);
  expect(await terminal.run('settle')).toBeNull();
  expect(playground.lab.evaluate("client('c1').last.value")).toMatchObject({ value: '1' });
  expect(await terminal.run('kill s2')).toBeNull();
  expect(await terminal.run('kill s2')).toMatch(/s2/i);
  expect(await terminal.run('speed 2s')).toContain('wall clock');
  expect(await terminal.run('kil s1')).toContain('kill');

  expect(await terminal.run('save')).toContain('Name a file');
  await terminal.run('save my run.json ');
  expect([actions.save.mock.calls, actions.quit.mock.calls]).toEqual([[['my run.json']], []]);
  await terminal.run('quit');
  expect(actions.quit).toHaveBeenCalledOnce();
});

test.each([
  ['--save writes every segment', true, ['run.1.json', 'run.2.json', 'run.3.json', 'run.json']],
  ['save has only two earlier segments', false, ['run.2.json', 'run.3.json', 'run.json']],
])('%s', async (_, hasFlag, names) => {
  const path = folderWith();
  const segments = new PlaygroundSegments(hasFlag ? path('run.json') : undefined);
  for (const seed of [1, 2, 3]) await segments.end(await labOf(seed));
  const last = await labOf(4);
  if (!hasFlag) await segments.save(last, path('run.json'));

  expect(await segments.finish(last)).toBe(0);
  expect(namesIn(path(''))).toEqual(names);
  expect(JSON.parse(readFileSync(path('run.2.json'), 'utf8'))).toMatchObject({ seed: 2 });
  expect(readFileSync(path('run.json'), 'utf8')).toBe(`${last.export()}\n`);
});
