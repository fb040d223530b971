// Rejects two ways of cramming code into fewer lines that the linter has no rule for.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAst, Visitor, type ESTree } from 'vite';
import { expect, test } from 'vitest';
import { root } from './scripts/project.mjs';
import { filesUnder } from './scripts/listing.mjs';

/** A quick filter for suspicious code, so that only matching files need the slow parse. */
const SUSPECT = /\.\.\.[\s(]*[{[]|\b(?:const|let|var)\s*\[[^;]*?\]\s*(?::[^=;]*)?=[\s(]*\[/;

const unwrap = (node: ESTree.Node | null): ESTree.Node | null =>
  node?.type === 'TSAsExpression' ||
  node?.type === 'TSSatisfiesExpression' ||
  node?.type === 'ParenthesizedExpression'
    ? unwrap(node.expression)
    : node;

function violationsIn(path: string, source: string): string[] {
  if (!SUSPECT.test(source)) return [];
  const found: string[] = [];
  const report = ({ start }: ESTree.Node, remedy: string) =>
    found.push(`${path}:${source.slice(0, start).split('\n').length}: ${remedy}`);
  const spread = (node: ESTree.SpreadElement | ESTree.JSXSpreadAttribute) => {
    if (['ObjectExpression', 'ArrayExpression'].includes(unwrap(node.argument)?.type ?? ''))
      report(node, 'write the items without spreading a literal');
  };
  new Visitor({
    SpreadElement: spread,
    JSXSpreadAttribute: spread,
    VariableDeclarator(node) {
      const values = unwrap(node.init);
      if (node.id.type !== 'ArrayPattern' || values?.type !== 'ArrayExpression') return;
      // Allow an array literal with a spread, because the destructuring then picks items from a real list.
      if (values.elements.every((value) => value?.type !== 'SpreadElement'))
        report(node, 'declare each variable by itself');
    },
  }).visit(parseAst(source, { lang: path.endsWith('x') ? 'tsx' : 'ts' }));
  return found;
}

test('no code spreads a literal or declares variables in pairs', () => {
  const paths = ['src', 'e2e']
    .flatMap((folder) => filesUnder(join(root, folder)).map((path) => join(folder, path)))
    .filter((path) => /\.(tsx?|mjs)$/.test(path));
  expect(paths.length).toBeGreaterThan(1000);
  expect(
    paths.flatMap((path) => violationsIn(path, readFileSync(join(root, path), 'utf8'))),
  ).toEqual([]);
});

test.each([
  ['f({ a, ...{ b, c } })', 1],
  ['f([a, ...([b, c] as const)])', 1],
  ['<A {...{ b, c }} />', 1],
  ['const [a, b] = [x, y];', 1],
  ['let [a, b]: [A, B] = [x, y] as const;', 1],
  ['f({ ...(a && { b }), ...(a ? { b } : {}) }, ...[a, b].map(g))', 0],
  ['const [first] = [...set]; [a, b] = [b, a];', 0],
])('%s has %i violations', (source, count) => {
  expect(violationsIn('example.tsx', source)).toHaveLength(count);
});
