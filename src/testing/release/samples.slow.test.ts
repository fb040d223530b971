// What any release stored opens, and leads to the same results. Never regenerate the samples: if this test fails, the
// change needs an edition or a migration. (architecture.md#changing-loom-without-breaking-stored-data)

import 'fake-indexeddb/auto';
import { afterAll, expect, test, vi } from 'vitest';
import { pageGlobals } from '../harness/fakes/page-globals.ts';
import { KIND, kindOf, openSamples } from './open-samples.ts';
import { sourcesUnder } from './source-names.ts';
import { RELEASES, storedBy } from './testdata.ts';

afterAll(() => void vi.resetModules());

test.each(RELEASES)('the samples of %s lead to what that release got', async (release) => {
  const { samples, expected } = storedBy(release);
  const globals = pageGlobals(JSON.parse(samples['local-storage.json'] ?? ''));
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  vi.resetModules();
  expect(Object.keys(expected).toSorted()).toEqual(Object.keys(samples).toSorted());
  expect(await openSamples(samples)).toMatchObject(expected);
});

test('this version has a sample of every format and kind of link in the source', () => {
  const literal = new RegExp(`(?<=')(?:${KIND.source})(?=')`, 'g');
  const declared = new Set(sourcesUnder('src').flatMap((text) => text.match(literal) ?? []));
  const sampled = Object.entries(storedBy(__VERSION__).samples)
    .map(([name, text]) => kindOf(name, text))
    .filter((kind) => KIND.test(kind));
  expect(new Set(sampled), 'See “Adding a format” in testdata/README.md').toEqual(declared);
});
