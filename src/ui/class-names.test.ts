// Checks that no two style sheets define the same class. Class names are global, so they would style each other's
// elements.

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { filesUnder } from '../scripts/listing.mjs';

interface Definition {
  readonly name: string;
  /** Whether the rule only adapts the class to certain screens, inside an at-rule such as `@media` or the `fits` layer. */
  readonly isAdjustment: boolean;
}

/** Finds the rules whose selector is a single class, and which therefore apply wherever that class is used. */
function definitionsIn(css: string): Definition[] {
  const found: Definition[] = [];
  const open: string[] = [];
  const code = css.replaceAll(/\/\*.*?\*\//gs, '');
  for (const [, text = '', end] of code.matchAll(/([^{};]*)([{};])/g)) {
    if (end === '}') open.pop();
    if (end !== '{') continue;
    const isNested = open.some((outer) => !outer.startsWith('@'));
    const isAdjustment = open.some((outer) => !/^@layer (?!fits)/.test(outer));
    const selectors = text.replaceAll(/\(.*?\)/gs, '()').split(',');
    for (const name of selectors.map((selector) => selector.trim()))
      if (!isNested && /^\.[\w-]+$/.test(name)) found.push({ name, isAdjustment });
    open.push(text.trim());
  }
  return found;
}

/** Lists the classes that are defined in more than one sheet, or adjusted by a sheet in another folder. */
function collisions(sheets: Readonly<Record<string, string>>): string[] {
  const all = Object.entries(sheets).flatMap(([path, css]) =>
    definitionsIn(css).map((definition) => ({ ...definition, path })),
  );
  const homes = new Map(
    all.filter((each) => !each.isAdjustment).map((each) => [each.name, each.path]),
  );
  const found = all.flatMap(({ name, isAdjustment, path }) => {
    const home = homes.get(name) ?? path;
    const isAtHome = isAdjustment ? dirname(path) === dirname(home) : path === home;
    return isAtHome ? [] : `${name} is in ${path} and in ${home}`;
  });
  return [...new Set(found)];
}

test('each class is defined in one style sheet', () => {
  const paths = filesUnder(import.meta.dirname);
  const sheets = paths
    .filter((path) => path.endsWith('.css'))
    .map((path) => [path, readFileSync(join(import.meta.dirname, path), 'utf8')]);
  expect(sheets.length).toBeGreaterThan(0);
  expect(collisions(Object.fromEntries(sheets))).toEqual([]);
});

test('a second definition collides, and a use in context or an adjustment nearby does not', () => {
  expect(
    collisions({
      'a/a.css': '@layer views { .head, .name { color: red; } .foot { color: red; } }',
      'a/fits.css': '@layer fits { .name { color: blue; } }',
      'b/b.css': '@layer views { .head { top: 0; } .b .name, :is(.x, .name, .y) { top: 0; } }',
      'c/c.css': '@media print { .foot { top: 0; } }',
    }),
  ).toEqual(['.head is in a/a.css and in b/b.css', '.foot is in c/c.css and in a/a.css']);
});
