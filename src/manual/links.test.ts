// Checks that every relative link and anchor in the repository's Markdown resolves.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { readPage } from '../ui/app/help/markdown.ts';
import { filesUnder, namesIn } from '../scripts/listing.mjs';

const root = join(import.meta.dirname, '../..');
const read = (path: string) => readFileSync(join(root, path), 'utf8');

const documents = ['src', 'e2e', '.ci', '.github', 'public']
  .flatMap((folder) => filesUnder(join(root, folder)).map((path) => join(folder, path)))
  .filter((path) => path.endsWith('.md'));
const pages = new Map(
  ['README.md', ...documents].map((path) => [path, readPage(path, read(path))]),
);

function resolves(from: string, href: string): boolean {
  const [file = '', anchor] = decodeURI(href).split('#');
  const target = file === '' ? from : join(dirname(from), file);
  if (anchor === undefined) return existsSync(join(root, target));
  return pages.get(target)?.sections.some((section) => section.anchor === anchor) ?? false;
}

test('relative links point to files and headings that exist', () => {
  const broken = [...pages].flatMap(([path, { links, sections }]) =>
    [...links, ...sections.flatMap(({ images }) => images)]
      .filter((href) => !/^[a-z]+:/.test(href) && !resolves(path, href))
      .map((href) => `${path}: ${href}`),
  );
  expect(broken).toEqual([]);
  const hrefs = ['#manual', 'src/manual/views.md#keyboard', '#nowhere', 'nowhere.md'];
  expect(hrefs.map((href) => resolves('README.md', href))).toEqual([true, true, false, false]);
});

test('the manual’s index lists every page', () => {
  const names = namesIn(import.meta.dirname).filter((name) => /^[\w-]+(?<!README)\.md$/.test(name));
  const listed = pages.get(join('src/manual/README.md'))?.links ?? [];
  expect(names.filter((name) => !listed.includes(name))).toEqual([]);
});

test('the source paths in the manual exist', () => {
  const manual = documents.filter((path) => path.startsWith(join('src/manual')));
  const paths = manual.flatMap(
    (page) => read(page).match(/(?<=`)(?:src|e2e)\/[\w./-]+\.ts(?=`)/g) ?? [],
  );
  expect(paths).toContain('src/ui/state/settled.ts');
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});
