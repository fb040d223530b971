// Checks that the README's script plays, and that its figures are the measured ones.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readmeScript } from '../cli/screenshots/readme-script.ts';
import { playScene } from '../scenes/play-scene.ts';
import { readSceneText } from '../scenes/scene-yaml.ts';
import { accepted } from '../testing/release/testdata.ts';

const read = (path: string) => readFileSync(new URL(path, import.meta.url), 'utf8');
const readme = read('../../README.md');

test('the script of the README’s film plays to its end', async () => {
  const { steps } = await playScene(accepted(readSceneText(readmeScript(readme))).scene);
  expect(new Set(steps.map(({ ok }) => ok))).toEqual(new Set([true]));
});

test('each figure in the README is a row of the page on performance', () => {
  const [, table = ''] = /^\| What \| Figure \|\n.*\n((?:\|.*\n)+)/m.exec(readme) ?? [];
  const rows = table.trimEnd().split('\n');
  expect(rows.length).toBeGreaterThan(1);
  for (const row of rows) expect(read('performance.md')).toContain(`\n${row}`);
});
