// The guides for teachers and authors say what is true: their tables are those of the program, and their example works.

import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { checkScene } from '../scenes/check-scene.ts';
import { readSceneText } from '../scenes/scene-text.ts';
import { withTables } from './guides.ts';

const src = fileURLToPath(new URL('../', import.meta.url));
const guide = (name: string) => readFileSync(`${src}lessons/for-${name}.md`, 'utf8');

test.each(['teachers', 'authors'])('the tables for %s are up to date', async (name) => {
  const text = guide(name);
  expect(await withTables(text), 'Update them: npm run lab -- guides').toBe(text);
});

test('the example for authors is short, comes about, and can be solved', async () => {
  const [, example = ''] = /```yaml\n(format: .*?)```/s.exec(guide('authors')) ?? [];
  expect(example.trim().split('\n').length).toBeLessThan(40);
  const read = readSceneText(example);
  if (!read.ok) throw new Error(read.reason);
  expect((await checkScene(read.scene)).filter(({ ok }) => !ok)).toEqual([]);
});

/** What the page reads from its address. */
const READ =
  /(?:query|searchParams|address|search)\)?\.(?:get|has)\('([a-z]+)'\)|(?:whole|number)\('([a-z]+)'/g;

test('the guide for teachers lists what the page’s address can say, and nothing else', () => {
  const code = ['browser', 'ui'].flatMap((floor) =>
    readdirSync(`${src}${floor}`, { recursive: true, encoding: 'utf8' })
      .filter((path) => /\.tsx?$/.test(path) && !/\.test\./.test(path))
      .map((path) => readFileSync(`${src}${floor}/${path}`, 'utf8')),
  );
  const read = code.flatMap((text) => [...text.matchAll(READ)].map(([, a, b]) => a ?? b));
  const [, section = ''] = guide('teachers').split('## The page’s address');
  const listed = [...(section.split('\n## ')[0]?.matchAll(/^\| `\??([a-z]+)/gm) ?? [])];
  // For the tests of pictures.
  const known = new Set(read.filter((name) => name !== 'still'));
  expect(new Set(listed.map(([, name]) => name))).toEqual(known);
});
