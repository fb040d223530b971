// Reads the sample files that past releases stored in `testing/testdata`, for compatibility tests.

import { readdirSync, readFileSync } from 'node:fs';
import { filesUnder } from '../../scripts/listing.mjs';
import { namesFile, TESTDATA } from '../../scripts/release-folder.mjs';
import type { PromisedNames } from './promised-names.ts';

/** The releases that have stored samples. Hidden folders are skipped, because an interrupted release may leave one behind. */
export const RELEASES = readdirSync(TESTDATA, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
  .map(({ name }) => name);

/** Maps the name of each file to its text. */
export type Samples = Readonly<Record<string, string>>;

const namesOf = (kind: keyof PromisedNames): string[] =>
  readFileSync(namesFile(kind), 'utf8').match(/.+/g) ?? [];

/** The names that the releases so far have promised. */
export const listedNames = (): PromisedNames => ({
  stored: namesOf('stored'),
  program: namesOf('program'),
});

/** Returns a release's samples and expected results. `.loom` scripts are skipped, because they only generated the recordings. */
export function storedBy(release: string): { samples: Samples; expected: Record<string, object> } {
  const folder = `${TESTDATA}/${release}`;
  const files = filesUnder(folder)
    .filter((name) => !name.endsWith('.loom'))
    .map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')] as const);
  const { 'expected.json': expected = '', ...samples } = Object.fromEntries(files);
  return { samples, expected: JSON.parse(expected) };
}

/** Throws if Loom refused to read or write a sample. */
export function accepted<T extends { readonly ok: boolean }>(answer: T): Extract<T, { ok: true }> {
  if (!answer.ok) throw new Error(JSON.stringify(answer));
  return answer as Extract<T, { ok: true }>;
}
