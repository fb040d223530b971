// Tests that style sheets take font sizes from the tokens, use the shared breakpoints, and avoid costly selectors.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'postcss';
import { expect, test } from 'vitest';
import { filesUnder } from '../scripts/listing.mjs';

/**
 * The breakpoints in pixels, which `useScreenKind` shares. Below these widths are an upright phone, the phone layout, a
 * tablet, and a window with no room for three columns. Below these heights are a small embed, a phone on its side, a
 * small laptop, a projector and a large laptop. A container query may also use `em`, to ask whether a line of text
 * fits.
 */
const BREAKPOINTS: Readonly<Record<string, readonly number[]>> = {
  width: [600, 900, 1240, 1400],
  height: [420, 600, 720, 800, 900],
};

const read = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8');
const SHEETS = filesUnder(import.meta.dirname).filter((path) => path.endsWith('.css'));
const TOKENS = new Set(read('tokens.css').match(/--(size|text)-[\w-]+(?=:)/g));

const variablesIn = (value: string): string[] => value.match(/--[\w-]+/g) ?? [];

/** Extracts the size from a `font` value by removing the weight, line height and family. */
const sizeIn = (font: string): string => font.replace(/^\d00 | \/ .*| var\(--font-\w+\)/gs, '');

function isOnScale(size: string): boolean {
  const names = variablesIn(size);
  if (names.some((name) => /^--(size|text)-/.test(name) && !TOKENS.has(name))) return false;
  // A font size may scale with the available space, as long as a token limits it.
  if (/^(min|max|clamp)\(/.test(size)) return names.some((name) => TOKENS.has(name));
  return /^(inherit|1em|var\(--[\w-]+(, (1em|var\(--[\w-]+\)))?\))$/.test(size);
}

/** A font size may be set through a variable, so those variables' values are checked too. */
function straySizes(css: string): string[] {
  const sheet = parse(css);
  const properties = new Set(['font', 'font-size']);
  sheet.walkDecls(/^font(-size)?$/, ({ value }) => {
    for (const name of variablesIn(sizeIn(value)))
      if (!name.startsWith('--size-')) properties.add(name);
  });
  const found: string[] = [];
  sheet.walkDecls(({ prop, value }) => {
    if (properties.has(prop) && !isOnScale(sizeIn(value))) found.push(`${prop}: ${value}`);
  });
  return found;
}

function strayBreakpoints(css: string): string[] {
  const found: string[] = [];
  parse(css).walkAtRules(/^(media|container)$/, ({ name, params }) => {
    for (const [condition, side = ''] of params.matchAll(/\([^()]*(width|height)[^()]*\)/g))
      for (const [, length, unit] of condition.matchAll(/([\d.]+)([a-z]+)/g)) {
        const measuresText = name === 'container' && unit === 'em';
        const isShared = unit === 'px' && BREAKPOINTS[side]?.includes(Number(length));
        if (!measuresText && !isShared) found.push(condition);
      }
  });
  return found;
}

test('every font size is a token', () => {
  expect(SHEETS.length).toBeGreaterThan(0);
  expect(straySizes(SHEETS.map(read).join('\n'))).toEqual([]);
});

test('every query uses the shared breakpoints', () => {
  expect(strayBreakpoints(SHEETS.map(read).join('\n'))).toEqual([]);
});

// With one such rule in the page, Chromium restyles all those elements in a list whenever the list gets a new item.
test('only a class may select all of its siblings, or those with a common tag', () => {
  const selectors: string[] = [];
  parse(SHEETS.map(read).join('\n')).walkRules((rule) => void selectors.push(...rule.selectors));
  const broad = selectors.filter((each) =>
    /(?<!(?:\.[\w-]+|\]) )[+~] (?:\*|(?:div|span|li|button)\b)/.test(each),
  );
  expect(broad).toEqual([]);
});

test.each([
  'font-size: 19px',
  'font-size: 1.07em',
  'font-size: var(--size-19)',
  'font-size: calc(26 * var(--unit))',
  'font: 600 max(0.7em, 14px) / 1.2 var(--font-code)',
  'font-size: var(--own); --own: 18px',
])('%s is reported as not using a token', (declarations) => {
  expect(straySizes(`a { ${declarations} }`)).toHaveLength(1);
});

test.each([
  '@media (width < 760px)',
  '@media (640px <= height < 800px)',
  '@media (max-width: 40em)',
  '@container stage (width < 800px)',
])('%s is reported as not using a shared breakpoint', (query) => {
  expect(strayBreakpoints(`${query} {}`)).toHaveLength(1);
});
