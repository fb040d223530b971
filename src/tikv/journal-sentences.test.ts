// Pins the engine's error and reason strings. They look like prose, but they are part of events and messages, so
// rewording one changes the hash of every stored history that contains it. Change the displayed wording in `projections`
// instead.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import { filesUnder } from '../scripts/listing.mjs';

const PINNED = 'testdata/journal-sentences.txt';
const read = (path: string): string => readFileSync(join(import.meta.dirname, path), 'utf8');

/** These files hold human-readable descriptions of settings and rules, none of which enter the journal. */
const NOT_IN_JOURNAL =
  /(\.test|(^|[/\\])(config|(?!placement|written)([\w-]+-)?rules))\.ts$|testdata/;
/** These calls report a bug in Loom. */
const THROWS = /^(assert|must|\w*Error)$/;

interface Syntax {
  readonly type?: string;
  readonly value?: unknown;
  readonly callee?: { readonly name?: string };
  readonly quasis?: readonly { readonly value: { readonly cooked: string } }[];
}

/** Lists every string under an AST node, with `{}` in place of template expressions. */
function stringsIn(node: unknown): string[] {
  if (typeof node !== 'object' || node === null) return [];
  const { type, value, callee, quasis } = node as Syntax;
  if (THROWS.test(callee?.name ?? '')) return [];
  if (type === 'Literal') return typeof value === 'string' ? [value] : [];
  const templates =
    quasis === undefined ? [] : [quasis.map((part) => part.value.cooked).join('{}')];
  return [...templates, ...Object.values(node).flatMap(stringsIn)];
}

/**
 * Returns the multiset difference of two lists. Duplicates count, because only one of several equal strings may have been
 * reworded.
 */
function without(list: readonly string[], other: readonly string[]): string[] {
  const left = [...list];
  for (const item of other) if (left.includes(item)) left.splice(left.indexOf(item), 1);
  return left;
}

test('no sentence that can enter the journal is reworded', () => {
  const found = filesUnder(import.meta.dirname)
    .filter((path) => path.endsWith('.ts') && !NOT_IN_JOURNAL.test(path))
    .flatMap((path) => stringsIn(parseAst(read(path), { lang: 'ts' })))
    .filter((text) => /[a-z] | [a-z]/i.test(text))
    .map((text) => JSON.stringify(text));
  const pinned = read(PINNED).trim().split(/\r?\n/);
  expect(without(pinned, found), 'Restore these: stored histories contain them').toEqual([]);
  expect(without(found, pinned), `Add these lines to ${PINNED}`).toEqual([]);
});
