// Tests that the samples stored by every release still open and give the same results. Never regenerate the samples. If
// this test fails, the change needs an edition or a migration.
// (architecture.md#changing-loom-without-breaking-stored-data)

// @ci
import 'fake-indexeddb/auto';
import { afterAll, expect, test, vi } from 'vitest';
import { pageGlobals } from '../harness/fakes/page-globals.ts';
import { KIND, kindOf, openSamples } from './open-samples.ts';
import { sourcesUnder } from './source-names.ts';
import { RELEASES, storedBy } from './testdata.ts';
import { writeSamples } from './write-samples.ts';

/** The first test also loads the page's stores and checks a rule exercise, which is slow on a busy machine. */
const TIMEOUT_MS = 120_000;

afterAll(() => void vi.resetModules());

function loadPage(stored: Record<string, string>): void {
  for (const [name, value] of Object.entries(pageGlobals(stored))) vi.stubGlobal(name, value);
  vi.resetModules();
}

test.each(RELEASES)(
  'the samples from %s give the same results as in that release',
  async (release) => {
    const { samples, expected } = storedBy(release);
    loadPage(JSON.parse(samples['local-storage.json'] ?? ''));
    expect(Object.keys(expected).toSorted()).toEqual(Object.keys(samples).toSorted());
    expect(await openSamples(samples)).toMatchObject(expected);
  },
  TIMEOUT_MS,
);

test('the next release’s samples include all existing ones, and cover every file format and link type in the source', async () => {
  loadPage({});
  const samples = await writeSamples();
  expect(Object.keys(samples)).toEqual(
    expect.arrayContaining(Object.keys(storedBy(__VERSION__).samples)),
  );
  const literal = new RegExp(`(?<=')(?:${KIND.source})(?=')`, 'g');
  const declared = new Set(sourcesUnder('src').flatMap((text) => text.match(literal) ?? []));
  const sampled = Object.entries(samples)
    .map(([name, text]) => kindOf(name, text))
    .filter((kind) => KIND.test(kind));
  expect(new Set(sampled), 'See “Adding a format” in testdata/README.md').toEqual(declared);
  // The new samples must open too, because `npm run release` aborts if they do not.
  await openSamples(samples);
});
