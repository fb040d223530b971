// Checks that the manual's reference pages match the code.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { refereeFunctions } from '../scenes/referee.ts';
import { freshPages } from './guides.ts';
import { ROUTE_PARAMETERS } from '../ui/navigation/address.ts';
import { filesUnder } from '../scripts/listing.mjs';

const src = fileURLToPath(new URL('../', import.meta.url));

test('the generated parts of the manual are up to date', async () => {
  for (const [path, fresh] of await freshPages())
    expect(readFileSync(path, 'utf8'), `Update ${path}: npm run lab -- guides`).toBe(fresh);
});

test('the events page lists every event type in the engine and the simulator', () => {
  const named = ['tikv', 'sim'].flatMap((floor) =>
    sourcesOf(floor).flatMap((text) => text.match(/(?<=\btype: ')[a-z-]+\/[a-z-]+/g) ?? []),
  );
  const listed = readFileSync(`${src}manual/events.md`, 'utf8').match(/(?<=^### ).*/gm);
  expect(new Set(listed)).toEqual(new Set(named));
});

function sourcesOf(floor: string): string[] {
  return filesUnder(`${src}${floor}`)
    .filter((path) => /\.tsx?$/.test(path) && !/\.test\./.test(path))
    .map((path) => readFileSync(`${src}${floor}/${path}`, 'utf8'));
}

/** Matches the parameters that the page reads from its URL. */
const URL_PARAMETER_READ =
  /(?:query|searchParams|address|search)\)?\.(?:get|has)\('([a-z]+)'\)|(?:integerParam|clampedParam|number)\('([a-z]+)'/g;

test('the manual lists the URL parameters that the page reads, and no others', () => {
  const code = ['browser', 'ui'].flatMap(sourcesOf);
  const read = code.flatMap((text) =>
    [...text.matchAll(URL_PARAMETER_READ)].map(([, a, b]) => a ?? b),
  );
  // Also collect the parameters that index.html reads itself, to choose the language before any module loads.
  const early = readFileSync(`${src}index.html`, 'utf8').match(/(?<=\[\?&\])[a-z]+(?=\(?=)/g) ?? [];
  const hosting = readFileSync(`${src}manual/hosting.md`, 'utf8');
  const section = (title: string) => hosting.split(`## ${title}`)[1]?.split('\n## ')[0] ?? '';
  const listed = [
    // Skip names with a dot, which are examples of cluster settings.
    ...section('URL parameters').matchAll(/^\| `\??([a-z]+)[=`]/gm),
    ...section('Addresses').matchAll(/[?&]([a-z-]+)/g),
  ];
  // These are undocumented. `still` is for the picture tests, and Loom itself adds the others to a submission's URL.
  const unlisted = ['still', 'run', 'rev', 'by', 'hints'];
  const known = [...read, ...early, ...ROUTE_PARAMETERS].filter(
    (name = '') => !unlisted.includes(name),
  );
  expect(new Set(listed.map(([, name]) => name))).toEqual(new Set(known));
});

test('the conditions page lists the functions that only challenges provide', () => {
  const page = readFileSync(`${src}manual/conditions.md`, 'utf8');
  const names = Object.keys(
    refereeFunctions(
      () => [],
      () => null,
    ),
  );
  expect(names.filter((name) => !page.includes(`| \`${name}(`))).toEqual([]);
});
