// Checks the style of user-facing text, on screen and in documents. No sentence may use a banned phrase.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import { filesUnder } from './scripts/listing.mjs';

const src = fileURLToPath(new URL('.', import.meta.url));
/** The folders to skip. All others are checked, so that a new folder is covered automatically. */
const UNSHIPPED = ['scripts', 'testing'];
const FOLDERS = readdirSync(src, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !UNSHIPPED.includes(entry.name))
  .map(({ name }) => name);

/** Banned phrases, and what to write instead. */
const AVOID: readonly (readonly [phrase: RegExp, instead: string])[] = [
  [/\bshall\b/i, 'will, must'],
  [/\banew\b/i, 'again'],
  [/\bwhoever\b/i, 'the store that, the client that'],
  [/\bthereby\b/i, 'so'],
  [/\bsomebody\b/i, 'name who it is'],
  [/\b(is|are|was|were) told (that|so)\b/i, 'gets, hears'],
  [/(?<!^|\bthere )\b(is|are|was|were) no (?!(longer|more)\b)/i, 'is not a'],
  [/(?<!-)\bstands?\b/i, 'is, is stopped'],
  [/\bof it\b/i, 'its, or name the thing'],
  [/\bstarts the wait\b/i, 'resets the election timer'],
  [/\btakes no proposal\b/i, 'rejected the proposal'],
  [/\btouch a store\b/i, 'click a store'],
  [/\btells? the others so\b/i, 'heartbeats keep the others from starting an election'],
  [/\breads? that\b.*\bdoes not exist\b/i, 'c1 read a: not found'],
  [/\bPD wants\b/i, 'PD will'],
  [/\bhands? (its|the) office over\b/i, 'transfers its leadership'],
  [/\bnobody can know\b/i, 'outcome unknown'],
  [/\berrors? of ours\b/i, 'a bug in Loom'],
  [/\b(you )?look at the past\b|\bcomes later\b/i, 'You’re viewing the past.'],
  [/\bno sight of\b/i, 'Nothing notable happened'],
  [/\bin hand\b|\bput down\b/i, 'click a store, cancel'],
  [/\btaken? back\b/i, 'undo'],
  [/\bjudges read\b/i, 'Loom runs these safety checks'],
  [
    /\b(rules hold|safety rules?)\b|\ba rule (broke|breaks)\b/i,
    'safety checks pass, a safety check fails',
  ],
];

/**
 * Lists the text that the code can display: strings, templates and JSX text. Strings without a space are skipped as
 * identifiers.
 */
function textsOf(path: string, source: string): string[] {
  const texts: string[] = [];
  const walk = (node: unknown): void => {
    if (typeof node !== 'object' || node === null) return;
    const { type, value } = node as { type?: string; value?: unknown };
    if (typeof value === 'string' && (type === 'Literal' || type === 'JSXText')) texts.push(value);
    if (type === 'TemplateElement') texts.push((value as { cooked: string }).cooked);
    for (const inner of Object.values(node)) walk(inner);
  };
  walk(parseAst(source, { lang: path.endsWith('x') ? 'tsx' : 'ts' }));
  return texts.map((text) => text.replace(/\s+/g, ' ')).filter((text) => /\S \S/.test(text));
}

const files = FOLDERS.flatMap((floor) =>
  filesUnder(join(src, floor))
    .filter((path) => /\.tsx?$/.test(path) && !/\.(test|d)\.tsx?$/.test(path))
    .map((path) => join(floor, path)),
);

test('no sentence on the screen uses a banned phrase', () => {
  const found = files.flatMap((path) => {
    const source = readFileSync(join(src, path), 'utf8');
    const flat = source.replace(/\s+/g, ' ');
    // Most files contain none of the phrases, even in comments, so parse only those that do.
    const avoid = AVOID.filter(([phrase]) => phrase.test(flat));
    if (avoid.length === 0) return [];
    return textsOf(path, source).flatMap((text) =>
      avoid.flatMap(([phrase, instead]) =>
        phrase.test(text) ? [`${path}: "${text.trim()}" (write: ${instead})`] : [],
      ),
    );
  });
  expect(found).toEqual([]);
});

test('no README, guide or help page uses a banned phrase', () => {
  const documents = filesUnder(src).filter((path) => path.endsWith('.md'));
  const found = [...documents, '../README.md', '../e2e/README.md', '../.ci/README.md'].flatMap(
    (path) => {
      const paragraphs = readFileSync(join(src, path), 'utf8').split(/\n[\n|]/);
      return paragraphs.flatMap((text) =>
        AVOID.flatMap(([phrase, instead]) => {
          const used = phrase.exec(text.replace(/\s+/g, ' '));
          return used === null ? [] : [`${path}: "${used[0]}" (write: ${instead})`];
        }),
      );
    },
  );
  expect(found).toEqual([]);
});
