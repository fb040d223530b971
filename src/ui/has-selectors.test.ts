// Guards against slow `:has()` selectors. When the contents of a `:has()` anchor change, Chromium restyles every
// descendant that any `:has()` rule could target. So a single rule that targets `*`, `div` or `span`, even on another
// screen, restyles most of the picture at each step. If the anchor wraps the whole page, that happens whenever any node
// is added.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, Rule, type Node } from 'postcss';
import { expect, test } from 'vitest';
import { filesUnder } from '../scripts/listing.mjs';

/** The selectors that apply at this node, with their nesting resolved. */
function selectorsAt(node: Node | undefined): string[] {
  if (node === undefined) return [''];
  const parents = selectorsAt(node.parent);
  if (!(node instanceof Rule)) return parents;
  return node.selectors.flatMap((own) =>
    parents.map((parent) => (own.includes('&') ? own : `& ${own}`).replaceAll('&', parent).trim()),
  );
}

/** Splits a selector at the combinators outside its parentheses. */
function compoundsOf(selector: string): string[] {
  const compounds = [''];
  let depth = 0;
  for (const char of selector) {
    depth += Number(char === '(') - Number(char === ')');
    if (depth === 0 && /[\s>+~]/.test(char)) compounds.push('');
    else compounds[compounds.length - 1] += char;
  }
  return compounds;
}

const BROAD = /^(?:(?:\*|div|span)(?:$|:)|:(?!is\(|where\())/;

const PAGE_ANCHOR = /^(?:html|:root|body|#root)\b.*:has\(/;

function broadSelectors(css: string): string[] {
  const selectors: string[] = [];
  parse(css).walkRules((rule) => void selectors.push(...selectorsAt(rule)));
  return selectors.filter((selector) => {
    const compounds = compoundsOf(selector);
    const isBroad = BROAD.test(compounds.pop()!);
    return compounds.some((each) => (isBroad ? each.includes(':has(') : PAGE_ANCHOR.test(each)));
  });
}

test('no rule targets every element, div or span after :has(), or anything after the page’s own :has()', () => {
  const found = filesUnder(import.meta.dirname)
    .filter((path) => path.endsWith('.css'))
    .flatMap((path) => {
      const css = readFileSync(join(import.meta.dirname, path), 'utf8');
      return broadSelectors(css).map((selector) => `${path}: ${selector}`);
    });
  expect(
    found,
    'Give the target a class, move :has() onto it, or let it inherit a variable.',
  ).toEqual([]);
});

test('a broad target is found in nested rules, but not if it is the anchor itself', () => {
  const css = `.a { &:has(> b) { @media print { > *, > :not(.x), span, .c, :is(.d, .e) {} } }
    > :first-child:has(~ b) {} span {} }`;
  expect(broadSelectors(css)).toEqual([
    '.a:has(> b) > *',
    '.a:has(> b) > :not(.x)',
    '.a:has(> b) span',
  ]);
});
