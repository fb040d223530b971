// Checks that the manual has a screenshot of every view, and no unused images.

import { statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { SCREENSHOT_SCRIPTS } from '../cli/screenshots/scripts.ts';
import { VIEWS } from '../projections/pictures/views/view-table.ts';
import { allPages } from '../ui/app/help/pages.ts';
import { namesIn } from '../scripts/listing.mjs';

const pathOf = (name: string) => `pictures/${name}.webp`;
const files = namesIn(join(import.meta.dirname, 'pictures')).map((name) => `pictures/${name}`);
const shown = new Map(
  allPages().flatMap(({ name, sections }) =>
    sections.map(({ anchor, images }) => [`${name}#${anchor}`, images]),
  ),
);

test.each(Object.entries(VIEWS))('the section on %s has its screenshot', (name, { manual }) => {
  expect(shown.get(manual)).toContain(pathOf(name));
});

test('the image files match what `npm run pictures` generates and what the pages show', () => {
  expect(new Set(files)).toEqual(new Set(Object.keys(SCREENSHOT_SCRIPTS).map(pathOf)));
  expect(new Set(files)).toEqual(new Set([...shown.values()].flat()));
});

test('every image has alt text', () => {
  expect(allPages().filter((page) => page.html().includes('alt=""'))).toEqual([]);
});

test('the images stay small, because the single-file build and the offline copy include them all', () => {
  const sizes = files.map((file) => statSync(join(import.meta.dirname, file)).size);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(1_000_000);
});
