// Replays randomized fault runs that Loom 1.0.0 recorded, and checks their hashes. They cover rare engine paths that the
// lessons' golden hashes miss. Never regenerate them: a change that breaks one needs a new edition (engine version).

// @ci
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readLink } from '../lab/recording/moment-link.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import { replay } from '../sim/replay.ts';
import { accepted } from '../testing/release/testdata.ts';

const LINKS: Record<string, string> = JSON.parse(
  readFileSync(new URL('testdata/released-storms.json', import.meta.url), 'utf8'),
);

test.each(Object.entries(LINKS))('the storm %s replays to its released hash', async (_, link) => {
  const { recording, hash } = accepted(readLink(link)).moment;
  const conductor = await replay(recording, { hosts: memoryHosts() });
  expect(conductor.hash()).toBe(hash);
});
