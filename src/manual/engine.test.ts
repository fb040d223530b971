// Checks that the functions and rules named in engine.md exist in the files that it links to.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';

const read = (path: string) => readFileSync(join(import.meta.dirname, path), 'utf8');

/** The code links in each line of engine.md. */
const steps = read('engine.md')
  .split('\n')
  .map((line) =>
    [...line.matchAll(/\[`([#\w/-]+)`\]\((\.\.\/tikv\/[\w/-]+\.ts)\)/g)].map(
      ([, name = '', path = '']) => ({ name, code: read(path), isRule: name.includes('/') }),
    ),
  );

const declares = (code: string, name: string) =>
  new RegExp(
    `(?:function\\*?|class|const|interface) ${name}\\b|^  \\*?${name}[(<].*[({]\\r?$`,
    'm',
  ).test(code);

test('each linked function is declared in the linked file', () => {
  const functions = steps.flat().filter(({ isRule }) => !isRule);
  expect(functions.length).toBeGreaterThan(50);
  const missing = functions.filter(({ name, code }) => !declares(code, name));
  expect(missing.map(({ name }) => name)).toEqual([]);
  expect(declares('function other() {\n  send(raft);\n}', 'send')).toBe(false);
});

test('each linked rule is declared in the linked file and used in a file from the same step', () => {
  const rules = steps.flatMap((links) =>
    links
      .filter(({ isRule }) => isRule)
      .map(({ name, code }) => {
        const declaration = code
          .split('export const ')
          .find((part) => part.includes(`id: '${name}'`));
        const use = new RegExp(`\\b${declaration?.split(':')[0]}(?:,|\\.holds\\()`);
        const isAsked =
          declaration !== undefined && links.some((link) => !link.isRule && use.test(link.code));
        return { name, isAsked };
      }),
  );
  expect(rules.length).toBeGreaterThan(30);
  expect(rules.filter(({ isAsked }) => !isAsked)).toEqual([]);
});
